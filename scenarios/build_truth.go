package scenarios

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/deviceprofile"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// groundTruth collects what the checkers must know about the run.
func (b *builder) groundTruth(net *netsim.Network, seats []sim.Seat) *checkers.Truth {
	t := &checkers.Truth{Wall0: wall0, Unvetted: b.scenario.Node.Unvetted, Exposed: b.exposed, Receipts: b.scenario.Node.Quorum(), MinDurable: b.scenario.LeastDurable()}
	t.Signatures = b.signatures
	if b.contacts != nil {
		t.Contacts = b.contactsOf
	}
	t.MinDurableWhy, t.RollbackWindow = b.scenario.DurableWhy, b.rollbackWindow()
	for i := range b.layout.hosts {
		m := &b.layout.hosts[i]
		h := checkers.Host{Honest: seats[i].Liar == "", Liar: seats[i].Liar, Identity: m.identity, Seed: m.seed}
		b.addReleaseTruth(&h, m)
		b.addLauncherTruth(&h, m)
		h.Device = deviceprofile.Name(m.group.Device)
		h.Rounding = m.group.Rounding
		h.Absent = m.absent
		h.Leaf = m.group.Leaf
		for _, k := range m.spaces {
			if m.absent {
				break
			}
			h.Spaces = append(h.Spaces, b.layout.spaces[k].id)
		}
		t.Hosts = append(t.Hosts, h)
	}
	for k := range b.layout.spaces {
		t.Spaces = append(t.Spaces, checkers.Space{ID: b.layout.spaces[k].id, Genesis: b.layout.spaces[k].genesis})
	}
	t.Kernels, t.Models = b.jobTable(), modelHashes(&b.scenario)
	if runsAgents(&b.scenario) {
		t.Agents = runner.Agents()
	}
	t.Stored = storedBytes(b.store)
	b.addLimits(t, net)
	b.addTopologyTruth(t)
	b.addSignalingTruth(t)
	b.layout.addPlacementTruth(t)
	checkers.AddLeafSearch(t)
	return t
}

// jobTable describes the jobs of private tasks: those of the runner, and those that a node computes from its replica.
func (b *builder) jobTable() map[string]step.KernelInfo {
	table := runner.KernelsWith(b.kernels)
	for _, kind := range []string{step.KindQuery, step.KindIndex, step.KindView} {
		table["graph."+kind] = step.KernelInfo{Kind: kind, Compare: step.CompareExact}
	}
	return table
}

// addExpectedTexts adds the text that each trace workload must produce.
func (b *builder) addExpectedTexts(t *checkers.Truth) error {
	for _, w := range b.scenario.Work {
		trace, ok := w.Spec.(*workload.Trace)
		if !ok || len(trace.Writers) == 0 {
			continue
		}
		rec, err := b.data.recording(trace.File)
		if err != nil {
			return err
		}
		var seats []workload.Seat
		for _, group := range trace.Writers {
			seats = append(seats, b.layout.workloadHosts()[group]...)
		}
		if len(seats) == 0 {
			continue // script generation reports the error
		}
		text := checkers.Text{Space: seats[0].Spaces[0], Type: workload.TextType, Prop: workload.TextProp, Edits: len(rec.Txns), Want: rec.EndContent, Known: true}
		if trace.Limit > 0 && trace.Limit < len(rec.Txns) {
			text.Edits, text.Known = trace.Limit, false
		}
		t.Texts = append(t.Texts, text)
	}
	return nil
}

// cuts returns the fault windows that separate hosts. reach has an entry for every window, with the pairs of hosts that it
// can disturb: those that include a host that it names, or those on opposite sides of its cut.
func (b *builder) cuts(windows []sim.Window) (all, reach []checkers.Cut, err error) {
	for i, w := range windows {
		f, err := b.faultOf(w)
		if err != nil {
			return nil, nil, fmt.Errorf("faults[%d]: %w", i, err)
		}
		hosts := fault.Hosts(w)
		c := checkers.Cut{Begin: w.Begin, End: w.End, Parts: func(a, b sim.HostID) bool { return hosts.Has(a) || hosts.Has(b) }}
		if hosts.Len() == 0 && fault.NewSpec(w.Kind) == nil { // an extension that does not say whom it disturbs
			c.Parts = func(_, _ sim.HostID) bool { return true }
		}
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
