#!/usr/bin/env bash
# Tests the checkers against the mutants of checkers/mutants, and compares the results with the detections recorded there.
# mutants.sh I/N takes every N-th mutant, starting with the I-th.
set -euo pipefail
cd "$(dirname "$0")/.."
exec bin/lgos-sim mutants checkers/mutants --share "${1:-0/1}" --against checkers/mutants/detections.json
