package bench

import (
	"encoding/binary"
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"time"

	"gonum.org/v1/gonum/stat"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// scaleObserver measures a run of scaleScenario, from the nodes' inputs and effects.
type scaleObserver struct {
	hosts           []scaleHost // by host; the first is unused
	store           *op.Store
	writes          map[op.ID]*scaleWrite
	asked           map[uint64]time.Duration // the time of each measured request
	genesis         int                      // bytes
	delays, durable scaleDelays
	err             error
}

type scaleHost struct {
	idle, busy int     // bytes received in the pause, and from then until the end of the drain
	sent       int     // likewise from the pause's end
	opened     int     // connections, in the same time
	beacon     bool    // it has counted in a quorum
	heads      []op.ID // the written operations that it has applied, without their ancestors
	mostHeads  int
}

type scaleWrite struct {
	op           *op.Operation
	host         sim.HostID
	asked, saved time.Duration // asked is 0 unless the write is measured
}

// scaleDelays is a sample of seconds, counted from the request and from saving.
type scaleDelays struct{ fromRequest, fromSaving []float64 }

func (d *scaleDelays) add(w *scaleWrite, at time.Duration) {
	d.fromRequest = append(d.fromRequest, (at - w.asked).Seconds())
	d.fromSaving = append(d.fromSaving, (at - w.saved).Seconds())
}

func (d *scaleDelays) quantile(p float64) (fromRequest, fromSaving float64) {
	slices.Sort(d.fromRequest)
	slices.Sort(d.fromSaving)
	return stat.Quantile(p, stat.Empirical, d.fromRequest, nil), stat.Quantile(p, stat.Empirical, d.fromSaving, nil)
}

func newScaleObserver(nodes int) *scaleObserver {
	return &scaleObserver{
		hosts: make([]scaleHost, nodes+1), store: op.NewStore(16 << 20), writes: map[op.ID]*scaleWrite{}, asked: map[uint64]time.Duration{},
	}
}

func (*scaleObserver) Name() string                   { return "scale" }
func (*scaleObserver) Sample(time.Duration, sim.View) {}
func (*scaleObserver) Wants() sim.Kinds {
	return sim.OnPacket | sim.OnSend | sim.OnConnUp | sim.OnRequest | sim.OnNote
}

// Verdict finds the size of the genesis, which lists the members and their roles.
func (s *scaleObserver) Verdict(end sim.End) sim.Verdict {
	const host = 1
	inspect := func(query string, id []byte) []byte {
		answer := end.View.Inspect(host, strings.TrimSpace(query+" "+hex.EncodeToString(id)))
		return answer[min(len(answer), 1):] // after the layout's version
	}
	for id := range slices.Chunk(inspect(step.InspectOps, inspect(step.InspectSpaces, nil)), len(op.ID{})) {
		o, err := s.store.Open(inspect(step.InspectOp, id))
		if err == nil && o.IsGenesis() {
			s.genesis = len(o.Bytes)
		}
	}
	return sim.Verdict{Checker: s.Name(), Checked: len(s.writes)}
}

func (s *scaleObserver) Observe(e *sim.Event) {
	h, at := &s.hosts[e.Host], e.Key.At
	busy := at >= scaleBegin && at < scaleBegin+scaleWindow+scaleDrain
	switch {
	case e.Kind == sim.OnNote:
		s.note(e, e.Effect.(*step.Note))
	case e.Kind == sim.OnRequest:
		if r, ok := takenWrite(e); ok {
			s.add(r)
		}
	case e.Kind == sim.OnPacket && at >= scaleIdle && at < scaleBegin:
		h.idle += len(e.Input.(*step.Packet).Bytes)
	case e.Kind == sim.OnPacket && busy:
		h.busy += len(e.Input.(*step.Packet).Bytes)
	case e.Kind == sim.OnSend && busy:
		h.sent += len(e.Effect.(*step.Send).Bytes)
	case e.Kind == sim.OnConnUp && busy:
		h.opened++
	}
}

// add records a request, if it is measured.
func (s *scaleObserver) add(r writeRequest) {
	if r.asked >= scaleBegin {
		s.asked[r.id] = r.asked
	}
}

func (s *scaleObserver) note(e *sim.Event, n *step.Note) {
	if n.Kind == step.NoteAuthored {
		o, err := s.store.Open(slices.Clone(n.Data))
		s.err = errors.Join(s.err, err)
		if err == nil {
			s.writes[n.Op] = &scaleWrite{op: o, host: e.Host, asked: s.asked[uint64(n.N)]}
		}
	}
	w := s.writes[n.Op]
	if w == nil {
		return
	}
	measured := w.asked > 0
	switch n.Kind {
	case step.NoteSaved:
		w.saved = e.Key.At
	case step.NoteApplied:
		s.hosts[e.Host].apply(w.op)
		if measured && e.Host != w.host {
			s.delays.add(w, e.Key.At)
		}
	case step.NoteDurable:
		if !measured {
			return
		}
		s.durable.add(w, e.Key.At)
		for address := range slices.Chunk(n.Data, 4) {
			s.hosts[sim.HostOf(step.Addr(binary.BigEndian.Uint32(address)))].beacon = true
		}
	}
}

// apply replaces an operation's parents in the frontier. A host applies parents before their children.
func (h *scaleHost) apply(o *op.Operation) {
	h.heads = slices.DeleteFunc(h.heads, func(id op.ID) bool { return id == o.Prev || slices.Contains(o.Deps, id) })
	h.heads = append(h.heads, o.ID)
	h.mostHeads = max(h.mostHeads, len(h.heads))
}

func (s *scaleObserver) result() (ScaleRun, error) {
	hosts := s.hosts[1:]
	r := ScaleRun{Nodes: len(hosts), Rights: float64(s.genesis)}
	switch {
	case s.err != nil:
		return r, s.err
	case len(s.delays.fromRequest) == 0 || len(s.durable.fromRequest) == 0 || s.genesis == 0:
		return r, errors.New("the run had no delivery, no durable write or no genesis to measure")
	}
	r.Delay, r.AfterSaving.Delay = s.delays.quantile(0.5)
	r.SlowDelay, r.AfterSaving.SlowDelay = s.delays.quantile(0.99)
	r.Durable, r.AfterSaving.Durable = s.durable.quantile(0.5)
	r.Missing = len(s.asked)*(len(hosts)-1) - len(s.delays.fromRequest)
	r.Unsent = len(s.asked)
	for _, w := range s.writes {
		if w.asked > 0 && w.saved > 0 {
			r.Unsent--
		}
	}
	nodes, window := float64(len(hosts)), scaleWindow.Seconds()
	for _, h := range hosts {
		r.IdleBytes += float64(h.idle) / (scaleBegin - scaleIdle).Seconds() / nodes
		r.Bytes += float64(h.busy) / window / nodes
		r.Heads += float64(h.mostHeads) / nodes
		if h.beacon {
			r.BeaconBytes = max(r.BeaconBytes, float64(h.busy+h.sent)/window)
			r.BeaconLinks = max(r.BeaconLinks, float64(h.opened)/window)
		}
	}
	r.Bytes -= r.IdleBytes * scaleDrain.Seconds() / window // the drain holds the window's last writes, but its upkeep is extra
	return r, nil
}
