#!/usr/bin/env bash
# Tests the checkers against the mutants of checkers/mutants, and compares the results with the detections recorded there.
#   mutants.sh I/N        every N-th mutant, starting with the I-th; then the harmless edits
#   mutants.sh listed     the mutants of every-commit.txt, in one build
#   mutants.sh part I/N   the mutants of every N-th scenario, so that no two parts share a run of the unchanged node
#   mutants.sh harmless   checks that the harmless edits raise no alarm
# The first form runs the unchanged node at every seed that a mutant permits, and the next two at the seed that kills it.
set -euo pipefail
cd "$(dirname "$0")/.."
mutants=(bin/lgos-sim mutants checkers/mutants --detections checkers/mutants/detections.json)
harmless=(bin/lgos-sim mutants checkers/mutants/harmless --baseline=false)

# mutants_of_part I N prints the names of a part's mutants.
mutants_of_part() {
  awk -v i="$1" -v n="$2" '
    FNR == 1 { scenario[FILENAME] = "" }
    $1 == "scenario:" { scenario[FILENAME] = $2 }
    END {
      for (k = 1; k < ARGC; k++) {
        name = ARGV[k]
        if (!(scenario[name] in part)) part[scenario[name]] = scenarios++ % n
        if (part[scenario[name]] != i % n) continue
        gsub(/^.*\/|\.yaml$/, "", name)
        print name
      }
    }' checkers/mutants/*.yaml
}

# The mutated builds cannot download, and setup fetches only the embedding model. If this fails, the run that needs the model says so.
fetch_models() { bin/lgos-sim models fetch speech.translate || true; }

case "${1:-}" in
  listed) names=$(awk '!/^#/ { print $2 }' checkers/mutants/every-commit.txt) ;;
  part)
    [[ ${2:-} =~ ^[0-9]+/[1-9][0-9]*$ ]] || { echo "usage: scripts/mutants.sh part I/N, as in part 1/4" >&2; exit 3; }
    names=$(mutants_of_part "${2%/*}" "${2#*/}")
    [ "$names" ] || { echo "mutants.sh: part $2 has no mutants; use fewer parts" >&2; exit 3; }
    fetch_models
    ;;
  harmless) exec "${harmless[@]}" ;;
  *)
    code=0
    fetch_models
    "${mutants[@]}" --shard "${1:-0/1}" || code=$?
    "${harmless[@]}" || code=$?
    exit $code
    ;;
esac
exec "${mutants[@]}" --baseline-at-kill --only "$(sort -u <<<"$names" | paste -sd, -)"
