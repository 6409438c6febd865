package realrun

import (
	"context"
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/diskimage"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Forever is later than any step.
const Forever = time.Duration(1<<63 - 1)

// world is the hosts of a Run at some time. It implements sim.View.
type world struct {
	run       *Run
	nodes     map[sim.HostID]*replica
	observers []sim.Checker
}

// replica is the latest boot of a host.
type replica struct {
	life   uint32
	player *sim.Player
	disk   diskimage.Image
	down   bool // its recording has ended, and the host boots again later
}

// Play replays the steps up to a time in their merged order, and returns the hosts as they are then. Observers see the events
// with hosts' numbers in place of addresses, requests numbered across boots, a crash between two boots of a host, and a sample before that crash.
func (r *Run) Play(ctx context.Context, until time.Duration, observers ...sim.Checker) (sim.View, error) {
	w := &world{run: r, nodes: map[sim.HostID]*replica{}, observers: observers}
	last := r.lastBeforeRestarts()
	for _, m := range r.order {
		if m.at.At > until {
			break
		}
		err := ctx.Err()
		if err == nil {
			err = w.step(m)
		}
		if err != nil {
			return nil, err
		}
		if last[m] {
			w.crash(m)
		}
	}
	return w, nil
}

// lastBeforeRestarts returns the last step of each boot that another of its host follows.
func (r *Run) lastBeforeRestarts() map[*moment]bool {
	last, previous := map[*moment]bool{}, map[sim.HostID]*moment{}
	for _, m := range r.order {
		before := previous[m.boot.Host]
		if before != nil && before.boot != m.boot {
			last[before] = true
		}
		previous[m.boot.Host] = m
	}
	return last
}

// crash ends a boot at its last recorded step. At any later time, a view that was about to be updated would seem stale.
func (w *world) crash(m *moment) {
	for _, o := range w.observers {
		o.Sample(m.at.At, w)
	}
	n := w.nodes[m.boot.Host]
	n.down = true
	w.show(&sim.Event{Key: sim.Key{At: m.at.At}, Index: -1, Kind: sim.OnCrash, Host: m.boot.Host, Life: n.life, What: sim.TabCrash.String()})
}

func (w *world) step(m *moment) error {
	e := sim.Event{Key: m.at, Index: -1, Host: m.boot.Host, Now: m.Now, Input: w.run.renumberInput(m.boot, m.In)}
	if in, boots := m.In.(*step.Boot); boots {
		err := w.boot(m)
		if err != nil {
			return err
		}
		whole := *in
		whole.Life, whole.Disk, whole.More = w.nodes[e.Host].life, m.boot.disk, false
		e.Input, e.Withheld = &whole, len(whole.Disk)-len(in.Disk)
	}
	n := w.nodes[e.Host]
	e.Life, e.Kind = n.life, kindOf(m.In)
	w.show(&e)
	effects, _, err := n.player.Take(&m.Taken, -1)
	n.disk.Step(m.In, effects)
	e.Input, e.Withheld = nil, 0
	for i, f := range effects {
		e.Index, e.Kind, e.Effect = i, kindOf(f), w.run.renumberEffect(m.boot, f)
		w.show(&e)
	}
	return err
}

func (w *world) boot(m *moment) error {
	player, err := m.boot.newPlayer()
	w.nodes[m.boot.Host] = &replica{life: m.boot.mergedLife, player: player}
	return err
}

func (w *world) show(e *sim.Event) {
	for _, o := range w.observers {
		if o.Wants()&e.Kind != 0 {
			o.Observe(e)
		}
	}
}

// number returns the address that a host has in a simulated run, or 0 for one that no connection names.
func (r *Run) number(a step.Addr) step.Addr {
	if r.byAddress[a] == nil {
		return 0
	}
	return sim.AddrOf(r.byAddress[a].ID)
}

// request returns an id for a client's request that no other boot of the host has used. A driver counts from 1 in each.
func (b *Boot) request(id uint64) uint64 {
	if id == 0 || id >= 1<<32 { // none, or the node's own
		return id
	}
	return id | uint64(b.index)<<32
}

func (r *Run) renumberInput(b *Boot, in step.Input) step.Input {
	switch in := in.(type) {
	case *step.Request:
		return &step.Request{ID: b.request(in.ID), Body: in.Body}
	case *step.ConnUp:
		c := *in
		c.Peer = r.number(c.Peer)
		return &c
	case *step.Described:
		c := *in
		c.Peer = r.number(c.Peer)
		return &c
	}
	return in
}

func (r *Run) renumberEffect(b *Boot, f step.Effect) step.Effect {
	switch f := f.(type) {
	case *step.Reply:
		c := *f
		c.Request = b.request(c.Request)
		return &c
	case *step.Dial:
		c := *f
		c.Peer = r.number(c.Peer)
		return &c
	case *step.Describe:
		c := *f
		c.Peer = r.number(c.Peer)
		return &c
	case *step.Note:
		c := *f
		c.Peer = r.number(c.Peer)
		if namesRequest(f) {
			c.N = int64(b.request(uint64(c.N)))
		}
		if c.Kind == step.NoteDurable {
			c.Data = nil
			for holder := range slices.Chunk(f.Data, 4) {
				c.Data = binary.BigEndian.AppendUint32(c.Data, uint32(r.number(step.Addr(binary.BigEndian.Uint32(holder)))))
			}
		}
		return &c
	}
	return f
}

// namesRequest reports whether a note's N is the id of a request.
func namesRequest(n *step.Note) bool {
	return n.Kind == step.NoteAuthored || n.Kind == step.NoteIgnored ||
		n.Kind == step.NoteAgent && n.Text == step.AgentStarted || n.Kind == step.NoteTask && n.Text == step.TaskSubmitted
}

func (w *world) Hosts() int { return len(w.run.Hosts) }

func (w *world) Up(h sim.HostID) bool {
	n := w.nodes[h]
	return n != nil && !n.down && n.player.Up()
}

func (w *world) Liar(sim.HostID) bool { return false }

func (w *world) Life(h sim.HostID) uint32 {
	if w.nodes[h] == nil {
		return 0
	}
	return w.nodes[h].life
}

func (w *world) Inspect(h sim.HostID, query string) []byte {
	if w.nodes[h] == nil {
		return nil
	}
	return w.nodes[h].player.Inspect(query)
}

func (w *world) Disk(h sim.HostID) []step.Record {
	n := w.nodes[h]
	if n == nil {
		return nil
	}
	return n.disk.View(n.player, 1, false).Disk(h)
}

// kindOf returns the kind of the event of an input or an effect.
func kindOf(item any) sim.Kinds {
	switch item.(type) {
	case *step.Boot:
		return sim.OnBoot
	case *step.ConnUp:
		return sim.OnConnUp
	case *step.ConnDown:
		return sim.OnConnDown
	case *step.Packet:
		return sim.OnPacket
	case *step.Drained:
		return sim.OnDrained
	case *step.Timer:
		return sim.OnTimer
	case *step.Request:
		return sim.OnRequest
	case *step.Committed:
		return sim.OnCommitted
	case *step.Loaded:
		return sim.OnLoaded
	case *step.JobDone:
		return sim.OnJobDone
	case *step.Described:
		return sim.OnDescribed
	case *step.Dial:
		return sim.OnDial
	case *step.Close:
		return sim.OnClose
	case *step.Send:
		return sim.OnSend
	case *step.SetTimer:
		return sim.OnSetTimer
	case *step.Commit:
		return sim.OnCommit
	case *step.Read:
		return sim.OnRead
	case *step.Run:
		return sim.OnRun
	case *step.Reply:
		return sim.OnReply
	case *step.Note:
		return sim.OnNote
	case *step.Describe:
		return sim.OnDescribe
	}
	return 0
}
