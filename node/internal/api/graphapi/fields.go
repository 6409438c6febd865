package graphapi

import (
	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// graphFields holds the fields of all graph requests; each request uses some of them.
type graphFields struct {
	codec.Header
	Element []byte          `cbor:"element"`
	Type    string          `cbor:"type"`
	From    []byte          `cbor:"from"`
	To      []byte          `cbor:"to"`
	Child   []byte          `cbor:"child"`
	Parent  []byte          `cbor:"parent"`
	Item    []byte          `cbor:"item"`
	Behind  []byte          `cbor:"behind"`
	At      int             `cbor:"at"`
	Length  int             `cbor:"length"`
	Grows   bool            `cbor:"grows"`
	Prop    string          `cbor:"prop"`
	Key     string          `cbor:"key"`
	Value   cbor.RawMessage `cbor:"value"`
	Delta   int64           `cbor:"delta"`
	Version [][]byte        `cbor:"version"`
	Patches []patch         `cbor:"patches"`
	Query   string          `cbor:"query"`
}

// lenient returns the fields of the requests that ignore other keys. See module.Module.Lenient.
func lenient() map[string][]string {
	return map[string][]string{
		"edit_text":  {"element", "prop", "patches", "version"},
		"watch_text": {"element", "prop"},

		"graph_create": {"type"},
		"graph_relate": {"type", "from", "to"},
		"graph_move":   {"type", "from", "to"},
		"graph_delete": {"element"},
		"graph_set":    {"element", "prop", "value"},
		"graph_add":    {"element", "prop", "value"},
		"graph_remove": {"element", "prop", "value"},
		"graph_count":  {"element", "prop", "delta"},
		"graph_meta":   {"element", "key", "value"},

		"graph_assign": {"element", "prop", "value"},
		"map_put":      {"element", "prop", "key", "value"},
		"map_remove":   {"element", "prop", "key"},
		"tree_move":    {"element", "prop", "child", "parent", "value"},
		"tree_remove":  {"element", "prop", "child"},
		"list_insert":  {"element", "prop", "behind", "value"},
		"list_move":    {"element", "prop", "item", "behind"},
		"list_set":     {"element", "prop", "item", "value"},
		"list_remove":  {"element", "prop", "item"},
		"mark_text":    {"element", "prop", "key", "value", "at", "length", "grows"},

		"find":         {"type"},
		"query":        {"query"},
		"view_text":    {"element", "prop"},
		"view_blocks":  {"element", "prop"},
		"view_cursors": {"element", "prop", "positions", "cursors"},
		"view_set":     {"element", "prop"},
		"view_values":  {"element", "prop"},
		"view_map":     {"element", "prop"},
		"view_tree":    {"element", "prop"},
		"view_list":    {"element", "prop"},
	}
}

// patch replaces Delete code points at Pos with Insert.
type patch struct {
	_      struct{} `cbor:",toarray"`
	Pos    int
	Delete int
	Insert string
}

// call is a decoded request and the state that it is evaluated on.
type call struct {
	graphFields
	request module.Request
	graph   *graph.Graph
	pending []*op.Operation // see module.Reader
}

func newCall(r module.Request, g *graph.Graph, pending []*op.Operation) (*call, error) {
	c := &call{request: r, graph: g, pending: pending}
	return c, r.Decode(&c.graphFields)
}

// target returns the element that the request is about, which must be live.
func (c *call) target() (op.Element, error) {
	e, err := module.Element("element", c.Element)
	if err == nil && !c.graph.Live(e) {
		err = graph.ErrAbsent
	}
	return e, c.request.Wrap(err)
}

// DecodeTarget decodes a graph request and returns the element and the property that it names. They need not exist.
func DecodeTarget(r module.Request) (e op.Element, prop string, err error) {
	var f graphFields
	if err := r.Decode(&f); err != nil {
		return e, "", err
	}
	e, err = module.Element("element", f.Element)
	return e, f.Prop, r.Wrap(err)
}
