package apps

import (
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// precondition decides, for every request of a write, what needs no rebuilt state: whether it names a vertex that its host
// certainly lacked. It never finds a request allowed, since Denial needs the state. CheckWrite rebuilds that for a sample.
func (w *WriteSpec) precondition(f *Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
	fields := As[Values](r.Body)
	why = w.unknownSpaceField(truth.ReleaseIn(f.History.Truth.Host(r.Host), r.Life), fields)
	if why != "" {
		return why, false
	}
	for _, name := range slices.Sorted(maps.Keys(w.Names)) {
		if !fields.Has(name) || w.namesOtherSpace(r.Space, fields, name) {
			continue
		}
		why = f.lacksVertex(r, fields.Element(name), w.Names[name])
		if why != "" {
			return why, false
		}
	}
	return "", false
}

// lacksVertex says why a request's host certainly had no such live vertex, or returns "". No types stand for any.
func (f *Facts) lacksVertex(r *model.Request, e ID, types []string) string {
	x := f.Created[e]
	if x != nil && len(types) > 0 && !slices.Contains(types, x.Type) {
		return fmt.Sprintf("element %.6x is a %s, which is none of %s", e, x.Type, quoted(types))
	}
	why, _ := f.elementIsLive(r, e, "")
	deletion := f.History.Ops[f.CitedOp]
	if deletion == nil {
		return why
	}
	mayBeUnreadable := deletion.Sealed != nil && deletion.Signer != r.Identity // as in a private room
	mayBeShownAgain := x != nil && len(types) == 0 && isBlockType(x.Type)      // only the host's document tells, which CheckWrite reads
	if mayBeUnreadable || mayBeShownAgain || f.History.HasEffect(deletion, r.Host, r.At) != model.Yes {
		f.CitedOp = decode.Key{}
		return ""
	}
	return why
}
