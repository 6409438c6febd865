// Package release is the release guard: it checks that what a released commit offered still works. Only tests import it.
//
// Each release has a folder in testdata, written by scripts/snapshot-release.sh; package snapshot names its entries. The script
// compiles this package against the released source, so the package may use only API that the newest release has.
//
// # What it checks
//
// "make test" compares the tree with the snapshots in internal/repotest/release/testdata: the Go names, each release's other
// names, and every value that it read from its files. It also compiles the stored Go examples, in a module of their own.
//
//	go test ./internal/repotest/release/... ./cmd/lgos-sim -run Release
//	go test ./internal/live/browsertest -run Release   # the profiles, which need Chromium
//
// A snapshot has files in its release's formats, and its same.txt names those that it shares with an earlier release. The
// keys and tokens in these files are throwaway ones and protect nothing: never serve a snapshot's data folder to others.
//
// The guard does not check flags' defaults, the values that a key accepts, a function's meaning, or v0.1's requests and
// properties. When it fails, restore what is gone. Never edit a snapshot.
//
// # Cutting a release
//
//  1. Run "lgos-sim ci --against v0.7 --budget 1h", naming the last release, and list each of its defects that is now fixed
//     as known, in scenarios/testdata/defects/README.md.
//  2. Commit. Add the Go names that the manual has begun to show to internal/repotest/release/testdata/shown.txt. After
//     "make setup", run "scripts/snapshot-release.sh NAME COMMIT", which saves the snapshot, the Go examples and the
//     compiled node. It notices a missing name only if the manual writes that with its package.
//  3. Add the release to the list in internal/source/released/released.go and to docs/reference/compatibility.md, with a
//     section on what changes, freeze its generator in scenarios/internal/generate/golden_test.go, and commit.
//  4. Before the next change to frames, operation kinds or the disk, begin the next node release: raise wire.Newest and
//     describe it in kernel.Release and checkers/internal/truth/release.go. A released protocol, schema or disk format never
//     changes.
//
// # Adding a format version
//
//  1. Raise the version. A format without one needs a marker that its first version cannot contain.
//  2. Keep reading or migrate every older version. Map a renamed table or column of the sweep history back in
//     internal/repotest/release/read.go.
//  3. Add it to the table in docs/reference/compatibility.md. A new kind of file needs a reader in that file and a writer in
//     internal/repotest/release/write.go.
package release
