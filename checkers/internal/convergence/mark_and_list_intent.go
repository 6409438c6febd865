package convergence

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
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
	unmarked := slices.DeleteFunc(slices.Clone(x.edits), func(o *model.Operation) bool {
		return slices.ContainsFunc(c.History.PropertyChanges(o), func(m model.PropertyChange) bool { return m.Code == model.MarkText })
	})
	want := decode.Encode([]any{[]any{args.At, args.At + args.Length, args.Key, fields["value"]}})
	var got cbor.RawMessage
	if bytes.Equal(fields["value"], []byte{model.CBORNull}) {
		got = removedRanges(x, append(unmarked, x.write))
	} else {
		got = c.markedRanges(x, append(unmarked, x.write))
	}
	if bytes.Equal(got, want) {
		p.Check()
		return
	}
	p.FailUnless(x.excuse, apps.WithDifference(apps.OnRequest(x.at, x.Request), want, got),
		"host %d signed a mark that differs from request %d (%s)", x.Host, x.ID, x.Kind)
}

// markedRanges returns the marks of a text after some edits, each as [from, to, name, value].
func (c *Checker) markedRanges(x *propertyAccess, edits []*model.Operation) cbor.RawMessage {
	var rich []cbor.RawMessage // the text and its marks
	if c.History.WideCBOR.Unmarshal(c.specValue(x, "text", edits), &rich) != nil || len(rich) != 2 {
		return cbor.RawMessage{model.CBORNull}
	}
	return rich[1]
}

// removedRanges is markedRanges for marks that remove others, and so leave no trace in the state.
func removedRanges(x *propertyAccess, edits []*model.Operation) cbor.RawMessage {
	chars, marks, _ := spec.Layout(x.toSpecs(edits), x.Element, x.Prop) // an error leaves no marks
	position := func(i int) int {
		return container.CountFunc(chars[:i], func(c spec.Character) bool { return !c.Hidden })
	}
	var ranges []any
	for _, m := range marks {
		ranges = append(ranges, []any{position(m.From), position(m.To), m.Name, m.Value})
	}
	return decode.Encode(ranges)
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
	want, got := "at the front", "at the front"
	switch at := slices.Index(items, [33]byte(id)); {
	case at == 0 && args.Behind == nil, at > 0 && bytes.Equal(items[at-1][:], args.Behind):
		p.Check()
		return
	case at < 0:
		got = "not in the list"
	case at > 0:
		got = fmt.Sprintf("after %.6x", items[at-1])
	}
	if args.Behind != nil {
		want = fmt.Sprintf("after %.6x", args.Behind)
	}
	p.FailUnless(x.excuse, apps.OnRequest(x.at, x.Request).Ops(apps.CreatorOf(id[:])).Want("%s", want).Got("%s", got),
		"host %d misplaced item %.6x for request %d (%s)", x.Host, id, x.ID, x.Kind)
}
