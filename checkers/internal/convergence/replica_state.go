package convergence

import (
	"bytes"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// foldBudget bounds the operations that the specs fold at one sample, so that a sample at which every host has a
// different set does not dominate the run. There is no bound at the end.
const foldBudget = 5000

// stateElement is an element as the canonical state encodes it, with its values decoded as V.
type stateElement[V any] struct {
	_        struct{} `cbor:",toarray"`
	ID       []byte
	Type     string
	From, To []byte
	Deleted  bool
	Props    map[string]map[string]V // by name, then by value type
	Meta     map[string]V
}

// checkReplicas checks the operations, heads and state of every replica in a snapshot.
func (c *Checker) checkReplicas(s *model.Snapshot, v sim.View, budget int) {
	c.recordProgress(s)
	for i := range s.Replicas {
		k := s.Replicas[(i+c.rotation)%len(s.Replicas)]
		if k.Set == nil {
			c.props.strongConvergence.Skip(skipNoAnswer)
			continue
		}
		c.Checked++
		c.checkStoredOps(s.At, k)
		c.checkHeads(s.At, k, v)
		c.checkReportsInvalidated(s.At, k, v)
		c.checkState(s.At, k, v, &budget)
	}
	c.rotation += 97 // a different replica comes first at each sample, so that the budget reaches all in turn
}

// checkHeads compares a replica's heads with the frontier of its set.
func (c *Checker) checkHeads(at time.Duration, k model.Replica, v sim.View) {
	heads, ok := model.InspectSpace(v, k.Host, step.InspectHeads, k.Space.ID)
	want, p := k.Set.Frontier(), c.props.correctHeads
	if len(k.Set.Invalid) > 0 {
		p.Skip(skipInvalidOps)
		return
	}
	if p.Check(); !ok || !bytes.Equal(heads, want) {
		p.Fail(report.At(at, k.Host).Space(k.Space.ID).Want("%d heads", len(want)/32).Got("a different list of %d", len(heads)/32),
			"host %d reported heads of space %s that are not the frontier of its %d operations",
			k.Host, decode.ShortID(k.Space.ID), k.Set.Size())
	}
}

// checkReportsInvalidated checks that a replica lists the operations that it treats as invalidated. The policy checker compares
// the list with the reference model's, which is the one that states and views are rebuilt from.
func (c *Checker) checkReportsInvalidated(at time.Duration, k model.Replica, v sim.View) {
	void, ok := model.InspectSpace(v, k.Host, step.InspectVoid, k.Space.ID)
	if c.props.inspectableReplicas.Check(); !ok || len(void)%32 != 0 {
		c.props.inspectableReplicas.Fail(report.At(at, k.Host).Space(k.Space.ID),
			"host %d did not report which operations of space %s are invalidated", k.Host, decode.ShortID(k.Space.ID))
	}
}

// checkState compares a replica's state with the specs' fold, and with that of the first replica that had the same set.
// A set that only one host stores and that was not folded has nothing to be compared with, so its state is not read.
func (c *Checker) checkState(at time.Duration, k model.Replica, v sim.View, budget *int) {
	p, space := c.props.strongConvergence, k.Space.ID
	if len(k.Set.Invalid) > 0 {
		p.Skip(skipInvalidOps)
		return
	}
	s := k.Set.StateSeenBy(c.History.SignedIn(k.Host), k.Release, k.Set.VoidIDs())
	if s.Want == nil && !c.fold(at, k, s, budget) || s.Want == nil && k.Set.Holders < 2 {
		p.Skip(skipNotFolded)
		return
	}
	p.Check()
	got, ok := model.InspectSpace(v, k.Host, step.InspectState, space)
	if !ok {
		p.Fail(report.At(at, k.Host).Space(space).Diverged(),
			"host %d reported no state of space %s", k.Host, decode.ShortID(space))
		return
	}
	c.count.statesCompared++
	if s.Want != nil && (s.FirstHost == 0 || !bytes.Equal(got, s.Got)) {
		c.onState(&apps.State{Replica: k, At: at, Got: got, Reference: s})
	}
	if s.FirstHost == 0 {
		s.Got, s.FirstHost = s.Want, k.Host
		if !bytes.Equal(got, s.Want) {
			s.Got = bytes.Clone(got)
		}
	}
	switch {
	case s.Want != nil && !bytes.Equal(got, s.Want):
		p.Fail(report.At(at, k.Host).Space(space).Diverged(),
			"host %d had a state of space %s that differs from what its %d operations specify: %s",
			k.Host, decode.ShortID(space), k.Set.Size(), report.Diff(s.Want, got))
	case !bytes.Equal(got, s.Got):
		p.Fail(report.At(at, s.FirstHost, k.Host).Space(space).Diverged(),
			"hosts %d and %d had the same %d operations but a different state of space %s: %s",
			s.FirstHost, k.Host, k.Set.Size(), decode.ShortID(space), report.Diff(s.Got, got))
	}
}

// onState passes a replica's state to later-wins and to the applications' oracles.
func (c *Checker) onState(s *apps.State) {
	c.later.recordState(s)
	for i := range c.oracles {
		if check := c.oracles[i].OnState; check != nil {
			check(s)
		}
	}
}

// fold computes a replica's reference state if the budget allows. It returns false if the specs reject the set.
func (c *Checker) fold(at time.Duration, k model.Replica, s *model.ReferenceState, budget *int) bool {
	p := c.props.foldableOperations
	if *budget < len(k.Set.Ops) {
		p.Skip(skipSampled)
		return true
	}
	*budget -= len(k.Set.Ops)
	c.count.setsFolded++
	c.count.opsFolded += len(k.Set.Ops)
	p.Check()
	err := k.Set.Fold(s)
	if err != nil {
		p.Fail(report.At(at, k.Host).Space(k.Space.ID),
			"the specifications rejected the operations of space %s at host %d: %v", decode.ShortID(k.Space.ID), k.Host, err)
	}
	return err == nil
}

// recordProgress adds a point to each of the verdict's series.
func (c *Checker) recordProgress(s *model.Snapshot) {
	complete, missing, n := 0, 0, 0
	union := c.History.HonestUnion(s)
	for i := range s.Replicas {
		if k := &s.Replicas[i]; k.Set != nil {
			n++
			gap := union[k.Space.Number].Count() - len(k.Set.Ops)
			missing += gap
			if gap == 0 {
				complete++
			}
		}
	}
	if n == 0 {
		return
	}
	add := func(to *sim.Series, y float64) { to.At, to.Y = append(to.At, s.At), append(to.Y, y) }
	add(&c.completeSeries, report.Percent(complete, n))
	add(&c.missingSeries, float64(missing)/float64(n))
}
