package confidentiality

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// The functions here do not compute a room's members. They say who certainly is one, and who certainly is not.

// roomChange is an attempt by anyone to add a user to a room, or to remove one.
type roomChange struct {
	op   *model.Operation
	user decode.Key
	add  bool
}

// collectChanges fills in the changes of all rooms of a space.
func (c *Checker) collectChanges(s *model.Space) {
	for _, o := range s.Ops {
		changes := o.Changes()
		for _, x := range changes {
			r := c.rooms.byElement[x.To]
			if x.Code != model.CreateRelation || x.Name != "in_room" || r == nil {
				continue
			}
			change := roomChange{op: o}
			for _, y := range changes {
				if y.Element == x.From && y.Name == "user" {
					change.user = decode.ToKey(apps.As[[]byte](y.Value))
				} else if y.Element == x.From && y.Name == "member" {
					change.add = apps.As[bool](y.Value)
				}
			}
			if change.user != (decode.Key{}) {
				r.changes = append(r.changes, change)
			}
		}
	}
}

func (r *room) creator() decode.Key { return r.created.Author }

// mayAdd reports whether a user may ever have had the right to add members.
func (r *room) mayAdd(user decode.Key) bool {
	adders := []decode.Key{r.creator()}
	for i := 0; i < len(adders) && r.kind == "team"; i++ {
		for _, x := range r.changes {
			if x.add && x.op.Author == adders[i] && !slices.Contains(adders, x.user) {
				adders = append(adders, x.user)
			}
		}
	}
	return slices.Contains(adders, user)
}

// isOutsider reports whether a user must never read a write: nobody entitled has added the user to its room, except before a
// removal that the writer knew of.
func (c *Checker) isOutsider(s *spaceAtEnd, w *roomWrite, user decode.Key) bool {
	r := w.room
	if user == w.Identity || r == nil {
		return user != w.Identity
	}
	removedSince := func(addition *model.Operation) bool {
		return slices.ContainsFunc(r.changes, func(x roomChange) bool {
			entitled := x.op.Honest && (x.op.Author == r.creator() || x.op.Author == user) && !c.mayBeVoidFor(s, x.op, w)
			return !x.add && x.user == user && entitled && x.op.Space.PastOf(x.op).Has(addition.Index) && c.knewOf(w, x.op)
		})
	}
	return user != r.creator() && !slices.ContainsFunc(r.changes, func(x roomChange) bool {
		return x.add && x.user == user && r.mayAdd(x.op.Author) && !removedSince(x.op)
	})
}

// knewOf reports whether a write follows an operation that its author could read.
func (c *Checker) knewOf(w *roomWrite, o *model.Operation) bool {
	if w.signed == nil || w.signed.Index < 0 || o.Index < 0 {
		return false
	}
	past := o.Space.PastOf(w.signed)
	return past.Has(o.Index) && c.CanRead(past, w.Identity, o)
}

// everRemoved reports whether anyone has tried to remove a user.
func (r *room) everRemoved(user decode.Key) bool {
	return slices.ContainsFunc(r.changes, func(x roomChange) bool { return !x.add && x.user == user })
}

// additionOf returns the operation since which a user certainly is a member, or nil. held reports whether the replicas have
// an operation at the end, and let it take effect.
func (r *room) additionOf(user decode.Key, held func(*model.Operation) bool) *model.Operation {
	if user == r.creator() {
		return r.created
	}
	i := slices.IndexFunc(r.changes, func(x roomChange) bool {
		return x.add && x.user == user && x.op.Honest && x.op.Author == r.creator() && held(x.op)
	})
	if i < 0 || r.everRemoved(user) {
		return nil
	}
	return r.changes[i].op
}
