package browsertest

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/slow"
)

// TestReleaseProfiles opens the browser profile of each release with today's page, which must show the same user the same
// data, and go on writing.
func TestReleaseProfiles(t *testing.T) { runOnReleases(t, "stored-profile.mjs", "profile.json") }

// TestReleaseRecovery restores each release's backup and recovery file. The owner must read the sealed space again, and write.
func TestReleaseRecovery(t *testing.T) { runOnReleases(t, "stored-recovery.mjs", "recovery.json") }

// TestReleaseUpgrades upgrades each release's plain and sealed space from the page, which must then show the same data.
func TestReleaseUpgrades(t *testing.T) {
	slow.Skip(t)
	runOnReleases(t, "stored-upgrade.mjs", "recovery.json")
}

// runOnReleases runs a script on the files of each release that has stored a file.
func runOnReleases(t *testing.T, script, file string) {
	top, err := filepath.Abs(root)
	if err != nil {
		t.Fatal(err)
	}
	paths, _ := filepath.Glob(filepath.Join(top, "internal/release/testdata/*/files", file))
	if len(paths) == 0 {
		t.Fatalf("no release has stored %s", file)
	}
	for _, path := range paths {
		files := filepath.Dir(path)
		t.Run(filepath.Base(filepath.Dir(files)), func(t *testing.T) { run(t, script, files) })
	}
}
