#!/usr/bin/env bash
# Builds dist/lgos-sim-VERSION-OS-ARCH.tar.gz for this machine, and its checksum file. The archive holds one folder with the
# binary, the page (web/), ONNX Runtime, a systemd unit, the example scenarios and the manual.
# VERSION is the commit's tag, or the start of its hash.
#   GPU=off   leaves ONNX Runtime out
set -euo pipefail
cd "$(dirname "$0")/.."

commit= version=unknown
if commit=$(git rev-parse --verify --quiet HEAD 2>/dev/null); then
  version=$(git describe --tags --exact-match 2>/dev/null || echo "${commit:0:12}")
  [ -z "$(git status --porcelain)" ] || commit+=-dirty version+=-dirty
fi
target=$(go env GOOS)-$(go env GOARCH)
name=lgos-sim-${version//\//-}-$target

temp=$(mktemp -d)
trap 'rm -rf "$temp"' EXIT
mkdir "$temp/$name"
go build -ldflags "-w -X github.com/lifegraph-os/lgos-sim/scenarios.Commit=$commit" -o "$temp/$name/" ./cmd/lgos-sim
scripts/web.sh
cp -R bin/web "$temp/$name/"
rm -rf "$temp/$name/web/update" # releases that were published from this checkout
scripts/web.sh pack "$temp/$name/web"
cp README.md scripts/lgos.service "$temp/$name/"
[ ! -d docs ] || cp -R docs "$temp/$name/"
mkdir "$temp/$name/scenarios"
cp -R scenarios/examples "$temp/$name/scenarios/" # under the path that the manual names
rm -rf "$temp/$name/scenarios/examples/external/dist" # what make external has built holds others' packages

# Only a native build with cgo can load this machine's library.
library=third_party/ort/libonnxruntime.so.1
[ "$(go env GOOS)" != darwin ] || library=third_party/ort/libonnxruntime.dylib
if [ "${GPU:-}" != off ] && [ "$(go env CGO_ENABLED)" = 1 ] && [ "$target" = "$(go env GOHOSTOS)-$(go env GOHOSTARCH)" ] &&
  scripts/setup.sh --onnx; then
  cp "$library" "$temp/$name/"
  echo "${library##*/} is ONNX Runtime, copyright Microsoft Corporation, under the MIT licence: https://github.com/microsoft/onnxruntime" >"$temp/$name/NOTICE"
else
  echo "dist: the archive has no ONNX Runtime; lgos-sim devices shows how to install it"
fi

COPYFILE_DISABLE=1 tar -czf "$temp/$name.tar.gz" -C "$temp" "$name" # without the metadata files that macOS would add
mkdir -p dist
mv "$temp/$name.tar.gz" dist/
sum=sha256sum
command -v $sum >/dev/null || sum="shasum -a 256"
(cd dist && $sum "$name.tar.gz" >"$name.tar.gz.sha256") || exit
echo "dist/$name.tar.gz"
