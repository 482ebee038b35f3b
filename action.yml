# docs/ci.md tells how to use it. Inputs reach the scripts as variables of the environment, and never a shell as text.
# Other actions are named by their commits: a policy that asks for that holds within this one too.
name: Vajra Mesh
description: Runs a load test, uploads its report, and comments the comparison with the baseline on the pull request.
branding: { icon: activity, color: orange }

inputs:
  suite:
    description: File of the suite, or a script.
    required: true
  name:
    description: What tells this test from others, each with its own comment, baseline and artifact. By default the suite's path.
  target:
    description: Where relative URLs of the suite lead, in place of its target.
  flags:
    description: More flags of vajra run or vajra submit, one on each line.
  nodes:
    description: How many nodes to start on the runner, up to 16; 0 runs the suite in one process. By default 1, and 0 with a baseline file.
  node:
    description: Address of a node of your own mesh, in place of nodes on the runner.
  token:
    description: Token of that mesh, with the role run.
  baseline:
    description: JSON report to compare with, in place of the last run on the base branch.
  set-baseline:
    description: Whether this run becomes the baseline, as true, false or auto.
    default: auto
  vajra:
    description: Name or path of a vajra that is there. By default the action builds its own.
  comment:
    description: Whether to comment on the pull request, as true or false.
    default: "true"
  github-token:
    description: Token that writes the comment.
    default: ${{ github.token }}
  comment-author:
    description: Login as which the token of an app writes.
    default: github-actions[bot]

outputs:
  exit-code:
    description: The verdict; 0 where the run has passed.
    value: ${{ steps.run.outputs.exit-code }}
  folder:
    description: Where report.html, report.json and comment.md are.
    value: ${{ steps.prepare.outputs.folder }}
  report-url:
    description: Address of the artifact with the reports.
    value: ${{ steps.upload.outputs.artifact-url }}

runs:
  using: composite
  steps:
    - id: runtime
      name: Look for Node.js 24
      shell: bash
      run: |
        if ! node -e 'process.exit(parseInt(process.versions.node) >= 24 ? 0 : 1)' 2>/dev/null; then
          echo 'missing=true' >> "$GITHUB_OUTPUT"
        fi

    - id: setup
      if: steps.runtime.outputs.missing == 'true'
      uses: actions/setup-node@48b55a011bda9f5d6aeb4c2d9c7362e8dae4041e # v6.4.0
      with:
        node-version: "24"
        package-manager-cache: "false"

    - id: prepare
      name: Check the inputs, and install
      shell: bash
      run: exec node "$GITHUB_ACTION_PATH/deploy/ci/github.ts" prepare
      env:
        LOAD_SUITE: ${{ inputs.suite }}
        LOAD_NAME: ${{ inputs.name }}
        LOAD_TARGET: ${{ inputs.target }}
        LOAD_FLAGS: ${{ inputs.flags }}
        LOAD_NODES: ${{ inputs.nodes }}
        LOAD_NODE: ${{ inputs.node }}
        LOAD_BASELINE: ${{ inputs.baseline }}
        LOAD_SET_BASELINE: ${{ inputs.set-baseline }}
        LOAD_VAJRA: ${{ inputs.vajra }}
        LOAD_COMMENT: ${{ inputs.comment }}

    - id: restore
      if: steps.prepare.outputs.restore-key != ''
      uses: actions/cache/restore@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ steps.prepare.outputs.kept }}
        key: ${{ steps.prepare.outputs.save-key }}
        restore-keys: |
          ${{ steps.prepare.outputs.restore-key }}
          ${{ steps.prepare.outputs.fallback-key }}

    - id: run
      name: Run the suite
      shell: bash
      run: exec node "$GITHUB_ACTION_PATH/deploy/ci/github.ts" run
      env:
        LOAD_JOB: ${{ steps.prepare.outputs.job }}
        LOAD_TOKEN: ${{ inputs.token }}

    - id: save
      if: steps.run.outputs.keep == 'true'
      uses: actions/cache/save@27d5ce7f107fe9357f9df03efb73ab90386fccae # v5.0.5
      with:
        path: ${{ steps.prepare.outputs.kept }}
        key: ${{ steps.prepare.outputs.save-key }}

    - id: stop
      name: Stop nodes that are left, and clear away
      if: always() && steps.prepare.outputs.job != ''
      shell: bash
      run: exec node "$GITHUB_ACTION_PATH/deploy/ci/github.ts" stop
      env:
        LOAD_JOB: ${{ steps.prepare.outputs.job }}

    - id: upload
      if: always() && steps.run.outputs.reported == 'true'
      # As where the storage is used up, and on GitHub Enterprise Server: the verdict is that of the run.
      continue-on-error: true
      uses: actions/upload-artifact@b7c566a772e6b6bfb58ed0dc250532a479d7789f # v6.0.0
      with:
        name: ${{ steps.prepare.outputs.artifact }}
        path: |
          ${{ steps.prepare.outputs.folder }}/report.html
          ${{ steps.prepare.outputs.folder }}/report.json
        overwrite: "true"

    - id: tell
      name: Write the summary and the comment
      if: ${{ !cancelled() && steps.run.outputs.exit-code != '' }}
      shell: bash
      run: exec node "$GITHUB_ACTION_PATH/deploy/ci/github.ts" tell
      env:
        LOAD_JOB: ${{ steps.prepare.outputs.job }}
        LOAD_REPORT_URL: ${{ steps.upload.outputs.artifact-url }}
        LOAD_GITHUB_TOKEN: ${{ inputs.github-token }}
        LOAD_COMMENT_AUTHOR: ${{ inputs.comment-author }}
        # Else Node.js passes by the proxy of a self-hosted runner.
        NODE_USE_ENV_PROXY: "1"

    - id: verdict
      name: End with the verdict
      shell: bash
      run: exit "$LOAD_EXIT_CODE"
      env:
        LOAD_EXIT_CODE: ${{ steps.run.outputs.exit-code }}
