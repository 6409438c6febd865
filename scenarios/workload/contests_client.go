package workload

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	contestedType     = "contested"
	contestedElements = 3       // the first holds the values, and the others are in its tree
	contestSetup      = "setup" // in place of a value: the script creates the elements, and then the first state of each value

	contestedWrites = "writes to contested values" // a count of the ledger
)

// contestedValue is a property of one CRDT.
type contestedValue struct {
	name    string
	initial int // how many of the writes make its first state
	// writes returns requests that conflict with those of others.
	writes func(x contestState) []rawRequest
}

// contestState is what a client knows when it writes.
type contestState struct {
	Elements [][]byte `cbor:"elements"`
	Items    [][]byte `cbor:"items"` // of the list

	own  string // a value that no other host writes
	rand *rand.Rand
}

const contestedList = "list"

func contestedValues() []contestedValue {
	type fields = appuser.Fields
	return []contestedValue{
		{"register", 1, func(x contestState) []rawRequest { return []rawRequest{{"graph_set", fields{"value": x.own}}} }},
		{"values", 1, func(x contestState) []rawRequest { return []rawRequest{{"graph_assign", fields{"value": x.own}}} }},
		{"counter", 1, func(x contestState) []rawRequest {
			return []rawRequest{{"graph_count", fields{"delta": oneOf(x.rand, -7, 1, 100)}}}
		}},
		{"set", 1, func(contestState) []rawRequest {
			return []rawRequest{{"graph_add", fields{"value": "shared"}}, {"graph_remove", fields{"value": "shared"}}}
		}},
		{"map", 1, func(x contestState) []rawRequest {
			put := rawRequest{"map_put", fields{"key": "shared", "value": x.own}}
			return []rawRequest{put, put, {"map_remove", fields{"key": "shared"}}}
		}},
		{"text", 1, func(x contestState) []rawRequest {
			return []rawRequest{
				{"edit_text", fields{"patches": [][]any{{0, 0, x.own}}}},
				{"edit_text", fields{"patches": [][]any{{1, 2, x.own}}}},
				{"mark_text", fields{"at": 0, "length": 4, "key": "colour", "value": x.own}},
			}
		}},
		{"tree", 2, func(x contestState) []rawRequest {
			root, a, b := x.Elements[0], x.Elements[1], x.Elements[2]
			return []rawRequest{
				{"tree_move", fields{"child": a, "parent": root, "value": x.own}},
				{"tree_move", fields{"child": b, "parent": root, "value": x.own}},
				{"tree_move", fields{"child": a, "parent": b, "value": x.own}},
				{"tree_move", fields{"child": b, "parent": a, "value": x.own}},
				{"tree_remove", fields{"child": a}},
			}
		}},
		{contestedList, 1, func(x contestState) []rawRequest {
			if len(x.Items) == 0 {
				return []rawRequest{{"list_insert", fields{"value": x.own}}}
			}
			item := x.Items[len(x.Items)-1]
			set := rawRequest{"list_set", fields{"item": item, "value": x.own}}
			return []rawRequest{
				{"list_insert", fields{"behind": item, "value": x.own}},
				set, set, {"list_move", fields{"item": item}}, {"list_remove", fields{"item": item}},
			}
		}},
	}
}

// contestClient writes to one value, or sets up all of them.
type contestClient struct {
	user
	value *contestedValue // nil for the setup
	state contestState
}

func newContestClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	c := &contestClient{user: u}
	for _, value := range contestedValues() {
		if value.name == a.text("value") {
			c.value = &value
		}
	}
	if c.value == nil && a.text("value") != contestSetup {
		return nil, fmt.Errorf("value: %q is neither a CRDT, such as register, nor %s", a.text("value"), contestSetup)
	}
	return c, err
}

func (c *contestClient) Wake(_ step.Now, h *sim.Hands) {
	if c.wake(h) > 0 {
		c.ask(h, "find", appuser.Fields{"type": contestedType})
	}
}

func (c *contestClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	do := c.answered(r)
	isWrite := do != "find" && do != "view_list"
	if isWrite {
		if c.value != nil && r.Status == step.Accepted {
			h.Count(contestedWrites, 1)
		}
		return
	}
	if r.Status != step.Shown || cbor.Unmarshal(r.Body, &c.state) != nil {
		return
	}
	slices.SortFunc(c.state.Elements, slices.Compare)
	c.state.own = fmt.Sprintf("host %d at %v", h.Host(), h.Time())
	c.state.rand = h.Rand()
	switch {
	case c.value == nil:
		c.setUp(h)
	case len(c.state.Elements) < contestedElements: // a fault has kept them from this host
	case c.value.name == contestedList && do == "find":
		c.send(h, *c.value, rawRequest{"view_list", appuser.Fields{}})
	default:
		c.send(h, *c.value, oneOf(h.Rand(), c.value.writes(c.state)...))
	}
}

func (c *contestClient) setUp(h *sim.Hands) {
	missing := contestedElements - len(c.state.Elements)
	for range missing {
		c.ask(h, "graph_create", appuser.Fields{"type": contestedType})
	}
	if missing > 0 {
		return
	}
	for _, value := range contestedValues() {
		for _, x := range value.writes(c.state)[:value.initial] {
			c.send(h, value, x)
		}
	}
}

func (c *contestClient) send(h *sim.Hands, value contestedValue, x rawRequest) {
	x.fields["element"] = c.state.Elements[0]
	x.fields["prop"] = value.name
	c.ask(h, x.do, x.fields)
}
