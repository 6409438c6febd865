package convergence

import (
	"bytes"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// propertyReads keeps a sample of the reads of single properties. A view is a pure function of the operations that its
// host had applied (NODE-3).
type propertyReads struct {
	edits      map[model.PropertyRef][]*model.Operation
	unindexed  []*model.Operation // authored, but not yet in edits
	kept       []propertyAccess
	keptByKind map[string]int // by kind of request
}

// propertyAccess is a read of a property, or a write that marks a text or places a list item, together with the edits
// of that property that the host had applied before.
type propertyAccess struct {
	*model.Request
	model.PropertyRef
	edits []*model.Operation
	body  []byte           // of the reply to a read, or of the request for a write
	write *model.Operation // nil for a read
	at    time.Duration
}

// maxEditsPerAccess is the most edits that are folded to check one access.
const maxEditsPerAccess = 64

// maxAccesses returns how many accesses of a kind of request are checked in a run.
func maxAccesses(kind string) int {
	if kind == "view_cursors" {
		return 400 // the first cursors have not moved yet
	}
	return 40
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
	p, reads, applied := c.accessRule(r.Kind), &c.reads, c.applied.honestOnly[r.Host]
	var args model.RequestArgs
	switch {
	case applied == nil:
		p.Skip(skipUnknownOps)
		return
	case reads.keptByKind[r.Kind] >= maxAccesses(r.Kind):
		p.Skip(skipSampled)
		return
	case c.CBOR.Unmarshal(r.Body, &args) != nil || len(args.Element) != len(decode.ElementID{}):
		p.Skip(skipUndecodable)
		return
	}
	for _, o := range reads.unindexed {
		for _, change := range c.PropertyChanges(o) {
			if edits := reads.edits[change.PropertyRef]; len(edits) == 0 || edits[len(edits)-1] != o {
				reads.edits[change.PropertyRef] = append(edits, o)
			}
		}
	}
	reads.unindexed = reads.unindexed[:0]
	x := propertyAccess{Request: r, PropertyRef: args.Property(), body: bytes.Clone(body), write: write, at: at}
	creator := apps.CreatorOf(args.Element)
	if o := c.Ops[creator]; o != nil {
		x.edits = append(x.edits, o)
	}
	for _, o := range reads.edits[x.PropertyRef] {
		if applied.Has(o.Number) && o.ID != creator {
			x.edits = append(x.edits, o)
		}
	}
	if len(x.edits) > maxEditsPerAccess {
		p.Skip("too many edits")
		return
	}
	reads.keptByKind[r.Kind]++
	reads.kept = append(reads.kept, x)
}

// checkPropertyAccesses checks the accesses that were kept.
func (c *Checker) checkPropertyAccesses() {
	for i := range c.reads.kept {
		x := &c.reads.kept[i]
		s := c.SpaceByID[x.Space]
		if s == nil || len(s.ForkedSeqs) > 0 || s.Quota > 0 || s.RevokedBefore(x.at) {
			c.accessRule(x.Kind).Skip(skipMaybeVoid)
			continue
		}
		if x.write != nil && len(x.write.Header.Deps) == model.MaxDeps {
			// The host had more heads than it could name, so the write may be ordered before an edit that it relies on.
			c.accessRule(x.Kind).Skip(skipParentLimit)
			continue
		}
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
	schema := truth.SchemaIn(c.Truth.Host(x.Host), x.Life)
	state, err := spec.State(toSpecs(edits), func(kind string) bool {
		n := c.Vocabulary.SchemaOf(kind)
		return n != 0 && n <= schema
	})
	var elements []stateElement[cbor.RawMessage]
	if err != nil || c.WideCBOR.Unmarshal(state, &elements) != nil {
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
	p.Check()
	shape := c.describe(x.Kind).Reads
	valueType, field, empty := shape.ValueType, shape.Field, shape.Empty
	var reply map[string]cbor.RawMessage
	if c.WideCBOR.Unmarshal(x.body, &reply) != nil {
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
		if c.WideCBOR.Unmarshal(want, &rich) == nil && len(rich) == 2 {
			text, marks = rich[0], rich[1]
		}
		if want = text; x.Kind == "view_blocks" {
			want = c.specBlocks(text, marks)
		} else if !bytes.Equal(reply["marks"], marks) {
			p.Fail(withValues(apps.OnRequest(x.at, x.Request), marks, reply["marks"]),
				"host %d answered request %d (%s) with marks that differ from its state", x.Host, x.ID, x.Kind)
			return
		}
	}
	if bytes.Equal(reply[field], []byte{model.CBORNull}) && len(want) == 1 {
		return // null stands for an empty value
	}
	if !bytes.Equal(reply[field], want) {
		p.Fail(withValues(apps.OnRequest(x.at, x.Request), want, reply[field]),
			"host %d answered request %d (%s) with a value that differs from its state", x.Host, x.ID, x.Kind)
	}
}

// withValues adds the expected and the observed CBOR value to a violation.
func withValues(v report.Violation, want, got []byte) report.Violation {
	return v.Want("%s", model.DiagnoseCBOR(want)).Got("%s", model.DiagnoseCBOR(got))
}

// specBlocks splits a marked text into blocks, by the specs.
func (c *Checker) specBlocks(text, marks cbor.RawMessage) cbor.RawMessage {
	var plain string
	var ranges []spec.Range
	if c.WideCBOR.Unmarshal(text, &plain) != nil || marks != nil && c.WideCBOR.Unmarshal(marks, &ranges) != nil {
		panic("checkers: the specs' text is unreadable")
	}
	return decode.Encode(spec.Blocks(plain, ranges))
}

func toSpecs(ops []*model.Operation) []spec.Op {
	list := make([]spec.Op, len(ops))
	for i, o := range ops {
		list[i] = o.ToSpec()
	}
	return list
}
