//go:build !wasm

package live

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// storedFolder returns a copy of the data folder of a plain space that v0.3 has stored.
func storedFolder(t *testing.T) string {
	data := filepath.Join(t.TempDir(), "data")
	check(t, os.CopyFS(data, os.DirFS("../repotest/release/testdata/v0.3/files/live")))
	return data
}

func (u user) releases(t *testing.T, s *Server) (r setup.Releases) {
	t.Helper()
	_, err := native.Post(contextOf(t), s.URL, setup.ReleasesPath, u.member(s.space.id[:]), &r)
	check(t, err)
	return r
}

func (u user) upgrade(t *testing.T, s *Server) (r setup.Upgraded, err error) {
	_, err = native.Post(contextOf(t), s.URL, setup.UpgradePath, u.member(s.space.id[:]), &r)
	return r, err
}

// TestUpgradeOfAStoredFolder has an admin upgrade v0.3's space, which must show the same and get checkpoints.
func TestUpgradeOfAStoredFolder(t *testing.T) {
	t.Parallel()
	s := start(t, optionsIn(storedFolder(t)))
	ann, bob := user("ann"), user("bob")
	n := ann.join(t, s.URL, s.AdminToken)
	check(t, bob.present(t, s.URL, s.MemberToken))
	_, err := native.Post(contextOf(t), s.URL, "/admission", bob.member(s.space.id[:]), new(setup.Admission)) // as v0.3's page asks
	check(t, err)
	shown, hidden := ann.releases(t, s), bob.releases(t, s)
	if shown.Charter != 2 || !slices.EqualFunc(shown.Older, bob.who(), bytes.Equal) || len(hidden.Older) > 0 {
		t.Errorf("want version 2, and Bob listed only for the admin; got %v and %v", shown, hidden)
	}
	_, err = bob.upgrade(t, s)
	if err == nil || !strings.Contains(err.Error(), "only an admin") {
		t.Errorf("want a member refused, got %v", err)
	}
	awaitSameState(t, s.node, n)
	before := slices.Clone(n.InspectSpace(step.InspectState))
	for range 2 {
		upgraded, err := ann.upgrade(t, s)
		if err != nil || upgraded.Silent > 0 {
			t.Fatalf("want an upgrade, got %v, %v", upgraded, err)
		}
	}
	eventually(t, "the beacon has certified the upgrade", func() bool { return finalityOf(t, n).Height >= 2 })
	if !bytes.Equal(before, n.InspectSpace(step.InspectState)) || ann.releases(t, s).Charter != 3 {
		t.Error("want the same state under version 3")
	}
	writeFinal(t, n)
}

// TestUpgradeWithTheBeaconApart upgrades only once the beacon runs, which then keeps its vote within the server.
func TestUpgradeWithTheBeaconApart(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	o, ann := optionsIn(storedFolder(t)), user("ann")
	o.NoBeacon = true
	s := start(t, o)
	beacon, err := OpenBeacon(o.NodeOptions, s.LocalURL)
	check(t, err)
	awaitSameState(t, s.node, beacon)
	check(t, beacon.Close())
	check(t, ann.present(t, s.URL, s.AdminToken))
	upgraded, err := ann.upgrade(t, s)
	if err != nil || upgraded.Silent != 1 || ann.releases(t, s).Charter != 2 {
		t.Fatalf("want one silent beacon and no upgrade, got %v, %v", upgraded, err)
	}
	beacon, err = OpenBeacon(o.NodeOptions, s.LocalURL)
	check(t, err)
	eventually(t, "the space is upgraded", func() bool {
		upgraded, err := ann.upgrade(t, s)
		return err == nil && upgraded.Silent == 0
	})
	eventually(t, "the beacon has certified the upgrade", func() bool { return finalityOf(t, beacon).Height >= 2 })
	check(t, beacon.Close())
	check(t, s.Close())
	o.NoBeacon = false
	s = start(t, o)
	writeFinal(t, ann.join(t, s.URL, s.AdminToken))
}
