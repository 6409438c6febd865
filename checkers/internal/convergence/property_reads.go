package convergence

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// propertyReads keeps a sample of the reads of single properties. A view is a pure function of the operations that its
// host had applied (NODE-3).
type propertyReads struct {
	editCounts map[model.PropertyRef]int
	uncounted  []*model.Operation // authored, but not yet in editCounts
	samplers   map[accessClass]*container.Sampler
	kept       []propertyAccess
}

// propertyAccess is a read of a property, or a write that marks a text or places a list item, together with the edits
// of that property that the host had applied before.
type propertyAccess struct {
	*model.Request
	model.PropertyRef
	applied model.Applied
	edits   []*model.Operation // see selectEdits
	void    container.Bitset   // by Operation.Number
	times   model.Times
	body    []byte           // of the reply to a read, or of the request for a write
	write   *model.Operation // nil for a read
	at      time.Duration
	excuse  *report.Excuse // why the specs' value may differ from the host's; see excuseForAccess
}

// An access is checked by folding the edits of its property. Properties with more than manyEdits are sampled sparsely,
// and those with more than maxEditsPerAccess not at all.
const (
	manyEdits         = 64
	maxEditsPerAccess = 2048
)

// accessClass is a group of accesses that is sampled on its own, so that frequent ones do not crowd out rare ones.
type accessClass struct {
	kind      string // of request
	manyEdits bool
}

// take reports whether the next access of a class belongs to the sample.
func (p *propertyReads) take(class accessClass) bool {
	if p.samplers[class] == nil {
		p.samplers[class] = new(container.Sampler)
	}
	density := 20
	if class.manyEdits {
		density = 2
	} else if class.kind == "view_cursors" {
		density = 100 // few cursors are next to an edit
	}
	return p.samplers[class].Take(density)
}

// accessRule returns the declared property that covers the accesses of a kind of request.
func (c *Checker) accessRule(kind string) *report.Property {
	switch c.describe(kind).Check {
	case apps.CheckCursors:
		return c.props.cursorPositions
	case apps.CheckMarkIntent:
		return c.props.markIntent
	case apps.CheckListIntent:
		return c.props.listIntent
	}
	return c.props.propertyReads
}

// recordPropertyAccess keeps an access, to be checked when it is known which operations have effect.
func (c *Checker) recordPropertyAccess(r *model.Request, body []byte, write *model.Operation, at time.Duration) {
	p, reads := c.accessRule(r.Kind), &c.reads
	var args model.RequestArgs
	if c.History.CBOR.Unmarshal(r.Body, &args) != nil || len(args.Element) != len(decode.ElementID{}) {
		p.Skip(skipUndecodable)
		return
	}
	for _, o := range reads.uncounted {
		for _, change := range c.History.PropertyChanges(o) {
			reads.editCounts[change.PropertyRef]++
		}
	}
	reads.uncounted = reads.uncounted[:0]
	switch edits := reads.editCounts[args.Property()]; {
	case edits > maxEditsPerAccess:
		p.Skip("too many edits")
	case !reads.take(accessClass{r.Kind, edits > manyEdits}):
		p.Skip(skipSampled)
	default:
		reads.kept = append(reads.kept, propertyAccess{
			Request: r, PropertyRef: args.Property(), applied: c.History.AppliedBy(r.Host, r.Space),
			body: bytes.Clone(body), write: write, at: at,
		})
	}
}

// editsByProperty returns the operations that change each property, parents first.
func (c *Checker) editsByProperty() map[model.PropertyRef][]*model.Operation {
	all := map[model.PropertyRef][]*model.Operation{}
	for _, s := range c.History.Spaces {
		for _, o := range s.Ops {
			for _, change := range c.History.PropertyChanges(o) {
				if edits := all[change.PropertyRef]; len(edits) == 0 || edits[len(edits)-1] != o {
					all[change.PropertyRef] = append(edits, o)
				}
			}
		}
	}
	return all
}

// selectEdits sets x.edits to the element's creation and those of the property's edits that the host had applied and
// could decrypt, and x.void to those that were invalidated there. It returns a reason to skip the access, or "".
func (c *Checker) selectEdits(x *propertyAccess, edits []*model.Operation) (skip string) {
	set := x.applied.OpSet()
	if set == nil {
		return skipUnknownOps
	}
	x.times = set.Times()
	creator := c.History.Ops[apps.CreatorOf(x.Element[:])]
	if creator != nil {
		x.edits = append(x.edits, creator)
	}
	for _, o := range edits {
		if o != creator && o.Space == set.Space && set.Members.Has(o.Index) && c.History.CanRead(set.Members, x.Identity, o) {
			x.edits = append(x.edits, o)
		}
	}
	for _, o := range x.edits {
		if o.Space != set.Space || o.Index < 0 {
			return skipUnknownOps
		}
		if c.History.IsValid(o, x.Host, x.at) == model.Yes {
			continue
		}
		if set.Authz == nil {
			set.Authz = set.Space.AuthorizeSet(set.Members)
		}
		if set.Authz.VoidOrBeyondPolicy(o) {
			x.void.Add(o.Number)
		}
	}
	return ""
}

// excuseForAccess returns why an access need not agree with the fold of its property's edits. Whether a Byzantine edit has effect
// also depends on domain rules, and so on other properties. A write may be made while a change of rights is still being saved.
func (c *Checker) excuseForAccess(x *propertyAccess) *report.Excuse {
	isByzantine := func(o *model.Operation) bool { return !o.Honest }
	isInDoubt := func(o *model.Operation) bool { return c.History.IsValid(o, x.Host, x.at) != model.Yes }
	switch {
	case slices.ContainsFunc(x.edits, isByzantine):
		return c.excuses.byzantineEdit
	case x.write == nil:
		return nil
	}
	return cmp.Or(c.excuses.invalidated.If(slices.ContainsFunc(x.edits, isInDoubt)), c.excuses.parentLimit.If(namesMostParents(x.write)))
}

// checkPropertyAccesses checks the accesses that were kept.
func (c *Checker) checkPropertyAccesses() {
	if len(c.reads.kept) == 0 {
		return
	}
	edits := c.editsByProperty()
	for i := range c.reads.kept {
		x := &c.reads.kept[i]
		if skip := c.selectEdits(x, edits[x.PropertyRef]); skip != "" {
			c.accessRule(x.Kind).Skip(skip)
			continue
		}
		x.excuse = c.excuseForAccess(x)
		c.count.propertyReads++
		switch {
		case x.Kind == "view_cursors":
			c.checkCursors(x)
		case x.write == nil:
			c.checkPropertyRead(x)
		case x.Kind == "mark_text":
			c.checkMark(x)
		default:
			c.checkListPosition(x)
		}
	}
}

// specValue returns the property's value of one type after some operations, by the specs, or nil if it has none.
func (c *Checker) specValue(x *propertyAccess, valueType string, edits []*model.Operation) cbor.RawMessage {
	schema := truth.SchemaIn(c.History.Truth.Host(x.Host), x.Life)
	state, err := spec.State(x.toSpecs(edits), func(kind string) bool {
		n := c.History.Vocabulary.SchemaOf(kind)
		return n != 0 && n <= schema
	})
	var elements []stateElement[cbor.RawMessage]
	if err != nil || c.History.WideCBOR.Unmarshal(state, &elements) != nil {
		return nil
	}
	for _, e := range elements {
		if bytes.Equal(e.ID, x.Element[:]) {
			return e.Props[x.Prop][valueType]
		}
	}
	return nil
}

// checkPropertyRead compares the reply to a read with the specs' value.
func (c *Checker) checkPropertyRead(x *propertyAccess) {
	p := c.props.propertyReads
	shape := c.describe(x.Kind).Reads
	valueType, field, empty := shape.ValueType, shape.Field, shape.Empty
	var reply map[string]cbor.RawMessage
	if c.History.WideCBOR.Unmarshal(x.body, &reply) != nil {
		p.Check()
		p.Fail(apps.OnRequest(x.at, x.Request), "host %d gave a malformed reply to request %d (%s)", x.Host, x.ID, x.Kind)
		return
	}
	want := c.specValue(x, valueType, x.edits)
	if want == nil {
		want = cbor.RawMessage{empty}
	}
	if valueType == "text" {
		text, marks := want, cbor.RawMessage(nil)
		var rich []cbor.RawMessage
		if c.History.WideCBOR.Unmarshal(want, &rich) == nil && len(rich) == 2 {
			text, marks = rich[0], rich[1]
		}
		if want = text; x.Kind == "view_blocks" {
			want = c.specBlocks(text, marks)
		} else if !bytes.Equal(reply["marks"], marks) {
			p.FailUnless(x.excuse, apps.WithDifference(apps.OnRequest(x.at, x.Request), marks, reply["marks"]),
				"host %d answered request %d (%s) with marks that differ from its state", x.Host, x.ID, x.Kind)
			return
		}
	}
	areBothEmpty := bytes.Equal(reply[field], []byte{model.CBORNull}) && len(want) == 1 // null stands for an empty value
	if areBothEmpty || bytes.Equal(reply[field], want) {
		p.Check()
		return
	}
	where := apps.OnRequest(x.at, x.Request)
	if x.excuse == nil { // the search folds the edits many times
		isWrong := func(edits []*model.Operation) bool {
			return !bytes.Equal(c.specValue(x, valueType, edits), reply[field])
		}
		where = apps.Blame(p, where, func() *model.Operation { return apps.MissedAmong(x.edits, isWrong) })
	}
	p.FailUnless(x.excuse, apps.WithDifference(where, want, reply[field]),
		"host %d answered request %d (%s) with a value that differs from its state", x.Host, x.ID, x.Kind)
}

// specBlocks splits a marked text into blocks, by the specs. It returns nil, which no reply equals, if they are unreadable.
func (c *Checker) specBlocks(text, marks cbor.RawMessage) cbor.RawMessage {
	var plain string
	var ranges []spec.Range
	if c.History.WideCBOR.Unmarshal(text, &plain) != nil || marks != nil && c.History.WideCBOR.Unmarshal(marks, &ranges) != nil {
		return nil
	}
	return decode.Encode(spec.Blocks(plain, ranges))
}

// toSpecs converts edits for the specs, with their times, and marks those that were invalidated at the host.
func (x *propertyAccess) toSpecs(edits []*model.Operation) []spec.Op {
	list := toSpecs(edits)
	for i, o := range edits {
		list[i].Void = x.void.Has(o.Number)
		if o.Space != nil && o.Space.ID == x.Space {
			list[i].Time = x.times.Of(o)
		}
	}
	return list
}

func toSpecs(ops []*model.Operation) []spec.Op {
	list := make([]spec.Op, len(ops))
	for i, o := range ops {
		list[i] = o.ToSpec()
	}
	return list
}
