package editor

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// editEffect is what the main line showed to the author of an edit, before and after it.
type editEffect struct{ before, after shownText }

// WasRestoredBy reports whether the main line shows some of an operation's payload, and an edit brought some of it back.
func (x *DeletedText) WasRestoredBy(edit, id op.ID, p *op.Payload) bool {
	if !x.shown.hasAny(id, p) {
		return false
	}
	effect, isKnown := x.effects[edit]
	if !isKnown {
		effect = editEffect{before: x.textAt(edit, false), after: x.textAt(edit, true)}
		x.effects[edit] = effect
	}
	return effect.after.count(id, p) > effect.before.count(id, p)
}

// textAt returns what the main line shows in the causal past of an edit.
func (x *DeletedText) textAt(edit op.ID, withEdit bool) shownText {
	described := mainLine(x.main.Document).describeAsOf(x.space, edit)
	isOutsidePast := described.Excludes
	described.Excludes = func(id op.ID) bool {
		if id == edit {
			return !withEdit
		}
		return isOutsidePast(id)
	}
	return x.textOf(document.NewLayout(x.space.Graph, described))
}

// count returns how many characters of an operation's payload are shown.
func (t shownText) count(id op.ID, p *op.Payload) (n uint32) {
	for _, r := range t[id] {
		from, to := max(r.from, p.Offset), min(r.to, p.Offset+p.N)
		if from < to {
			n += to - from
		}
	}
	return n
}
