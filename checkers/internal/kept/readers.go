package kept

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Only a few readers are asked for the texts that everyone may read. That the others' replicas agree is for convergence to check.
const (
	maxReaders = 3
	maxProbes  = 32 // users who are asked for their role, to find those readers
)

// findReplicas returns the honest hosts that must have caught up with the space, and that have the views. Those of compiled
// builds come last, since their views cost ten times as much.
func (a *audit) findReplicas() []sim.HostID {
	var native, compiled []sim.HostID
	ground, keepers := a.history.Truth, a.history.Truth.Spaces[a.space.Number].Priority.Keepers
	for i := range ground.Hosts {
		h, id := &ground.Hosts[i], sim.HostID(i+1)
		isReplica := h.Honest && slices.Contains(h.Spaces, a.space.ID) && !slices.Contains(keepers, id)
		if !isReplica || !a.end.View.Up(id) || !ground.InCore(id) || ground.Due(0, a.bootedAt[id]) > a.end.At {
			continue
		}
		switch release := truth.ReleaseIn(h, a.end.View.Life(id)); {
		case a.history.ShowsExcerpt(id, a.space.ID): // its views also apply stranded operations, such as a revocation
		case release.Protocol < firstRelease:
		case release.Compiled:
			compiled = append(compiled, id)
		default:
			native = append(native, id)
		}
	}
	return append(native, compiled...)
}

// findReaders returns a few users who can read the whole space: an owner if possible, and then those of the last hosts.
func (a *audit) findReaders() (readers []reader) {
	var candidates []reader
	for _, h := range a.replicas {
		user := a.history.ActorAt(h, a.end.At)
		if r := (reader{h, user}); user != (decode.Key{}) && (!a.space.Sealed() || a.hasKeys(r)) {
			candidates = append(candidates, r)
		}
	}
	owner := slices.IndexFunc(candidates, func(r reader) bool { return a.ledger.IsOwner(r.user) })
	if owner >= 0 {
		last := len(candidates) - 1
		candidates[owner], candidates[last] = candidates[last], candidates[owner]
	}
	for _, r := range slices.Backward(candidates[max(0, len(candidates)-maxProbes):]) {
		if len(readers) < maxReaders && a.hasRole(r) {
			readers = append(readers, r)
		}
	}
	return readers
}

// hasKeys reports whether a reader is signed in and, in a sealed space, has been owed every key.
func (a *audit) hasKeys(r reader) bool {
	switch {
	case a.history.SignedIn(r.host) != r.user:
		return false
	case !a.space.Sealed() || a.ledger.IsOwner(r.user):
		return true
	}
	return a.ledger.IsSteady(r.user) && !a.ledger.HasByzantineAdmin()
}

// hasRole reports whether a reader has a role. A node cannot excuse itself by denying that of a steady user.
func (a *audit) hasRole(r reader) bool {
	role := a.lossesOf(r).role
	isCertain := a.ledger.IsOwner(r.user) || a.ledger.IsSteady(r.user) && !a.ledger.HasByzantineAdmin()
	return role != "" && (role != "none" || isCertain)
}

// seat returns a host at which a user with a role is signed in, as a list of at most one reader.
func (a *audit) seat(user decode.Key) []reader {
	r := reader{a.signedInAt[user], user}
	if r.host == 0 || !a.hasKeys(r) || !a.hasRole(r) {
		return nil
	}
	return []reader{r}
}

// readersOf returns some of the readers of a token.
func (a *audit) readersOf(t *prose.Token) []reader {
	room, inRoom := a.ledger.RoomOf(t)
	switch {
	case t.Kind.Audience == prose.Creator:
		return a.seat(t.Places[0].Creator())
	case t.Kind.Audience == prose.Admins:
		return slices.DeleteFunc(slices.Clone(a.readers), func(r reader) bool { return !a.isAdmin(r) })
	case t.Kind.Audience == prose.Coursework && feature.PrivateCoursework.InCharter(a.space.CharterVersion()):
		return a.readersOfCoursework(t)
	case t.Kind.Audience == prose.Everyone || !inRoom:
		return a.readers
	}
	if feature.RoomRights.InCharter(a.space.CharterVersion()) && (a.ledger.MayHaveLostCreator(&room) || a.hasLostRoom(&room)) {
		return a.remainingMembers(t, &room)
	}
	readers := a.seat(room.Creator())
	if a.ledger.MayHaveLostCreator(&room) { // what was written while it was out of the space is not for it
		readers = slices.DeleteFunc(readers, func(r reader) bool { return !a.wasGivenKey(r, t) })
	}
	if t.Identity == room.Creator() || room.Contested {
		return readers
	}
	for _, author := range a.seat(t.Identity) {
		if a.viewOf(author, room.Query()).found {
			readers = append(readers, author)
		}
	}
	return readers
}

// readersOfCoursework returns the signed-in owners among the readers, and the learner and the teacher if they were members throughout.
func (a *audit) readersOfCoursework(t *prose.Token) []reader {
	readers := slices.DeleteFunc(slices.Clone(a.readers), func(r reader) bool { return !a.ledger.IsOwner(r.user) || !a.hasKeys(r) })
	for _, kind := range []string{"submission", "course"} {
		place, _ := t.Within(kind)
		user := place.Creator()
		if a.ledger.IsSteady(user) && !a.ledger.HasByzantineAdmin() {
			readers = append(readers, a.seat(user)...)
		}
	}
	return readers
}

// remainingMembers returns readers of a token in a room whose creator may have gone: its author and one more user, as far as
// they are shown the room and have its key. If the room's creation is invalidated, only its author is sure to have a message's key.
func (a *audit) remainingMembers(t *prose.Token, room *prose.Room) (readers []reader) {
	if a.hasLostRoom(room) && t.Kind.Name != "room" {
		return a.seat(t.Identity)
	}
	for _, user := range slices.Concat([]decode.Key{t.Identity, room.Creator()}, room.Added()) {
		for _, r := range a.seat(user) {
			isWanted := len(readers) < 2 && !room.Contested && !slices.Contains(readers, r)
			if isWanted && a.wasGivenKey(r, t) && a.viewOf(r, room.Query()).found {
				readers = append(readers, r)
			}
		}
	}
	return readers
}

// wasGivenKey reports whether a reader can decrypt a token, and the message that it changes or adds to. That may be from before
// the reader joined.
func (a *audit) wasGivenKey(r reader, t *prose.Token) bool {
	return !slices.ContainsFunc(t.Makers(), func(w *prose.Write) bool { return !a.canDecrypt(r, w) })
}

// canDecrypt reports whether a reader needs no key for a write, or its host has one for it. A room's keys are lost if all who
// have them leave; otherwise their delivery is for confidentiality to check.
func (a *audit) canDecrypt(r reader, w *prose.Write) bool {
	o := cmp.Or(w.Sequel, w.Signed)
	if r.user == w.Identity || o == nil || o.Sealed == nil {
		return true
	}
	return a.history.HasKey(r.user, o.Sealed.Epoch, func(share *model.Operation) bool { return holds(a.end.View, r.host, share.ID) })
}

func (a *audit) isAdmin(r reader) bool {
	role := a.lossesOf(r).role
	return role == "admin" || role == "owner"
}
