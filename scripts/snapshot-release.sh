#!/usr/bin/env bash
# Writes what the release guard compares with into internal/release/testdata/COMMIT: the commit's Go API, its names, and
# files that its build writes. The folders of other releases stay. Then embeds its node, unless that is there already.
# See docs/guide/releases.md.
set -euo pipefail
[ $# = 1 ] || { echo "usage: $0 COMMIT" >&2; exit 3; }
cd "$(dirname "$0")/.."
commit=$(git rev-parse --verify --quiet --end-of-options "$1^{commit}") ||
	{ echo "$0: this clone has no commit $1; in a shallow clone, run git fetch --unshallow" >&2; exit 3; }
out=internal/release/testdata/${commit:0:7}

# The name is fixed so that Go's build cache serves a second run.
work=${TMPDIR:-/tmp}/lgos-sim-release-$commit
mkdir "$work"
trap 'rm -rf "$work"' EXIT
mkdir "$work/source" "$work/new"
git archive "$commit" | tar -x -C "$work/source"

go run ./internal/release/api/snapshot "$work/source" >"$work/new/api.go.txt"
go -C "$work/source" build -buildvcs=false -o "$work/lgos-sim" \
	-ldflags "-X github.com/lifegraph-os/lgos-sim/scenarios.Commit=$commit" ./cmd/lgos-sim

# Today's guard is compiled against the released source, in place of any guard that the release has.
rm -rf "$work/source/internal/release" "$work/source"/cmd/lgos-sim/release*_test.go
mkdir -p "$work/source/internal/release"
cp internal/release/*.go "$work/source/internal/release"
rm "$work/source"/internal/release/{migration,embedded}_test.go # they need packages that the first release lacks
cp cmd/lgos-sim/release_test.go cmd/lgos-sim/release_snapshot_test.go "$work/source/cmd/lgos-sim"
go -C "$work/source" test -count=1 -vet=off -tags snapshot -run '^TestSnapshotRelease$' ./cmd/lgos-sim \
	-args -snapshot-out "$work/new" -snapshot-binary "$work/lgos-sim"

rm -rf "$out"
cp -R "$work/new" "$out"
if find "$out" -type f | git check-ignore --no-index --stdin; then
	echo "$0: git ignores the files above; change .gitignore" >&2
	exit 1
fi
echo "wrote $out"

node=internal/wasmnode/releases/${commit:0:7}.wasm.gz
[ -e "$node" ] || go run -tags lean ./cmd/lgos-sim compile "$commit" --out "$node"
