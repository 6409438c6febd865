#!/usr/bin/env bash
# Runs a command of lgos-sim on every scenario at one size: each.sh run|twice NODES FLAGS. SHARE=I/N takes every N-th scenario,
# starting with the I-th. two-writers is made for a few hosts and gets 8; twice replays only the beginning of its text.
# run leaves every run's record, plan and report in OUT/SCENARIO-SEED and a line for each in OUT/index.txt (--out OUT, else
# results/runs). The script exits with the worst exit code.
set -uo pipefail
cd "$(dirname "$0")/.."
command=$1 nodes=$2 sim=${SIM:-bin/lgos-sim} share=${SHARE:-0/1}
shift 2

all=$($sim list --names | awk -v i="${share%/*}" -v n="${share#*/}" '(NR - 1) % n == i % n') || exit
names=$(grep -vx two-writers <<<"$all")
small=$(grep -x two-writers <<<"$all")
if [ "$command" = run ]; then
  exec $sim run $names ${small:+$small:8} --nodes "$nodes" "$@"
fi
worst=0
[ -z "$names" ] || $sim "$command" $names --nodes "$nodes" "$@" || worst=$?
[ -z "$small" ] || $sim "$command" $small --nodes 8 "$@" --set limit=1500 --set duration=4m || { code=$?; [ "$code" -gt "$worst" ] && worst=$code; }
exit "$worst"
