name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  # If every item has passed on these sources, this job ends at once, and nothing is committed.
  due:
    uses: ./.github/workflows/gates.yml
    with:
      gates: due --minutes 240
      timeout-minutes: 330
  # The next night continues from the committed results, including the failures.
  record:
    needs: due
    if: always()
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - uses: actions/download-artifact@v7
        with:
          name: results
      - run: |
          git diff --quiet model/results/suites.txt && exit
          git config user.name fencepost
          git config user.email fencepost@fencepost.invalid
          git commit -m "Record the nightly results" model/results/suites.txt
          git pull --rebase origin "$GITHUB_REF_NAME"
          git push origin "HEAD:$GITHUB_REF_NAME"
