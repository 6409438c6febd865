#!/usr/bin/env bash
# Runs an lgos-sim command on every scenario at one size: each.sh run|twice NODES FLAGS. SHARE=I/N takes every N-th scenario,
# starting with the I-th. two-writers is designed for few hosts and gets 8; twice replays only the start of its trace.
# With OWN_SIZE=1, run uses a scenario's own number of nodes where that is smaller. OMIT=REGEXP leaves out the names that match.
# run writes each record, plan and report to OUT/SCENARIO-SEED, and a line per run to OUT/index.txt (--out OUT, default
# results/runs). The script exits with the worst exit code.
set -uo pipefail
cd "$(dirname "$0")/.."
command=$1 nodes=$2 sim=${SIM:-bin/lgos-sim} share=${SHARE:-0/1}
shift 2

all=$($sim list --names --runnable | awk -v i="${share%/*}" -v n="${share#*/}" '(NR - 1) % n == i % n') || exit
[ -z "${OMIT:-}" ] || all=$(grep -vxE "$OMIT" <<<"$all")
names=$(grep -vx two-writers <<<"$all")
small=$(grep -x two-writers <<<"$all")
if [ "$command" = run ]; then
  if [ "${OWN_SIZE:-}" ]; then
    names=$(for name in $names; do
      $sim describe "$name" 2>/dev/null | awk -v name="$name" -v most="$nodes" '$1 == "nodes:" { print name ":" ($2 < most ? $2 : most) }'
    done) || exit
  fi
  exec $sim run ${small:+$small:8} $names --nodes "$nodes" "$@" # the longest first, so that it overlaps the others
fi
worst=0
[ -z "$names" ] || $sim "$command" $names --nodes "$nodes" "$@" || worst=$?
[ -z "$small" ] || $sim "$command" $small --nodes 8 "$@" --set limit=1500 --set duration=4m || { code=$?; [ "$code" -gt "$worst" ] && worst=$code; }
exit "$worst"
