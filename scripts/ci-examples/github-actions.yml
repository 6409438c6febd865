# An example for GitHub Actions: copy it to .github/workflows/. Failures become annotations, the summary appears on the
# job's page, and the results are uploaded as an artifact. Open its report.html for the findings, with their explanations.
name: lgos-sim
on:
  pull_request:
  schedule:
    - cron: "17 2 * * *"
env:
  CGO_ENABLED: "0"
  GOFLAGS: -trimpath -gcflags=all=-dwarf=false # as in the Makefile, so that the base's build reuses the compiled packages
jobs:
  simulate:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2 # a pull request is checked out as a merge, whose first parent is its base
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27" # not go-version-file, which installs the exact version in go.mod, without later fixes
          check-latest: true
      - name: Build
        run: go build -o bin/lgos-sim ./cmd/lgos-sim
      - name: Restore the corpus, which says which runs reach which functions
        uses: actions/cache/restore@v6
        with:
          path: lgos-sim-corpus
          key: lgos-sim-corpus-${{ github.run_id }}
          restore-keys: lgos-sim-corpus-
      - name: Check what the pull request changes
        if: github.event_name == 'pull_request'
        run: bin/lgos-sim ci --strict --budget 15m --commit "$GITHUB_SHA" --base HEAD~1 --compare HEAD~1 --performance off --corpus lgos-sim-corpus --known scripts/ci-examples/known-failures.yaml --out lgos-sim-ci
      - name: Search each night with new seeds, for older bugs too
        if: github.event_name == 'schedule'
        run: bin/lgos-sim ci --strict --budget 15m --commit "$GITHUB_SHA" --seed "$GITHUB_RUN_NUMBER" --corpus lgos-sim-corpus --known scripts/ci-examples/known-failures.yaml --out lgos-sim-ci
      - name: Save the night's corpus
        if: always() && github.event_name == 'schedule'
        uses: actions/cache/save@v6
        with:
          path: lgos-sim-corpus
          key: lgos-sim-corpus-${{ github.run_id }}
      - name: Upload report.html and the shrunk plans
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: lgos-sim-ci
          path: lgos-sim-ci
  performance: # a job of its own, so that it takes no time from the search
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          check-latest: true
      - name: Build
        run: go build -o bin/lgos-sim ./cmd/lgos-sim
      - name: Refuse longer delays and more bytes
        run: bin/lgos-sim ci --strict --budget 15m --commit "$GITHUB_SHA" --performance only --compare HEAD~1 --fail-slower 25% --out lgos-sim-ci
      - name: Upload the comparison
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: lgos-sim-performance
          path: lgos-sim-ci
