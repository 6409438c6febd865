package convergence

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// checkMark checks that a new mark, applied to the text without its other marks, covers the requested range.
func (c *Checker) checkMark(x *propertyAccess) {
	p := c.props.markIntent
	var args model.RequestArgs
	var fields map[string]cbor.RawMessage
	if c.History.CBOR.Unmarshal(x.body, &args) != nil || c.History.CBOR.Unmarshal(x.body, &fields) != nil {
		p.Skip(skipUndecodable)
		return
	}
	if bytes.Equal(fields["value"], []byte{model.CBORNull}) {
		p.Skip("mark removed")
		return
	}
	p.Check()
	unmarked := slices.DeleteFunc(slices.Clone(x.edits), func(o *model.Operation) bool {
		return slices.ContainsFunc(c.History.PropertyChanges(o), func(m model.PropertyChange) bool { return m.Code == model.MarkText })
	})
	want := decode.Encode([]any{[]any{args.At, args.At + args.Length, args.Key, fields["value"]}})
	got := cbor.RawMessage{model.CBORNull}
	var rich []cbor.RawMessage // the text and its marks
	if c.History.WideCBOR.Unmarshal(c.specValue(x, "text", append(unmarked, x.write)), &rich) == nil && len(rich) == 2 {
		got = rich[1]
	}
	if !bytes.Equal(got, want) {
		p.Fail(apps.WithDifference(apps.OnRequest(x.at, x.Request), want, got),
			"host %d signed a mark that differs from request %d (%s)", x.Host, x.ID, x.Kind)
	}
}

// checkListPosition checks that an inserted or moved item directly follows the one that the request names, or is first
// if the request names none.
func (c *Checker) checkListPosition(x *propertyAccess) {
	p := c.props.listIntent
	var args model.RequestArgs
	if c.History.CBOR.Unmarshal(x.body, &args) != nil {
		p.Skip(skipUndecodable)
		return
	}
	id := model.ElementOf(x.write, 0)
	if x.Kind == "list_move" {
		id = decode.ElementID(args.Item)
	}
	if bytes.Equal(args.Behind, id[:]) {
		p.Check() // moved after itself: any position is right
		return
	}
	items, err := spec.Items(x.toSpecs(append(x.edits, x.write)), x.Element, x.Prop)
	if err != nil {
		p.Skip(skipUndecodable)
		return
	}
	p.Check()
	want, got := "at the front", "at the front"
	switch at := slices.Index(items, [33]byte(id)); {
	case at == 0 && args.Behind == nil, at > 0 && bytes.Equal(items[at-1][:], args.Behind):
		return
	case at < 0:
		got = "not in the list"
	case at > 0:
		got = fmt.Sprintf("after %.6x", items[at-1])
	}
	if args.Behind != nil {
		want = fmt.Sprintf("after %.6x", args.Behind)
	}
	p.Fail(apps.OnRequest(x.at, x.Request).Ops(apps.CreatorOf(id[:])).Want("%s", want).Got("%s", got),
		"host %d misplaced item %.6x for request %d (%s)", x.Host, id, x.ID, x.Kind)
}
