package explain

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxShown limits how many owners' certificates, erased operations and lists for each a story shows.
const maxShown = 3

// payloadChange is a step after which a host's copy of an operation lacks so many payloads.
type payloadChange struct {
	appliedOp
	lacking int
}

// dependsOnCheckpoints reports whether what is final or erased decides what the host should have done.
func (s *subject) dependsOnCheckpoints() bool {
	return s.dependsOnState() || slices.Contains([]string{"finality", "gone", "upgrade", "durability", "availability", "compute"}, s.checker)
}

// addCheckpoints adds the latest upgrades and forced checkpoints, and the checkpoint that covers the violation's operation.
func (w *storyBuilder) addCheckpoints(ops *operations) {
	certificates := w.certificates(ops)
	if len(certificates) == 0 {
		return
	}
	var write *op.Operation
	if len(w.s.ops) > 0 {
		write = ops.byID[w.s.ops[0].id]
	}
	byOwners := slices.DeleteFunc(slices.Clone(certificates), func(o *op.Operation) bool { return len(o.Certified.Precommits) > 0 || o == write })
	for _, o := range latest(byOwners) {
		w.addRelated(o)
		if write == nil {
			w.conclude("final", "the space has %s", w.describeCertificate(o))
		} else {
			w.conclude("final", "%s %s %s", nameOf(write), ops.relation(write, o), w.describeCertificate(o))
		}
	}
	if write != nil {
		w.conclude("final", "%s is %s", nameOf(write), w.describeCover(ops, write))
	}
}

// certificates returns those of the violation's space that existed by then, by clock.
func (w *storyBuilder) certificates(ops *operations) []*op.Operation {
	return slices.DeleteFunc(slices.Clone(ops.all), func(o *op.Operation) bool { return o.Certified == nil || !w.mayBearOn(o) })
}

// mayBearOn reports whether an operation existed by the violation, and is in its space if that is known.
func (w *storyBuilder) mayBearOn(o *op.Operation) bool {
	space := w.s.space
	if len(w.s.ops) > 0 && w.s.ops[0].bytes != nil {
		space = hex.EncodeToString(w.s.ops[0].space[:])
	}
	own := hex.EncodeToString(o.Space[:])
	return own == cmp.Or(space, own) && w.signedInTime(o)
}

// describeCover names the first checkpoint that covers an operation.
func (w *storyBuilder) describeCover(ops *operations, o *op.Operation) string {
	reaches := map[op.ID]bool{o.ID: true}
	isAbove := func(id op.ID) bool { return reaches[id] }
	for _, later := range ops.all { // parents come first
		if later.Certified != nil && w.signedInTime(later) && slices.ContainsFunc(later.Certified.Heads, isAbove) {
			return "covered by " + w.describeCertificate(later)
		}
		if reaches[later.Prev] || slices.ContainsFunc(later.Deps, isAbove) {
			reaches[later.ID] = true
		}
	}
	return "covered by no checkpoint yet"
}

// describeCertificate names a certificate, and says when the failing host applied it.
func (w *storyBuilder) describeCertificate(o *op.Operation) string {
	name := fmt.Sprintf("checkpoint %d", o.Certified.Height)
	if o.IsUpgrade() {
		name = "the upgrade"
	} else if o.Certified.Term != 0 {
		name = fmt.Sprintf("forced %s of term %d", name, o.Certified.Term)
	}
	name += ", operation " + shortID(o.ID) + w.byAuthor(o)
	h := w.failingHost()
	switch at := w.appliedIn(h, o.ID); {
	case h == 0:
		return name
	case at < 0:
		return fmt.Sprintf("%s, which host %d has not applied", name, h)
	default:
		return fmt.Sprintf("%s, which host %d applied at %s", name, h, clock(w.t.timeOf(at)))
	}
}

// addErasures adds the lists that name the text of the violation's operations, and what the failing host still has of it. For a wrong
// value without an operation, it takes those whose text the host lost last.
func (w *storyBuilder) addErasures(ops *operations) {
	changes := slices.DeleteFunc(slices.Clone(w.t.payloads), func(c payloadChange) bool {
		isElsewhere := sim.HostID(w.t.steps[c.step].host) != w.failingHost()
		return isElsewhere || w.t.timeOf(c.step) > w.s.at || ops.byID[c.id] == nil || !w.mayBearOn(ops.byID[c.id])
	})
	var ids []op.ID
	for _, o := range w.s.ops {
		ids = append(ids, o.id)
	}
	if len(ids) == 0 && w.s.isAboutValue() {
		for _, c := range latest(changes) {
			ids = append(ids, c.id)
		}
	}
	for i, id := range ids {
		if o := ops.byID[id]; o != nil && slices.Index(ids, id) == i {
			w.addLists(ops, o)
			w.addLastChange(changes, o)
		}
	}
}

// addLists adds the latest lists that name a payload of an operation.
func (w *storyBuilder) addLists(ops *operations, text *op.Operation) {
	lists := slices.DeleteFunc(slices.Clone(ops.all), func(o *op.Operation) bool {
		list, isList := op.ErasureOf(o)
		namesText := slices.ContainsFunc(list.Payloads, func(p op.PayloadID) bool { return p.Op() == text.ID })
		return !isList || !namesText || !w.signedInTime(o)
	})
	verbs := [...]string{op.KeepPayloads: "cancels", op.ScheduleErasure: "schedules", op.EraseNow: "demands"}
	for _, o := range latest(lists) {
		list, _ := op.ErasureOf(o)
		w.addRelated(o)
		w.conclude("erasure", "%s%s %s the erasure of text of %s, and is %s", nameOf(o), w.byAuthor(o), verbs[list.Action], nameOf(text), w.describeCover(ops, o))
	}
}

// addLastChange says since when the failing host has lacked an operation's text, or has had it again.
func (w *storyBuilder) addLastChange(changes []payloadChange, o *op.Operation) {
	for _, c := range slices.Backward(changes) {
		if c.id != o.ID {
			continue
		}
		state := "had all payloads"
		if c.lacking > 0 {
			state = "lacked " + plural.Count(c.lacking, "payload")
		}
		w.conclude("erasure", "host %d has %s of %s since %s", w.failingHost(), state, nameOf(o), clock(w.t.timeOf(c.step)))
		return
	}
}

func latest[T any](list []T) []T { return list[max(0, len(list)-maxShown):] }
