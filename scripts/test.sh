#!/usr/bin/env bash
# Runs the stages of `make quick` (test.sh quick), `make test` (test.sh short) or `make test-all` (test.sh all), and prints how long
# each took. Each runs the same checks on every commit. A stage that fails does not stop the others, unless they need it.
# docs/contributing/testing.md describes the stages. STAGES='lint docs' runs only these, after setup and build.
set -uo pipefail
cd "$(dirname "$0")/.."

mode=${1:-}
case "$mode" in
  quick) stages='lint scenarios unit' ;;
  short) stages='lint release docs modules scenarios digests builds mutants unit' ;;
  all) stages='lint release docs modules scenarios digests builds mutants race unit' ;;
  *) echo "usage: scripts/test.sh quick|short|all" >&2; exit 3 ;;
esac
for name in ${STAGES:-}; do
  [[ " $stages " == *" $name "* ]] || { echo "test: STAGES names '$name', which is not one of: $stages" >&2; exit 3; }
done
short=-short setup_flag= timeout=60m
[ "$mode" != all ] || short= setup_flag=--all timeout=180m # on 2 slow cores the browser tests alone take 45 minutes

# Between them, these reach storage, NAT, beacons, encryption, compute, agents, rollouts and an application.
sample='crash-storm nat-hell beacon-loss sealed-day lying-workers summaries rolling-upgrade goals-day'
sample_nodes=24

run_make() { make --no-print-directory "$@"; }
go_test() { go test -vet=off -timeout $timeout $short ${TEST_FLAGS:-} "$@"; } # the stage lint runs vet

# Each stage is a function.
stage_setup() { scripts/setup.sh $setup_flag && scripts/external.sh && scripts/tiptap.sh && scripts/readers.sh && install_page; }
install_page() { [ "${BROWSER:-}" = off ] || scripts/web.sh install >/dev/null; }
stage_build() { run_make build; }

stage_lint() {
  case "$mode" in
    quick) run_make check-format ;;
    short) run_make check ;;
    all) run_make check check-bench ;;
  esac
}

stage_unit() {
  if [ "$mode" = quick ]; then
    go_test ./node/... ./checkers/... ./sim ./sim/byzantine ./sim/fault ./netsim/... ./results/...
    return
  fi
  local packages
  packages=$(go list ./... | grep -vE '/(scenarios/determinism|internal/doctest|internal/release(/.*)?)$') || return
  # The slowest packages start first, so that none runs alone at the end. Some wait for real timers, hence one more than cores.
  go_test -p $(($(getconf _NPROCESSORS_ONLN) + 1)) ./scenarios ./cmd/lgos-sim ./sim/runner ./internal/live/browsertest ./scenarios/search \
    ./scenarios/search/fleet ./scenarios/view $packages
}

# These run the compiler or the command on the whole tree, which Go's test cache cannot see.
stage_release() { go_test -count=1 ./internal/release/... && go_test -count=1 -run Release ./cmd/lgos-sim; }
stage_docs() { go_test -count=1 ./internal/doctest; }

stage_modules() {
  go -C internal/jobs/agents run ../build -check && go -C internal/jobs/parsers run ../build -check
}

stage_scenarios() {
  local out=results/runs/test
  rm -rf "$out"
  if [ "$mode" = quick ]; then
    bin/lgos-sim run $sample --nodes "$sample_nodes" --seed 1 --device cpu --out "$out"
    return
  fi
  SMALL=1 scripts/each.sh run 60 --seed 1 --device cpu --out "$out" | grep -v '^pass .* digest ' && go run ./internal/propertycheck "$out"
}

stage_digests() {
  if [ "$mode" = all ]; then
    scripts/each.sh twice 60 --seed 1 --judge
  else
    bin/lgos-sim twice $sample --nodes "$sample_nodes" --seed 1 --judge
  fi
}

stage_builds() {
  if [ "$mode" = all ]; then
    go_test -count=1 -v ./scenarios/determinism && run_make cross
  else
    go_test -count=1 -v ./scenarios/determinism -args -build native
  fi
}

stage_mutants() {
  if [ "$mode" = all ]; then
    scripts/mutants.sh 0/1
  else
    scripts/mutants.sh listed
  fi
}

# The beacon, the fleet and the parallel engine: the code that runs on several goroutines.
stage_race() {
  go_test -race ./internal/live ./internal/live/native ./internal/live/relay ./internal/live/server ./internal/live/signaling ./scenarios/search/fleet &&
    go_test -race -run 'Concurrent|Engines|Window|Worker' ./sim
}

temp=$(mktemp -d) || exit
trap 'rm -rf "$temp"' EXIT
trap 'exit 130' INT

# stage NAME runs a stage, and leaves its line of the summary and its exit code in $temp.
stage() {
  local started=$SECONDS outcome=pass code=0
  printf '\n== %s\n' "$1"
  echo 1 >"$temp/$1.code" # in case the stage ends its shell
  "stage_$1" || code=$? outcome=FAIL
  printf '%-4s  %-9s %4d s\n' "$outcome" "$1" $((SECONDS - started)) >"$temp/$1.line"
  echo "$code" >"$temp/$1.code"
  return "$code"
}

# selected_stages NAME... runs those of the stages that STAGES selects.
selected_stages() {
  local name
  for name; do [[ " ${STAGES:-$stages} " != *" $name "* ]] || stage "$name"; done
}

if stage setup && stage build; then
  # lint fills the time in which the other stages use one core. A pipeline, unlike a background job, ends on Ctrl-C.
  selected_stages lint >"$temp/lint.log" 2>&1 | selected_stages release docs modules scenarios digests builds mutants race
  cat "$temp/lint.log"
  selected_stages unit
fi

failed=0
printf '\n== summary (lint runs beside the stages before unit)\n'
for name in setup build $stages; do
  [ -f "$temp/$name.code" ] || continue
  cat "$temp/$name.line"
  [ "$(<"$temp/$name.code")" = 0 ] || failed=$(<"$temp/$name.code")
done
printf '%-4s  %-9s %4d s\n' "$([ "$failed" = 0 ] && echo pass || echo FAIL)" total "$SECONDS"
exit "$failed"
