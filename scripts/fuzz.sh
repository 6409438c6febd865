#!/usr/bin/env bash
# Fuzzes each target in turn for the given time: fuzz.sh 60s [REGEXP]. REGEXP selects among lines of "FOLDER TARGET".
# Crashers stay in the package's testdata/fuzz. The script then lists each target's result, and fails if any target failed.
set -euo pipefail
cd "$(dirname "$0")/.."
time=${1:-60s} pick=${2:-.}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cache=$(go env GOCACHE)/fuzz module=$(go list -m)

git grep '^func Fuzz' -- '*_test.go' | sed -nE 's|^(.*)/[^/]*:func (Fuzz[A-Za-z0-9_]*)\(.*|\1 \2|p' | sort -u | grep -E -- "$pick" >"$work/targets" ||
  { echo "fuzz: no target matches $pick" >&2; exit 1; }

built='' failed=0
while read -r dir target; do
  echo "fuzz: $dir $target"
  if [ "$dir" != "$built" ]; then # with -fuzz, so that it is instrumented for coverage
    go test -c -fuzz . -o "$work/test" "./$dir"
    built=$dir
  fi
  ls "$dir/testdata/fuzz/$target" >"$work/before" 2>/dev/null || true
  code=0
  (cd "$dir" && "$work/test" -test.run '^$' -test.fuzz "^$target\$" -test.fuzztime "$time" -test.fuzzminimizetime 20x \
    -test.fuzzcachedir "$cache/$module/$dir" </dev/null) 2>&1 | tee "$work/log" || code=$?
  ls "$dir/testdata/fuzz/$target" >"$work/after" 2>/dev/null || true
  result=pass
  if [ "$code" -ne 0 ]; then
    # Go sometimes reports the end of -fuzztime as a failure, with only this message and no crasher.
    if grep -qx ' *context deadline exceeded' "$work/log" && cmp -s "$work/before" "$work/after" &&
      ! grep -qE 'Failing input|panic:|fuzzing process|DATA RACE' "$work/log"; then
      result='pass (spurious deadline error)'
    else
      result=FAIL failed=1
    fi
  fi
  execs=$(sed -nE 's/^fuzz: elapsed: .*, execs: ([0-9]+).*/\1/p' "$work/log" | tail -n 1)
  printf '%12s  %s %s: %s\n' "${execs:-0}" "$dir" "$target" "$result" >>"$work/results"
done <"$work/targets"

echo 'fuzz: executions of each target'
cat "$work/results"
exit "$failed"
