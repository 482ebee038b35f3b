# Node.js, the libraries that it loads, and the program: no shell, no package manager. See docs/containers.md.

# Any Debian with Node.js 24 in /usr/local will do.
ARG NODE_IMAGE=node:24-bookworm-slim

# Only copied from, never run: so an image for another processor type is built without emulation.
FROM ${NODE_IMAGE} AS runtime

FROM --platform=${BUILDPLATFORM} ${NODE_IMAGE} AS build
WORKDIR /source
COPY package.json package-lock.json .npmrc ./
RUN npm ci --ignore-scripts --no-update-notifier
COPY . .
RUN node scripts/build.ts
# esbuild bundles scripts in the image, and is a program for one processor type.
ARG BUILDARCH
ARG TARGETARCH
RUN [ "$TARGETARCH" = "$BUILDARCH" ] || \
    npm ci --ignore-scripts --no-update-notifier --cpu="$(echo "$TARGETARCH" | sed 's/amd64/x64/; s/le$//')"
RUN --mount=type=bind,from=runtime,target=/runtime node deploy/image/assemble.ts /runtime /image

FROM scratch
LABEL org.opencontainers.image.title="Vajra Mesh" org.opencontainers.image.licenses="Apache-2.0"
COPY --from=build /image /
ENV PATH=/usr/local/bin \
    HOME=/tmp \
    VAJRA_DATA_DIR=/data \
    VAJRA_LISTEN=:7077 \
    VAJRA_HTTP=0.0.0.0:7070 \
    VAJRA_NO_MDNS=true
# A number: of a name, Kubernetes cannot tell that it is not root.
USER 65532:65532
EXPOSE 7070 7077
HEALTHCHECK --interval=10s --timeout=5s --start-period=30s CMD ["vajra-ready"]
ENTRYPOINT ["vajra"]
CMD ["node"]
