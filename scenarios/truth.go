package scenarios

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// tell writes down what the checkers must know.
func (b *build) tell(net *netsim.Network, seats []sim.Seat) *checkers.Truth {
	t := &checkers.Truth{Wall0: wall0, Unvetted: b.scenario.Node.Unvetted, Exposed: b.exposed, Receipts: b.scenario.Node.Quorum(), MinDurable: b.scenario.LeastDurable()}
	for i := range b.cast.members {
		m := &b.cast.members[i]
		v := m.group.Kernel // kernel n speaks up to protocol n and knows schemas up to n or 2, whatever the node says of it
		h := checkers.Host{Honest: seats[i].Liar == "", Liar: seats[i].Liar, Identity: m.identity, Seed: m.seed, Protocol: v, Schema: min(v, 2), Then: m.group.Then}
		for _, k := range m.spaces {
			if m.absent {
				break
			}
			h.Spaces = append(h.Spaces, b.cast.spaces[k].id)
		}
		t.Hosts = append(t.Hosts, h)
	}
	for k := range b.cast.spaces {
		t.Spaces = append(t.Spaces, checkers.Space{ID: b.cast.spaces[k].id, Genesis: b.cast.spaces[k].genesis})
	}
	t.Stored = stored(b.store)
	b.figures(t, net)
	b.signalFigures(t)
	b.cast.tellPlacements(t)
	return t
}

// texts tells what the people who replay a recording will have written.
func (b *build) texts(t *checkers.Truth) error {
	for _, w := range b.scenario.Work {
		trace, ok := w.Spec.(*workload.Trace)
		if !ok || len(trace.Writers) == 0 {
			continue
		}
		rec, err := b.data.recording(trace.File)
		if err != nil {
			return err
		}
		seats := b.cast.seats()[trace.Writers[0]]
		if len(seats) == 0 {
			continue // drawing the scripts says what is wrong
		}
		text := checkers.Text{Space: seats[0].Spaces[0], Type: workload.TextType, Prop: workload.TextProp, Edits: len(rec.Txns), Want: rec.EndContent, Known: true}
		if trace.Limit > 0 && trace.Limit < len(rec.Txns) {
			text.Edits, text.Known = trace.Limit, false
		}
		t.Texts = append(t.Texts, text)
	}
	return nil
}

// cuts are those of a plan's faults that part hosts; reach tells of each fault whom it may disturb: hosts that it names, or the
// two sides of a cut.
func cuts(windows []sim.Window) (all, reach []checkers.Cut, err error) {
	for i, w := range windows {
		f, err := fault.New(w)
		if err != nil {
			return nil, nil, fmt.Errorf("faults[%d]: %w", i, err)
		}
		hosts := fault.Hosts(w)
		c := checkers.Cut{Begin: w.Begin, End: w.End, Parts: func(a, b sim.HostID) bool { return hosts.Has(a) || hosts.Has(b) }}
		if cut, ok := f.(fault.Cutter); ok {
			c.Parts = cut.Parts
			all = append(all, c)
		} else if hosts.Len() == 1 {
			c.Only = hosts.Max()
		}
		reach = append(reach, c)
	}
	return all, reach, nil
}
