#!/usr/bin/env bash
# Fetches the readers of DOCX and PDF that the tests of ingestion compare with into third_party/readers, which git ignores.
# internal/jobs/parsers/testdata/readers pins their versions.
set -euo pipefail
cd "$(dirname "$0")/.."
folder=third_party/readers pinned=internal/jobs/parsers/testdata/readers
mkdir -p "$folder"
if ! cmp -s "$pinned/package-lock.json" "$folder/node_modules/.lock"; then
  command -v npm >/dev/null || { echo "readers: npm is not installed; install it, then scripts/readers.sh" >&2; exit 3; }
  cp "$pinned"/package*.json "$folder/"
  echo "readers: npm ci in $folder"
  (cd "$folder" && npm ci --omit=optional --ignore-scripts --no-audit --no-fund >/dev/null) || exit # the optional ones only draw pages
  cp "$folder/package-lock.json" "$folder/node_modules/.lock"
fi
