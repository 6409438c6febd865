package launcher

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// fakeNode sends a backlog on connection 1 as its credit allows, and answers every request.
type fakeNode struct {
	release, minimum uint8
	boot             step.Boot
	credit, backlog  int
	put              []step.Record // what it commits in its next step
}

func (*fakeNode) Inspect(string) []byte { return nil }

func (n *fakeNode) Step(_ step.Now, in step.Input, out *step.Effects) {
	switch in := in.(type) {
	case *step.Boot:
		n.boot, n.credit = *in, step.SendCredit
	case *step.Drained:
		n.credit += step.SendCredit
	case *step.Request:
		out.Reply(in.ID, step.Shown, nil)
	}
	if n.put != nil {
		out.Commit(1, true, n.put, nil)
		n.put = nil
	}
	for n.backlog > 0 && n.credit > 0 {
		size := min(n.backlog, 7000)
		n.backlog, n.credit = n.backlog-size, n.credit-size
		out.Send(1, step.Reliable, make([]byte, size))
	}
}

// host drives a launcher whose bundled release is 3. Commits complete at once.
type host struct {
	*testing.T
	*Launcher
	inner    *fakeNode
	clock    step.Now
	estimate step.Estimate
	full     bool // commits fail
	disk     map[string][]byte
	timers   map[step.TimerID]time.Duration
	jobs     map[uint64]bool
	sent     []step.Send
	notes    []string
	reply    step.Reply
}

func boot(t *testing.T, disk map[string][]byte) *host { return bootWith(t, disk, func(*Config) {}) }

// bootWith is boot with a changed configuration. A node that is started without a file has release 0.
func bootWith(t *testing.T, disk map[string][]byte, change func(*Config)) *host {
	h := &host{T: t, clock: step.Now{Wall: wall0}, disk: map[string][]byte{}, timers: map[step.TimerID]time.Duration{}, jobs: map[uint64]bool{}}
	file, bundled := artefact(3)
	cfg := Config{Root: root(), Check: time.Minute, Bundled: bundled, BundledFile: file, Start: func(file []byte, minimum uint8) Node {
		h.inner = &fakeNode{minimum: minimum}
		if file != nil {
			h.inner.release = file[0]
		}
		return h.inner
	}}
	change(&cfg)
	h.Launcher = New(cfg)
	in := &step.Boot{Life: 1}
	for _, k := range slices.Sorted(maps.Keys(disk)) {
		h.disk[k], in.Disk = disk[k], append(in.Disk, step.Record{Key: k, Value: disk[k]})
	}
	h.step(in)
	return h
}

func (h *host) step(in step.Input) {
	var out step.Effects
	h.Step(h.clock, in, &out)
	var done []*step.Committed
	for _, e := range out.List {
		switch e := e.(type) {
		case *step.Commit:
			if h.full {
				done = append(done, &step.Committed{ID: e.ID, Err: step.QuotaExceeded})
				continue
			}
			for _, k := range e.Delete {
				delete(h.disk, k)
			}
			for _, r := range e.Put {
				h.disk[r.Key] = r.Value
			}
			done = append(done, &step.Committed{ID: e.ID, Storage: h.estimate})
		case *step.SetTimer:
			if h.timers[e.ID] = h.clock.Mono + e.After; e.After < 0 {
				delete(h.timers, e.ID)
			}
		case *step.Run:
			h.jobs[e.ID] = true
		case *step.Send:
			h.sent = append(h.sent, *e)
		case *step.Note:
			h.notes = append(h.notes, e.Text)
		case *step.Reply:
			h.reply = *e
		}
	}
	for _, c := range done {
		h.step(c)
	}
}

// wait lets time pass, and fires the timers that become due.
func (h *host) wait(d time.Duration) {
	for end := h.clock.Mono + d; ; {
		next, id := end, step.TimerID(0)
		for _, t := range slices.Sorted(maps.Keys(h.timers)) {
			if h.timers[t] <= next {
				next, id = h.timers[t], t
			}
		}
		if h.clock = (step.Now{Mono: next, Wall: h.clock.Wall + next - h.clock.Mono}); id == 0 {
			return
		}
		delete(h.timers, id)
		h.step(&step.Timer{ID: id})
	}
}

// answer completes a download. It fails if there is no file.
func (h *host) answer(job uint64, file []byte) {
	h.Helper()
	if !h.jobs[job] {
		h.Fatalf("%s was not requested", IDName(job))
	}
	delete(h.jobs, job)
	done := &step.JobDone{ID: job, Out: file}
	if file == nil {
		done.Err = "down"
	}
	h.step(done)
}

// deliver has the static host serve a manifest at the next check.
func (h *host) deliver(manifest []byte) {
	if !h.jobs[manifestJob] {
		h.wait(h.timers[checkTimer] - h.clock.Mono)
	}
	h.answer(manifestJob, manifest)
}

func (h *host) receive(c step.Conn, frame []byte) { h.step(&step.Packet{Conn: c, Bytes: frame}) }

// connect opens a connection to a launcher that offers some artefacts.
func (h *host) connect(c step.Conn, offers ...Hash) {
	h.step(&step.ConnUp{Conn: c, Peer: step.Addr(c)})
	h.receive(c, []byte{0, 1, 1, 4})
	h.receive(c, (&Frame{Kind: Have, Offers: offers}).Bytes())
}

// request returns the reason why a request is denied as outdated, or "" if the node answers it.
func (h *host) request(do string) string {
	h.step(&step.Request{ID: 1, Body: encode(map[string]string{"do": do})})
	var d step.Denial
	if h.reply.Status == step.Denied && (cbor.Unmarshal(h.reply.Body, &d) != nil || d.Code != step.DenyOutdated || d.Why == "") {
		h.Fatalf("malformed denial %x", h.reply.Body)
	}
	return d.Why
}

func (h *host) count(note string) int {
	return len(slices.DeleteFunc(slices.Clone(h.notes), func(n string) bool { return n != note }))
}

func TestStagedReleaseRunsAtTheNextBoot(t *testing.T) {
	h := boot(t, map[string][]byte{"device": {1}})
	file, _ := artefact(4)
	h.deliver(Sign(offering(1), nil, key(0)))
	h.answer(artefactJob, file)
	next := boot(t, h.disk)
	if h.inner.release != 3 || next.inner.release != 4 {
		t.Errorf("got releases %d and %d, want 3 and 4", h.inner.release, next.inner.release)
	}
	if disk := next.inner.boot.Disk; len(disk) != 1 || disk[0].Key != "device" {
		t.Errorf("the node got %d records, want only its own", len(disk))
	}
}

func TestRotation(t *testing.T) {
	first := Rotate(nil, key(0), key(1))
	second := Rotate(first, key(1), key(2))
	unilateral := Rotate(nil, key(0), key(9))
	unilateral[0].ByOld = unilateral[0].ByNew
	hijack := Rotate(Rotate(Rotate(nil, key(0), key(7)), key(7), key(8)), key(8), key(9))
	h := boot(t, nil)
	for _, c := range []struct {
		what     string
		file     []byte
		accepted bool
	}{
		{"a stolen key that is not known to be retired", Sign(offering(1<<64-1), nil, key(0)), true},
		{"a rotation that only its new key has signed", Sign(offering(2), unilateral, key(9)), false},
		{"two rotations at once, with a lower sequence number", Sign(offering(3), second, key(2)), true},
		{"the previous key", Sign(offering(4), first, key(1)), false},
		{"the previous key under the new rotations", Sign(offering(4), second, key(1)), false},
		{"a longer chain from a retired key", Sign(offering(4), hijack, key(9)), false},
		{"an older manifest", Sign(offering(2), second, key(2)), false},
		{"a newer manifest", Sign(offering(4), second, key(2)), true},
	} {
		h = boot(t, h.disk)
		if h.deliver(c.file); slices.Equal(h.disk[step.UpdateManifestKey], c.file) != c.accepted {
			t.Errorf("%s: want accepted %v", c.what, c.accepted)
		}
	}
}

func TestClockFarAhead(t *testing.T) {
	h := boot(t, nil)
	h.clock.Wall += 1000 * time.Hour
	if h.deliver(Sign(offering(1), nil, key(0))); h.jobs[artefactJob] || h.count(step.UpdateExpired) != 1 || h.request("send_message") != "" {
		t.Fatalf("with an expired manifest: downloading %v, notes %q", h.jobs[artefactJob], h.notes)
	}
	m := offering(2)
	m.NextMinimum, m.GraceEnds = 4, wall0+time.Hour
	if h.deliver(Sign(m, nil, key(0))); !h.jobs[artefactJob] || h.request("send_message") != "" {
		t.Error("a host that is about to be outdated must download, and keep its grace period")
	}
}

func TestGracePeriod(t *testing.T) {
	h, m := boot(t, nil), offering(1)
	m.NextMinimum, m.GraceEnds = 4, wall0+10*time.Second
	h.clock.Wall -= time.Hour
	h.deliver(Sign(m, nil, key(0)))
	if h.wait(10*time.Second - 1); h.request("send_message") != "" {
		t.Error("denied within the grace period")
	}
	if h.wait(1); !strings.Contains(h.request("send_message"), "Connect") || h.request("export_space") != "" {
		t.Error("after the grace period, writing must be denied and exporting must not")
	}
	file, _ := artefact(4)
	if h.answer(artefactJob, file); !strings.Contains(h.request("send_message"), "ready") {
		t.Error("the denial does not mention the staged update")
	}
	m = offering(2)
	m.Minimum = 4
	if h.deliver(Sign(m, nil, key(0))); boot(t, h.disk).inner.minimum != 4 {
		t.Error("the next node is not told the minimum")
	}
	if h.deliver(Sign(offering(3), nil, key(0))); h.request("send_message") != "" {
		t.Error("still denied after the minimum was lifted")
	}
}

func TestNothingToStart(t *testing.T) {
	h, m := boot(t, nil), offering(1)
	file, _ := artefact(4)
	_, bundled := artefact(3)
	bundled.Withdrawn = true
	m.Artefacts = append(m.Artefacts, bundled)
	h.deliver(Sign(m, nil, key(0)))
	if h = boot(t, h.disk); h.inner != nil || h.request("export_space") == "" {
		t.Fatal("a withdrawn release was started")
	}
	if h.answer(artefactJob, file); boot(t, h.disk).inner.release != 4 {
		t.Error("the host did not recover")
	}
}

func TestArtefactLeavesTheReserve(t *testing.T) {
	h := boot(t, nil)
	file, _ := artefact(4)
	h.estimate = step.Estimate{Quota: 100_000, Usage: 40_000}
	h.deliver(Sign(offering(1), nil, key(0)))
	if h.answer(artefactJob, file); h.count(step.UpdateStaged) != 0 {
		t.Fatal("the artefact took the user's reserve")
	}
	h.estimate.Usage = 30_000
	if h.wait(2 * time.Minute); h.count(step.UpdateStaged) != 1 {
		t.Error("the artefact was not staged once there was room")
	}
}

func TestBadSourcesArePassedOver(t *testing.T) {
	h := boot(t, nil)
	file, a := artefact(4)
	const silent, dripping, poisoner, honest = 1, 2, 3, 4
	for c := range step.Conn(honest) {
		h.connect(c+1, a.Hash)
	}
	h.wait(time.Second)
	h.deliver(Sign(offering(1), nil, key(0)))
	h.answer(artefactJob, nil)
	var asked []step.Conn
	for i := 0; i < len(h.sent) && len(asked) < 20; i++ {
		c := h.sent[i].Conn
		f, _ := DecodeFrame(h.sent[i].Bytes)
		if f.Kind != WantChunk {
			continue
		}
		asked = append(asked, c)
		f.Kind, f.Data = GiveChunk, file[f.Offset:min(len(file), int(f.Offset)+ChunkSize)]
		switch c {
		case silent:
			h.receive(honest, f.Bytes()) // nobody asked for this
			h.wait(PeerTimeout)
			continue
		case dripping:
			f.Data = f.Data[:1]
		case poisoner:
			f.Data = make([]byte, len(f.Data))
		}
		h.receive(c, f.Bytes())
	}
	want := []step.Conn{silent, dripping, poisoner, poisoner, poisoner, honest, honest, honest}
	if !slices.Equal(asked, want) || h.count(step.UpdateStaged) != 1 || !slices.Equal(h.distrusted, []step.Addr{dripping, poisoner}) {
		t.Errorf("asked %v, want %v; distrusts %v; notes %q", asked, want, h.distrusted, h.notes)
	}
}

func wantBundled() []byte {
	_, a := artefact(3)
	return (&Frame{Kind: WantChunk, Artefact: a.Hash}).Bytes()
}

func TestServingIsLimited(t *testing.T) {
	h, want := boot(t, nil), wantBundled()
	h.connect(1)
	h.connect(2)
	h.sent = nil
	for range 2000 { // two seconds, in which only connection 2 drains
		h.receive(1, want)
		h.receive(2, want)
		if h.byConn[2].queued >= step.SendCredit {
			h.step(&step.Drained{Conn: 2})
		}
		h.wait(time.Millisecond)
	}
	var bytes [3]int
	for _, s := range h.sent {
		bytes[s.Conn] += len(s.Bytes)
	}
	if total := bytes[1] + bytes[2]; bytes[1] > 3*step.SendCredit || total < ServeRate || total > 2*ServeRate+2*ChunkSize {
		t.Errorf("sent %d and %d bytes", bytes[1], bytes[2])
	}
}

// TestNodeKeepsItsCredit mixes the node's traffic with the launcher's on one connection.
func TestNodeKeepsItsCredit(t *testing.T) {
	h, r, want, undrained := boot(t, nil), rand.New(rand.NewPCG(1, 2)), wantBundled(), 0
	h.connect(1)
	for range 500 {
		if r.IntN(3) > 0 {
			h.receive(1, want)
			h.wait(100 * time.Millisecond)
		} else {
			h.inner.backlog = r.IntN(3 * step.SendCredit)
			h.request("send_message")
		}
		for len(h.sent) > 0 {
			undrained, h.sent = undrained+len(h.sent[0].Bytes), h.sent[1:]
			for ; undrained >= step.SendCredit; undrained -= step.SendCredit {
				h.step(&step.Drained{Conn: 1})
			}
		}
		if n := h.inner; n.backlog > 0 || n.credit >= 2*step.SendCredit {
			t.Fatalf("the node is left with a backlog of %d bytes and a credit of %d", n.backlog, n.credit)
		}
	}
}
