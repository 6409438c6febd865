//go:build !wasm

package live

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func backUp(t testing.TB, s *Server) string {
	backup := filepath.Join(t.TempDir(), "backup")
	_, err := Backup(s.options.Data, backup)
	check(t, err)
	return backup
}

// replace stops a first server, and starts one from a backup at the same URL.
func replace(t testing.TB, s *Server, backup string) *Server {
	check(t, s.Close())
	o := s.options
	o.Data, o.Listen = t.TempDir(), strings.TrimPrefix(s.URL, "http://")
	_, err := Restore(backup, o.Data)
	check(t, err)
	return start(t, o)
}

// giveBack does what a member's page does.
func giveBack(t testing.TB, s *Server, a setup.Admission) error {
	_, err := native.Post(contextOf(t), s.URL, setup.ReturnPath, setup.ReturnRequest{Genesis: a.Genesis, Escrow: a.Escrow}, new(struct{}))
	return err
}

func stateOf(t testing.TB, s *Server, space []byte) (state spaceState) {
	getJSON(t, fmt.Sprintf("%s%s?space=%x", s.URL, stallPath, space), &state)
	return state
}

func missingOn(t testing.TB, s *Server) int {
	h, _ := healthOf(t, s)
	return h.Founded.Missing
}

// TestMemberReturnsSpace has a lone server, and the only copy with a member who is not the founder.
func TestMemberReturnsSpace(t *testing.T) {
	t.Parallel()
	const text = "newer than the backup"
	bob := user("bob")
	s := start(t, withSpaces(optionsIn(t.TempDir())))
	check(t, founder.present(t, s.URL, s.MemberToken))
	backup := backUp(t, s)
	owner, space := founder.foundAnother(t, s.URL, s.space.id[:], "Thesis")
	channel := createChannel(t, owner)
	write(t, owner, "grant", native.Fields{"who": bob.who(), "role": op.Member})
	check(t, owner.WriteFinal(contextOf(t), "send_message", native.Fields{"channel": channel, "text": text}))
	eventually(t, "the server knows the role", func() bool { return activityOf(t, s, bob.member(space))[0].Counts != nil })
	own, err := native.Enter(contextOf(t), s.URL, space, bob.key(), bob.seed("address"), nil)
	check(t, err)
	browser := native.Options{Setup: own, Store: filepath.Join(t.TempDir(), "node.db"), Server: s.URL, Loopback: true}
	open := func() *native.Node {
		n, err := native.Open(browser)
		check(t, err)
		t.Cleanup(func() { n.Close() })
		check(t, n.SignIn(contextOf(t), bob.seed("identity")))
		return n
	}
	member := open()
	awaitText(t, member, channel, text)
	write(t, member, "send_message", native.Fields{"channel": channel, "text": "with this, all is on the member's disk"})
	check(t, errors.Join(member.Close(), owner.Close()))

	s.options.Spaces = SpaceLimits{} // that keeps no space from coming back
	s = replace(t, s, backup)
	expectLoss := func(want setup.Loss) {
		t.Helper()
		for _, a := range activityOf(t, s, bob.member(space), founder.member(space)) {
			if state := stateOf(t, s, space); a.Loss != want || a.Counts != nil || state.Loss != want {
				t.Errorf("the activity is %+v and the state %+v, want the loss %q and no counts", a, state, want)
			}
		}
	}
	expectLoss(setup.LostKeys)
	check(t, giveBack(t, s, own.Admission))
	check(t, giveBack(t, s, own.Admission))
	expectLoss(setup.LostContent)
	_, err = native.Enter(contextOf(t), s.URL, space, bob.key(), bob.seed("address"), nil)
	expectError(t, err, "503 Service Unavailable): the server has lost this space")
	if h, _ := healthOf(t, s); h.Founded != (foundedHealth{Spaces: 1, Missing: 1, Stalled: 1}) {
		t.Errorf("the health is %+v, want a missing space, whose beacon does not vote", h)
	}

	member = open()
	f := foundedIn(t, s, space)
	eventually(t, "the beacon has the member's operations", func() bool {
		return bytes.Equal(f.node.InspectSpace(step.InspectOps), member.InspectSpace(step.InspectOps))
	})
	check(t, member.Close())
	if missingOn(t, s) != 0 || stateOf(t, s, space).Loss != "" || f.space.kind != setup.Project {
		t.Errorf("the space is back as a %q one, and its state is %+v", f.space.kind, stateOf(t, s, space))
	}
	owner = founder.enter(t, f, space)
	awaitText(t, owner, channel, text)
	if testing.Short() {
		return // the beacon answers only after 9 s
	}
	eventually(t, "the owner has resumed the space", func() bool {
		check(t, owner.Read(contextOf(t), "force_checkpoint", nil, nil))
		return !stateOf(t, s, space).Stalled
	})
	check(t, owner.WriteFinal(contextOf(t), "send_message", native.Fields{"channel": channel, "text": "afterwards"}))
}

// TestReturnRefusals also checks that a space which the operator has removed stays away, after a later restore too.
func TestReturnRefusals(t *testing.T) {
	t.Parallel()
	found := func() (*Server, setup.Admission) {
		s := start(t, withSpaces(optionsIn(t.TempDir())))
		check(t, founder.present(t, s.URL, s.MemberToken))
		own, err := founder.register(t, s.URL, s.space.id[:], "Thesis")
		check(t, err)
		return s, own.Admission
	}
	s, own := found()
	_, foreign := found()
	for text, a := range map[string]setup.Admission{
		"403 Forbidden): that space was not": foreign,
		"was not founded":                    {Genesis: foreign.Genesis, Escrow: own.Escrow},
		"not founded on this server":         {Genesis: own.Genesis},
		"403 Forbidden): genesis: ":          {Escrow: own.Escrow},
	} {
		expectError(t, giveBack(t, s, a), text)
	}

	folder := filepath.Join(spacesFolder, folderOf(op.SpaceID(own.Space)))
	check(t, s.Close())
	check(t, os.RemoveAll(filepath.Join(s.options.Data, folder)))
	s = replace(t, s, backUp(t, s))
	expectError(t, giveBack(t, s, own), "the operator has removed this space")
	if h, _ := healthOf(t, s); h.Founded != (foundedHealth{}) {
		t.Errorf("the health counts a removed space: %+v", h)
	}

	check(t, os.MkdirAll(filepath.Join(s.options.Data, folder), 0o700))
	check(t, giveBack(t, s, own))
	foundedIn(t, s, own.Space)
}

// TestFurtherServerReturnsSpace has no member that runs. The further server's file of the space is first as v0.7 wrote it.
func TestFurtherServerReturnsSpace(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	const text = "newer than the backup"
	o := withSpaces(optionsIn(t.TempDir()))
	o.BeaconURLs = []string{freeURL(t)}
	first := start(t, o)
	second := startFurther(t, first, 1)
	check(t, founder.join(t, first.URL, first.MemberToken).Close())
	backup := backUp(t, first)
	owner, space := founder.foundAnother(t, first.URL, first.space.id[:], "Thesis")
	channel := createChannel(t, owner)
	write(t, owner, "send_message", native.Fields{"channel": channel, "text": text})
	dir := foundedIn(t, second, space).options.Data
	check(t, errors.Join(owner.Close(), second.Close()))
	k, err := readBeaconKeys(dir)
	check(t, err)
	k.Escrow = nil
	check(t, writeKeyFile(filepath.Join(dir, beaconFile), k))
	startSecond := func() {
		second, err = StartBeacon(second.options, "")
		check(t, err)
	}
	defer func() { second.Close() }()

	// Without an escrow, the first server can only say that the space is missing.
	original := first.options
	first = replace(t, first, backup)
	startSecond()
	eventually(t, "the first server counts the space as missing", func() bool { return missingOn(t, first) == 1 })
	if a := activityOf(t, first, founder.member(space))[0]; !a.Unavailable || a.Loss != setup.LostKeys {
		t.Errorf("the activity of a missing space is %+v", a)
	}

	check(t, first.Close())
	original.Listen = first.options.Listen
	first = start(t, original)
	eventually(t, "the further server has fetched the escrow", func() bool {
		k, err := readBeaconKeys(dir)
		return err == nil && k.Escrow != nil
	})

	first = replace(t, first, backup)
	f := foundedIn(t, first, space)
	awaitSameState(t, f.node, foundedIn(t, second, space).node)
	if missingOn(t, first) != 0 {
		t.Error("the space is back, and still counts as missing")
	}
	owner = founder.enter(t, f, space)
	awaitText(t, owner, channel, text)
	write(t, owner, "send_message", native.Fields{"channel": channel, "text": "this needs both beacons"})
}
