package trash

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/kinds"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// sight decides what a user may list who cannot read everything, such as a former member of a room. When in doubt it erases
// later. A node in doubt never contradicts a list that answers its own, so two nodes cannot take turns for ever.
type sight struct {
	*remains
	*history
}

func (s sight) isHidden(e op.Element) bool {
	_, visible := s.graph.Get(e)
	return !visible
}

// isOpenToAll reports whether every member of the space can read an operation, even a later one if the history is secret.
func (s sight) isOpenToAll(o *op.Operation) bool {
	_, isEncrypted := op.BoxOf(s.log.Op(s.entryOf(o)))
	return !isEncrypted || o.Scope.IsZero() && kinds.Lasting(o.Kind)
}

// hasUnreadAfter reports whether the scope of an operation has one that is not older, and that the user cannot read.
func (s sight) hasUnreadAfter(o *op.Operation) bool {
	unread, found := s.lastUnread[o.Scope]
	return found && s.log.Op(unread).Clock >= o.Clock
}

// maySchedule reports whether the user can rely on some deletion of an unused payload, which nobody has restored unseen.
func (s sight) maySchedule(p payload) bool {
	if s.isDisputed(p) {
		return false
	}
	if s.isOpenToAll(p.op) || !s.hasUnreadAfter(p.op) {
		return true
	}
	isInDoubt := false
	for _, e := range s.WithWholes(p.subject) {
		v, _ := s.graph.Get(e)
		for _, deletion := range s.graph.Deletions(e) {
			if v.Created == nil || s.isOpenToAll(v.Created) || !s.mayBeUndoneUnseen(p, deletion) {
				return true
			}
			isInDoubt = true
		}
	}
	return !isInDoubt
}

// mayBeUndoneUnseen reports whether the user must leave an encrypted deletion to those who can read what followed. The deleter
// schedules it once in any case, since nobody else may have the right to.
func (s sight) mayBeUndoneUnseen(p payload, deletion *op.Operation) bool {
	isOthersInRoom := !deletion.Scope.IsZero() && s.authorOf(deletion) != s.Me
	return s.hasUnreadAfter(deletion) && (isOthersInRoom || s.isKeptAfter(p, deletion))
}

// mayScheduleInvalidated reports whether no reader insists on an invalidated payload. v0.4 keeps those of visible vertices.
func (s sight) mayScheduleInvalidated(p payload) bool {
	isUndisputed := p.isReadable() && s.isHidden(p.subject) && s.host.Rights().IsVoid(s.log, p.entry)
	return isUndisputed || !s.isKeptAfter(p, s.log.Op(s.Roster().Checkpoints().Covering(p.entry).Entry))
}

// mayKeep reports whether the user can rely on seeing a scheduled payload in use, or at least knows more than its schedule did.
func (s sight) mayKeep(p payload) bool {
	leadsToHidden := func(m op.Mutation) bool {
		return m.Code == op.CreateRelation && m.From == p.subject && s.isHidden(m.To)
	}
	switch {
	case s.isOpenToAll(p.op): // so is its deletion
		return !s.isHidden(p.subject)
	case s.isHidden(p.subject) || slices.ContainsFunc(p.op.Mutations, leadsToHidden):
		return false
	case !s.hasUnreadAfter(p.op):
		return true
	}
	return s.isOvertaken(p, s.restorationsOf(s.WithWholes(p.subject)))
}

// isOvertaken reports whether an unanswered schedule of a payload knew of a deletion, but not of the restoration that cancels it.
func (s sight) isOvertaken(p payload, restorations []uint32) bool {
	if len(restorations) == 0 {
		return false
	}
	for _, schedule := range s.unanswered(p) {
		wasKnown := func(deletion op.Dot) bool {
			entry, found := s.log.Number(op.Element(deletion).Op())
			return found && s.precedes(entry, schedule)
		}
		for _, n := range restorations {
			if !s.precedes(n, schedule) && slices.ContainsFunc(s.plain.Op(n).Mutations[0].Dots, wasKnown) {
				return true
			}
		}
	}
	return false
}

// restoredUnread returns those of some scheduled payloads, which the user cannot read, that may lie in something that it has
// restored. Their readers may be away until the retention ends. They will schedule again what was deleted by itself.
func (s sight) restoredUnread(unread []payload) (ids []op.PayloadID) {
	byScope := map[op.Scope][]uint32{}
	for _, p := range unread {
		box, _ := op.BoxOf(p.op)
		if _, known := byScope[box.Scope]; !known {
			byScope[box.Scope] = s.ownRestorationsAround(box.Scope)
		}
		if s.isOvertaken(p, byScope[box.Scope]) {
			ids = append(ids, p.id)
		}
	}
	return ids
}

// ownRestorationsAround returns the user's restorations of the live vertices that may hold text of a scope.
func (s sight) ownRestorationsAround(scope op.Scope) []uint32 {
	restored := slices.SortedFunc(maps.Keys(s.restorations), op.Element.Compare)
	around := slices.DeleteFunc(restored, func(e op.Element) bool { return s.gone[e] || !s.mayHold(e, scope) })
	return slices.DeleteFunc(s.restorationsOf(around), func(n uint32) bool { return s.authorOf(s.log.Op(n)) != s.Me })
}

func (s sight) mayHold(e op.Element, scope op.Scope) bool {
	switch vertexType := s.TypeOf(e); {
	case !isShared(vertexType):
		return false
	case scope.IsZero(): // what was written before the user joined
		return true
	case scope.IsCoursework():
		mayTeach := func(whole op.Element) bool { return scope.IsLearnerOrTeacher(s.Creator(whole)) }
		return kinds.TypeOf(vertexType).App == "learn" && slices.ContainsFunc(s.WithWholes(e), mayTeach)
	}
	room := op.Element(scope)
	return e == room || slices.ContainsFunc(s.AllOut(room, "talks_in"), func(x kit.Edge) bool { return x.Vertex == e })
}
