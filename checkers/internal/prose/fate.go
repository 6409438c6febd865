package prose

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Fate is what users asked to happen to a token after it was written, or concurrently.
type Fate struct {
	// RemovedBy is a request of an entitled user that removes the token, or changes it to a text that is not known.
	RemovedBy *Write
	// Successors are the texts that entitled users wrote in its place. A view shows the token or one of these.
	Successors []string
	// Merged reports that several replacements may have merged into yet another text.
	Merged bool
	// Split reports that edits may have put other text between its characters.
	Split bool
	// Swept lists the removals of its containers by users who are neither the token's author nor an admin.
	Swept []Removal
	// Undone lists the removals of its places that a saved restoration has undone.
	Undone []UndoneRemoval

	replacements []*Write // that wrote Successors
}

// UndoneRemoval is a removal and the restoration that undid it.
type UndoneRemoval struct{ Removal, Restoration *Write }

// Removal is a request that removes an element.
type Removal struct {
	*Write
	Element decode.ElementID
}

// FateOf returns the fate of a token. isSaved reports whether a restoration can be relied on, by what its user was shown.
func (l *Ledger) FateOf(t *Token, isSaved func(*Write) bool) (f Fate) {
	switch {
	case t.Kind.Body:
		l.applyEdits(t, &f)
	case t.Kind.OnePer != nil:
		l.applyRivals(t, &f)
	default:
		l.applyChanges(t, &f)
	}
	for depth, p := range l.holdersOf(t) {
		standing, undone := l.removalsOf(p, isSaved)
		f.Undone = append(f.Undone, undone...)
		for _, r := range standing {
			switch {
			case r.User == t.User && depth > 0, l.MayBeAdmin(r.Identity):
				f.RemovedBy = r.Write
			case depth > 0:
				f.Swept = append(f.Swept, r)
			case l.manages(r.Identity, t):
				f.RemovedBy = r.Write
			}
		}
	}
	if erasure := l.erasureOf(t, &f); erasure != nil {
		f.RemovedBy = erasure
	}
	return f
}

// erasureOf returns a request that may have had a token erased while one of its places was deleted, or nil. Its own user can
// ask for that, and an edit goes with the text that it changes. An erased successor hides the token too.
func (l *Ledger) erasureOf(t *Token, f *Fate) *Write {
	for depth, p := range l.holdersOf(t) {
		for _, c := range l.changes[groupOf(p.Element)] {
			isMeanwhile := func(x UndoneRemoval) bool { return !c.precedes(x.Removal) && !x.Restoration.precedes(c.Write) }
			isOwn := func(w *Write) bool { return l.UserOf(c.Identity) == l.UserOf(w.Identity) }
			ownsOriginal := t.Places[0].Creation != nil && isOwn(t.Places[0].Creation)
			mayReach := depth == 0 || ownsOriginal || isOwn(t.Write) || slices.ContainsFunc(f.replacements, isOwn)
			mayFollow := func(r Removal) bool { return c.MayFollow(r.Write) }
			wasDeleted := slices.ContainsFunc(f.Undone, isMeanwhile) || slices.ContainsFunc(f.Swept, mayFollow)
			if c.effect == erases && mayReach && (wasDeleted || l.hasByzantineDeletion(t.Space, p)) {
				return c.Write
			}
		}
	}
	return nil
}

// hasByzantineDeletion reports whether a Byzantine host's deletion of a place may have taken effect. No request tells of that.
func (l *Ledger) hasByzantineDeletion(space decode.Key, p Place) bool {
	deletes := func(c model.Change) bool { return c.Code == model.DeleteElement && c.Element == p.Element }
	s := l.history.SpaceByID[space]
	return slices.ContainsFunc(s.Ops, func(o *model.Operation) bool {
		isByzantineDeletion := !o.Honest && slices.ContainsFunc(o.Changes(), deletes)
		return isByzantineDeletion && !s.AlwaysForbidden(o)
	})
}

// removalsOf returns the removals of a place that stand, and those that a saved restoration has undone. A restoration undoes
// the removals that its node had, and that was at least one.
func (l *Ledger) removalsOf(p Place, isSaved func(*Write) bool) (standing []Removal, undone []UndoneRemoval) {
	changes := l.changes[groupOf(p.Element)]
	for _, c := range changes {
		if c.effect != removes && c.effect != detaches {
			continue
		}
		isOnlyOne := !slices.ContainsFunc(changes, func(other change) bool { return other.effect == removes && other != c })
		undoes := func(other change) bool {
			return other.effect == restores && other.target == c.target && (isOnlyOne || c.precedes(other.Write)) && isSaved(other.Write)
		}
		restoration := slices.IndexFunc(changes, undoes)
		if c.effect == detaches || restoration < 0 {
			standing = append(standing, Removal{c.Write, c.target})
		} else {
			undone = append(undone, UndoneRemoval{c.Write, changes[restoration].Write})
		}
	}
	return standing, undone
}

// manages reports whether a user may change and remove the element of a token.
func (l *Ledger) manages(user decode.Key, t *Token) bool {
	own := t.Places[0]
	actsFor := l.UserOf(user)
	if actsFor == own.Creator() || t.Kind.Name == "message" && l.answersFor(actsFor, own.Creator()) {
		return true
	}
	return own.Creation == nil || user == own.Creator() || l.MayBeAdmin(user) || l.mayHaveInherited(actsFor, t)
}

// applyChanges applies the requests that replace the prose of a token's element.
func (l *Ledger) applyChanges(t *Token, f *Fate) {
	field, replacements := t.Field, 0
	if FormatOf(field) == Outline {
		field = "title"
	}
	for _, c := range l.changes[groupOf(t.Places[0].Element)] {
		isReplacement := c.effect == replaces && c.fields[field] != nil
		if isReplacement {
			replacements++
		}
		switch {
		case !l.manages(c.Identity, t) && !(isReplacement && t.Kind.AnyWriter):
		case c.effect == alters:
			f.RemovedBy = c.Write
		case isReplacement && c.Write != t.Write && !c.precedes(t.Write):
			f.replace(c.Write, field)
		}
	}
	f.Merged = t.Kind.Merged && replacements > 1
}

// applyRivals applies the other creations in a token's slot, and their removals and restorations.
func (l *Ledger) applyRivals(t *Token, f *Fate) {
	rivals := l.rivals[t.slot()]
	for _, w := range rivals {
		if w != t.Write && !w.precedes(t.Write) {
			f.replace(w, t.Field)
		}
		for _, restored := range l.restoredOver(t, w) {
			f.replace(restored, t.Field)
		}
	}
	for _, w := range l.removals[t.Kind] {
		removed := l.creations[opOf(w.element(t.Kind.Name))]
		mayBeInSlot := removed == nil || slices.Contains(rivals, removed)
		if mayBeInSlot && l.manages(w.Identity, t) && !w.precedes(t.Write) {
			f.RemovedBy = w
		}
	}
}

// restoredOver returns the writes that a rival element may hold, if it was deleted before a token was written and restored afterwards.
// Only the newest element of a slot is shown, so the token must be in an older one.
func (l *Ledger) restoredOver(t *Token, creation *Write) (writes []*Write) {
	rival := Place{Kind: t.Kind, Element: firstOf(creation.Op), Creation: creation}
	restores := func(c change) bool { return c.effect == restores && !c.precedes(t.Write) }
	mayBeOlder := func(w *Write) bool { return w != creation && !creation.precedes(w) }
	if !slices.ContainsFunc(l.changes[rival.Element], restores) || !slices.ContainsFunc(l.rivals[t.slot()], mayBeOlder) {
		return nil
	}
	for _, deletion := range l.deletionsOf(rival) {
		for _, w := range l.rivals[t.slot()] {
			mayBeInRival := w != t.Write && !w.precedes(creation) && !deletion.precedes(w)
			if mayBeInRival && t.MayFollow(deletion) {
				writes = append(writes, w)
			}
		}
	}
	return writes
}

// replace notes that a write sets a token's field, or clears it.
func (f *Fate) replace(w *Write, field string) {
	texts := textsOf(w, field)
	if len(texts) == 0 {
		f.RemovedBy = w
	}
	f.Successors = append(f.Successors, texts...)
	f.replacements = append(f.replacements, w)
}
