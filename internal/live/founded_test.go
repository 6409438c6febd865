//go:build !wasm

package live

import (
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func withSpaces(o Options) Options {
	o.Spaces = DefaultSpaceLimits()
	return o
}

// register founds a project space, and starts no node.
func (u user) register(t testing.TB, server string, memberOf []byte, name string) (*setup.Setup, error) {
	return native.FoundAnother(contextOf(t), server, memberOf, u.key(), u.seed("address"), name, setup.Project)
}

// foundAnother returns the node of the owner of a new project space, and the space's id.
func (u user) foundAnother(t testing.TB, server string, memberOf []byte, name string) (*native.Node, []byte) {
	t.Helper()
	own, err := u.register(t, server, memberOf, name)
	check(t, err)
	return u.open(t, own, server), own.Space
}

// foundedIn waits until a server runs a founded space, and returns the Server that does.
func foundedIn(t testing.TB, s *Server, space []byte) (f *Server) {
	t.Helper()
	eventually(t, "the server runs the founded space", func() bool {
		all := s.foundedServers()
		i := slices.IndexFunc(all, func(f *Server) bool { return f.space.id == op.SpaceID(space) && f.isReady() })
		if i >= 0 {
			f = all[i]
		}
		return i >= 0
	})
	return f
}

func activityOf(t testing.TB, s *Server, proofs ...setup.Member) []setup.SpaceActivity {
	t.Helper()
	var reply setup.Activity
	_, err := native.Post(contextOf(t), s.URL, setup.ActivityPath, setup.ActivityRequest{Members: proofs}, &reply)
	check(t, err)
	return reply.Spaces
}

func getJSON(t testing.TB, url string, result any) (status int) {
	t.Helper()
	response, err := http.Get(url)
	check(t, err)
	defer response.Body.Close()
	check(t, json.NewDecoder(response.Body).Decode(result))
	return response.StatusCode
}

// TestFoundedSpaceIsItsOwn has both beacons on one UDP port, and a first space that the server can read.
func TestFoundedSpaceIsItsOwn(t *testing.T) {
	t.Parallel()
	const text = "a secret of the project"
	ann, bob, cy := user("ann"), user("bob"), user("cy")
	free, err := net.ListenPacket("udp4", "127.0.0.1:0")
	check(t, err)
	check(t, free.Close())
	o := withSpaces(optionsIn(t.TempDir()))
	o.UDP, o.Relay, o.Spaces.Quota, o.Spaces.Files = free.LocalAddr().String(), "127.0.0.1:0", 1e6, 2e6
	o.Record = filepath.Join(o.Data, "recordings")
	s := start(t, o)
	first := s.space.id[:]
	admin := bob.join(t, s.URL, s.AdminToken)
	check(t, ann.present(t, s.URL, s.MemberToken))

	own, err := ann.register(t, s.URL, first, "Thesis")
	check(t, err)
	files := setup.FileLimits{File: 2e6, PerUser: 2e6, Kept: 2e6}
	if own.Name != "Thesis" || own.Kind != setup.Project || own.Quota != 1e6 || own.Files != files {
		t.Errorf("the admission is %+v", own.Admission)
	}
	owner, space := ann.open(t, own, s.URL), own.Space
	channel := createChannel(t, owner)
	check(t, owner.WriteFinal(contextOf(t), "send_message", native.Fields{"channel": channel, "text": text}))
	write(t, owner, "grant", native.Fields{"who": cy.who(), "role": op.Member})
	awaitText(t, cy.enter(t, foundedIn(t, s, space), space), channel, text)
	createChannel(t, admin)

	for name, stranger := range map[string]setup.Member{"the first's admin": bob.member(space), "the second's member": cy.member(first)} {
		_, err = native.Post(contextOf(t), s.URL, "/admission", setup.AdmissionRequest{Member: stranger}, new(setup.Admission))
		if err == nil || !strings.Contains(err.Error(), "you have no role") {
			t.Errorf("%s asks for the other space, and gets %v", name, err)
		}
	}
	if !s.mayRelay(cy.identity().String()) {
		t.Error("the relay refuses a member of only the founded space")
	}
	check(t, owner.Close())
	check(t, s.Close())
	if found := filesWith(t, o.Data, text); len(found) > 0 {
		t.Errorf("%v has the plaintext", found)
	}
	candidate := fmt.Sprintf("127.0.0.1 %d typ host", free.LocalAddr().(*net.UDPAddr).Port)
	if found := filesWith(t, o.Record, candidate); len(found) != 2 {
		t.Errorf("the recordings %v have the fixed port, want those of both beacons", found)
	}

	o.Spaces = SpaceLimits{} // that stops no space
	s = start(t, o)
	awaitText(t, ann.enter(t, foundedIn(t, s, space), space), channel, text)
	_, err = ann.register(t, s.URL, first, "Another")
	expectError(t, err, "lets nobody found a space")
}

func TestFoundingRefusals(t *testing.T) {
	t.Parallel()
	ann, bob, guest := user("ann"), user("bob"), user("guest")
	o := withSpaces(optionsIn(t.TempDir()))
	s := start(t, o)
	first := s.space.id[:]
	check(t, ann.present(t, s.URL, s.MemberToken))
	check(t, bob.present(t, s.URL, s.MemberToken))
	check(t, s.grant(contextOf(t), guest.identity(), op.Guest))
	good := setup.FoundRequest{Member: ann.member(first), Name: "Notes", Kind: setup.Personal}
	var next setup.Pending
	post := func(r setup.FoundRequest) error {
		_, err := native.Post(contextOf(t), s.URL, setup.FoundPath, r, &next)
		return err
	}
	check(t, post(good))
	offer := *next.Offer
	sign := func(u user, offer setup.Offer, secrecy op.Secrecy) []byte {
		genesis, err := offer.Genesis(u.seed("identity"), secrecy)
		check(t, err)
		return genesis
	}
	good.Genesis = sign(ann, offer, op.SharedHistory)
	unlimited := offer
	unlimited.Quota = 0
	const notOffered = "403 Forbidden): genesis: it does not found the offered space"
	for _, c := range []struct {
		change func(*setup.FoundRequest)
		text   string
	}{
		{func(r *setup.FoundRequest) { r.Member = user("stranger").member(first) }, "403 Forbidden): only a member of a space on this server"},
		{func(r *setup.FoundRequest) { r.Member = guest.member(first) }, "403 Forbidden): a guest cannot"},
		{func(r *setup.FoundRequest) { r.Member = ann.member(make([]byte, 32)) }, "403 Forbidden): this server runs another space"},
		{func(r *setup.FoundRequest) { r.Identity = bob.who()[0] }, "400 Bad Request): signature: "},
		{func(r *setup.FoundRequest) { r.Member = setup.Member{} }, "400 Bad Request): space: 0 bytes"},
		{func(r *setup.FoundRequest) { r.Kind = "guild" }, "400 Bad Request): kind must be"},
		{func(r *setup.FoundRequest) { r.Name = " " }, "400 Bad Request): name must be"},
		{func(r *setup.FoundRequest) { r.Name = "two\nlines" }, "400 Bad Request): name must be"},
		{func(r *setup.FoundRequest) { r.Name = strings.Repeat("é", 51) }, "400 Bad Request): name must be"},
		{func(r *setup.FoundRequest) { r.Genesis = []byte("text") }, "403 Forbidden): genesis: "},
		{func(r *setup.FoundRequest) { r.Genesis = sign(ann, offer, op.Plain) }, notOffered},
		{func(r *setup.FoundRequest) { r.Genesis = sign(bob, offer, op.SharedHistory) }, notOffered},
		{func(r *setup.FoundRequest) { r.Genesis = sign(ann, unlimited, op.SharedHistory) }, notOffered},
		{func(r *setup.FoundRequest) { r.Member = bob.member(first) }, notOffered},
		{func(r *setup.FoundRequest) { r.Kind = setup.Project }, notOffered},
	} {
		r := good
		c.change(&r)
		expectError(t, post(r), c.text)
	}
	if exists(filepath.Join(o.Data, spacesFolder)) {
		t.Error("an offer or a refusal has left files")
	}

	check(t, post(good))
	space := next.Space
	expectError(t, bob.apply(t, s, space, "link"), "This is a personal space")
	device := setup.NewApplication(invitation("link").key(), space, bob.who()[0])
	device.Device = true
	pending, err := native.Post(contextOf(t), s.URL, "/admission", setup.AdmissionRequest{Member: bob.member(space), Application: &device}, &next)
	if err != nil || !pending {
		t.Errorf("a device's application is not pending: %v", err)
	}

	// The operator removes the space. Its beacon has voted, so its genesis must not found it again.
	check(t, s.Close())
	check(t, os.RemoveAll(s.FoundedSpaces()[0].Folder))
	s = start(t, o)
	expectError(t, post(good), "If the server has restarted since its offer")
}

func TestFoundingLimits(t *testing.T) {
	t.Parallel()
	ann, bob := user("ann"), user("bob")
	o := optionsIn(t.TempDir())
	o.Spaces = SpaceLimits{Total: 3, PerMember: 2}
	s := start(t, o)
	first := s.space.id[:]
	check(t, ann.present(t, s.URL, s.MemberToken))
	check(t, bob.present(t, s.URL, s.MemberToken))
	one, err := ann.register(t, s.URL, first, "One")
	check(t, err)
	errs := make([]error, 4)
	var racing sync.WaitGroup
	for i := range errs {
		racing.Go(func() { _, errs[i] = ann.register(t, s.URL, one.Space, fmt.Sprint("Race ", i)) }) // as a member of a founded space
	}
	racing.Wait()
	refusals := slices.DeleteFunc(errs, func(err error) bool { return err == nil })
	if len(refusals) != 3 {
		t.Fatalf("of four foundings at once, these were refused: %v; want three", refusals)
	}
	for _, err := range refusals {
		expectError(t, err, "as this server allows each member (2)")
	}
	_, err = bob.register(t, s.URL, first, "One")
	check(t, err)

	check(t, s.Close())
	s = start(t, o)
	_, err = bob.register(t, s.URL, first, "Two")
	expectError(t, err, "as many spaces as this server allows (3)")
	again, err := ann.register(t, s.URL, first, "One")
	check(t, err)
	if !slices.Equal(again.Space, one.Space) || len(s.FoundedSpaces()) != 3 {
		t.Errorf("a repeated request gave another space: the server has %v", s.FoundedSpaces())
	}
}

func TestActivityCountsOthersChanges(t *testing.T) {
	t.Parallel()
	ann, bob := user("ann"), user("bob")
	s := start(t, withSpaces(optionsIn(t.TempDir())))
	first := s.space.id[:]
	check(t, ann.present(t, s.URL, s.MemberToken))
	owner, space := ann.foundAnother(t, s.URL, first, "Thesis")
	channel := createChannel(t, owner)
	write(t, owner, "grant", native.Fields{"who": bob.who(), "role": op.Member})
	eventually(t, "the server knows the role", func() bool { return activityOf(t, s, bob.member(space))[0].Counts != nil })
	before := activityOf(t, s, bob.member(space))[0]
	write(t, owner, "send_message", native.Fields{"channel": channel, "text": "one"})
	write(t, owner, "grant", native.Fields{"who": user("cy").who(), "role": op.Guest})
	check(t, owner.WriteFinal(contextOf(t), "send_message", native.Fields{"channel": channel, "text": "two"}))

	got := activityOf(t, s, bob.member(space), ann.member(space), ann.member(first), bob.member(first), ann.member(make([]byte, 32)))
	if got[0].Changes != before.Changes+2 || got[0].Operations < before.Operations+4 {
		t.Errorf("two messages, a grant and a checkpoint change the counts from %+v to %+v", before.Counts, got[0].Counts)
	}
	if got[1].Changes != 0 || got[2].Changes != 0 {
		t.Errorf("the only writer has the counts %+v and %+v, want no changes", got[1].Counts, got[2].Counts)
	}
	for _, a := range got[3:] {
		if a.Counts != nil || a.Refused == "" {
			t.Errorf("a stranger gets %+v", a)
		}
	}
	forged := bob.member(space)
	forged.Identity = ann.who()[0]
	for text, proofs := range map[string][]setup.Member{
		"must have 1 to 32":     nil,
		"1 to 32 proofs":        slices.Repeat([]setup.Member{ann.member(space)}, setup.MaxActivityMembers+1),
		"members[1].signature:": {ann.member(space), forged},
	} {
		_, err := native.Post(contextOf(t), s.URL, setup.ActivityPath, setup.ActivityRequest{Members: proofs}, new(setup.Activity))
		expectError(t, err, text)
	}
}

// TestDamagedFoundedSpace checks that the others go on, and that its members are not told that they have no role.
func TestDamagedFoundedSpace(t *testing.T) {
	t.Parallel()
	ann := user("ann")
	o := withSpaces(optionsIn(t.TempDir()))
	s := start(t, o)
	first := s.space.id[:]
	check(t, ann.present(t, s.URL, s.MemberToken))
	var spaces [][]byte
	for _, name := range []string{"Damaged", "Stopped", "Whole"} {
		own, err := ann.register(t, s.URL, first, name)
		check(t, err)
		spaces = append(spaces, own.Space)
	}
	folder := s.FoundedSpaces()[0].Folder
	check(t, s.Close())
	check(t, os.WriteFile(filepath.Join(folder, beaconStore), []byte("text"), 0o600))
	logged := make(chan string, 16)
	o.Log = func(line string) { logged <- line }
	s = start(t, o)
	if line := <-logged; !strings.Contains(line, filepath.Base(folder)+": it has stopped") || !strings.Contains(line, "is damaged") {
		t.Errorf("the log has %q", line)
	}
	check(t, foundedIn(t, s, spaces[1]).node.Close())
	got := activityOf(t, s, ann.member(spaces[0]), ann.member(spaces[1]), ann.member(spaces[2]))
	if !got[0].Unavailable || !got[1].Unavailable || got[2].Counts == nil {
		t.Errorf("the activity is %+v, want that of only the last space", got)
	}
	var h health
	status := getJSON(t, s.URL+healthPath, &h)
	if status != http.StatusOK || h.Founded != (foundedHealth{Spaces: 3, Failing: 2}) || len(s.failed) > 0 {
		t.Errorf("the health is %d, %+v, and the server has %d failures", status, h, len(s.failed))
	}
}

// TestFoundedSpacesSurviveAKill kills the server in the middle of one space's writes, before another has any. It also leaves
// what a kill during a founding does.
func TestFoundedSpacesSurviveAKill(t *testing.T) {
	t.Parallel()
	ann, data := user("ann"), t.TempDir()
	p := startProcess(t, data, "127.0.0.1:0")
	member, err := native.Join(contextOf(t), p.url, p.token, ann.identity(), ann.seed("address"))
	check(t, err)
	owner, busy := ann.foundAnother(t, p.url, member.Space, "Busy")
	fresh, err := ann.register(t, p.url, member.Space, "Fresh")
	check(t, err)
	durable := writeUntilKilled(t, owner, 10, p)
	check(t, owner.Close())
	halfWritten := filepath.Join(data, spacesFolder, ".new")
	check(t, os.Mkdir(halfWritten, 0o700))
	check(t, os.WriteFile(filepath.Join(halfWritten, beaconFile), []byte("{"), 0o600))

	s := start(t, withSpaces(optionsIn(data)))
	beacon := foundedIn(t, s, busy).node
	if slices.ContainsFunc(durable, func(id op.ID) bool { return !holds(beacon, id) }) {
		t.Error("a durable operation is lost")
	}
	owner = ann.enter(t, foundedIn(t, s, fresh.Space), fresh.Space)
	check(t, owner.WriteFinal(contextOf(t), "graph_create", native.Fields{"type": "note"})) // the beacon votes
	_, err = ann.register(t, s.URL, member.Space, "Later")
	check(t, err)
}

// TestFurtherServersStoreFoundedSpaces has one further server that runs at the founding, and one that starts after it.
func TestFurtherServersStoreFoundedSpaces(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	ann, bob := user("ann"), user("bob")
	o := withSpaces(optionsIn(t.TempDir()))
	o.BeaconURLs = []string{freeURL(t), freeURL(t)}
	first := start(t, o)
	second := startFurther(t, first, 1)
	ann.join(t, first.URL, first.MemberToken)
	eventually(t, "the second server knows the member", func() bool { return members{second}.Role(ann.identity()) != op.None })
	_, err := ann.register(t, second.URL, first.space.id[:], "Thesis")
	expectError(t, err, "only the first server founds spaces")
	owner, space := ann.foundAnother(t, first.URL, first.space.id[:], "Thesis")
	third := startFurther(t, first, 2)
	for _, s := range []*Server{second, third} {
		f := foundedIn(t, s, space)
		if f.space.kind != setup.Project {
			t.Errorf("a further server has the kind %q", f.space.kind)
		}
	}
	channel := createChannel(t, owner)
	check(t, owner.WriteFinal(contextOf(t), "send_message", native.Fields{"channel": channel, "text": "with all"}))
	for _, request := range []setup.FoundedRequest{{Beacon: beaconOf(1)}, {Beacon: beaconOf(2), Proof: followerProof(first.keys.addressSeedOf(beaconOf(1)))}} {
		_, err = native.Post(contextOf(t), first.URL, setup.FoundedPath, request, new(setup.Founded))
		expectError(t, err, "not a further beacon")
	}

	check(t, first.Close())
	check(t, third.Close())
	third, err = StartBeacon(third.options, "")
	check(t, err)
	defer third.Close()
	write(t, owner, "send_message", native.Fields{"channel": channel, "text": "without the first"})
	write(t, owner, "grant", native.Fields{"who": bob.who(), "role": op.Member})
	awaitText(t, bob.enter(t, foundedIn(t, third, space), space), channel, "without the first")
	if !activityOf(t, third, ann.member(make([]byte, 32)))[0].Unavailable {
		t.Error("a further server refuses a space that the first, which is down, may have")
	}
}
