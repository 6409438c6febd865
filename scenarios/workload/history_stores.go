package workload

import (
	"fmt"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// externalStore makes the requests that docs/reference/external.md defines. Every key has its object from the start.
type externalStore struct{}

func (externalStore) open(*historyClient) time.Duration { return 0 }

func (externalStore) locate(c *historyClient, key string, _ bool, found func([]clientlog.Object)) {
	found([]clientlog.Object{{Type: c.kind, Key: key}})
}

func (externalStore) request(op *clientlog.Op) []byte {
	request := struct {
		Do    clientlog.Action `cbor:"do"`
		Type  clientlog.Type   `cbor:"type"`
		Key   string           `cbor:"key"`
		Value any              `cbor:"value,omitempty"`
		At    *int             `cbor:"at,omitempty"`
	}{Do: op.Action, Type: op.Object.Type, Key: op.Object.Key}
	switch op.Action {
	case clientlog.Read:
	case clientlog.Insert:
		request.Value, request.At = string(rune(op.Value)), &op.At
	default:
		request.Value = op.Value
	}
	body, _ := cbor.Marshal(request) // it holds only strings and integers
	return body
}

func (externalStore) result(_ clientlog.Type, body []byte) (any, error) {
	var reply struct {
		Value any `cbor:"value"`
	}
	err := cbor.Unmarshal(body, &reply)
	return reply.Value, err
}

// graphStore keeps each object in a property of an element of LGOS's graph, whose type names the key.
type graphStore struct {
	user    user
	creates bool // it creates the elements at the start, so that others seldom have to
}

const (
	historyProp = "value"
	// fallbackTime is when other clients stop counting on the first one's elements. Until then they skip what they cannot find.
	fallbackTime = 5 * time.Second
)

// graphRequest has the fields of all requests that a graphStore makes.
type graphRequest struct {
	Do      string  `cbor:"do"`
	Space   []byte  `cbor:"space"`
	Seed    []byte  `cbor:"seed,omitempty"`
	Type    string  `cbor:"type,omitempty"`
	Query   string  `cbor:"query,omitempty"`
	Element []byte  `cbor:"element,omitempty"`
	Prop    string  `cbor:"prop,omitempty"`
	Value   int64   `cbor:"value,omitempty"`
	Delta   int64   `cbor:"delta,omitempty"`
	Patches [][]any `cbor:"patches,omitempty"`
}

func (s *graphStore) encode(r graphRequest) []byte {
	r.Space = s.user.space[:]
	body, _ := s.user.enc.Marshal(r) // it holds only strings and integers
	return body
}

func (s *graphStore) open(c *historyClient) time.Duration {
	c.ask(s.encode(graphRequest{Do: "sign_in", Seed: s.user.identity[:]}), func(*step.Reply) {})
	if s.creates && c.session == 1 {
		for _, key := range c.log.Keys {
			c.queue = append(c.queue, func() { c.withObject(key, true, func(clientlog.Object) {}) })
		}
	}
	return signInDelay
}

func (s *graphStore) locate(c *historyClient, key string, create bool, found func([]clientlog.Object)) {
	elementType := "history." + key
	create = create && (s.creates || c.hands.Time() >= fallbackTime)
	c.ask(s.encode(graphRequest{Do: "find", Type: elementType}), func(r *step.Reply) {
		var reply struct {
			Elements [][]byte        `cbor:"elements"`
			Code     step.DenialCode `cbor:"code"`
		}
		err := cbor.Unmarshal(r.Body, &reply)
		switch {
		case reply.Code == step.DenyDiskFormat || reply.Code == step.DenyOutdated:
			c.log.Ending = clientlog.NotRead
		case err != nil || r.Status != step.Shown:
		case len(reply.Elements) == 0 && create && c.hands.Time() < c.hands.Calm():
			c.ask(s.encode(graphRequest{Do: "graph_create", Type: elementType}), func(*step.Reply) { s.locate(c, key, false, found) })
		default:
			var objects []clientlog.Object
			for _, e := range reply.Elements {
				objects = append(objects, clientlog.Object{Type: c.kind, Key: key, Space: s.user.space, Element: string(e)})
			}
			found(objects)
		}
	})
}

func (s *graphStore) request(op *clientlog.Op) []byte {
	r := graphRequest{Element: []byte(op.Object.Element), Prop: historyProp}
	switch {
	case op.Action == clientlog.Write:
		r.Do, r.Value = "graph_set", op.Value
	case op.Action == clientlog.Add:
		r.Do, r.Value = "graph_add", op.Value
	case op.Action == clientlog.Remove:
		r.Do, r.Value = "graph_remove", op.Value
	case op.Action == clientlog.Increment:
		r.Do, r.Delta = "graph_count", op.Value
	case op.Action == clientlog.Insert:
		r.Do, r.Patches = "edit_text", [][]any{{op.At, 0, string(rune(op.Value))}}
	case op.Object.Type == clientlog.Set:
		r.Do = "view_set"
	case op.Object.Type == clientlog.Text:
		r.Do = "view_text"
	default:
		r = graphRequest{Do: "query", Query: fmt.Sprintf("#%x | sum %s", op.Object.Element, historyProp)}
	}
	return s.encode(r)
}

func (*graphStore) result(t clientlog.Type, body []byte) (any, error) {
	var reply struct {
		Values any `cbor:"values"`
		Text   any `cbor:"text"`
		Total  any `cbor:"total"`
	}
	err := cbor.Unmarshal(body, &reply)
	total, isWhole := wholeNumber(reply.Total)
	switch {
	case t == clientlog.Set:
		return reply.Values, err
	case t == clientlog.Text:
		return reply.Text, err
	case isWhole && total == 0: // the sum of no value
		return nil, err
	}
	return reply.Total, err
}
