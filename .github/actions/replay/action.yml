name: fencepost replay
description: Replay fencepost's traces on a Kafka-compatible broker or a driver, with a JUnit report and a job summary.
inputs:
  bootstrap:
    description: HOST:PORT of a running broker. Set either this or driver.
  driver:
    description: The command line of a driver.
  command-config:
    description: The path of a file of Kafka client properties for TLS and SASL.
  compatible-with:
    description: The Kafka release to compare with. The default for a broker is kafka-4.4.
  expect:
    description: An expectation list.
  arguments:
    description: More arguments for replay, separated by white space. Quotes group words, and nothing is expanded.
  junit:
    description: The path for the JUnit report.
    default: fencepost-junit.xml
  program:
    description: An installed fencepost-conformance. By default, the action builds its own revision with Cargo, and caches it.
outputs:
  junit:
    description: The path of the JUnit report.
    value: ${{ inputs.junit }}
  exit-code:
    description: The exit code of replay.
    value: ${{ steps.replay.outputs.exit-code }}
runs:
  using: composite
  steps:
    - id: sources
      if: inputs.program == ''
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH/../../.."
        hash=$(find Cargo.* rust-toolchain.toml fixtures conformance -type f -not -path 'conformance/drivers/*' |
          sort | git hash-object --stdin-paths | git hash-object --stdin)
        echo "revision=${ImageOS:-$RUNNER_OS}-$RUNNER_ARCH-$hash" >>"$GITHUB_OUTPUT"
    - if: inputs.program == ''
      uses: actions/cache@v4
      with:
        path: ${{ runner.temp }}/fencepost-${{ steps.sources.outputs.revision }}
        key: fencepost-${{ steps.sources.outputs.revision }}
    - id: replay
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/run.sh"
      env:
        INPUT_BOOTSTRAP: ${{ inputs.bootstrap }}
        INPUT_DRIVER: ${{ inputs.driver }}
        INPUT_COMMAND_CONFIG: ${{ inputs.command-config }}
        INPUT_COMPATIBLE_WITH: ${{ inputs.compatible-with }}
        INPUT_EXPECT: ${{ inputs.expect }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_JUNIT: ${{ inputs.junit }}
        INPUT_PROGRAM: ${{ inputs.program }}
        INPUT_REVISION: ${{ steps.sources.outputs.revision }}
