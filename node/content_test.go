package node

import (
	"bytes"
	"crypto/sha256"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// contentReply is the last reply to a request about content.
type contentReply struct {
	Status                   step.Status
	Op, Data                 []byte
	State, Code, Reason, Why string
	Resumed, Rejected        int
	Content                  content.Usage
}

// contentStage is a stage of the newest release, on which users attach files to messages.
type contentStage struct {
	*stage
	replies map[uint64]contentReply
	serial  uint64
	channel []byte

	onSend  func(frame []byte)            // sees every frame
	onFrame func(from *peer, body []byte) // sees, and may change, each frame of a content store
}

func newContentStage(t testing.TB, founders ...string) *contentStage {
	g := &contentStage{stage: newStage(t, founders...), replies: map[uint64]contentReply{}, serial: 10}
	g.intercept = func(p *peer, e step.Effect) bool {
		switch e := e.(type) {
		case *step.Reply:
			r := contentReply{Status: e.Status}
			if err := cbor.Unmarshal(e.Body, &r); err != nil {
				t.Fatal(err)
			}
			g.replies[e.Request] = r
			return true
		case *step.Send:
			if g.onSend != nil {
				g.onSend(e.Bytes)
			}
			f, _ := wire.Decode(wire.V5, e.Bytes, new(wire.Holder))
			direct, ok := f.(*wire.Direct)
			if ok && string(direct.Topic) == content.Topic && g.onFrame != nil {
				g.onFrame(p, e.Bytes[len(e.Bytes)-len(direct.Body):])
			}
		}
		return false
	}
	return g
}

// start boots a peer, or boots it again, and signs in the user whose name its own begins with.
func (g *contentStage) start(p *peer) {
	if p.node != nil {
		p.crash()
	}
	p.cfg.Self = p.addr
	p.boot()
	p.signIn(p.name[:3])
	g.tick(time.Second)
}

func (g *contentStage) startAll() {
	for _, p := range g.peers {
		g.start(p)
	}
	g.channel = g.create(g.peers[0], "create_channel", map[string]any{"name": "files"})
}

func (g *contentStage) do(p *peer, wait time.Duration, request string, fields map[string]any) contentReply {
	g.serial++
	p.ask(g.serial, request, fields)
	g.settle()
	g.tick(wait)
	return g.replies[g.serial]
}

// create makes a write, and returns the element that it creates.
func (g *contentStage) create(p *peer, request string, fields map[string]any) []byte {
	r := g.do(p, time.Second, request, fields)
	if r.Op == nil {
		g.t.Fatalf("%s's %s is %v: %s", p.name, request, r.Status, r.Why)
	}
	return append(r.Op, 0)
}

func (g *contentStage) attachFields(p *peer, data []byte) map[string]any {
	message := g.create(p, "send_message", map[string]any{"channel": g.channel, "text": "see this"})
	return map[string]any{"message": message, "name": "f", "media_type": "a/b", "data": data}
}

// attach returns the fields that name a new attachment.
func (g *contentStage) attach(p *peer, data []byte) map[string]any {
	return map[string]any{"attachment": g.create(p, "add_attachment", g.attachFields(p, data))}
}

func (g *contentStage) usage(p *peer) content.Usage { return g.do(p, 0, "view_storage", nil).Content }

func randomBytes(n int) []byte {
	data := make([]byte, n)
	rand.NewChaCha8([32]byte{byte(n)}).Read(data)
	return data
}

// contentKeys returns the keys of the chunks on a disk.
func contentKeys(p *peer) (keys []string) {
	for key, value := range p.disk {
		if strings.Contains(key, "content/") && len(value) >= content.ChunkSize {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// isChunk reports whether a frame holds a whole chunk.
func isChunk(frame []byte) bool { return len(frame) > content.ChunkSize }

func TestContentOutlivesRestartsAndARollback(t *testing.T) {
	g := newContentStage(t, "ann:owner", "bob:member")
	ann, bob := g.add("ann", 5), g.add("bob", 5, "ann")
	g.start(ann)
	g.channel = g.create(ann, "create_channel", map[string]any{"name": "files"})
	data := randomBytes(3*content.ChunkSize + 5)
	attachment := g.attach(ann, data)
	if got, want := g.usage(ann), (content.Usage{Own: len(data), Undurable: 1}); got != want {
		t.Errorf("alone, ann has %+v, want %+v", got, want)
	}
	for _, release := range []uint8{4, 5} {
		ann.cfg.Kernel = kernel.Release(release)
		g.start(ann)
	}
	g.start(bob)
	g.tick(5 * time.Second)
	if own, kept := g.usage(ann), g.usage(bob); own != (content.Usage{Own: len(data)}) || kept != (content.Usage{Kept: len(data)}) {
		t.Errorf("together, ann has %+v and bob %+v", own, kept)
	}
	ann.crash()
	g.start(bob)
	if r := g.do(bob, 0, "fetch_attachment", attachment); !bytes.Equal(r.Data, data) {
		t.Errorf("bob's fetch from his own disk is %s: %s", r.State, r.Why)
	}
	for _, key := range contentKeys(bob) {
		if bytes.Contains(data, bob.disk[key][:32]) {
			t.Errorf("record %s is plaintext", key)
		}
	}
}

func TestDamagedChunkIsFetchedAndWrittenAgain(t *testing.T) {
	g := newContentStage(t, "ann:owner", "bob:member")
	ann := g.add("ann", 5)
	g.add("bob", 5, "ann")
	g.startAll()
	data := randomBytes(3 * content.ChunkSize)
	attachment := g.attach(ann, data)
	key := contentKeys(ann)[1]
	intact := bytes.Clone(ann.disk[key])
	ann.disk[key][7]++
	g.start(ann)
	r := g.do(ann, 3*time.Second, "fetch_attachment", attachment)
	if !bytes.Equal(r.Data, data) || r.Resumed != 2 || !bytes.Equal(ann.disk[key], intact) {
		t.Errorf("the fetch is %s with %d chunks resumed (%s); rewritten: %t", r.State, r.Resumed, r.Why, bytes.Equal(ann.disk[key], intact))
	}
}

// TestFetchFindsAKeeperThatNoHintNames has the author write while it is alone, so that its operation names no other host.
func TestFetchFindsAKeeperThatNoHintNames(t *testing.T) {
	g := newContentStage(t, "ann:owner", "bob:member", "cat:guest")
	ann, bob, cat := g.add("ann", 5), g.add("bob", 5, "ann"), g.add("cat", 5, "bob")
	g.start(ann)
	g.channel = g.create(ann, "create_channel", map[string]any{"name": "files"})
	data := randomBytes(content.ChunkSize)
	attachment := g.attach(ann, data)
	g.start(bob)
	g.tick(3 * time.Second)
	ann.crash()
	g.start(cat)
	g.tick(2 * time.Second)
	if r := g.do(cat, 3*time.Second, "fetch_attachment", attachment); !bytes.Equal(r.Data, data) {
		t.Fatalf("cat's fetch is %s: %s", r.State, r.Why)
	}
	bob.crash()
	g.start(cat)
	if r := g.do(cat, 0, "fetch_attachment", attachment); !bytes.Equal(r.Data, data) || g.usage(cat).Cached != len(data) {
		t.Errorf("cat's fetch from her cache is %s: %s", r.State, r.Why)
	}
}

func TestFetchOutlastsABadHolder(t *testing.T) {
	for name, spoil := range map[string]func(frame []byte){
		"wrong chunks": func(frame []byte) { frame[len(frame)-1]++ },
		"no chunks":    func(frame []byte) { frame[0] = 0 },
	} {
		g := newContentStage(t, "ann:owner", "bob:member", "cat:member")
		ann, _, cat := g.add("ann", 5), g.add("bob", 5, "ann"), g.add("cat", 5, "ann")
		g.start(ann)
		g.start(g.find("bob"))
		g.channel = g.create(ann, "create_channel", map[string]any{"name": "files"})
		data := randomBytes(20 * content.ChunkSize)
		attachment := g.attach(ann, data)
		g.start(cat)
		g.tick(2 * time.Second)
		g.onFrame = func(from *peer, frame []byte) {
			if from == ann && isChunk(frame) {
				spoil(frame)
			}
		}
		if r := g.do(cat, 3*time.Second, "fetch_attachment", attachment); !bytes.Equal(r.Data, data) {
			t.Errorf("%s: the fetch is %s with %d blocks rejected: %s", name, r.State, r.Rejected, r.Why)
		}
	}
}

// TestReleasedContentReturnsWithItsAttachment revokes an admin concurrently with its deletion of an attachment.
func TestReleasedContentReturnsWithItsAttachment(t *testing.T) {
	g := newContentStage(t, "ann:owner", "bob:admin")
	ann, bob := g.add("ann", 5), g.add("bob", 5, "ann")
	g.startAll()
	data := randomBytes(content.ChunkSize)
	attachment := g.attach(ann, data)
	g.cut = true
	g.create(bob, "remove_attachment", attachment)
	if got := g.usage(bob); got != (content.Usage{Released: len(data)}) {
		t.Errorf("after the deletion bob has %+v", got)
	}
	g.create(ann, "revoke", map[string]any{"who": []op.Key{keyOf("bob")}})
	g.mend()
	g.tick(3 * time.Second)
	if got := g.usage(bob); got != (content.Usage{Kept: len(data)}) {
		t.Errorf("after the revocation bob has %+v", got)
	}

	g.create(ann, "remove_attachment", attachment)
	bob.crash()
	bob.now.Wall += 5 * time.Minute
	g.start(bob)
	if got := g.usage(bob); got != (content.Usage{}) || contentKeys(bob) != nil {
		t.Errorf("after the retention bob has %+v in %q", got, contentKeys(bob))
	}
}

// TestPrivateFileIsKeptByOutsidersWhoCannotReadIt shares a file in a private room while only outsiders are there to keep it.
func TestPrivateFileIsKeptByOutsidersWhoCannotReadIt(t *testing.T) {
	g := newContentStage(t, "ann:owner", "bob:member", "cat:admin")
	ann, cat, bob := g.add("ann", 5), g.add("cat", 5, "ann"), g.add("bob", 5, "cat")
	var seen []byte // all frames, and then all disks
	g.onSend = func(frame []byte) { seen = append(seen, frame...) }
	g.start(ann)
	g.start(cat)
	g.channel = g.create(ann, "create_channel", map[string]any{"name": "pay"})
	room := g.create(ann, "create_room", map[string]any{"title": "Pay", "kind": "private", "channel": g.channel})
	for _, p := range []*peer{ann, cat} {
		g.create(p, "register_device", map[string]any{"name": "desk"})
	}
	const name = "salaries of the year"
	data, attached := randomBytes(2*content.ChunkSize+5), randomBytes(content.ChunkSize+7)
	file := map[string]any{"file": g.create(ann, "offer_file", map[string]any{"room": room, "name": name, "data": data})}
	attachment := g.attach(ann, attached)
	g.create(ann, "add_room_member", map[string]any{"room": room, "user": keyOf("bob")})
	secrets := map[string][]byte{"the name": []byte(name)}
	for what, x := range map[string]struct {
		element any
		data    []byte
	}{"the file": {file["file"], data}, "the attachment": {attachment["attachment"], attached}} {
		ref, ok := content.RefOf(ann.node.plaintext(ann.log(), op.ID(x.element.([]byte))))
		if !ok {
			t.Fatalf("ann reads no reference to %s", what)
		}
		sum := sha256.Sum256(x.data)
		secrets["the key of "+what] = ref.Key[:]
		secrets["the hash of "+what] = sum[:]
		secrets["the start of "+what] = x.data[:16]
		secrets["the second chunk of "+what] = x.data[content.ChunkSize:][:7]
	}
	if got, want := g.usage(cat), (content.Usage{Kept: len(data) + len(attached)}); got != want {
		t.Fatalf("cat has %+v, want %+v", got, want)
	}

	ann.crash()
	g.start(bob)
	g.tick(2 * time.Second)
	g.create(bob, "register_device", map[string]any{"name": "phone"})
	for _, c := range []struct {
		request string
		fields  map[string]any
		want    []byte
	}{{"fetch_file", file, data}, {"fetch_attachment", attachment, attached}} {
		outsider := g.do(cat, 0, c.request, c.fields)
		if outsider.Status != step.Denied {
			t.Errorf("cat's %s is %v, want denied", c.request, outsider.Status)
		}
		member := g.do(bob, 3*time.Second, c.request, c.fields)
		if !bytes.Equal(member.Data, c.want) {
			t.Errorf("bob's %s is %v %s: %s", c.request, member.Status, member.State, member.Why)
		}
	}
	for _, p := range g.peers {
		for key, value := range p.disk {
			seen = append(append(seen, key...), value...)
		}
	}
	for what, secret := range secrets {
		if bytes.Contains(seen, secret) {
			t.Errorf("%s is in a frame or on a disk", what)
		}
	}

	g.start(ann)
	g.tick(2 * time.Second)
	g.create(ann, "withdraw_file", file)
	g.tick(3 * time.Second)
	if got, want := g.usage(cat), (content.Usage{Kept: len(attached), Released: len(data)}); got != want {
		t.Errorf("after a withdrawal that she cannot read, cat has %+v, want %+v", got, want)
	}
}

func TestOneUserCannotFillABeacon(t *testing.T) {
	const filesInQuota = 8
	g := newContentStage(t, "ann:owner", "bob:member")
	beacon := g.add("srv", 5)
	laptop, phone, bob := g.add("ann's laptop", 5, "srv"), g.add("ann's phone", 5, "srv"), g.add("bob", 5, "srv")
	for _, p := range g.peers {
		p.cfg.Replication.Placements = map[op.SpaceID]replica.Placement{g.space: {Beacons: []step.Addr{beacon.addr}, Acks: 1}}
	}
	beacon.cfg.Replication.Beacon = beacon.addr
	beacon.cfg.Replication.FirstStart = true
	for _, p := range g.peers {
		g.start(p)
	}
	g.channel = g.create(laptop, "create_channel", map[string]any{"name": "files"})
	large, small := g.attachFields(laptop, make([]byte, content.MaxSize)), g.attachFields(phone, []byte("one more"))
	for range filesInQuota {
		g.do(laptop, 0, "add_attachment", large)
	}
	if r := g.do(laptop, 100*time.Millisecond, "add_attachment", small); r.Code != string(step.DenyLimit) {
		t.Errorf("a file beyond the quota is %v on the same device: %s", r.Status, r.Why)
	}
	if r := g.do(phone, 500*time.Millisecond, "add_attachment", small); r.Status != step.Accepted {
		t.Errorf("a file beyond the quota is %v on another device, want accepted but not durable", r.Status)
	}
	if r := g.do(bob, 500*time.Millisecond, "add_attachment", g.attachFields(bob, []byte("mine"))); r.Status != step.Durable {
		t.Errorf("another user's file is %v: %s", r.Status, r.Why)
	}
}

// FuzzContentFrames gives a keeper frames about its content from a peer without any keys. None may release or replace it.
func FuzzContentFrames(f *testing.F) {
	ann := keyOf("ann")
	noneVoid := sha256.Sum256(nil)
	for kind := range byte(15) {
		f.Add(kind, []byte{0, 1})
		f.Add(kind, []byte{0, 0, 0, 1, 12})
	}
	f.Add(byte(5), slices.Concat(make([]byte, 35), []byte{1}, make([]byte, 96)))
	f.Add(byte(10), slices.Concat(make([]byte, 35), []byte{1}, make([]byte, 96+36)))
	f.Add(byte(12), make([]byte, 8))
	f.Add(byte(8), slices.Concat(ann[:], noneVoid[:], make([]byte, 64)))

	g := newContentStage(f, "ann:owner", "bob:member")
	author, bob := g.add("ann", 6), g.add("bob", 6, "ann")
	g.startAll()
	data := randomBytes(content.ChunkSize + 1)
	attachment := g.attach(author, data)
	f.Fuzz(func(t *testing.T, kind byte, fields []byte) {
		g.t = t
		g.said, author.sent, bob.sent = nil, nil, nil
		body := slices.Concat([]byte{kind}, attachment["attachment"].([]byte)[:32], fields)
		frame := wire.Append(nil, wire.V5, &wire.Direct{Space: g.space, Topic: []byte(content.Topic), Body: body})
		for conn := range bob.conns {
			bob.step(&step.Packet{Conn: conn, Bytes: frame})
		}
		r := g.do(bob, 100*time.Millisecond, "fetch_attachment", attachment)
		if got := g.usage(bob); !bytes.Equal(r.Data, data) || got != (content.Usage{Kept: len(data)}) {
			t.Errorf("bob has %+v, and his fetch is %s: %s", got, r.State, r.Why)
		}
		clear(g.replies)
	})
}
