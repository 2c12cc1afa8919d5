name: fencepost check
description: Check question files and hunt for new violations, with JUnit reports, a job summary, marks on the failing files, and web pages.
inputs:
  questions:
    description: Question files, or folders of them, separated by white space. Quotes group words, and nothing is expanded.
  hunt-effort:
    description: Set this to also hunt each distinct design among the questions, for about this many CPU-seconds. A second hunt, with half that effort, adds the events that are otherwise off. The summary says what each design fixes and adds. Only a violation that it adds, or that has no known cause, fails the job.
  hunts:
    description: The arguments of one hunt per line, such as `replication/fixed --effort 20`. Only a violation that your change adds, or that has no known cause, fails the job.
  time-limit:
    description: The seconds after which the check of the questions is cut short, which fails the job. A hunt has a limit of its own.
    default: "1800"
  out:
    description: The folder for the reports, their web pages, and a question file for each cause that fails a hunt.
    default: fencepost-results
  artifact:
    description: The name under which that folder is uploaded, also if the job fails. Set it to '' to upload nothing. Give each use in a workflow run its own name, because only the first upload under a name is kept. In a matrix of jobs, each job after the first adds its index to the default name.
    default: fencepost-results
  program:
    description: An installed fencepost-model. By default, the action builds its own revision with Cargo, and caches it.
outputs:
  exit-code:
    description: The most severe exit code of the check and the hunts.
    value: ${{ steps.check.outputs.exit-code }}
runs:
  using: composite
  steps:
    - id: sources
      if: inputs.program == ''
      shell: bash
      run: |
        source "$GITHUB_ACTION_PATH/../shared.sh"
        echo "revision=$(revision model)" >>"$GITHUB_OUTPUT"
    - id: cache
      if: inputs.program == ''
      uses: actions/cache/restore@v6
      with:
        path: ${{ runner.temp }}/fencepost-${{ steps.sources.outputs.revision }}
        key: fencepost-${{ steps.sources.outputs.revision }}
    - if: inputs.program == '' && steps.cache.outputs.cache-hit != 'true'
      shell: bash
      run: source "$GITHUB_ACTION_PATH/../shared.sh" && install_program model
      env:
        INPUT_REVISION: ${{ steps.sources.outputs.revision }}
    # The build is saved before the run, so that a failed job keeps it too.
    - if: inputs.program == '' && steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6
      with:
        path: ${{ runner.temp }}/fencepost-${{ steps.sources.outputs.revision }}
        key: fencepost-${{ steps.sources.outputs.revision }}
    - id: check
      shell: bash
      run: bash "$GITHUB_ACTION_PATH/run.sh"
      env:
        INPUT_QUESTIONS: ${{ inputs.questions }}
        INPUT_HUNT_EFFORT: ${{ inputs.hunt-effort }}
        INPUT_HUNTS: ${{ inputs.hunts }}
        INPUT_TIME_LIMIT: ${{ inputs.time-limit }}
        INPUT_OUT: ${{ inputs.out }}
        INPUT_PROGRAM: ${{ inputs.program }}
        INPUT_REVISION: ${{ steps.sources.outputs.revision }}
    # Another step or job may have taken the name, which must not hide the result of the check.
    - if: ${{ !cancelled() && inputs.artifact != '' }}
      uses: actions/upload-artifact@v7
      continue-on-error: true
      with:
        # Two jobs of one run cannot upload under the same name.
        name: ${{ inputs.artifact == 'fencepost-results' && strategy.job-index > 0 && format('fencepost-results-{0}', strategy.job-index) || inputs.artifact }}
        path: ${{ inputs.out }}
