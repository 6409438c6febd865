#!/usr/bin/env bash
# Runs an lgos-sim command on every scenario at one size: each.sh run|twice NODES FLAGS.
# two-writers is designed for few hosts and gets 8; twice replays its generated trace, which is short.
# With SMALL=1, so does run. It then also uses a scenario's own number of nodes where that is smaller, and fewer for the slowest,
# and leaves out translated-call.
# run writes each record, plan and report to OUT/SCENARIO-SEED, and a line per run to OUT/index.txt (--out OUT, default
# results/runs). The script exits with the worst exit code.
set -uo pipefail
cd "$(dirname "$0")/.."
command=$1 nodes=$2 sim=${SIM:-bin/lgos-sim}
shift 2

# The slowest scenarios, with their sizes under SMALL=1. They start first, so that they overlap the others.
slowest='all-at-once:60 deployed:60 editing-sprint:16 misfits:20 long-history:20 long-offline:24 lenders-leave:30 drafting:24'

# small_sizes NAME... prints NAME:NODES for each scenario.
small_sizes() {
  local name
  echo "$slowest"
  for name; do
    [[ " $slowest" == *" $name:"* ]] && continue
    $sim describe "$name" 2>/dev/null | awk -v name="$name" -v most="$nodes" '
      $1 == "nodes:" { print name ":" ($2 < most ? $2 : most); found = 1 } END { exit !found }' ||
      { echo "each.sh: lgos-sim describe $name gives no number of nodes" >&2; return 3; }
  done
}

names=$($sim list --names --runnable | grep -vx two-writers) || exit
[ -z "${SMALL:-}" ] || names=$(grep -vx translated-call <<<"$names") # its model has 151 MB
worst=0
if [ "$command" = run ]; then
  [ "${SMALL:-}" ] || exec $sim run two-writers:8 $names --nodes "$nodes" "$@"
  names=$(small_sizes $names) || exit
fi
$sim "$command" $names --nodes "$nodes" "$@" || worst=$?

# Alone, a run would write its record to OUT itself.
flags=("$@")
for i in "${!flags[@]}"; do
  [ "${flags[i]}" != --out ] || flags[i + 1]+=/two-writers
done
$sim "$command" two-writers --nodes 8 "${flags[@]}" --set trace=generated || { code=$?; [ "$code" -gt "$worst" ] && worst=$code; }
exit "$worst"
