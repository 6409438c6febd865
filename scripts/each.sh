#!/usr/bin/env bash
# Runs an lgos-sim command on every scenario at one size: each.sh run|twice NODES FLAGS.
# two-writers is designed for few hosts and gets 8; twice replays its generated trace, which is short.
# With SMALL=1, so does run. It then gives each scenario its test size from internal/run/priority/scenarios.txt, and leaves out
# translated-call. A scenario that the table lacks gets its own number of nodes, up to NODES.
# With COVERING=1 as well, it leaves out the scenarios of the table that add no property to those before them.
# With PART=I/N, twice takes every N-th scenario, starting with the I-th; two-writers belongs to part 0.
# run writes each record, plan and report to OUT/SCENARIO-SEED, and a line per run to OUT/index.txt (--out OUT, default
# results/runs). The script exits with the worst exit code.
set -uo pipefail
cd "$(dirname "$0")/.."
command=$1 nodes=$2 sim=${SIM:-bin/lgos-sim} part=${PART:-0/1}
shift 2
[[ $part =~ ^[0-9]+/[1-9][0-9]*$ ]] || { echo "each.sh: PART is '$part'; write I/N, as in 3/8" >&2; exit 3; }

# listed_sizes prints NAME:NODES for each scenario of the table. The slowest come first, so that they overlap the others.
listed_sizes() {
  awk '
    function seconds(time, parts) {
      if (time ~ /ms$/) return time / 1000
      return split(time, parts, "m") == 2 ? 60 * parts[1] + parts[2] : time + 0
    }
    /^[a-z]/ { print int(seconds($3)), $1 ":" $2 }' internal/run/priority/scenarios.txt | sort -rn | cut -d ' ' -f 2
}

# adding_no_property prints the scenarios of the table that no property follows.
adding_no_property() {
  awk '/^[a-z]/ { if (name) print name; name = $1 } /^\t/ { name = "" } END { if (name) print name }' internal/run/priority/scenarios.txt
}

# test_sizes NAME... prints NAME:NODES for each scenario.
test_sizes() {
  local listed entry name
  listed=$(listed_sizes) || return
  for entry in $listed; do
    [[ " $* " != *" ${entry%:*} "* ]] || echo "$entry"
  done
  for name; do
    [[ $'\n'$listed == *$'\n'"$name:"* ]] && continue
    $sim describe "$name" 2>/dev/null | awk -v name="$name" -v most="$nodes" '
      $1 == "nodes:" { print name ":" ($2 < most ? $2 : most); found = 1 } END { exit !found }' ||
      { echo "each.sh: lgos-sim describe $name gives no number of nodes" >&2; return 3; }
  done
}

names=$($sim list --names --runnable | grep -vx two-writers) || exit
[ -z "${SMALL:-}" ] || names=$(grep -vx translated-call <<<"$names") # its model has 151 MB
worst=0 size=(--nodes "$nodes")
if [ "$command" = run ]; then
  [ "${SMALL:-}" ] || exec $sim run two-writers:8 $names --nodes "$nodes" "$@"
  [ "${COVERING:-0}" = 0 ] || names=$(grep -vxFf <(adding_no_property) <<<"$names")
  names=$(test_sizes $names) || exit
  part=0/1 size=()
else
  names=$(awk -v i="${part%/*}" -v n="${part#*/}" '(NR - 1) % n == i % n' <<<"$names")
fi
$sim "$command" $names ${size[@]+"${size[@]}"} "$@" || worst=$?
[ $((${part%/*} % ${part#*/})) = 0 ] || exit "$worst"

# Alone, a run would write its record to OUT itself.
flags=("$@") seed=1
for i in "${!flags[@]}"; do
  [ "${flags[i]}" != --seed ] || seed=${flags[i + 1]}
done
for i in "${!flags[@]}"; do
  [ "${flags[i]}" != --out ] || flags[i + 1]+=/two-writers-$seed
done
$sim "$command" two-writers --nodes 8 ${flags[@]+"${flags[@]}"} --set trace=generated || { code=$?; [ "$code" -gt "$worst" ] && worst=$code; }
exit "$worst"
