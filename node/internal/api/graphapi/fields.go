package graphapi

import (
	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// graphFields holds the fields of all graph requests; each request uses some of them. The names of this type and of
// patch appear in denials, and so in digests.
type graphFields struct {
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
