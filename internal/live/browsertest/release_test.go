package browsertest

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/snapshot"
	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestReleaseProfiles opens the browser profile of each release with today's page, which must show the same user the same
// data, and go on writing.
func TestReleaseProfiles(t *testing.T) { runOnReleases(t, wire.V4, wire.Newest, "stored-profile.mjs") }

// TestReleaseTeamProfiles opens the profiles of an owner and of a linked device, which must have their trash, drafts and link.
func TestReleaseTeamProfiles(t *testing.T) {
	slow.Skip(t)
	runOnReleases(t, wire.V6, wire.Newest, "stored-profile.mjs", "team")
}

// TestReleaseRecovery restores each release's backup and recovery file. The owner must read the sealed space again, and write.
func TestReleaseRecovery(t *testing.T) { runOnReleases(t, wire.V5, wire.Newest, "stored-recovery.mjs") }

// TestReleaseUpgrades upgrades a plain and a sealed space of charter version 2 from the page, which must then show the same data.
func TestReleaseUpgrades(t *testing.T) {
	slow.Skip(t)
	runOnReleases(t, wire.V5, wire.V5, "stored-upgrade.mjs")
}

// runOnReleases runs a script on the files of each release whose node release is in a range.
func runOnReleases(t *testing.T, first, last uint8, script string, args ...string) {
	for _, r := range released.All() {
		if r.Node < first || r.Node > last {
			continue
		}
		t.Run(r.Name, func(t *testing.T) {
			files := t.TempDir()
			if err := snapshot.CopyFiles(filepath.Join(root, snapshot.Dir, r.Name), files); err != nil {
				t.Fatal(err)
			}
			run(t, script, append([]string{files}, args...)...)
		})
	}
}
