#!/usr/bin/env bash
# Tests the checkers against the mutants of checkers/mutants, and compares the results with the detections recorded there.
#   mutants.sh listed   the mutants of every-commit.txt, in one build
#   mutants.sh I/N      every N-th mutant, starting with the I-th; then checks that the harmless edits raise no alarm
set -euo pipefail
cd "$(dirname "$0")/.."
mutants=(bin/lgos-sim mutants checkers/mutants --against checkers/mutants/detections.json)
if [ "${1:-}" = listed ]; then
  exec "${mutants[@]}" --only "$(awk '!/^#/ { print $2 }' checkers/mutants/every-commit.txt | sort -u | paste -sd, -)"
fi
code=0
"${mutants[@]}" --share "${1:-0/1}" || code=$?
bin/lgos-sim mutants checkers/mutants/harmless --baseline=false || code=$?
exit $code
