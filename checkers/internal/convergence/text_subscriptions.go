package convergence

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// edits are a set's operations that edit each text, causes before effects.
func (c *Checker) edits(k *model.OpSet) map[model.PropertyRef][]*model.Operation {
	if k.TextEdits != nil {
		return k.TextEdits
	}
	k.TextEdits = c.TextEdits(slices.SortedFunc(slices.Values(k.Ops), func(a, b *model.Operation) int { return a.Index - b.Index }))
	return k.TextEdits
}

// unwatched says how what a person was shown of a text that she watches, picture by picture, differs from the edits that her
// host has: each is shown once, after those it follows (NODE-1, NODE-3). What liars sign may be read in more than one way.
func (c *Checker) unwatched(r *model.Request, edits []*model.Operation) string {
	place := map[decode.Key]int{}
	for _, b := range r.TextViews {
		var picture struct {
			Ops []struct {
				ID     []byte `cbor:"id"`
				Author []byte `cbor:"author"`
			} `cbor:"ops"`
		}
		if err := c.WideCBOR.Unmarshal(b, &picture); err != nil {
			return "a picture is in another layout"
		}
		for _, x := range picture.Ops {
			id := decode.ToKey(x.ID)
			if _, before := place[id]; before {
				return fmt.Sprintf("operation %s is shown as new twice", decode.ShortID(id))
			}
			place[id] = len(place)
			o := c.Ops[id]
			if o == nil || o.Honest && !slices.Contains(edits, o) {
				return fmt.Sprintf("operation %s is shown, which is no edit of it", decode.ShortID(id))
			}
			if author := decode.ToKey(x.Author); o.Honest && author != o.Author {
				return fmt.Sprintf("operation %s is shown as one of %s; %s wrote it", o, decode.ShortID(author), decode.ShortID(o.Author))
			}
		}
	}
	last := map[decode.ChainID]*model.Operation{}
	for _, o := range edits {
		at, shown := place[o.ID]
		if !shown && o.Honest {
			return fmt.Sprintf("operation %s is not shown", o)
		} else if !shown {
			continue
		}
		for _, cause := range append(slices.Clone(o.Parents), last[o.Chain]) {
			if cause != nil && at < place[cause.ID] {
				return fmt.Sprintf("operation %s is shown before %s, which it follows", o, cause)
			}
		}
		if o.Honest {
			last[o.Chain] = o
		}
	}
	return ""
}
