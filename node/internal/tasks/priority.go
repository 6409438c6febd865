package tasks

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	// goalsSchema is the schema from which a task may be for a task of Goals.
	goalsSchema = 5
	// criticalBoost is added to the priority of a task while its task of Goals is critical. criticalBoost > maxPriority.
	criticalBoost = maxPriority + 1
	maxDay        = 1_000_000
)

// Goals is what this layer needs of that application (NODE-6).
type Goals interface {
	// IsGoalsTask reports whether an element is a live task.
	IsGoalsTask(l *journal.Log, e op.Element) bool
	// Critical returns a function that reports whether a task is on a critical path of its goal, scheduled from a day on. The
	// function is valid until the space changes.
	Critical(l *journal.Log, today uint32) func(task op.Element) bool
}

// checkLink checks the fields that link a task to Goals.
func (ts *Tasks) checkLink(l *journal.Log, s *Spec) error {
	switch {
	case s.ForTask == nil && s.Today == nil:
		return nil
	case ts.cfg.Schema < goalsSchema:
		return errors.New("for_task and today need node release 5")
	case s.day() > maxDay:
		return fmt.Errorf("today: must be 0 to %d", maxDay)
	case s.ForTask == nil:
		return nil
	case len(s.ForTask) != len(op.Element{}):
		return errors.New("for_task: must be an element id of 33 bytes")
	case !ts.cfg.Host.IsGoalsTask(l, op.Element(s.ForTask)):
		return step.DenyNotFound.Errorf("for_task: there is no such Task")
	}
	return nil
}

func (s *Spec) day() uint32 {
	if s.Today == nil {
		return 0
	}
	return *s.Today
}

// SpacesChanged must be called after the graph of any space has changed.
func (ts *Tasks) SpacesChanged() {
	for _, s := range ts.spaces {
		ts.reorder = ts.reorder || s.critical != nil
		s.critical = nil
	}
}

// priorityOf returns the priority that a task has now.
func (ts *Tasks) priorityOf(t *task) uint8 {
	priority := uint8(t.spec.Priority)
	if len(t.spec.ForTask) != len(op.Element{}) || ts.cfg.Schema < goalsSchema {
		return priority
	}
	s, today := t.space, t.spec.day()
	if s.critical == nil {
		s.critical = map[uint32]func(op.Element) bool{}
	}
	if s.critical[today] == nil {
		s.critical[today] = ts.cfg.Host.Critical(s.log, today)
	}
	if s.critical[today](op.Element(t.spec.ForTask)) {
		priority += criticalBoost
	}
	return priority
}

// updateOrder sorts the waiting tasks again if the critical paths may have moved.
func (ts *Tasks) updateOrder() {
	if !ts.reorder {
		return
	}
	ts.reorder = false
	for _, t := range ts.waiting {
		t.priority = ts.priorityOf(t)
	}
	slices.SortFunc(ts.waiting, byPriority)
}

func byPriority(a, b *task) int {
	return cmp.Or(cmp.Compare(b.priority, a.priority), cmp.Compare(a.number, b.number))
}

// highestPriority returns the priority above which the node, as a worker, makes no difference.
func (ts *Tasks) highestPriority() uint8 {
	if ts.cfg.Schema < goalsSchema {
		return maxPriority
	}
	return maxPriority + criticalBoost
}
