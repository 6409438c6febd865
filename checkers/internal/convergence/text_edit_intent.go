package convergence

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// maxTextEditWork bounds the work of checkTextEdits in a run: characters folded plus operations visited.
const maxTextEditWork = 1 << 18

// maxExcusableWork bounds the folding of edits for which an excuse applies, so that they do not crowd out those that can fail.
const maxExcusableWork = 1 << 14

// baseText is the edits of a text that a client saw when it made another.
type baseText struct {
	edits  []spec.Op
	excuse *report.Excuse // why its host may have shown another text
}

// checkTextEdits checks that edits took effect where they were typed (VM-3, APP-EDITOR). Applying an edit to the text
// that its host showed, or to the version that it names, must give the same result as applying the requested patches.
// No other check would notice a misplaced edit, because all replicas agree on its position.
//
// Edits are taken in the order of their ids, so that those within the bound are an unbiased sample.
func (c *Checker) checkTextEdits() {
	editsByText := map[*model.Space]map[model.PropertyRef][]*model.Operation{}
	var edits []*model.Operation
	for _, s := range c.History.Spaces {
		editsByText[s] = c.History.TextEdits(s.Ops)
		for _, o := range s.Ops {
			if o.Honest && o.Kind == "text.edit" {
				edits = append(edits, o)
			}
		}
	}
	slices.SortFunc(edits, func(a, b *model.Operation) int { return bytes.Compare(a.ID[:], b.ID[:]) })
	defer c.checkMarkBoundaries(edits) // last, since its walks count towards maxTextEditWork
	excusableWork := 0
	for i, o := range edits {
		if c.count.textEditWork > maxTextEditWork {
			c.props.textEditIntent.SkipN(skipSampled, len(edits)-i)
			return
		}
		changes := c.History.PropertyChanges(o)
		if len(changes) != 1 {
			c.props.textEditIntent.Skip(skipUndecodable)
			continue
		}
		text := changes[0].PropertyRef
		switch base, skip := c.baseEdits(o, editsByText[o.Space][text]); {
		case skip != "":
			c.props.textEditIntent.Skip(skip)
		case base.excuse == nil:
			c.count.textEditWork += c.checkTextEdit(o, text, base)
		case excusableWork > maxExcusableWork:
			c.props.textEditIntent.Skip(skipSampled)
		default:
			excusableWork += len(base.edits) + c.checkTextEdit(o, text, base)
		}
	}
}

// baseEdits returns those of a text's edits that o's client saw, or a reason to skip o if they are not known.
func (c *Checker) baseEdits(o *model.Operation, edits []*model.Operation) (base baseText, skip string) {
	r := c.History.RequestOf(o)
	if r == nil {
		return base, skipUnknownOps
	}
	roots, certain := c.baseHeads(r, o)
	if !certain {
		return base, skipUnknownOps
	}
	var authz *model.AuthzResult
	past := c.closure(o.Space, roots)
	c.count.textEditWork += past.Count()
	base.excuse = c.excuses.parentLimit.If(namesMostParents(o))
	for _, x := range edits {
		if x == o || !past.Has(x.Index) {
			continue
		}
		if base.excuse == nil {
			base.excuse = c.excuseForBaseEdit(r, o, x, past)
		}
		maybeVoid := c.History.IsValid(x, o.Host, o.At) != model.Yes
		if authz == nil && maybeVoid {
			authz = o.Space.AuthorizeSet(past)
		}
		edit := x.ToSpec()
		edit.Void = maybeVoid && authz.VoidOrBeyondPolicy(x)
		base.edits = append(base.edits, edit)
	}
	return base, ""
}

// excuseForBaseEdit returns why the host of edit o may have shown an earlier edit x differently than o's past says. A named
// version need not include the revocation or the key that its host had.
func (c *Checker) excuseForBaseEdit(r *model.Request, o, x *model.Operation, past container.Bitset) *report.Excuse {
	isSealed, isVersioned := x.Sealed != nil, r.Version != nil
	switch {
	case !x.Honest:
		return c.excuses.byzantineEdit
	case isSealed && o.Space.HasRole(o.Author, model.RoleGuest, o.At) != model.Yes:
		return c.excuses.noKey
	case isSealed && !isVersioned && !c.History.HasEpochKey(past, o.Author, x.Sealed.Epoch):
		return c.excuses.noKey
	}
	return c.excuses.invalidated.If(isVersioned && c.History.IsValid(x, o.Host, o.At) != model.Yes)
}

// checkTextEdit compares the effect of an edit on its base text with the effect of the requested patches. It returns the size
// of the texts that it folded.
func (c *Checker) checkTextEdit(o *model.Operation, text model.PropertyRef, base baseText) (work int) {
	p := c.props.textEditIntent
	var args struct {
		Patches []model.TextPatch `cbor:"patches"`
	}
	before, err := spec.Text(base.edits, text.Element, text.Prop)
	after, errAfter := spec.Text(append(base.edits, o.ToSpec()), text.Element, text.Prop)
	if cmp.Or(err, errAfter, c.History.CBOR.Unmarshal(c.History.RequestOf(o).Body, &args)) != nil || args.Patches == nil {
		p.Skip(skipUndecodable)
		return 0
	}
	work = len(before) + len(after)
	c.count.textEdits++
	want := []rune(before)
	for _, patch := range args.Patches {
		if patch.At < 0 || patch.Out < 0 || patch.Out > len(want)-patch.At {
			p.FailUnless(base.excuse, report.At(o.At, o.Host).Ops(o.ID),
				"host %d signed operation %s (text.edit) for a patch of %d characters at %d of a text that has %d",
				o.Host, o, patch.Out, patch.At, len(want))
			return work
		}
		want = slices.Replace(want, patch.At, patch.At+patch.Out, []rune(patch.In)...)
	}
	got := []rune(after)
	if slices.Equal(got, want) {
		p.Check()
		return work
	}
	at := commonPrefix(got, want)
	p.FailUnless(base.excuse, report.At(o.At, o.Host).Ops(o.ID).Want("%q", excerpt(want[at:])).Got("%q", excerpt(got[at:])),
		"host %d signed operation %s (text.edit), which changed %q differently than typed, from character %d on",
		o.Host, o, excerpt([]rune(before)), at)
	return work
}

// baseHeads returns operations whose causal closure is what an edit's host showed when it received the request: the
// version that the request names, or else what the host had applied. A host applies its own operation once that is on
// disk, which is when it replies.
func (c *Checker) baseHeads(r *model.Request, o *model.Operation) (heads []*model.Operation, certain bool) {
	add := func(id decode.Key) {
		x := c.History.Ops[id]
		if certain = certain && x != nil && x.Space == o.Space && x.Index >= 0; certain {
			heads = append(heads, x)
		}
	}
	certain = true
	for _, id := range r.Version {
		add(id)
	}
	for x := o; r.Version == nil && certain; {
		for _, id := range x.Header.Deps { // the heads that the previous operation in the chain does not follow
			add(decode.ToKey(id))
		}
		if x = c.History.Ops[decode.ToKey(x.Header.Prev)]; x == nil {
			break
		}
		if q := c.History.RequestOf(x); q != nil && q.RepliedAt <= o.At { // an operation for a task has no request
			add(x.ID)
			return heads, certain && q.FirstStatus == step.Accepted && q.RepliedAt < o.At
		}
	}
	return heads, certain
}

// commonPrefix returns the number of characters at the start of two texts that are equal.
func commonPrefix(a, b []rune) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

// excerpt returns the beginning of a text, for messages.
func excerpt(text []rune) string {
	if len(text) > 24 {
		return string(text[:24]) + "…"
	}
	return string(text)
}
