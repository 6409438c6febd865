//go:build !wasm

package live

import (
	"bytes"
	"crypto/ed25519"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func sealedIn(data string) Options {
	o := optionsIn(data)
	o.Sealed = true
	return o
}

func (u user) key() ed25519.PrivateKey { return ed25519.NewKeyFromSeed(u.seed("identity")) }

// found returns the node of the owner of a new sealed space, and the space's id.
func (u user) found(t testing.TB, s *Server) (*native.Node, []byte) {
	t.Helper()
	owner, err := native.Found(contextOf(t), s.LocalURL, s.AdminToken, u.key(), u.seed("address"))
	check(t, err)
	return u.open(t, owner, s.LocalURL), owner.Space
}

// enter returns a node of a user who has a role, or is about to get one.
func (u user) enter(t testing.TB, s *Server, space []byte) *native.Node {
	t.Helper()
	eventually(t, "the server knows the role", func() bool { return members{s}.Role(u.identity()) != op.None })
	own, err := native.Enter(contextOf(t), s.LocalURL, space, u.key(), u.seed("address"), nil)
	check(t, err)
	if s.service != setup.Service {
		return u.open(t, own, "")
	}
	return u.open(t, own, s.LocalURL)
}

func (u user) member(space []byte) setup.Member {
	return setup.NewMember(u.key(), space, ed25519.NewKeyFromSeed(u.seed("address")).Public().(ed25519.PublicKey))
}

// invitation is a name from which the key of an invitation derives.
type invitation = user

func invite(t testing.TB, admin *native.Node, link invitation, level string, uses int) []byte {
	t.Helper()
	fields := native.Fields{"key": link.who()[0], "level": level, "uses": uses, "expires": time.Now().Add(time.Hour).UnixMilli()}
	return new(op.ElementOf(write(t, admin, "create_invitation", fields), 0))[:]
}

// apply presents an invitation, and returns once it is decided.
func (u user) apply(t testing.TB, s *Server, space []byte, link invitation) error {
	application := setup.NewApplication(link.key(), space, u.who()[0])
	_, err := native.Enter(contextOf(t), s.LocalURL, space, u.key(), u.seed("address"), &application)
	return err
}

func texts(t testing.TB, n *native.Node, channel []byte) (all []string) {
	t.Helper()
	var v chatView
	check(t, n.Read(contextOf(t), "view_chat", native.Fields{"channel": channel}, &v))
	for _, m := range v.Messages {
		all = append(all, m.Text)
	}
	return all
}

func awaitText(t testing.TB, n *native.Node, channel []byte, text string) {
	t.Helper()
	eventually(t, "a node shows "+text, func() bool { return slices.Contains(texts(t, n, channel), text) })
}

// filesWith returns the files below a folder that contain a text.
func filesWith(t testing.TB, dir, text string) (paths []string) {
	t.Helper()
	check(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		content, err := os.ReadFile(path)
		if bytes.Contains(content, []byte(text)) {
			paths = append(paths, path)
		}
		return err
	}))
	return paths
}

func TestFirstUserFoundsSealedSpace(t *testing.T) {
	t.Parallel()
	ann, bob := user("ann"), user("bob")
	o := sealedIn(t.TempDir())
	o.Name = "Our team"
	check(t, start(t, o).Close()) // the offer outlasts a restart, also without the flag
	s := start(t, optionsIn(o.Data))
	if !s.AwaitsOwner || !s.Sealed || s.MemberToken != "" || s.Name != o.Name {
		t.Fatalf("before its founding the server is %+v", s)
	}
	expectError(t, ann.present(t, s.URL, s.keys.token(op.Member)), "not valid here")
	plain, err := s.keys.Sealed.Genesis(ann.seed("identity"), op.Plain)
	check(t, err)
	request := setup.JoinRequest{Token: s.AdminToken, Identity: ann.who()[0], AddressKey: ann.who()[0], Genesis: plain}
	_, err = native.Post(contextOf(t), s.URL, "/join", request, new(setup.Pending))
	expectError(t, err, "does not found the offered space")

	owner, space := ann.found(t, s)
	channel := createChannel(t, owner)
	write(t, owner, "send_message", native.Fields{"channel": channel, "text": "a secret of the team"})
	roles := s.node.Roles()
	if len(roles) != 1 || roles[ann.identity()] != op.Owner {
		t.Errorf("the roles are %v, want only the first user as the owner", roles)
	}
	check(t, owner.Close())
	check(t, s.Close())
	if found := filesWith(t, o.Data, "a secret of the team"); len(found) > 0 {
		t.Errorf("%v has the plaintext", found)
	}

	s = start(t, o)
	_, err = native.Found(contextOf(t), s.URL, s.AdminToken, bob.key(), bob.seed("address"))
	expectError(t, err, "someone has founded the space with this link")
	_, err = native.Enter(contextOf(t), s.URL, space, bob.key(), bob.seed("address"), nil)
	expectError(t, err, "you have no role")
	_, err = native.Enter(contextOf(t), s.URL, make([]byte, 32), ann.key(), ann.seed("address"), nil)
	expectError(t, err, "runs another space")
	awaitText(t, ann.enter(t, s, space), channel, "a secret of the team") // on an empty disk, from the beacon alone
}

// TestApplicationsWaitForAnAdmin plays the part of an admin's tab.
func TestApplicationsWaitForAnAdmin(t *testing.T) {
	t.Parallel()
	ann, bob, cy, link := user("ann"), user("bob"), user("cy"), invitation("link")
	s := start(t, sealedIn(t.TempDir()))
	owner, space := ann.found(t, s)
	invite(t, owner, link, "member", 1)
	decided := make(chan error)
	awaitApplication := func(applicant user) setup.Application {
		go func() { decided <- applicant.apply(t, s, space, link) }()
		var got setup.Applicants
		before := operations(s.node) // the server may add one, such as a checkpoint, at any time
		_, err := native.Post(contextOf(t), s.URL, "/applicants", setup.ApplicantsRequest{Member: ann.member(space)}, &got)
		check(t, err)
		if len(got.Applications) != 1 || got.Operations < before || got.Operations > operations(s.node) {
			t.Fatalf("the admin got %+v", got)
		}
		return got.Applications[0]
	}

	a := awaitApplication(bob)
	write(t, owner, "use_invitation", native.Fields{"key": a.Key, "user": a.Identity, "signature": a.Signature})
	write(t, owner, "grant", native.Fields{"who": bob.who(), "role": op.Member})
	check(t, <-decided)

	a = awaitApplication(cy)
	refuse := func(by user) error {
		request := setup.RefusalRequest{Member: by.member(space), Application: a, Why: "It is used up."}
		_, err := native.Post(contextOf(t), s.URL, "/refusal", request, new(struct{}))
		return err
	}
	expectError(t, refuse(bob), "only an admin")
	check(t, refuse(ann))
	expectError(t, <-decided, "It is used up.")
}

// TestServerAdmitsInPlainSpace needs no admin online, since the server owns the space.
func TestServerAdmitsInPlainSpace(t *testing.T) {
	t.Parallel()
	s := start(t, optionsIn(t.TempDir()))
	space, bob := s.space.id[:], user("bob")
	admin := user("ann").join(t, s.URL, s.AdminToken)
	invite(t, admin, "once", "guest", 1)
	invite(t, admin, "twice", "member", 2)
	write(t, admin, "withdraw_invitation", native.Fields{"invitation": invite(t, admin, "withdrawn", "admin", 1)})

	check(t, bob.apply(t, s, space, "once"))
	check(t, bob.apply(t, s, space, "twice"))
	if role := s.node.Role(bob.identity()); role != op.Guest {
		t.Errorf("the role is %v, want that of the first invitation", role)
	}
	expectError(t, user("cy").apply(t, s, space, "once"), "403")
	expectError(t, user("cy").apply(t, s, space, "withdrawn"), "withdrawn")
	awaitSameState(t, admin, s.node)
	write(t, admin, "revoke", native.Fields{"who": bob.who()})
	eventually(t, "the server knows of the removal", func() bool { return members{s}.Role(bob.identity()) == op.None })
	expectError(t, bob.apply(t, s, space, "once"), "you were removed")
}

// TestAppoint makes a member an owner of a plain space at a restart.
func TestAppoint(t *testing.T) {
	t.Parallel()
	o, ann := optionsIn(t.TempDir()), user("ann")
	s := start(t, o)
	ann.join(t, s.URL, s.MemberToken)
	check(t, s.Close())
	for key, want := range map[string]string{"abc": "64 hexadecimal digits", user("bob").identity().String(): "has no role"} {
		o.Appoint = key
		_, err := Start(o)
		expectError(t, err, want)
	}
	o.Appoint = ann.identity().String()
	s = start(t, o)
	if role := s.node.Role(ann.identity()); role != op.Owner {
		t.Errorf("the role is %v, want owner", role)
	}
}

func freeURL(t testing.TB) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	defer l.Close()
	return "http://" + l.Addr().String()
}

// startFurther runs a further server from a new copy of its file.
func startFurther(t testing.TB, first *Server, server int) *Server {
	t.Helper()
	return startCopy(t, BeaconFolder(first.options.Data, server), first.BeaconURLs[server-1])
}

func startCopy(t testing.TB, folder, url string) *Server {
	t.Helper()
	o := optionsIn(filepath.Join(t.TempDir(), "copy"))
	o.Listen = strings.TrimPrefix(url, "http://")
	check(t, os.CopyFS(o.Data, os.DirFS(folder)))
	s, err := StartBeacon(o, "")
	check(t, err)
	t.Cleanup(func() { s.Close() })
	return s
}

// counts reports whether a server's beacon has stored that it counts in quorums.
func counts(t testing.TB, s *Server) bool {
	return len(filesWith(t, s.options.Data, "beacon/"+s.space.id.String())) > 0
}

func TestThreeServersOutliveTheFirst(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	ann, bob := user("ann"), user("bob")
	o := sealedIn(t.TempDir())
	o.BeaconURLs = []string{freeURL(t), freeURL(t)}
	first := start(t, o)
	owner, space := ann.found(t, first)
	second, third := startFurther(t, first, 1), startFurther(t, first, 2)
	channel := createChannel(t, owner)
	if !counts(t, second) || !counts(t, third) {
		t.Fatal("a further beacon does not count from its first start")
	}
	check(t, first.Close())

	write(t, owner, "send_message", native.Fields{"channel": channel, "text": "without the first"})
	write(t, owner, "grant", native.Fields{"who": bob.who(), "role": op.Member, "until": time.Now().Add(time.Hour).UnixMilli()})
	awaitText(t, bob.enter(t, third, space), channel, "without the first")
	h, working := third.checkHealth(contextOf(t))
	if !working || h.Beacons != 3 || h.Peers == 0 {
		t.Errorf("the third server's health is %+v", h)
	}

	// Two of three timekeepers end temporary access.
	write(t, owner, "grant", native.Fields{"who": user("cy").who(), "role": op.Member, "until": time.Now().Add(time.Second).UnixMilli()})
	eventually(t, "the access has ended", func() bool { return owner.Role(user("cy").identity()) == op.None })
}

// TestLostBeaconIsReplaced has two beacons, of which a durable write needs both.
func TestLostBeaconIsReplaced(t *testing.T) {
	slow.Skip(t)
	t.Parallel()
	o := optionsIn(t.TempDir())
	o.BeaconURLs = []string{freeURL(t)}
	first := start(t, o)
	second := startFurther(t, first, 1)
	ann := user("ann").join(t, first.URL, first.MemberToken)
	early := write(t, ann, "create_channel", native.Fields{"name": "early"})
	check(t, second.Close())
	late, err := ann.Write(contextOf(t), "create_channel", native.Fields{"name": "late"})
	check(t, err)
	second = startFurther(t, first, 1)
	check(t, late.Durable(contextOf(t)))
	if !holds(second.node, early) || !holds(second.node, late.Op) {
		t.Error("the new beacon lacks an operation that is durable")
	}
}
