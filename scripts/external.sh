#!/usr/bin/env bash
# Builds the adapter for JavaScript nodes, and the examples that use it, into scenarios/examples/external/dist, which git ignores.
# It fetches gun, yjs and esbuild if they are missing.
set -euo pipefail
cd "$(dirname "$0")/.."
source=scenarios/examples/external
scripts/gun.sh >&2
scripts/peers.sh >&2
modules=$(scripts/web.sh install)
temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT

bundle() { "$modules/.bin/esbuild" --bundle --format=cjs --target=node26 --log-level=error --out-extension:.js=.cjs --outdir="$temp" "$@"; }
bundle --platform=node adapter=$source/adapter/main.ts
bundle --platform=browser --alias:gun=./third_party/gun $source/gun.ts $source/gun-sea.ts $source/yjs.ts

mkdir -p $source/dist
for file in "$temp"/*; do # a run may be reading them
  target=$source/dist/${file##*/}
  cmp -s "$file" "$target" || { cp "$file" "$target.$$" && mv "$target.$$" "$target"; }
done
