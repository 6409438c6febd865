#!/usr/bin/env bash
# Fetches the npm package gun, against which scenarios/internal/ham is tested, into third_party/gun, which git ignores. It is pinned
# by version and checksum. Only its core is used, which has no dependencies.
set -euo pipefail
cd "$(dirname "$0")/.."
source scripts/checksum.sh
version=0.2020.1250 sum=9facd6f405daee14a61570c6a7c64a8a900c2a64d5366e07545af3749970945a folder=third_party/gun
[ -f "$folder/gun.js" ] && has_checksum "$folder.tgz" $sum && exit
for tool in node npm; do
  command -v "$tool" >/dev/null || { echo "gun: $tool is not installed; install it, then scripts/gun.sh" >&2; exit 3; }
done

temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT
pack="npm pack --ignore-scripts gun@$version"
echo "gun: fetching GUN $version: $pack"
if ! (cd "$temp" && $pack >/dev/null && tar -xzf gun-*.tgz) 2>"$temp/log"; then
  tail -n 5 "$temp/log" >&2
  echo "gun: the download failed; run scripts/gun.sh with access to the npm registry" >&2
  exit 3
elif ! has_checksum "$temp"/gun-*.tgz $sum; then
  echo "gun: the download has the wrong checksum" >&2
  exit 3
fi
mkdir -p third_party
rm -rf "$folder"
cp -r "$temp/package" "$folder" && cp "$temp"/gun-*.tgz "$folder.tgz"
