package release

import (
	"context"
	"crypto/ed25519"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// TestReleaseTeams checks that the team's exported space, browser profile and data folder each have its whole history.
func TestReleaseTeams(t *testing.T) {
	for _, r := range released.All() {
		if r.Node < wire.V6 {
			continue
		}
		team, err := loadTeam(copyFiles(t, r.Name))
		check(t, err)
		exported, err := team.openExport()
		check(t, err)
		want, err := team.read(exported)
		check(t, err)
		t.Run(r.Name+"/export", func(t *testing.T) { checkTeam(t, team, exported, want) })
		t.Run(r.Name+"/profile", func(t *testing.T) {
			n, err := team.openProfile()
			check(t, err)
			checkTeam(t, team, n, want)
		})
		t.Run(r.Name+"/data folder", func(t *testing.T) { checkTeamFolder(t, team, exported.spaces[sealedSpace], want) })
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// checkTeamFolder has the founder fetch the space onto an empty disk. A new write must then become final, for which the
// only beacon needs its stored votes.
func checkTeamFolder(t *testing.T, team *storedTeam, space op.SpaceID, want teamCopy) {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	data := filepath.Join(team.dir, teamData)
	server, err := live.Start(live.Options{NodeOptions: live.NodeOptions{Data: data, UDP: "127.0.0.1:0"}, Listen: "127.0.0.1:0"})
	check(t, err)
	defer server.Close()

	addressSeed := make([]byte, ed25519.SeedSize)
	setup, err := native.Enter(ctx, server.LocalURL, space[:], ed25519.NewKeyFromSeed(team.Seed), addressSeed, nil)
	check(t, err)
	founder, err := native.Open(native.Options{Setup: setup, Store: filepath.Join(t.TempDir(), "node.db"), Server: server.LocalURL, Loopback: true})
	check(t, err)
	defer founder.Close()
	err = founder.Await(ctx, func() bool {
		return len(founder.InspectSpace(step.InspectOps))/len(op.ID{}) == want.Space["operations"]
	})
	if err != nil {
		t.Fatalf("the beacon does not serve the %d operations of the export: %v", want.Space["operations"], err)
	}
	check(t, founder.SignIn(ctx, team.Seed))
	var fetched struct{ Bundle []byte }
	check(t, founder.Read(ctx, "export_space", nil, &fetched))
	n, err := team.openBundle(fetched.Bundle)
	check(t, err)
	checkTeam(t, team, n, want)

	err = founder.WriteFinal(ctx, "graph_create", native.Fields{"type": "note"})
	if err != nil {
		t.Errorf("the stored beacon certifies no checkpoint: %v", err)
	}
}

// checkTeam checks that a node has the same as the export, and each thing that the team has done.
func checkTeam(t *testing.T, team *storedTeam, n *loneNode, exported teamCopy) {
	got, err := team.read(n)
	check(t, err)
	expectBreaks(t, contentsOf(got).Breaks(contentsOf(exported)))
	v, history := got.Views, checkpointsOf(t, n)
	founder := op.KeyOf(ed25519.NewKeyFromSeed(team.Seed))
	var owners []string
	for _, m := range v.Members.Members {
		if m.Role == "owner" {
			owners = append(owners, m.Name)
		}
	}
	slices.Sort(owners)
	devices, forced := v.Devices.Delegates, history.forced
	for what, has := range map[string]bool{
		"an upgrade from version 2":             history.upgrades == 1 && v.Charter.Founded == 2 && v.Charter.Version == 3,
		"checkpoints":                           history.certified > 1 && v.Finality.Height == history.certified && !v.Finality.Conflict,
		"a second owner":                        slices.Equal(owners, []string{"Ann", "Bob"}),
		"a checkpoint that this owner forced":   forced != nil && history.forcedBy != founder,
		"a certificate above that checkpoint":   forced != nil && forced.Certified.Height < history.certified,
		"a linked device":                       len(devices) == 1 && devices[0].Issuer == founder && devices[0].Link == "accepted",
		"erased text, with its proof":           v.Storage.Erased > 0 && len(got.Erased) > 0 && v.Storage.Withheld == 0,
		"a trash with one message, and its end": len(v.Trash.Items) == 1 && v.Trash.Items[0].Until > 0,
		"no damage":                             v.Storage.Damaged+v.Storage.Missing == 0,
	} {
		if !has {
			t.Fatalf("want %s, got %+v", what, *v)
		}
	}

	messages := []string{"Stored in a sealed space", "From Bob", "From the phone"}
	expectMessages(t, team, n, messages)
	mustAsk(t, n, "restore_element", sealedSpace, map[string]any{"element": v.Trash.Items[0].Element})
	expectMessages(t, team, n, append(messages, "In the trash"))
}

func expectMessages(t *testing.T, team *storedTeam, n *loneNode, want []string) {
	t.Helper()
	v, err := team.views(n)
	check(t, err)
	var got []string
	for _, m := range v.Chat.Messages {
		got = append(got, m.Text)
	}
	if !slices.Equal(got, want) {
		t.Errorf("want the messages %q, got %q", want, got)
	}
}

// checkpointHistory sums up a space's operations of the kind rights.checkpoint.
type checkpointHistory struct {
	upgrades  int
	forced    *op.Operation
	forcedBy  op.Key
	certified uint64 // the greatest height that voters have signed
}

func checkpointsOf(t *testing.T, n *loneNode) (h checkpointHistory) {
	node, space := inspector(n.Inspect), n.spaces[sealedSpace]
	authors := map[op.Key]op.Key{} // by device
	for id := range slices.Chunk(node.ask(step.InspectOps, space[:]), len(op.ID{})) {
		o, err := n.store.Open(node.ask(step.InspectOp, id))
		check(t, err)
		if o.Seq == 1 {
			authors[o.Device] = o.Identity
		}
		switch {
		case o.Certified == nil:
		case o.IsUpgrade():
			h.upgrades++
		case o.Certified.Term > 0:
			h.forced = o
		default:
			h.certified = max(h.certified, o.Certified.Height)
		}
	}
	if h.forced != nil {
		h.forcedBy = authors[h.forced.Device]
	}
	return h
}
