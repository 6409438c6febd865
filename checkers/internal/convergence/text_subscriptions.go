package convergence

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// editsByText returns a set's edits of each text, in causal order.
func (c *Checker) editsByText(set *model.OpSet) map[model.PropertyRef][]*model.Operation {
	if set.TextEdits == nil {
		byIndex := func(a, b *model.Operation) int { return a.Index - b.Index }
		set.TextEdits = c.History.TextEdits(slices.SortedFunc(slices.Values(set.Ops), byIndex))
	}
	return set.TextEdits
}

// diffTextUpdates compares the updates that a subscriber to a text received with its host's edits of that text. Each
// edit must be delivered once, after those that it follows (NODE-1, NODE-3). A Byzantine operation may be read in more
// than one way, so it may or may not count as an edit. The results describe the first difference and list the
// operations involved; why is "" if there is none.
func (c *Checker) diffTextUpdates(r *model.Request, edits []*model.Operation, state *model.ReferenceState) (why string, ops [][32]byte) {
	position := map[decode.Key]int{}
	for _, body := range r.TextViews {
		var update struct {
			Ops []struct {
				ID     []byte `cbor:"id"`
				Author []byte `cbor:"author"`
			} `cbor:"ops"`
			Reset bool `cbor:"reset"`
		}
		if err := c.History.WideCBOR.Unmarshal(body, &update); err != nil {
			return "an update is malformed", nil
		}
		if update.Reset && c.History.SpaceByID[r.Space].Sealed() { // only there can an edit be decrypted late
			clear(position)
		}
		for _, x := range update.Ops {
			id := decode.ToKey(x.ID)
			if _, repeated := position[id]; repeated {
				return fmt.Sprintf("operation %s was delivered twice", decode.ShortID(id)), [][32]byte{id}
			}
			position[id] = len(position)
			o := c.History.Ops[id]
			if o == nil || o.Honest && !slices.Contains(edits, o) {
				return fmt.Sprintf("operation %s is not an edit of this text", decode.ShortID(id)), [][32]byte{id}
			}
			if author := decode.ToKey(x.Author); o.Honest && author != o.Author {
				return fmt.Sprintf("operation %s was attributed to %s, but its author is %s",
					o, decode.ShortID(author), decode.ShortID(o.Author)), [][32]byte{id}
			}
		}
	}
	previous := map[decode.ChainID]*model.Operation{}
	for _, o := range edits {
		at, delivered := position[o.ID]
		if !delivered && o.Honest && state.Reads(o) {
			return fmt.Sprintf("operation %s was not delivered", o), [][32]byte{o.ID}
		} else if !delivered {
			continue
		}
		for _, earlier := range append(slices.Clone(o.Parents), previous[o.Chain]) {
			if earlier != nil && at < position[earlier.ID] {
				return fmt.Sprintf("operation %s was delivered before %s, which it follows", o, earlier), [][32]byte{o.ID, earlier.ID}
			}
		}
		if o.Honest {
			previous[o.Chain] = o
		}
	}
	return "", nil
}
