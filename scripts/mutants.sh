#!/usr/bin/env bash
# Tests the checkers against the mutants of checkers/mutants, and compares the results with the detections recorded there.
# Then checks that the harmless edits raise no alarm.
# mutants.sh I/N [J/M] takes every N-th mutant, starting with the I-th, and likewise every M-th harmless edit. A share may be none.
set -euo pipefail
cd "$(dirname "$0")/.."
code=0
[ "${1:-}" = none ] || bin/lgos-sim mutants checkers/mutants --share "${1:-0/1}" --against checkers/mutants/detections.json || code=$?
[ "${2:-}" = none ] || bin/lgos-sim mutants checkers/mutants/harmless --share "${2:-0/1}" --baseline=false || code=$?
exit $code
