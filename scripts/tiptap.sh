#!/usr/bin/env bash
# Fetches the TipTap editor and jsdom, in which TestDocumentsInTipTap loads documents, and Yjs with y-prosemirror, on which
# TestPageHistories plays histories and BenchmarkKeystroke types, into third_party/tiptap, which git ignores.
# node/testdata/tiptap pins their versions.
set -euo pipefail
cd "$(dirname "$0")/.."
folder=third_party/tiptap
mkdir -p "$folder"
if ! cmp -s node/testdata/tiptap/package-lock.json "$folder/node_modules/.lock"; then
  command -v npm >/dev/null || { echo "tiptap: npm is not installed; install it, then scripts/tiptap.sh" >&2; exit 3; }
  cp node/testdata/tiptap/package*.json "$folder/"
  echo "tiptap: npm ci in $folder"
  (cd "$folder" && npm ci --ignore-scripts --no-audit --no-fund >/dev/null) || exit
  cp "$folder/package-lock.json" "$folder/node_modules/.lock"
fi
