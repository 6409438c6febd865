//go:build !wasm

package live

import (
	"bytes"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func finalityOf(t testing.TB, n *native.Node) native.Finality {
	t.Helper()
	f, err := n.Finality(contextOf(t))
	check(t, err)
	return f
}

// writeFinal waits until a new checkpoint covers a new write.
func writeFinal(t testing.TB, n *native.Node) {
	t.Helper()
	before := finalityOf(t, n).Height
	check(t, n.WriteFinal(contextOf(t), "graph_create", native.Fields{"type": "note"}))
	after := finalityOf(t, n).Height
	if after <= before {
		t.Fatalf("a write is final at height %d, which was %d before it", after, before)
	}
}

// TestCheckpointsOutliveKilledBeacon kills the first of three servers, whose two others have each started from an empty disk.
func TestCheckpointsOutliveKilledBeacon(t *testing.T) {
	t.Parallel()
	data, urls := t.TempDir(), []string{freeURL(t), freeURL(t)}
	first := startProcess(t, data, "127.0.0.1:0", urls...)
	for i, url := range urls {
		startCopy(t, BeaconFolder(data, i+1), url)
	}
	ann := user("ann").join(t, first.url, first.token)
	writeFinal(t, ann)
	first.kill()
	for range 3 {
		writeFinal(t, ann)
	}
}

// TestWipedBeaconVotesAgain replaces one of three beacons, and then stops another, so that every quorum needs the new one.
func TestWipedBeaconVotesAgain(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	o := optionsIn(t.TempDir())
	o.BeaconURLs = []string{freeURL(t), freeURL(t)}
	first := start(t, o)
	second, third := startFurther(t, first, 1), startFurther(t, first, 2)
	ann := user("ann").join(t, first.URL, first.MemberToken)
	writeFinal(t, ann)
	check(t, second.Close())
	second = startFurther(t, first, 1)
	eventually(t, "the wiped beacon has caught up", func() bool { return counts(t, second) })
	writeFinal(t, ann)
	check(t, third.Close())
	writeFinal(t, ann)
}

func TestFirstStartIsGrantedOnce(t *testing.T) {
	t.Parallel()
	o := optionsIn(t.TempDir())
	o.BeaconURLs = []string{freeURL(t), freeURL(t)}
	s := start(t, o)
	ask := func(server, signer int) (bool, error) {
		var reply setup.FirstStart
		request := setup.FirstStartRequest{Beacon: beaconOf(server), Proof: firstStartProof(s.keys.ownIdentityOf(signer))}
		_, err := native.Post(contextOf(t), s.URL, setup.FirstStartPath, request, &reply)
		return reply.Granted, err
	}
	expect := func(what string, server int, want bool) {
		t.Helper()
		got, err := ask(server, server)
		if got != want || err != nil {
			t.Errorf("%s is granted: %v, %v; want %v", what, got, err, want)
		}
	}
	for _, c := range [][2]int{{1, 2}, {0, 0}, {3, 3}} {
		_, err := ask(c[0], c[1])
		expectError(t, err, "not a further beacon")
	}
	expect("the first request", 1, true)
	expect("the second request", 1, false)
	check(t, s.Close())
	backup, restored := filepath.Join(t.TempDir(), "backup"), filepath.Join(t.TempDir(), "restored")
	_, err := Backup(o.Data, backup)
	check(t, err)
	s = start(t, o)
	expect("a request after a restart", 1, false)
	expect("the other beacon's first request", 2, true)
	check(t, s.Close())
	_, err = Restore(backup, restored)
	check(t, err)
	s = start(t, optionsIn(restored))
	expect("a request to a server from an older backup", 2, false)
}

// TestRestoredBeaconWaitsForTheOwner restores the only beacon from before a checkpoint, for whose height it must not vote again.
func TestRestoredBeaconWaitsForTheOwner(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	s := start(t, optionsIn(t.TempDir()))
	backup, restored := filepath.Join(t.TempDir(), "backup"), optionsIn(filepath.Join(t.TempDir(), "restored"))
	ann := user("ann").join(t, s.URL, s.MemberToken)
	_, err := Backup(s.options.Data, backup)
	check(t, err)
	writeFinal(t, ann)
	check(t, s.Close())
	_, err = Restore(backup, restored.Data)
	check(t, err)
	restored.Listen, restored.ForceCheckpoint = strings.TrimPrefix(s.URL, "http://"), true
	start(t, restored)
	write(t, ann, "graph_create", native.Fields{"type": "note"})
	eventually(t, "checkpoints have stalled", func() bool { return finalityOf(t, ann).Stalled })
	writeFinal(t, ann)
}

// TestFirstBeaconVotesWhereverItRuns founds a plain space with and without --no-beacon, and then serves it the other way.
func TestFirstBeaconVotesWhereverItRuns(t *testing.T) {
	t.Parallel()
	for _, apart := range []bool{true, false} {
		o := optionsIn(t.TempDir())
		o.NoBeacon = apart
		check(t, start(t, o).Close())
		o.NoBeacon = !apart
		s := start(t, o)
		if o.NoBeacon {
			beacon, err := OpenBeacon(o.NodeOptions, s.URL)
			check(t, err)
			defer beacon.Close()
		}
		writeFinal(t, user("ann").join(t, s.URL, s.MemberToken))
		k, err := readBeaconKeys(o.Data)
		check(t, err)
		hasOwnersKey := bytes.Equal(k.Identity, s.keys.Secret.derive("owner"))
		if hasOwnersKey == apart {
			t.Errorf("founded with --no-beacon: %v; the beacon has the owner's key: %v", apart, hasOwnersKey)
		}
	}
}

// TestStoredOfferKeepsItsCharter founds a sealed space from an offer without voters, as v0.3 stored it.
func TestStoredOfferKeepsItsCharter(t *testing.T) {
	t.Parallel()
	o := sealedIn(t.TempDir())
	k, err := newKeys(newSecret(), DefaultName, &o)
	check(t, err)
	k.Sealed.Voters = nil
	check(t, k.save(o.Data))
	s := start(t, o)
	owner, _ := user("ann").found(t, s)
	createChannel(t, owner)
	err = owner.WriteFinal(contextOf(t), "graph_create", native.Fields{"type": "note"})
	if s.space.Version != op.CharterV2 || !errors.Is(err, native.ErrNoCheckpoints) {
		t.Errorf("the charter has version %d, and a final write gives %v; want 2, without checkpoints", s.space.Version.Number(), err)
	}
}

func TestInvalidVotersAreRefused(t *testing.T) {
	voter := setup.Voter{Key: user("ann").who()[0], Address: beaconAddress}
	for want, voters := range map[string][]setup.Voter{
		"voters: 3 bytes":   {{Key: make([]byte, 3)}},
		"have the same key": {voter, voter},
		"want at most 5":    make([]setup.Voter, 6),
	} {
		offer := setup.Offer{Nonce: make([]byte, 16), Voters: voters}
		_, err := offer.Genesis(user("ann").seed("identity"), op.SharedHistory)
		expectError(t, err, want)
	}
}
