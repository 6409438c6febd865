# An example for GitHub Actions in a repository that keeps its own scenarios in scenarios/. Copy it to .github/workflows/,
# set the repository variable LGOS_SIM_URL to where lgos-sim is cloned from, and put the commit of lgos-sim that you use
# into the file lgos-sim.rev.
name: lgos-sim
on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * *"
env:
  CGO_ENABLED: "0"
  GOFLAGS: -trimpath -gcflags=all=-dwarf=false # as in lgos-sim's Makefile
jobs:
  simulate:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
    env:
      SHARD: ${{ matrix.shard }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          check-latest: true
          cache: false
      - name: Install lgos-sim from a clone # its module path is not published, so go install cannot fetch it
        env:
          LGOS_SIM_URL: ${{ vars.LGOS_SIM_URL }}
        run: |
          git clone --quiet "$LGOS_SIM_URL" "$RUNNER_TEMP/lgos-sim"
          git -C "$RUNNER_TEMP/lgos-sim" checkout --quiet "$(cat lgos-sim.rev)"
          go -C "$RUNNER_TEMP/lgos-sim" build -o "$RUNNER_TEMP/bin/lgos-sim" ./cmd/lgos-sim
          echo "$RUNNER_TEMP/bin" >>"$GITHUB_PATH"
      - name: Check the scenarios
        if: github.event_name != 'schedule'
        run: |
          lgos-sim check scenarios --strict
          lgos-sim ci scenarios --strict --shard "$SHARD/2" --budget 5m --commit "$GITHUB_SHA" --compare none --out lgos-sim-results
      - name: Sweep, with new seeds each night
        if: github.event_name == 'schedule'
        run: lgos-sim sweep scenarios --strict --for 1h --seed "$GITHUB_RUN_NUMBER$SHARD" --out lgos-sim-results
      - name: Upload report.html and the failing plans
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: lgos-sim-results-${{ matrix.shard }}
          path: lgos-sim-results
  update: # a job of its own, so that it takes no time from the search
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          check-latest: true
          cache: false
      - name: Refuse an update of lgos-sim whose nodes are slower
        env:
          LGOS_SIM_URL: ${{ vars.LGOS_SIM_URL }}
        run: |
          git fetch --quiet --depth 1 origin "$GITHUB_BASE_REF"
          before=$(git show FETCH_HEAD:lgos-sim.rev) || exit 0 # the pull request that adds the file
          [ "$before" != "$(cat lgos-sim.rev)" ] || exit 0
          git clone --quiet "$LGOS_SIM_URL" "$RUNNER_TEMP/source"
          git -C "$RUNNER_TEMP/source" checkout --quiet "$before"
          go -C "$RUNNER_TEMP/source" build -o "$RUNNER_TEMP/before" ./cmd/lgos-sim
          git -C "$RUNNER_TEMP/source" checkout --quiet "$(cat lgos-sim.rev)"
          go -C "$RUNNER_TEMP/source" build -o "$RUNNER_TEMP/bin/lgos-sim" ./cmd/lgos-sim
          PATH="$RUNNER_TEMP/bin:$PATH"
          lgos-sim ci scenarios --strict --budget 20m --commit "$GITHUB_SHA" --performance only --compare "$RUNNER_TEMP/before" --fail-slower 25% --out lgos-sim-update
          lgos-sim bench engine --load nodes --hosts 100 --rounds 10 --compare "$RUNNER_TEMP/before" --fail-slower 10%
      - name: Upload the comparison
        if: always()
        uses: actions/upload-artifact@v7
        with:
          name: lgos-sim-update
          path: lgos-sim-update
          if-no-files-found: ignore
