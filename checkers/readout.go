package checkers

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// readouts holds what people are shown of one property to what their host had taken in until then (NODE-3): a view is a pure
// function of the graph that a node knows. Of a host that took in what no honest host wrote, it is not certain
// what that is.
type readouts struct {
	held   map[sim.HostID]*bitset // operations, by number; nil for a host of which it is not certain
	edits  map[property][]*operation
	fresh  []*operation // authored, and not among the edits yet
	all    []readout
	kept   map[string]int // of each kind of request
	judged int
}

// readout is one answer, with the edits of its property that the host had; or what it signed to mark a text or to put an item
// into a list, with the edits before it.
type readout struct {
	*request
	property
	edits []*operation
	body  []byte
	by    *operation
	shown time.Duration
}

// mostEdits is how many edits a property may have to be folded for one answer.
const mostEdits = 64

// mostReadouts is how many answers to a kind of request are folded in a run.
func mostReadouts(do string) int {
	if do == "view_cursors" {
		return 400 // the first ones have not moved yet
	}
	return 40
}

// takes notes an operation that a host takes in.
func (r *readouts) takes(h sim.HostID, o *operation) {
	held, known := r.held[h]
	if !known {
		held = new(bitset)
		r.held[h] = held
	}
	if held == nil {
		return
	}
	if o == nil || !o.honest && o.kind != "space.create" {
		r.held[h] = nil
		return
	}
	held.add(o.number)
}

// viewed is what a kind of request shows: its value type, the field of the answer, and the answer where there is none.
func viewed(do string) (kind, field string, none byte) {
	switch do {
	case "view_text":
		return "text", "text", 0x60
	case "view_blocks":
		return "text", "blocks", 0x60
	case "view_set":
		return "set", "values", 0x80
	case "view_values":
		return "values", "values", 0x80
	case "view_map":
		return "map", "entries", 0xa0
	case "view_tree":
		return "tree", "branches", 0x80
	case "view_list":
		return "list", "values", 0x80
	}
	return "", "", 0
}

// readsOut keeps an answer, or an edit, to be judged when it is known what has effect.
func (c *convergence) readsOut(q *request, body []byte, by *operation, at time.Duration) {
	r := &c.readouts
	var w wish
	held := r.held[q.host]
	if held == nil || r.kept[q.do] >= mostReadouts(q.do) || c.cbor.Unmarshal(q.body, &w) != nil || len(w.Element) != len(element{}) {
		return
	}
	for _, o := range r.fresh {
		for _, x := range c.changes(o) {
			if n := len(r.edits[x.property]); n == 0 || r.edits[x.property][n-1] != o {
				r.edits[x.property] = append(r.edits[x.property], o)
			}
		}
	}
	r.fresh = r.fresh[:0]
	x := readout{request: q, property: property{element(w.Element), w.Prop}, body: bytes.Clone(body), by: by, shown: at}
	if made := c.ops[key(x.element[:32])]; made != nil {
		x.edits = append(x.edits, made)
	}
	for _, o := range r.edits[x.property] {
		if held.has(o.number) && o.id != key(x.element[:32]) {
			x.edits = append(x.edits, o)
		}
	}
	if len(x.edits) <= mostEdits {
		r.kept[q.do]++
		r.all = append(r.all, x)
	}
}

// readOut judges the answers and edits that were kept.
func (c *convergence) readOut() {
	for i := range c.readouts.all {
		x := &c.readouts.all[i]
		s := c.byID[x.space]
		if s == nil || len(s.forked) > 0 || s.quota > 0 || s.revokedBefore(x.shown) {
			continue // something may be void
		}
		if x.by != nil && len(x.by.head.Deps) == maxDeps {
			continue // it knew of more heads than it could name, and may come before what it stands on
		}
		c.readouts.judged++
		switch {
		case x.by == nil:
			if why := c.misshown(x); why != "" {
				c.fail(x.shown, x.event, "host %d answers request %d (%s) by another state than it has: %s", x.host, x.id, x.do, why)
			}
		case x.do == "mark_text":
			if got, want, ok := c.marked(x); ok && !bytes.Equal(got, want) {
				c.fail(x.shown, x.event, "host %d marks %s, and is asked by request %d (%s) to mark %s", x.host, diagnosed(got), x.id, x.do, diagnosed(want))
			}
		default:
			if why := c.displaced(x); why != "" {
				c.fail(x.shown, x.event, "host %d does something else than request %d (%s) asks for: %s", x.host, x.id, x.do, why)
			}
		}
	}
}

// valueOf is a value of the property after some operations, by the specs; nil where there is none.
func (c *convergence) valueOf(x *readout, kind string, edits []*operation) cbor.RawMessage {
	ops := toSpecs(edits)
	schema := c.truth.host(x.host).schemaIn(x.life)
	state, err := spec.State(ops, func(kind string) bool { n := schemaOf(kind); return n != 0 && n <= schema })
	if err != nil {
		return nil
	}
	var elements []struct {
		_        struct{} `cbor:",toarray"`
		ID       []byte
		Type     string
		From, To []byte
		Deleted  bool
		Props    map[string]map[string]cbor.RawMessage
		Meta     map[string]cbor.RawMessage
	}
	if c.wide.Unmarshal(state, &elements) != nil {
		return nil
	}
	for _, e := range elements {
		if bytes.Equal(e.ID, x.element[:]) {
			return e.Props[x.prop][kind]
		}
	}
	return nil
}

func (c *convergence) misshown(x *readout) string {
	if x.do == "view_cursors" {
		return c.strayed(x)
	}
	kind, field, none := viewed(x.do)
	var shown map[string]cbor.RawMessage
	if c.wide.Unmarshal(x.body, &shown) != nil {
		return "it is laid out otherwise"
	}
	want := c.valueOf(x, kind, x.edits)
	if want == nil {
		want = cbor.RawMessage{none}
	}
	if kind == "text" {
		text, marks := want, cbor.RawMessage(nil)
		var rich []cbor.RawMessage
		if c.wide.Unmarshal(want, &rich) == nil && len(rich) == 2 {
			text, marks = rich[0], rich[1]
		}
		if want = text; x.do == "view_blocks" {
			want = c.cut(text, marks)
		} else if !bytes.Equal(shown["marks"], marks) {
			return fmt.Sprintf("marks %s, and not %s", diagnosed(shown["marks"]), diagnosed(marks))
		}
	}
	if bytes.Equal(shown[field], []byte{null}) && len(want) == 1 {
		return "" // there is nothing
	}
	if !bytes.Equal(shown[field], want) {
		return fmt.Sprintf("%s, and not %s", diagnosed(shown[field]), diagnosed(want))
	}
	return ""
}

// cut gives the blocks of a text by the specs.
func (c *convergence) cut(text, marks cbor.RawMessage) cbor.RawMessage {
	var words string
	var ranges []spec.Range
	if c.wide.Unmarshal(text, &words) != nil || marks != nil && c.wide.Unmarshal(marks, &ranges) != nil {
		panic("checkers: the specs' text is unreadable")
	}
	return encode(spec.Blocks(words, ranges))
}

// marked gives what a mark does to a text that has no other, and what it was to do.
func (c *convergence) marked(x *readout) (got, want cbor.RawMessage, ok bool) {
	var w wish
	var asked map[string]cbor.RawMessage
	var rich []cbor.RawMessage
	if c.cbor.Unmarshal(x.body, &w) != nil || c.cbor.Unmarshal(x.body, &asked) != nil || bytes.Equal(asked["value"], []byte{null}) {
		return nil, nil, false
	}
	text := slices.DeleteFunc(slices.Clone(x.edits), func(o *operation) bool {
		return slices.ContainsFunc(c.changes(o), func(x change) bool { return x.code == markText })
	})
	if c.wide.Unmarshal(c.valueOf(x, "text", append(text, x.by)), &rich) != nil || len(rich) != 2 {
		return cbor.RawMessage{null}, encode(w.At), true
	}
	return rich[1], encode([]any{[]any{w.At, w.At + w.Length, w.Key, asked["value"]}}), true
}

// displaced says how an item that was put into a list does not stand right behind the one that the request names, or at the front.
func (c *convergence) displaced(x *readout) string {
	var w wish
	if c.cbor.Unmarshal(x.body, &w) != nil {
		return ""
	}
	id := elementOf(x.by, 0)
	if x.do == "list_move" {
		id = element(w.Item)
	}
	if bytes.Equal(w.Behind, id[:]) {
		return "" // behind itself: that is anywhere
	}
	items, err := spec.Items(toSpecs(append(x.edits, x.by)), x.element, x.prop)
	if err != nil {
		return ""
	}
	at := slices.Index(items, [33]byte(id))
	switch {
	case at < 0:
		return fmt.Sprintf("item %.6x is nowhere", id)
	case at == 0 && w.Behind == nil, at > 0 && bytes.Equal(items[at-1][:], w.Behind):
		return ""
	case at == 0:
		return fmt.Sprintf("item %.6x is at the front, and not behind %.6x", id, w.Behind)
	}
	return fmt.Sprintf("item %.6x is behind %.6x", id, items[at-1])
}

func toSpecs(ops []*operation) []spec.Op {
	list := make([]spec.Op, len(ops))
	for i, o := range ops {
		list[i] = o.toSpec()
	}
	return list
}

// shows tells whether a kind of request shows one property.
func shows(do string) bool {
	kind, _, _ := viewed(do)
	return kind != "" || do == "view_cursors"
}
