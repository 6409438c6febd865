package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release"
	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/snapshot"
)

// forEachRelease runs a subtest on the folder of each release.
func forEachRelease(t *testing.T, test func(t *testing.T, dir string)) {
	dirs, err := snapshot.Folders(filepath.Join("..", "..", snapshot.Dir))
	if err != nil {
		t.Fatal(err)
	}
	for _, dir := range dirs {
		t.Run(filepath.Base(dir), func(t *testing.T) { test(t, dir) })
	}
}

func reportBreaks(t *testing.T, what string, breaks []string) {
	t.Helper()
	const shown = 30
	if len(breaks) > shown {
		breaks = append(breaks[:shown:shown], fmt.Sprintf("and %d more", len(breaks)-shown))
	}
	if len(breaks) > 0 {
		t.Errorf("%s (see docs/reference/compatibility.md):\n%s", what, strings.Join(breaks, "\n"))
	}
}

// currentNames collects this build's commands, flags, keys and exit codes.
func currentNames(t *testing.T) release.Names {
	names, dir := release.Names{}, t.TempDir()
	names.AddCommands(newRoot())
	names.AddCatalog()
	if err := names.AddKeys(dir); err != nil {
		t.Fatal(err)
	}
	failing, out := filepath.Join(dir, "failing.yaml"), filepath.Join(dir, "out")
	if err := os.WriteFile(failing, []byte(release.FailingScenario), 0o644); err != nil {
		t.Fatal(err)
	}
	passing := []string{"run", "calm-day", "--nodes", "8", "--set", "duration=4s", "--set", "operations=12", "--device", "cpu", "--out", out}
	for _, c := range []struct {
		name string
		args []string
	}{
		{"run-passes", passing},
		{"replay-matches", []string{"replay", out}},
		{"shrink-finds-no-failure", []string{"shrink", out}},
		{"run-is-cut-short", append(passing[:len(passing):len(passing)], "--max-events", "10")},
		{"run-fails", []string{"run", failing, "--device", "cpu", "--out", out}},
		{"replay-matches-a-failed-record", []string{"replay", out}},
		{"replay-fails-without-a-record", []string{"replay", failing + "@1"}},
		{"unknown-command", []string{"no-such-command"}},
		{"unknown-flag", []string{"run", "--no-such-flag"}},
		{"missing-file", []string{"replay", filepath.Join(dir, "missing")}},
	} {
		code, _, _ := command(t, c.args...)
		names.Add("exit codes", fmt.Sprintf("%s=%d", c.name, code))
	}
	return names
}

// TestReleaseNames checks that the commands, flags, keys and exit codes of each release are still there.
func TestReleaseNames(t *testing.T) {
	names := currentNames(t)
	forEachRelease(t, func(t *testing.T, dir string) {
		b, err := os.ReadFile(filepath.Join(dir, snapshot.NamesFile))
		if err != nil {
			t.Fatal(err)
		}
		released, err := release.ParseNames(b)
		if err != nil {
			t.Fatalf("%s: %v", snapshot.NamesFile, err)
		}
		reportBreaks(t, "command lines or files written for release "+filepath.Base(dir)+" no longer work", names.Breaks(released))
	})
}

// copyStored copies a release's stored files, since opening one may change it.
func copyStored(t *testing.T, dir string) string {
	files := t.TempDir()
	if err := snapshot.CopyFiles(dir, files); err != nil {
		t.Fatal(err)
	}
	return files
}

// readStored is release.Read plus the event hashes, whose reader is in this package.
func readStored(files string) (release.Contents, error) {
	contents, err := release.Read(files)
	hashes, errHashes := loadHashes(filepath.Join(files, release.RunDir))
	var all []byte
	for _, h := range hashes.List {
		for _, n := range []uint64{uint64(h.Key.At), uint64(h.Key.Src), uint64(h.Key.N), uint64(h.Host), h.Sum} {
			all = binary.BigEndian.AppendUint64(all, n)
		}
	}
	contents.Add("event hashes", map[string]any{"stride": hashes.Stride, "count": len(hashes.List), "list": all})
	return contents, errors.Join(err, errHashes)
}

// TestReleaseFiles checks that this build reads from each release's files everything that the release read.
func TestReleaseFiles(t *testing.T) {
	forEachRelease(t, func(t *testing.T, dir string) {
		released, err := release.LoadContents(filepath.Join(dir, snapshot.ContentsFile))
		if err != nil {
			t.Fatal(err)
		}
		contents, err := readStored(copyStored(t, dir))
		if err != nil {
			t.Fatalf("files of release %s no longer open (see docs/reference/compatibility.md):\n%v", filepath.Base(dir), err)
		}
		reportBreaks(t, "files of release "+filepath.Base(dir)+" no longer open whole", contents.Breaks(released))
	})
}
