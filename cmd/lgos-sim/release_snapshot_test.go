//go:build snapshot

package main

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release"
	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/snapshot"
)

var (
	snapshotOut    = flag.String("snapshot-out", "", "the release's folder")
	snapshotBinary = flag.String("snapshot-binary", "", "the release's lgos-sim")
)

// TestSnapshotRelease writes a release's folder. scripts/snapshot-release.sh runs it inside the released source. It is a
// test because only a test can reach the command tree of package main.
func TestSnapshotRelease(t *testing.T) {
	if err := os.WriteFile(filepath.Join(*snapshotOut, snapshot.NamesFile), currentNames(t).Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := release.Write(filepath.Join(*snapshotOut, snapshot.FilesDir), filepath.Join("..", ".."), *snapshotBinary, t.TempDir()); err != nil {
		t.Fatal(err)
	}
	contents, err := readStored(copyStored(t, *snapshotOut))
	if err != nil {
		t.Fatal(err)
	}
	if err := contents.Save(filepath.Join(*snapshotOut, snapshot.ContentsFile)); err != nil {
		t.Fatal(err)
	}
}
