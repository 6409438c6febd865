#!/usr/bin/env bash
# Fetches the libraries that `lgos-sim bench crdt --peers` and the tests of node/crdt compare with into
# third_party/crdt-peers, which git ignores. scenarios/bench/peers pins their versions.
set -euo pipefail
cd "$(dirname "$0")/.."
folder=third_party/crdt-peers
mkdir -p "$folder"
if ! cmp -s scenarios/bench/peers/package-lock.json "$folder/node_modules/.lock"; then
  command -v npm >/dev/null || { echo "peers: npm is not installed; install it, then scripts/peers.sh" >&2; exit 3; }
  cp scenarios/bench/peers/package*.json "$folder/"
  echo "peers: npm ci in $folder"
  (cd "$folder" && npm ci --ignore-scripts --no-audit --no-fund >/dev/null) || exit
  cp "$folder/package-lock.json" "$folder/node_modules/.lock"
fi
cp scenarios/bench/peers/crdt.mjs "$folder/"
