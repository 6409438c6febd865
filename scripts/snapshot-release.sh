#!/usr/bin/env bash
# Writes what the release guard compares with into internal/repotest/release/testdata/NAME: the commit's Go examples, its names,
# and files that its build writes. The folders of other releases stay. It rewrites the snapshot of the Go API beside them, from the
# examples and shown.txt. Then it embeds the commit's node, unless that is there already.
# It needs what scripts/setup.sh installs. See go doc ./internal/repotest/release.
set -euo pipefail
[[ $# = 2 && $1 =~ ^v[0-9]+(\.[0-9]+)+$ ]] || { echo "usage: $0 NAME COMMIT, with a name such as v0.3" >&2; exit 3; }
cd "$(dirname "$0")/.."
unset GIT_DIR GIT_COMMON_DIR GIT_WORK_TREE GIT_INDEX_FILE # in a git hook, the checkout below would otherwise replace the index
name=$1
commit=$(git rev-parse --verify --quiet --end-of-options "$2^{commit}") ||
	{ echo "$0: this clone has no commit $2; in a shallow clone, run git fetch --unshallow" >&2; exit 3; }
out=internal/repotest/release/testdata/$name
export GOFLAGS='-trimpath -gcflags=all=-dwarf=false' # as in the Makefile, to share its build cache

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
source=$work/source files=$work/new/files
mkdir -p "$files"
git clone --quiet --shared --no-checkout . "$source" # not an archive: the build stamps its commit into what it writes
git -C "$source" checkout --quiet --detach "$commit"

make -C "$source" --no-print-directory build web JOBS=off
GOOS=wasip1 GOARCH=wasm go -C "$source" build -buildvcs=false -buildmode=c-shared -ldflags='-s -w' \
	-o "$work/agent.wasm" ./scenarios/testdata/agent
gzip -9 --no-name <"$work/agent.wasm" >"$files/agent.wasm.gz"

# Today's guard runs on the released source, in place of the guard that the release has.
scripts=internal/live/browsertest/testdata
rm -r "$source/internal/repotest/release"
mkdir "$source/internal/repotest/release"
cp -R internal/repotest/release/*.go internal/repotest/release/snapshot "$source/internal/repotest/release"
cp cmd/lgos-sim/release_test.go cmd/lgos-sim/release_snapshot_test.go "$source/cmd/lgos-sim"
cp $scripts/*.mjs "$source/$scripts"
ln -s "$PWD/third_party" "$source/third_party"
older=$PWD/internal/repotest/release/testdata/v0.3/files # has the space that is upgraded
(cd "$files" && node "$source/$scripts/store-profile.mjs" && node "$source/$scripts/store-sealed.mjs" "$older") || exit
go -C "$source" test -count=1 -vet=off -tags snapshot -run '^TestSnapshotRelease$' ./cmd/lgos-sim \
	-args -snapshot-out "$work/new" -snapshot-binary "$source/bin/lgos-sim"

rm -rf "$out"
cp -R "$work/new" "$out"
git -C "$source" clean --quiet --force -d # the released source again
git -C "$source" checkout --quiet -- .
go run ./internal/repotest/release/cut "$source" "$out"
if find "$out" -type f | git check-ignore --no-index --stdin; then
	echo "$0: git ignores the files above; change .gitignore" >&2
	exit 1
fi
echo "wrote $out"

node=internal/wasmnode/releases/$name.wasm.gz
[ -e "$node" ] || go run -tags lean,nogpu ./cmd/lgos-sim compile "$commit" --out "$node"
