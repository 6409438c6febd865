#!/usr/bin/env bash
# Builds the command for make: build.sh FILE FLAG..., with the flags of go build. A long build reports its progress.
set -euo pipefail
cd "$(dirname "$0")/.."
out=$1
shift
interval=15 # seconds between two reports

# report_progress reads the output of go build -v. It counts the names of packages, and passes everything else on.
report_progress() {
  local line compiled=0 next=$interval downloading=
  while IFS= read -r line; do
    if [[ $line == 'go: downloading '* ]]; then
      [ "$downloading" ] || echo "build: downloading Go modules"
      downloading=1
    elif [[ $line =~ ^[[:alnum:]_./~-]+$ ]]; then
      compiled=$((compiled + 1))
      [ "$compiled" != 1 ] || echo "build: compiling $out; the first build takes minutes, and later ones compile only what changed"
      [ "$SECONDS" -ge "$next" ] || continue
      echo "build: $compiled packages after $SECONDS s, now $line"
      next=$((SECONDS + interval))
    else
      printf '%s\n' "$line"
    fi
  done
}

go build -v "$@" -o "$out" ./cmd/lgos-sim 2>&1 | report_progress >&2
