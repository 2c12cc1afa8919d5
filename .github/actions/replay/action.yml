name: fencepost replay
description: Test a Kafka-compatible broker or a driver, with a JUnit report and a job summary, and upload each failing history.
inputs:
  command:
    description: The default, `test`, runs every judge that fits the target. `replay` runs only the traces.
    default: test
  bootstrap:
    description: HOST:PORT of a running broker. Set either this or driver.
  driver:
    description: The command line of a driver.
  command-config:
    description: The path of a file of Kafka client properties for TLS and SASL.
  compatible-with:
    description: A Kafka release. The target must then respond as that release does, and may have its known bugs.
  expect:
    description: An expectation list.
  saved:
    description: For `test`, the files or folders with your saved histories and traces, separated by white space.
  out:
    description: The folder in which a run saves its failures, as history-*.yaml and fuzz-*.yaml.
    default: .
  artifact:
    description: The name under which those files are uploaded if the run fails. Give each job of a matrix its own.
    default: fencepost-failures
  arguments:
    description: More arguments for the command, separated by white space. Quotes group words, and nothing is expanded.
  fuzz:
    description: For `replay` with a driver, also run this many seeded random sequences per protocol.
  traces:
    description: For `replay`, set this to false to replay no traces. There is no JUnit report then.
    default: 'true'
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
    description: The exit code of the first run that fails, or 0.
    value: ${{ steps.replay.outputs.exit-code }}
runs:
  using: composite
  steps:
    - id: sources
      if: inputs.program == ''
      shell: bash
      run: |
        source "$GITHUB_ACTION_PATH/../shared.sh"
        echo "revision=$(revision conformance)" >>"$GITHUB_OUTPUT"
    - id: cache
      if: inputs.program == ''
      uses: actions/cache/restore@v6
      with:
        path: ${{ runner.temp }}/fencepost-${{ steps.sources.outputs.revision }}
        key: fencepost-${{ steps.sources.outputs.revision }}
    - if: inputs.program == '' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      run: source "$GITHUB_ACTION_PATH/../shared.sh" && install_program conformance
      env:
        INPUT_REVISION: ${{ steps.sources.outputs.revision }}
    # The build is saved before the run, so that a failed job keeps it too.
    - if: inputs.program == '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6
      with:
        path: ${{ runner.temp }}/fencepost-${{ steps.sources.outputs.revision }}
        key: fencepost-${{ steps.sources.outputs.revision }}
    - id: replay
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/run.sh"
      env:
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_SAVED: ${{ inputs.saved }}
        INPUT_OUT: ${{ inputs.out }}
        INPUT_BOOTSTRAP: ${{ inputs.bootstrap }}
        INPUT_DRIVER: ${{ inputs.driver }}
        INPUT_COMMAND_CONFIG: ${{ inputs.command-config }}
        INPUT_COMPATIBLE_WITH: ${{ inputs.compatible-with }}
        INPUT_EXPECT: ${{ inputs.expect }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_FUZZ: ${{ inputs.fuzz }}
        INPUT_TRACES: ${{ inputs.traces }}
        INPUT_JUNIT: ${{ inputs.junit }}
        INPUT_PROGRAM: ${{ inputs.program }}
        INPUT_REVISION: ${{ steps.sources.outputs.revision }}
    # Another job may have taken the name, which must not hide the result of the test.
    - if: ${{ failure() && steps.replay.outputs.out != '' }}
      uses: actions/upload-artifact@v7
      continue-on-error: true
      with:
        name: ${{ inputs.artifact }}
        path: |
          ${{ steps.replay.outputs.out }}/history-*.yaml
          ${{ steps.replay.outputs.out }}/fuzz-*.yaml
        if-no-files-found: ignore
