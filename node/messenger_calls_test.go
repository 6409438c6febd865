package node

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// callReply has the fields of all replies in a call.
type callReply struct {
	Op                     []byte
	Code, State, Text, Why string
	Frames                 cbor.RawMessage
	Captions               []struct{ Text string }
}

// callStage is a call of ann and bob, on release 5, and cat, on release 4.
type callStage struct {
	*stage
	ann, bob, cat *peer
	call          []byte
	serial        uint64
	replies       map[uint64][]callReply
	jobs          []step.Run       // that ann has started, and the test has not ended
	loses         func(*peer) bool // whether a peer's next direct frame is lost
}

const speechJob = "speech.translate"

func newCallStage(t *testing.T) *callStage {
	g := &callStage{stage: newStage(t, "ann:owner", "bob:member", "cat:member"), serial: 10, replies: map[uint64][]callReply{}}
	g.intercept = g.observe
	g.ann, g.bob, g.cat = g.add("ann", 5), g.add("bob", 5, "ann"), g.add("cat", 4, "ann")
	g.ann.cfg.Kernels = map[string]step.KernelInfo{speechJob: {Kind: step.KindInference}}
	g.ann.cfg.Models = map[string][32]byte{speechJob: sha256.Sum256([]byte("manifest"))}
	write := func(p *peer, request string, fields map[string]any) []byte {
		id := g.request(p, request, fields)
		g.tick(time.Second)
		if g.last(id).Op == nil {
			t.Fatalf("%s: %s", request, g.last(id).Why)
		}
		return append(g.last(id).Op, 0)
	}
	for _, p := range g.peers {
		p.cfg.Self = p.addr
		p.boot()
		p.signIn(p.name)
		write(p, "register_device", map[string]any{"name": p.name})
	}
	channel := write(g.ann, "create_channel", map[string]any{"name": "c"})
	room := write(g.ann, "create_room", map[string]any{"title": "r", "kind": "guild", "channel": channel})
	g.call = write(g.ann, "start_call", map[string]any{"room": room, "title": "c"})
	for _, p := range g.peers {
		if p != g.ann {
			write(p, "add_room_member", map[string]any{"room": room, "user": keyOf(p.name)})
		}
		write(p, "join_call", map[string]any{"call": g.call})
	}
	return g
}

func (g *callStage) observe(p *peer, e step.Effect) bool {
	switch e := e.(type) {
	case *step.Reply:
		var r callReply
		err := cbor.Unmarshal(e.Body, &r)
		if err != nil {
			g.t.Fatal(err)
		}
		g.replies[e.Request] = append(g.replies[e.Request], r)
		return true
	case *step.Run:
		g.jobs = append(g.jobs, *e)
		return true
	case *step.Send:
		if wire.Class(e.Bytes) == wire.ClassDirect && g.loses != nil && g.loses(p) {
			e.Bytes[len(e.Bytes)-1]++ // as good as lost, and the link keeps its credit
		}
	}
	return false
}

func (g *callStage) request(p *peer, name string, fields map[string]any) uint64 {
	g.serial++
	p.ask(g.serial, name, fields)
	return g.serial
}

// inCall makes a request about the call, with at most one further field.
func (g *callStage) inCall(p *peer, name, field string, value any) uint64 {
	fields := map[string]any{"call": g.call}
	if field != "" {
		fields[field] = value
	}
	return g.request(p, name, fields)
}

func (g *callStage) last(request uint64) callReply {
	return g.replies[request][len(g.replies[request])-1]
}

func (g *callStage) wantCaptions(player uint64, want ...string) {
	g.t.Helper()
	var got []string
	for _, r := range g.replies[player] {
		for _, c := range r.Captions {
			got = append(got, c.Text)
		}
	}
	if !slices.Equal(got, want) {
		g.t.Errorf("captions: got %.40q, want %.40q", got, want)
	}
}

// endJob ends the one job that is running, which must be of a kernel.
func (g *callStage) endJob(kernel, out, failure string) {
	g.t.Helper()
	if len(g.jobs) != 1 || g.jobs[0].Kernel != kernel {
		g.t.Fatalf("%d jobs run, want one of %s", len(g.jobs), kernel)
	}
	done := &step.JobDone{ID: g.jobs[0].ID, Out: []byte(out), Err: failure}
	g.jobs = nil
	g.flights = append(g.flights, flight{g.ann, g.ann.life, done})
	g.tick(time.Second)
}

func TestCaptionsAreRepeatedUntilTheyExpire(t *testing.T) {
	g := newCallStage(t)
	g.inCall(g.ann, "send_caption", "text", "before bob plays")
	g.tick(2 * time.Second)
	player := g.inCall(g.bob, "play_call", "", nil)
	for _, sender := range []*peer{g.ann, g.bob} { // first the captions are lost, then their acknowledgements
		g.loses = func(p *peer) bool { return p == sender }
		g.inCall(g.ann, "send_caption", "text", "1 despite "+sender.name)
		g.inCall(g.ann, "send_caption", "text", "2 despite "+sender.name)
		g.tick(3 * time.Second)
		g.loses = nil
		g.tick(time.Second)
	}
	g.loses = func(*peer) bool { return true }
	g.inCall(g.ann, "send_caption", "text", "expires")
	g.tick(21 * time.Second)
	g.loses = nil
	g.inCall(g.ann, "send_caption", "text", "afterwards")
	g.tick(2 * time.Second)
	g.wantCaptions(player, "before bob plays", "1 despite ann", "2 despite ann", "1 despite bob", "2 despite bob", "afterwards")
}

func TestTranslationsTakeTurnsOnTheSpeakersDevice(t *testing.T) {
	g := newCallStage(t)
	player := g.inCall(g.bob, "play_call", "", nil)
	speech := make([]byte, 3200)
	translate := func() uint64 { return g.inCall(g.ann, "translate_speech", "speech", speech) }
	requests := []uint64{translate(), translate(), translate(), translate(), translate()}
	g.endJob(step.Fetch, "another file", "")
	g.endJob(step.Fetch, "manifest", "")
	g.endJob(speechJob, "Hello.", "")
	g.endJob(speechJob, "", "")
	g.endJob(speechJob, "a"+strings.Repeat("é", 1000), "")
	requests = append(requests, translate())
	g.endJob(speechJob, "", "out of memory")
	requests = append(requests, translate())
	g.inCall(g.ann, "leave_call", "", nil)
	g.tick(time.Second)
	g.endJob(speechJob, "Too late.", "")
	requests = append(requests, g.inCall(g.bob, "translate_speech", "speech", speech), g.inCall(g.bob, "translate_speech", "speech", speech[1:]))

	g.wantCaptions(player, "Hello.", "a"+strings.Repeat("é", 999))
	for i, want := range []string{
		"failed the model of speech.translate could not be fetched", "done Hello.", "done ", "done aé", "limit ",
		"failed out of memory", "failed you no longer take part", "unsupported ", "invalid ",
	} {
		r := g.last(requests[i])
		got := fmt.Sprint(r.Code, r.State, " ", r.Text, r.Why)
		if !strings.HasPrefix(got, want) {
			t.Errorf("utterance %d: got %.80q, want %q", i, got, want)
		}
	}
}

func TestReleases4And5HearEachOther(t *testing.T) {
	g := newCallStage(t)
	denied := g.inCall(g.cat, "play_call", "", nil)
	if g.last(denied).Code != string(step.DenyUnsupported) {
		t.Errorf("release 4 answers play_call with %+v", g.last(denied))
	}
	for _, c := range []struct {
		speaker, listener *peer
		request           string
	}{{g.cat, g.ann, "play_call"}, {g.ann, g.cat, "listen"}} {
		id := g.inCall(c.listener, c.request, "", nil)
		g.inCall(c.speaker, "speak", "audio", make([]byte, 50*60))
		g.tick(4 * time.Second)
		heard := 0
		for _, r := range g.replies[id] {
			var frames []cbor.RawMessage
			_ = cbor.Unmarshal(r.Frames, &frames) // a reply may have none
			heard += len(frames)
		}
		if heard != 50 {
			t.Errorf("%s was shown %d frames of %s, want 50", c.listener.name, heard, c.speaker.name)
		}
	}
}
