#!/usr/bin/env bash
# Runs the stages of `make test` (test.sh short) or `make test-all` (test.sh all), and prints how long each took.
# A stage that fails does not stop the others, unless they need it. docs/contributing/testing.md describes the stages.
#   STAGES='lint docs'  runs only these, after setup and build
#   ROTATION=N          picks the share of the slow checks that a short run covers; the default follows from the commit
set -uo pipefail
cd "$(dirname "$0")/.."

case "${1:-}" in
  short) short=1 ;;
  all) short= ;;
  *) echo "usage: scripts/test.sh short|all" >&2; exit 3 ;;
esac
stages='lint release docs scenarios digests builds mutants unit'
for name in ${STAGES:-}; do
  [[ " $stages " == *" $name "* ]] || { echo "test: STAGES names '$name', which is not one of: $stages" >&2; exit 3; }
done
commit=$(git rev-parse HEAD 2>/dev/null) || commit=0
export ROTATION=${ROTATION:-$((16#${commit:0:7}))}
[[ $ROTATION =~ ^(0|[1-9][0-9]{0,8})$ ]] || { echo "test: ROTATION=$ROTATION is not a whole number of at most 9 digits" >&2; exit 3; }
turn=$((ROTATION % 16))

run_make() { make --no-print-directory "$@"; }
go_test() { go test -vet=off -timeout 40m ${short:+-short} "$@"; } # the stage lint runs vet

# Each stage is a function. One that runs only part of its checks says which in $scope.
stage_setup() { scripts/setup.sh && scripts/gun.sh && scripts/peers.sh && scripts/tiptap.sh && scripts/readers.sh && install_page; }
install_page() { [ "${BROWSER:-}" = off ] || scripts/web.sh install >/dev/null; }
stage_build() { run_make build; }
stage_lint() { run_make check; }

stage_unit() {
  local packages
  packages=$(go list ./... | grep -vE '/(scenarios/determinism|internal/doctest|internal/release(/.*)?)$') || return
  scope=${short:+'a share of the slow test tables'}
  # The slowest packages start first, so that none runs alone at the end. Some wait for real timers, hence one more than cores.
  go_test -p $(($(getconf _NPROCESSORS_ONLN) + 1)) ./scenarios ./cmd/lgos-sim ./sim/runner ./internal/live/browsertest ./scenarios/search \
    ./scenarios/search/fleet ./scenarios/view $packages
}

# These two run the compiler or the command on the whole tree, which Go's test cache cannot see.
stage_release() { go_test -count=1 ./internal/release/... && go_test -count=1 -run Release ./cmd/lgos-sim; }
stage_docs() { go_test -count=1 ./internal/doctest; }

stage_scenarios() {
  local one_in=${short:+7}
  local slow=(two-writers editing-sprint misfits) # together a quarter of the time, so they take turns
  unset "slow[$((ROTATION % ${#slow[@]}))]"
  scope=${short:+"1 scenario in $one_in, at most 60 nodes each, without ${slow[*]}"}
  SHARE=$ROTATION/${one_in:-1} OMIT=${short:+$(IFS='|'; echo "${slow[*]}")} OWN_SIZE=$short scripts/each.sh run 60 --seed 1 --device cpu --out results/runs/test | awk '
    /^pass .* digest / { passed++; next } { print } END { print passed + 0 " scenarios went as expected" }'
}

stage_digests() {
  local one_in=${short:+53}
  scope=${short:+"1 scenario in $one_in"}
  SHARE=$ROTATION/${one_in:-1} scripts/each.sh twice 60 --seed 1 --judge
}

# Turns 0 to 4 of a short run compare the digest of one other build. Turns 12 to 15 cross-compile the whole command for one target.
stage_builds() {
  if [ ! "$short" ]; then
    go_test -count=1 -v ./scenarios/determinism && run_make cross
    return
  fi
  local builds=(js wasip1 386 race unoptimised) targets=([12]=js wasip1 386 nocgo)
  local build=${builds[turn]:-native} target=${targets[turn]:-}
  scope="1 of 6 builds: $build${target:+; 1 of 4 targets: $target}"
  go_test -count=1 -v ./scenarios/determinism -args -build "$build" || return
  [ -z "$target" ] || run_make "cross-$target"
}

# Each mutant is a build of its own, so a short run has one only in turns 5 to 11, which have no other build.
stage_mutants() {
  if [ ! "$short" ]; then
    scope='1 mutant in 31, all harmless edits'
    scripts/mutants.sh "$ROTATION/31" 0/1
  elif [ "$turn" -lt 5 ] || [ "$turn" -gt 11 ]; then
    scope='none in this turn'
  elif [ $((ROTATION % 3)) = 0 ]; then
    scope='1 harmless edit in 5'
    scripts/mutants.sh none "$ROTATION/5"
  else
    scope='1 mutant in 797'
    scripts/mutants.sh "$ROTATION/797" none
  fi
}

temp=$(mktemp -d) || exit
trap 'rm -rf "$temp"' EXIT
trap 'exit 130' INT

# stage NAME runs a stage, and leaves its line of the summary and its exit code in $temp.
stage() {
  local started=$SECONDS scope= outcome=pass code=0
  printf '\n== %s\n' "$1"
  echo 1 >"$temp/$1.code" # in case the stage ends its shell
  "stage_$1" || code=$? outcome=FAIL
  printf '%-4s  %-9s %4d s%s\n' "$outcome" "$1" $((SECONDS - started)) "${scope:+  $scope}" >"$temp/$1.line"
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
  selected_stages lint >"$temp/lint.log" 2>&1 | selected_stages release docs scenarios digests builds mutants
  cat "$temp/lint.log"
  selected_stages unit
fi

failed=0
printf '\n== summary (ROTATION=%s; lint runs beside the stages from release to mutants)\n' "$ROTATION"
for name in setup build $stages; do
  [ -f "$temp/$name.code" ] || continue
  cat "$temp/$name.line"
  [ "$(<"$temp/$name.code")" = 0 ] || failed=$(<"$temp/$name.code")
done
printf '%-4s  %-9s %4d s%s\n' "$([ "$failed" = 0 ] && echo pass || echo FAIL)" total "$SECONDS" "${short:+  make test-all runs the shares that were left out}"
exit "$failed"
