//go:build !wasm

package live

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func (u user) signs(r setup.FounderRequest) setup.FounderRequest {
	r.Sign(u.key())
	return r
}

func askAsFounder(t testing.TB, s *Server, r setup.FounderRequest) error {
	_, err := native.Post(contextOf(t), s.URL, setup.FounderPath, r, new(struct{}))
	return err
}

func (u user) rename(t testing.TB, s *Server, space []byte, name string) error {
	return askAsFounder(t, s, u.signs(setup.FounderRequest{Space: space, Name: name}))
}

func (u user) delete(t testing.TB, s *Server, space []byte) error {
	return askAsFounder(t, s, u.signs(setup.FounderRequest{Space: space, Delete: true}))
}

// withFoundedSpace starts a server on which a member may found two spaces, and founds one.
func withFoundedSpace(t testing.TB) (*Server, *setup.Setup) {
	o := optionsIn(t.TempDir())
	o.Spaces = SpaceLimits{Total: 2, PerMember: 2}
	s := start(t, o)
	check(t, founder.present(t, s.URL, s.MemberToken))
	own, err := founder.register(t, s.URL, s.space.id[:], "Tesis")
	check(t, err)
	return s, own
}

func TestRenaming(t *testing.T) {
	t.Parallel()
	s, own := withFoundedSpace(t)
	createChannel(t, founder.open(t, own, s.URL)) // a restored space that has only its genesis counts as lost
	check(t, founder.rename(t, s, own.Space, "Thesis"))
	other, err := founder.register(t, s.URL, own.Space, "Tesis")
	check(t, err)
	if slices.Equal(other.Space, own.Space) {
		t.Error("founding under the old name gave the renamed space")
	}
	expectError(t, founder.rename(t, s, other.Space, "Thesis"), "you have founded another space of this name")

	s = replace(t, s, backUp(t, s))
	again, err := founder.register(t, s.URL, own.Space, "Thesis")
	check(t, err)
	reported := activityOf(t, s, founder.member(own.Space))[0].Name
	if !slices.Equal(again.Space, own.Space) || again.Name != "Thesis" || reported != "Thesis" {
		t.Errorf("after a restore, the admission has the name %q and the activity %q, and the spaces are %v", again.Name, reported, s.FoundedSpaces())
	}
}

func TestDeletion(t *testing.T) {
	t.Parallel()
	s, own := withFoundedSpace(t)
	first, folder := s.space.id[:], filepath.Join(spacesFolder, folderOf(op.SpaceID(own.Space)))
	_, err := founder.register(t, s.URL, first, "Second")
	check(t, err)
	expectDeleted := func(when string) {
		t.Helper()
		_, err := native.Enter(contextOf(t), s.URL, own.Space, founder.key(), founder.seed("address"), nil)
		expectError(t, err, "403 Forbidden): the founder has deleted this space")
		expectError(t, giveBack(t, s, own.Admission), "the founder has deleted this space")
		a, state := activityOf(t, s, founder.member(own.Space))[0], stateOf(t, s, own.Space)
		if a.Loss != setup.LostForGood || state != (spaceState{Loss: setup.LostForGood}) || len(s.idleFolders(lostKeys)) > 0 {
			t.Errorf("%s, the activity is %+v and the state %+v, and the server waits for %v", when, a, state, s.idleFolders(lostKeys))
		}
		if exists(filepath.Join(s.options.Data, folder)) || exists(s.pathOf(discardedFolder)) {
			t.Errorf("%s, the server still has the space's files", when)
		}
	}
	check(t, founder.delete(t, s, own.Space))
	check(t, founder.delete(t, s, own.Space))
	expectDeleted("at once")
	next, err := founder.register(t, s.URL, first, "Tesis") // it takes the freed place
	check(t, err)
	if slices.Equal(next.Space, own.Space) {
		t.Error("founding under the same name gave the deleted space")
	}

	// A kill has left the folder.
	check(t, s.Close())
	check(t, errors.Join(os.Mkdir(filepath.Join(s.options.Data, folder), 0o700), os.Mkdir(s.pathOf(discardedFolder), 0o700)))
	s = start(t, s.options)
	expectDeleted("after a restart")
	s = replace(t, s, backUp(t, s))
	expectDeleted("after a restore")
	foundedIn(t, s, next.Space)
}

func TestOnlyTheFounderRenamesAndDeletes(t *testing.T) {
	t.Parallel()
	bob := user("bob")
	s, own := withFoundedSpace(t)
	space := own.Space
	owner := founder.open(t, own, s.URL)
	for _, role := range []op.Role{op.Member, op.Owner} {
		write(t, owner, "grant", native.Fields{"who": bob.who(), "role": role})
	}

	renaming := founder.signs(setup.FounderRequest{Space: space, Name: "Thesis"})
	asDeletion, otherName, withProof := renaming, renaming, renaming
	asDeletion.Name, asDeletion.Delete = "", true
	otherName.Name = "Mine"
	withProof.Signature = founder.member(space).Signature
	for _, c := range []struct {
		request setup.FounderRequest
		text    string
	}{
		{bob.signs(setup.FounderRequest{Space: space, Delete: true}), "403 Forbidden): only its founder"},
		{bob.signs(setup.FounderRequest{Space: space, Name: "Mine"}), "403 Forbidden): only its founder"},
		{founder.signs(setup.FounderRequest{Space: s.space.id[:], Delete: true}), "403 Forbidden): this is the server's first space"},
		{founder.signs(setup.FounderRequest{Space: make([]byte, 32), Delete: true}), "403 Forbidden): this server runs another space"},
		{founder.signs(setup.FounderRequest{Space: space}), "400 Bad Request): name must be"},
		{founder.signs(setup.FounderRequest{Space: space, Name: "two\nlines"}), "400 Bad Request): name must be"},
		{founder.signs(setup.FounderRequest{Space: space, Name: "Thesis", Delete: true}), "400 Bad Request): name: leave it out"},
		{setup.FounderRequest{Delete: true}, "400 Bad Request): space: 0 bytes"},
		{asDeletion, "400 Bad Request): signature: "},
		{otherName, "400 Bad Request): signature: "},
		{withProof, "400 Bad Request): signature: "},
	} {
		expectError(t, askAsFounder(t, s, c.request), c.text)
	}

	write(t, owner, "demote", native.Fields{"who": founder.who(), "role": op.Admin})
	f := foundedIn(t, s, space)
	eventually(t, "the server knows of the resignation", func() bool { return f.node.Role(founder.identity()) == op.Admin })
	expectError(t, founder.delete(t, s, space), "are no longer an owner")
	if got := s.FoundedSpaces(); len(got) != 1 || got[0].Name != "Tesis" {
		t.Errorf("after only refusals, the server has %v", got)
	}
}

// TestFurtherServerFollowsDeletions deletes one space while the further server runs, and one while it is down.
func TestFurtherServerFollowsDeletions(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	o := withSpaces(optionsIn(t.TempDir()))
	o.BeaconURLs = []string{freeURL(t)}
	first := start(t, o)
	second := startFurther(t, first, 1)
	check(t, founder.join(t, first.URL, first.MemberToken).Close())
	var spaces [][]byte
	for _, name := range []string{"One", "Two", "Kept"} {
		own, err := founder.register(t, first.URL, first.space.id[:], name)
		check(t, err)
		foundedIn(t, second, own.Space)
		spaces = append(spaces, own.Space)
	}
	awaitFolders := func(want int) {
		eventually(t, "the further server has removed the folder", func() bool {
			folders, err := FoundedFolders(second.options.Data)
			return err == nil && len(folders) == want
		})
	}
	unsigned := map[string][]byte{folderOf(op.SpaceID(spaces[2])): founder.member(spaces[2]).Signature}
	expectError(t, second.followDeletions(unsigned), "the founder has not signed")
	expectError(t, founder.delete(t, second, spaces[0]), "only the first server")
	check(t, founder.delete(t, first, spaces[0]))
	awaitFolders(2)

	check(t, second.Close())
	check(t, founder.delete(t, first, spaces[1]))
	second, err := StartBeacon(second.options, "")
	check(t, err)
	defer second.Close()
	awaitFolders(1)
	foundedIn(t, second, spaces[2])
	if got := first.FoundedSpaces(); len(got) != 1 || missingOn(t, first) != 0 {
		t.Errorf("the first server has %v, and misses %d spaces", got, missingOn(t, first))
	}
}
