package convergence

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// typing holds edits of texts to what was typed (VM-3, APP-EDITOR): the text that an edit's host showed then, or the version
// that it names, with the edit reads as the text with its patches. All who receive an operation agree on where it stands, so
// that nothing else shows that it stands elsewhere.
type typing struct {
	placed int // edits that were held to it
	spent  int // of manyTyped
}

// manyTyped bounds what the specs fold for it in a run: characters, and operations that are looked at.
const manyTyped = 1 << 18

// typed judges edits, in the order of their ids, so that of too many every sort is among those that are looked at.
func (c *Checker) typed() {
	edits := map[*model.Space]map[model.PropertyRef][]*model.Operation{}
	doubtful := map[*model.Space]map[decode.Key]bool{}
	var sought []*model.Operation
	for _, s := range c.Spaces {
		edits[s], doubtful[s] = c.TextEdits(s.Ops), s.PossiblyVoidAuthors()
		for _, o := range s.Ops {
			if o.Honest && o.Kind == "text.edit" {
				sought = append(sought, o)
			}
		}
	}
	slices.SortFunc(sought, func(a, b *model.Operation) int { return bytes.Compare(a.ID[:], b.ID[:]) })
	for _, o := range sought {
		if c.typing.spent > manyTyped {
			return
		}
		changes := c.PropertyChanges(o)
		if len(changes) != 1 {
			continue
		}
		if why := c.misplaced(o, changes[0].PropertyRef, edits[o.Space][changes[0].PropertyRef], doubtful[o.Space]); why != "" {
			c.Fail(o.At, "", "operation %s (text.edit) of host %d stands elsewhere than where it was typed: %s", o, o.Host, why)
		}
	}
}

// misplaced says how a text reads otherwise than its person left it. Nothing where it is not known what she saw: where some of
// what she saw is a liar's, which may be read in more than one way, or where a version that she names has edits of somebody whose
// operations may have been void.
func (c *Checker) misplaced(o *model.Operation, text model.PropertyRef, edits []*model.Operation, doubtful map[decode.Key]bool) string {
	r := c.History.RequestByID[model.RequestID{Host: o.Host, ID: o.Request}]
	if r == nil || len(o.Header.Deps) == model.MaxDeps {
		return ""
	}
	roots, sure := c.saw(r, o)
	if !sure {
		return ""
	}
	before, by := []spec.Op{}, (*model.AuthzResult)(nil)
	c.naming.reach(roots, 0, func(*model.Operation) bool { c.typing.spent++; return false })
	for _, x := range edits {
		if x == o || !c.naming.seen.Has(x.Index) {
			continue
		}
		if !x.Honest || doubtful[x.Author] && r.Version != nil {
			return ""
		}
		if by == nil && doubtful[x.Author] {
			by = o.Space.AuthorizeSet(c.naming.seen)
		}
		edit := x.ToSpec()
		edit.Void = doubtful[x.Author] && by.IsVoid(x)
		before = append(before, edit)
	}
	var asked struct {
		Patches []model.TextPatch `cbor:"patches"`
	}
	was, err := spec.Text(before, text.Element, text.Prop)
	is, err2 := spec.Text(append(before, o.ToSpec()), text.Element, text.Prop)
	if err = cmp.Or(err, err2, c.CBOR.Unmarshal(r.Body, &asked)); err != nil || asked.Patches == nil {
		return ""
	}
	c.typing.spent += len(was) + len(is)
	c.typing.placed++
	want := []rune(was)
	for _, p := range asked.Patches {
		if p.At < 0 || p.Out < 0 || p.Out > len(want)-p.At {
			return fmt.Sprintf("%d characters at %d of a text that has %d", p.Out, p.At, len(want))
		}
		want = slices.Replace(want, p.At, p.At+p.Out, []rune(p.In)...)
	}
	if got := []rune(is); !slices.Equal(got, want) {
		at := 0
		for at < min(len(got), len(want)) && got[at] == want[at] {
			at++
		}
		return fmt.Sprintf("%q reads %q from character %d on, not %q", clipped([]rune(was)), clipped(got[at:]), at, clipped(want[at:]))
	}
	return ""
}

// saw gives operations of which the causal closure is what an edit's host showed when it was asked for: the version that
// the edit names, or what the host had admitted. Its own operations it admits once they are on its disk, when it answers.
func (c *Checker) saw(r *model.Request, o *model.Operation) (roots []*model.Operation, sure bool) {
	add := func(id decode.Key) {
		x := c.Ops[id]
		if sure = sure && x != nil && x.Space == o.Space && x.Index >= 0; sure {
			roots = append(roots, x)
		}
	}
	sure = true
	for _, id := range r.Version {
		add(id)
	}
	for x := o; r.Version == nil && sure; {
		for _, id := range x.Header.Deps { // what its own one before it does not follow
			add(decode.ToKey(id))
		}
		if x = c.Ops[decode.ToKey(x.Header.Prev)]; x == nil {
			break
		}
		if own := c.History.RequestByID[model.RequestID{Host: x.Host, ID: x.Request}]; own != nil && own.RepliedAt <= o.At { // none: it was made for a task
			add(x.ID)
			return roots, sure && own.FirstStatus == step.Accepted && own.RepliedAt < o.At
		}
	}
	return roots, sure
}

// clipped is the beginning of a text, for people.
func clipped(text []rune) string {
	if len(text) > 24 {
		return string(text[:24]) + "…"
	}
	return string(text)
}
