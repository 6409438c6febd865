package confidentiality

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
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
	for _, o := range s.StoredOps() {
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

func (r *room) creator() decode.Key { return r.created.User }

// mayHaveSuccessor reports whether anyone but its creator may ever have managed a room.
func (r *room) mayHaveSuccessor(s *spaceAtEnd) bool {
	return feature.RoomRights.InCharter(s.CharterVersion()) && (s.MayLoseRights(r.creator()) || r.everRemoved(r.creator()))
}

// mayAdd reports whether a user may ever have had the right to add members.
func (r *room) mayAdd(s *spaceAtEnd, user decode.Key) bool {
	adders := []decode.Key{r.creator()}
	for i := 0; i < len(adders) && (r.kind == "team" || r.mayHaveSuccessor(s)); i++ {
		for _, x := range r.changes {
			if x.add && x.op.User == adders[i] && !slices.Contains(adders, x.user) {
				adders = append(adders, x.user)
			}
		}
	}
	return slices.Contains(adders, user)
}

// isOutsider reports whether an identity must never read a write, for itself or as another's device.
func (c *Checker) isOutsider(s *spaceAtEnd, w *roomWrite, reader decode.Key) bool {
	users := []decode.Key{w.Identity, w.signed.User}
	if w.room != nil {
		users = append(users, w.room.creator())
		for _, x := range w.room.changes {
			users = append(users, x.user)
		}
	}
	return !slices.ContainsFunc(users, func(user decode.Key) bool {
		return s.ActsFor(reader, user, truth.Forever) != model.No && c.mayBeInside(s, w, user)
	})
}

// mayBeInside reports whether a user made a write, or somebody entitled has added the user to its room, other than before a
// removal that the writer knew of.
func (c *Checker) mayBeInside(s *spaceAtEnd, w *roomWrite, user decode.Key) bool {
	r := w.room
	if isWriter := user == w.Identity || user == w.signed.User; isWriter || r == nil {
		return isWriter
	}
	removedSince := func(addition *model.Operation) bool {
		return slices.ContainsFunc(r.changes, func(x roomChange) bool {
			entitled := x.op.Honest && (x.op.User == r.creator() || x.op.User == user) && c.History.StaysValid(x.op, w.Host, w.At)
			return !x.add && x.user == user && entitled && x.op.Space.PastOf(x.op).Has(addition.Index) && c.knewOf(w, x.op)
		})
	}
	return user == r.creator() && !removedSince(r.created) || slices.ContainsFunc(r.changes, func(x roomChange) bool {
		return x.add && x.user == user && r.mayAdd(s, x.op.User) && !removedSince(x.op)
	})
}

// knewOf reports whether a write follows an operation that its author could read.
func (c *Checker) knewOf(w *roomWrite, o *model.Operation) bool {
	if w.signed == nil || !w.signed.Stored() || o.Index < 0 {
		return false
	}
	past := o.Space.PastOf(w.signed)
	return past.Has(o.Index) && c.History.CanRead(past, w.Identity, o)
}

// everRemoved reports whether anyone has tried to remove a user.
func (r *room) everRemoved(user decode.Key) bool {
	return slices.ContainsFunc(r.changes, func(x roomChange) bool { return !x.add && x.user == user })
}

// additionOf returns the operation since which the user of an identity certainly is a member at the end, or nil.
func (c *Checker) additionOf(s *spaceAtEnd, r *room, identity decode.Key) *model.Operation {
	user, hasRights := s.authz.UserOf(identity), feature.RoomRights.InCharter(s.CharterVersion())
	switch {
	case hasRights && (s.MayBeRevoked(user, truth.Forever) || r.everRemoved(user)):
		return nil
	case user == r.creator():
		return r.created
	}
	i := slices.IndexFunc(r.changes, func(x roomChange) bool {
		addedByCreator := x.add && x.user == user && x.op.Honest && x.op.User == r.creator()
		return addedByCreator && s.held(x.op) && !x.op.MayBeRefusedByRoom(truth.Forever)
	})
	if i < 0 || r.everRemoved(user) {
		return nil
	}
	return r.changes[i].op
}

// mayBeRemoved reports whether the user of a denied write may have ceased to be a member of its room by the time of the denial.
// Another user's removal counts, since that may invalidate the user's addition.
func (c *Checker) mayBeRemoved(s *spaceAtEnd, w *roomWrite) bool {
	if c.additionOf(s, w.room, w.Identity) != nil {
		return false
	}
	mayEndMembership := func(x roomChange) bool {
		switch {
		case !x.op.Honest:
			return true
		case x.op.At > w.RepliedAt:
			return false
		}
		return !x.add || !s.held(x.op) || c.History.IsValid(x.op, model.AnyHost, w.RepliedAt) != model.Yes
	}
	return s.MayBeRevoked(s.authz.UserOf(w.Identity), w.RepliedAt) || slices.ContainsFunc(w.room.changes, mayEndMembership)
}

// isLeaving reports whether the user of a write had asked its tab to leave the room, which was still being saved. The tab may crash
// before that, so the room's changes need not show it.
func (c *Checker) isLeaving(s *spaceAtEnd, w *roomWrite) bool {
	return slices.ContainsFunc(w.Pending, func(o *model.Operation) bool {
		r := c.History.RequestOf(o)
		if r == nil || r.Kind != "remove_room_member" {
			return false
		}
		fields := apps.As[apps.Values](r.Body)
		return fields.Element("room") == w.room.id && s.ActsFor(w.Identity, fields.Identity("user"), truth.Forever) != model.No
	})
}

// mayLoseAddition reports whether the user of a write may have been shown as a member by an addition that was invalidated later.
func (c *Checker) mayLoseAddition(s *spaceAtEnd, w *roomWrite) bool {
	return slices.ContainsFunc(w.room.changes, func(x roomChange) bool {
		return x.add && s.ActsFor(w.Identity, x.user, truth.Forever) != model.No && c.History.IsValid(x.op, model.AnyHost, w.At) != model.Yes
	})
}
