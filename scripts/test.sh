#!/usr/bin/env bash
# Runs the stages of `make quick` (test.sh quick), `make test` (test.sh short) or `make test-all` (test.sh all), and prints the time
# of each and the slowest tests. Each runs the same checks on every commit. A stage that fails does not stop the others,
# unless they need it. docs/contributing/testing.md describes the stages.
# With WIDE=1, test.sh short also runs every scenario, and the stages modules, mutants and pages, as test.sh all always does.
# STAGES='release docs' runs only these, after setup and build. With RESUME=1, test.sh all skips what has passed on the same tree.
set -uo pipefail
cd "$(dirname "$0")/.."

mode=${1:-}
case "$mode" in
  quick) stages='format scenarios unit' ;;
  short) stages='release docs modules scenarios digests builds mutants pages unit' ;;
  all) stages='release docs modules scenarios digests builds mutants race pages unit' ;;
  *) echo "usage: scripts/test.sh quick|short|all" >&2; exit 3 ;;
esac
for name in ${STAGES:-}; do
  [[ " $stages " == *" $name "* ]] || { echo "test: STAGES names '$name', which is not one of: $stages" >&2; exit 3; }
done
wide=${WIDE:-0}
[[ $wide == [01] ]] || { echo "test: WIDE is '$wide'; write WIDE=1 or WIDE=0" >&2; exit 3; }
[ "$mode" != all ] || wide=1
chosen=$stages
[ "$mode $wide" != 'short 0' ] || chosen='release docs scenarios digests builds unit'
resume=${RESUME:-0}
case "$resume $mode" in
  '0 '* | '1 all') ;;
  '1 '*) echo "test: only make test-all can resume; remove RESUME" >&2; exit 3 ;;
  *) echo "test: RESUME is '$resume'; write RESUME=1 or RESUME=0" >&2; exit 3 ;;
esac

# Property tests would otherwise take a new seed in each run. make soak leaves them random.
export RAPID_SEED=${RAPID_SEED:-1}

# On macOS, the stage setup provides the command chromium here.
[ "$(uname -s)" != Darwin ] || PATH=$PATH:$PWD/third_party/bin

temp=$(mktemp -d) || exit
trap 'rm -rf "$temp"' EXIT
trap 'exit 130' INT

# $records gets the runs of the stage scenarios, and $events what go test -json reports.
mode_flag=-short setup_flag= timeout=60m records=results/runs/test events=$temp
if [ "$mode" = all ]; then
  source scripts/resume.sh
  begin_progress
  trap 'end_progress; rm -rf "$temp"' EXIT
  mode_flag=-count=1 # Go's test cache would supply results of other trees
  setup_flag=--all records=$progress/scenarios events=$progress
  timeout=180m # on 2 slow cores the browser tests alone take 45 minutes
fi

# Between them, these reach storage, NAT, beacons, encryption, compute, agents, rollouts and an application.
sample='crash-storm nat-hell beacon-loss sealed-day lying-workers summaries rolling-upgrade goals-day'
sample_nodes=24

# The stage release runs these tests of the command, so the stage unit skips them.
release_tests='^TestRelease(Files|Names|Replay)$'
# The same holds for the stage pages and its tests.
page_tests='^Test(TwoUsersOnThePage|ViewerInChromium)$'

run_make() { make --no-print-directory "$@"; }

# go_test ARG... runs go test without vet, which make check runs. It keeps the events in a new file of the current stage.
go_test() {
  local format=standard-quiet number=1
  [[ " ${TEST_FLAGS:-} $* " != *' -v '* ]] || format=standard-verbose
  while [ -e "$events/$current.$number.json" ]; do number=$((number + 1)); done
  go tool gotestsum --format $format --hide-summary skipped --jsonfile "$events/$current.$number.json" -- \
    -vet=off -timeout $timeout $mode_flag ${TEST_FLAGS:-} "$@"
}

# step NAME COMMAND... runs a command of make test-all, unless it has passed in the run that this one resumes.
step() {
  local name=$1
  shift
  has_passed "$name" && { echo "$name passed earlier"; return; }
  "$@" && mark_passed "$name"
}

# in_parts NAME N COMMAND... runs N steps, each with its I/N as the last argument. It fails if one of them does.
in_parts() {
  local name=$1 count=$2 i code=0
  shift 2
  for ((i = 0; i < count; i++)); do
    step "$name-$i-of-$count" "$@" "$i/$count" || code=$?
  done
  return "$code"
}

# Each stage is a function.
stage_setup() { scripts/setup.sh $setup_flag && scripts/external.sh && scripts/tiptap.sh && scripts/readers.sh && install_page; }
install_page() { [ "${BROWSER:-}" = off ] || scripts/web.sh install >/dev/null; }
stage_build() { run_make build; }

stage_format() { run_make check-format; }

stage_unit() {
  if [ "$mode" = quick ]; then
    go_test ./node/... ./checkers/... ./sim ./sim/byzantine ./sim/fault ./netsim/... ./results/...
    return
  fi
  local packages
  # The slowest packages start first, so that none runs alone at the end.
  packages=$(go list ./scenarios/tests ./scenarios ./cmd/lgos-sim ./internal/jobs/runner ./internal/live/browsertest ./scenarios/search ./scenarios/search/fleet \
    ./scenarios/view ./... | grep -vE '/(scenarios/determinism|internal/repotest/doctest|internal/repotest/release(/.*)?)$') || return
  if [ "$mode" = all ]; then
    packages=$(grep -vxFf <(echo none; passed_packages) <<<"$packages") || return 0
  fi
  # Some tests wait for real timers, hence one more package than cores.
  go_test -p $(($(getconf _NPROCESSORS_ONLN) + 1)) -skip "$release_tests|$page_tests" $packages
}

# These run the compiler or the command on the whole tree, which Go's test cache cannot see.
stage_release() { go_test -count=1 ./internal/repotest/release/... && go_test -count=1 -run Release ./cmd/lgos-sim; }
stage_docs() { go_test -count=1 ./internal/repotest/doctest -args -command "$PWD/bin/lgos-sim"; }

stage_pages() { go_test -run "$page_tests" ./internal/live/browsertest ./scenarios/view; }

stage_modules() {
  go -C internal/jobs/agents run ../build -check && go -C internal/jobs/parsers run ../build -check
}

stage_scenarios() {
  rm -rf "$records"
  if [ "$mode" = quick ]; then
    bin/lgos-sim run $sample --nodes "$sample_nodes" --seed 1 --device cpu --out "$records"
    return
  fi
  SMALL=1 COVERING=$((1 - wide)) scripts/each.sh run 60 --seed 1 --device cpu --out "$records" | grep -v '^pass .* digest ' &&
    go run ./internal/repotest/propertycheck "$records"
}

stage_digests() {
  local flags=(--seed 1 --judge)
  [ "$(cat "$temp/scenarios.code" 2>/dev/null)" != 0 ] || flags+=(--reuse "$records") # only then are they of this build
  if [ "$mode" = all ]; then
    in_parts digests 8 compare_engines
  else
    bin/lgos-sim twice $sample --nodes "$sample_nodes" "${flags[@]}"
  fi
}
compare_engines() { PART=$1 scripts/each.sh twice 60 "${flags[@]}"; }

stage_builds() {
  local determinism=(go_test -count=1 -v ./scenarios/determinism -args -command "$PWD/bin/lgos-sim")
  if [ "$mode" = all ]; then
    step determinism "${determinism[@]}" && run_make cross check-bench
  else
    "${determinism[@]}" -build native
  fi
}

stage_mutants() {
  if [ "$mode" != all ]; then
    scripts/mutants.sh listed
    return
  fi
  local code=0
  in_parts mutants 4 scripts/mutants.sh part || code=$? # each part needs a build
  step harmless scripts/mutants.sh harmless || code=$?
  return "$code"
}

# The beacon, the fleet and the parallel engine: the code that runs on several goroutines.
stage_race() {
  go_test -race ./internal/live ./internal/live/native ./internal/live/relay ./internal/live/server ./internal/live/signaling ./scenarios/search/fleet &&
    go_test -race -run 'Concurrent|Engines|Window|Worker' ./sim
}

# summary_line CODE NAME SECONDS CPU_SECONDS prints a line of the summary.
summary_line() {
  local outcome=FAIL
  [ "$1" != 0 ] || outcome=pass
  printf '%-4s  %-9s %5d s %6d CPU-s\n' "$outcome" "$2" "$3" "$4"
}

# stage NAME runs a stage, and leaves its line of the summary and its exit code in $temp.
stage() {
  local current=$1 started=$SECONDS code=0 run=("stage_$1") user system TIMEFORMAT='%0U %0S'
  printf '\n== %s\n' "$1"
  echo 1 >"$temp/$1.code" # in case the stage ends its shell
  [[ $mode != all || $1 == setup || $1 == build ]] || run=(step "$1" "stage_$1")
  { time "${run[@]}" 2>&3 3>&-; } 3>&2 2>"$temp/$1.cpu" || code=$?
  read -r user system < <(tail -n 1 "$temp/$1.cpu")
  summary_line "$code" "$1" $((SECONDS - started)) $((user + system)) >"$temp/$1.line"
  echo "$code" >"$temp/$1.code"
  return "$code"
}

# slowest_tests prints the 20 tests and subtests with the longest wall time. An interrupted run may have left half a line.
slowest_tests() {
  local file
  for file in "$events"/*.json; do
    [ ! -f "$file" ] || grep '"Elapsed":[0-9.]*}$' "$file"
  done | go tool gotestsum tool slowest --num 20 | sed 's|^github.com/lifegraph-os/lgos-sim/||' |
    awk '{ printf "%9s  %s %s\n", $3, $1, $2 }'
}

if stage setup && stage build; then
  for name in $stages; do
    [[ " ${STAGES:-$chosen} " != *" $name "* ]] || stage "$name"
  done
fi

printf '\n== slowest tests (wall time; a cached test shows its earlier time)\n'
slowest_tests

failed=0 cpu=0
printf '\n== summary\n'
for name in setup build $stages; do
  [ -f "$temp/$name.code" ] || continue
  cat "$temp/$name.line"
  read -r _ _ _ _ seconds _ <"$temp/$name.line"
  cpu=$((cpu + seconds))
  [ "$(<"$temp/$name.code")" = 0 ] || failed=$(<"$temp/$name.code")
done
summary_line "$failed" total "$SECONDS" "$cpu"
[[ $mode != all || $failed == 0 ]] || echo 'make test-all RESUME=1 repeats only what has not passed, if no file changes.'
exit "$failed"
