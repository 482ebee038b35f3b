/** Packages of the program that are in its bundle alone: no published type names them, and installed they take 33 MB. */
export const ONLY_BUNDLED = /^(libp2p$|@libp2p\/|@multiformats\/)/
