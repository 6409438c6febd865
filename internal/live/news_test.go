//go:build !wasm

package live

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights/secrets"
)

// kindsAfter pages through a user's news. It returns the kinds that the user decrypts, and the number of requests.
func (u user) kindsAfter(t *testing.T, s *Server, space []byte, head op.ID) (kinds []string, requests int) {
	t.Helper()
	reader, store := secrets.NewReader(u.key()), op.NewStore(2*op.MaxBytes)
	for news := (setup.News{More: true, Heads: [][]byte{head[:]}}); news.More; requests++ {
		request := setup.NewsRequest{Member: u.member(space), Heads: news.Heads}
		news = setup.News{}
		_, err := native.Post(contextOf(t), s.URL, setup.NewsPath, request, &news)
		check(t, err)
		for _, change := range news.Changes {
			o, err := store.Open(change.Operation)
			check(t, err)
			plain := reader.Read(o, change.Envelope)
			if plain == nil {
				t.Fatalf("%s gets an operation of the kind %s that it cannot read", u, o.Kind)
			}
			kinds = append(kinds, plain.Kind)
		}
	}
	return kinds, requests
}

func TestNewsAreWhatTheReaderLacksAndCanRead(t *testing.T) {
	t.Parallel()
	ann, bob, cy := user("ann"), user("bob"), user("cy")
	s := start(t, withSpaces(optionsIn(t.TempDir())))
	first := s.space.id[:]
	check(t, ann.present(t, s.URL, s.MemberToken))
	owner, space := ann.foundAnother(t, s.URL, first, "Thesis")
	open, closed := createChannel(t, owner), createChannel(t, owner)
	write(t, owner, "create_room", native.Fields{"channel": closed, "kind": "private", "title": "Salaries"})
	write(t, owner, "grant", native.Fields{"who": bob.who(), "role": op.Member})
	eventually(t, "the server knows the role", func() bool { return activityOf(t, s, bob.member(space))[0].Counts != nil })
	seen := write(t, owner, "send_message", native.Fields{"channel": open, "text": "seen"})
	write(t, owner, "send_message", native.Fields{"channel": closed, "text": "not for Bob"})
	const messages = maxNewsChanges + 1
	for range messages {
		write(t, owner, "send_message", native.Fields{"channel": open, "text": "new"})
	}

	kinds, requests := bob.kindsAfter(t, s, space, seen)
	if !slices.Equal(kinds, slices.Repeat([]string{op.SendMessage}, messages)) || requests < 2 {
		t.Errorf("%d requests give %v, want several and %d messages", requests, kinds, messages)
	}
	if kinds, _ = ann.kindsAfter(t, s, space, seen); kinds != nil {
		t.Errorf("the only writer has the news %v", kinds)
	}

	var news setup.News
	ask := func(u user, heads ...[]byte) error {
		_, err := native.Post(contextOf(t), s.URL, setup.NewsPath, setup.NewsRequest{Member: u.member(space), Heads: heads}, &news)
		return err
	}
	check(t, ask(bob, seen[:], make([]byte, len(op.ID{}))))
	if !news.Behind || news.Changes != nil {
		t.Errorf("an unknown head gives %+v", news)
	}
	expectError(t, ask(cy, seen[:]), "no role")
	expectError(t, ask(bob), "heads must have 1 to 256")
	expectError(t, ask(bob, seen[:], seen[1:]), "heads[1]: 31 bytes")

	// Bob has no role in the first space, and Cy in none.
	for u, want := range map[user][][]byte{ann: {space}, bob: {space}, cy: {}} {
		var got setup.Memberships
		_, err := native.Post(contextOf(t), s.URL, setup.MembershipsPath, u.member(first), &got)
		check(t, err)
		if !slices.EqualFunc(got.Spaces, want, slices.Equal) {
			t.Errorf("%s is in the spaces %x, want %x", u, got.Spaces, want)
		}
	}
	forged := cy.member(first)
	forged.Identity = ann.who()[0]
	_, err := native.Post(contextOf(t), s.URL, setup.MembershipsPath, forged, new(setup.Memberships))
	expectError(t, err, "signature: ")
}
