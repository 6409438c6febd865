package graphapi

import (
	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// View computes the reply to a read-only request.
type View func(*call) (any, error)

// Eval decodes a request and evaluates it on a graph.
func (v View) Eval(r module.Request, g *graph.Graph) (any, error) {
	c, err := newCall(r, g, nil)
	if err != nil {
		return nil, err
	}
	return v(c)
}

// Serve evaluates a request on the node's replica of its space, and replies.
func (v View) Serve(h module.Host, r module.Request) error {
	h.Pending(r.Log) // every graph request decrypts the pending operations; the cost of that enters the digest
	view, err := v.Eval(r, h.Graph(r.Log))
	if err != nil {
		return err
	}
	h.Show(r.ID, view)
	return nil
}

// ListType returns a view that lists the live elements of one type.
func ListType(elementType string) View {
	return func(c *call) (any, error) { return liveElements(c.graph, elementType), nil }
}

func find(c *call) (any, error) { return liveElements(c.graph, c.Type), nil }

func liveElements(g *graph.Graph, elementType string) any {
	ids := [][]byte{}
	for _, e := range g.ByType(elementType) {
		if g.Live(e) {
			ids = append(ids, e[:])
		}
	}
	return map[string]any{"elements": ids}
}

func query(c *call) (any, error) { return Query(c.graph, c.Query) }

// Query evaluates a query in the language that graph.Query describes. The result has the key "elements" or "total".
func Query(g *graph.Graph, text string) (map[string]any, error) {
	q, err := graph.ParseQuery(text)
	if err != nil {
		return nil, err
	}
	r := g.Ask(q)
	if r.IsTotal {
		return map[string]any{"total": r.Total}, nil
	}
	ids := make([][]byte, len(r.Elements))
	for i := range r.Elements {
		ids[i] = r.Elements[i][:]
	}
	return map[string]any{"elements": ids}, nil
}

// elementView makes a view of a function that reads one live element.
func elementView(read func(*call, op.Element) (any, error)) View {
	return func(c *call) (any, error) {
		e, err := c.target()
		if err != nil {
			return nil, err
		}
		return read(c, e)
	}
}

func viewText(c *call, e op.Element) (any, error) {
	text, _ := c.graph.Text(e, c.Prop)
	view := map[string]any{"text": text}
	var marks cbor.RawMessage
	if ranges := c.graph.Marks(e, c.Prop); len(ranges) > 0 {
		marks = encodeMarks(ranges)
		view["marks"] = marks
	}
	const framing = 32
	reply := make([]byte, 0, framing+len(text)+len(marks))
	return cbor.RawMessage(new(codec.ViewEncoder).Append(reply, view)), nil
}

func viewBlocks(c *call, e op.Element) (any, error) {
	text, _ := c.graph.Text(e, c.Prop)
	all, err := crdt.Blocks(text, c.graph.Marks(e, c.Prop))
	if err != nil {
		return nil, c.request.Wrap(err)
	}
	blocks := [][]any{}
	for _, b := range all {
		blocks = append(blocks, []any{b.At, b.Depth, b.Kind, b.Text, encodeMarks(b.Marks)})
	}
	return map[string]any{"blocks": blocks}, nil
}

func encodeMarks(marks []crdt.Marked) cbor.RawMessage {
	const usualSize = 24
	return crdt.AppendMarks(make([]byte, 0, 1+usualSize*len(marks)), marks)
}

func viewSet(c *call, e op.Element) (any, error) {
	return map[string]any{"values": c.graph.Set(e, c.Prop)}, nil
}

func viewValues(c *call, e op.Element) (any, error) {
	return map[string]any{"values": c.graph.Values(e, c.Prop)}, nil
}

func viewMap(c *call, e op.Element) (any, error) {
	entries := map[string]cbor.RawMessage{}
	for _, x := range c.graph.Map(e, c.Prop) {
		entries[x.Key] = x.Value
	}
	return map[string]any{"entries": entries}, nil
}

func viewTree(c *call, e op.Element) (any, error) {
	branches := [][]any{}
	for _, b := range c.graph.Tree(e, c.Prop) {
		branches = append(branches, []any{b.Element[:], b.Parent[:], b.Value})
	}
	return map[string]any{"branches": branches}, nil
}

func viewList(c *call, e op.Element) (any, error) {
	ids, values := [][]byte{}, []cbor.RawMessage{}
	for _, x := range c.graph.List(e, c.Prop) {
		ids, values = append(ids, x.ID[:]), append(values, x.Value)
	}
	return map[string]any{"items": ids, "values": values}, nil
}
