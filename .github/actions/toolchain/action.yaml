name: toolchain
description: Installs the JDK and Node.
inputs:
  restore-build:
    description: Whether to unpack what the job "build" has built.
    default: 'false'
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: '25'
        cache: ${{ inputs.restore-build == 'false' && 'maven' || '' }}
    - uses: actions/setup-node@v6
      with:
        node-version: '24'
    - if: inputs.restore-build == 'true'
      uses: actions/download-artifact@v6
      with:
        name: build
        path: ${{ runner.temp }}
    - if: inputs.restore-build == 'true'
      run: tar -xPf "$RUNNER_TEMP/build.tar.zst"
      shell: bash
