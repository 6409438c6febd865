package convergence

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// readouts holds what people are shown of one property to what their host had taken in until then (NODE-3): a view is a pure
// function of the graph that a node knows. Of a host that took in what no honest host wrote, it is not certain
// what that is.
type readouts struct {
	held   map[sim.HostID]*container.Bitset // operations, by number; nil for a host of which it is not certain
	edits  map[model.PropertyRef][]*model.Operation
	fresh  []*model.Operation // authored, and not among the edits yet
	all    []readout
	kept   map[string]int // of each kind of request
	judged int
}

// readout is one answer, with the edits of its property that the host had; or what it signed to mark a text or to put an item
// into a list, with the edits before it.
type readout struct {
	*model.Request
	model.PropertyRef
	edits []*model.Operation
	body  []byte
	by    *model.Operation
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
func (r *readouts) takes(h sim.HostID, o *model.Operation) {
	held, known := r.held[h]
	if !known {
		held = new(container.Bitset)
		r.held[h] = held
	}
	if held == nil {
		return
	}
	if o == nil || !o.Honest && o.Kind != "space.create" {
		r.held[h] = nil
		return
	}
	held.Add(o.Number)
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
func (c *Checker) readsOut(q *model.Request, body []byte, by *model.Operation, at time.Duration) {
	r := &c.readouts
	var w model.RequestArgs
	held := r.held[q.Host]
	if held == nil || r.kept[q.Kind] >= mostReadouts(q.Kind) || c.CBOR.Unmarshal(q.Body, &w) != nil || len(w.Element) != len(decode.ElementID{}) {
		return
	}
	for _, o := range r.fresh {
		for _, x := range c.PropertyChanges(o) {
			if n := len(r.edits[x.PropertyRef]); n == 0 || r.edits[x.PropertyRef][n-1] != o {
				r.edits[x.PropertyRef] = append(r.edits[x.PropertyRef], o)
			}
		}
	}
	r.fresh = r.fresh[:0]
	x := readout{Request: q, PropertyRef: model.PropertyRef{Element: decode.ElementID(w.Element), Prop: w.Prop}, body: bytes.Clone(body), by: by, shown: at}
	if made := c.Ops[decode.Key(x.Element[:32])]; made != nil {
		x.edits = append(x.edits, made)
	}
	for _, o := range r.edits[x.PropertyRef] {
		if held.Has(o.Number) && o.ID != decode.Key(x.Element[:32]) {
			x.edits = append(x.edits, o)
		}
	}
	if len(x.edits) <= mostEdits {
		r.kept[q.Kind]++
		r.all = append(r.all, x)
	}
}

// readOut judges the answers and edits that were kept.
func (c *Checker) readOut() {
	for i := range c.readouts.all {
		x := &c.readouts.all[i]
		s := c.SpaceByID[x.Space]
		if s == nil || len(s.ForkedSeqs) > 0 || s.Quota > 0 || s.RevokedBefore(x.shown) {
			continue // something may be void
		}
		if x.by != nil && len(x.by.Header.Deps) == model.MaxDeps {
			continue // it knew of more heads than it could name, and may come before what it stands on
		}
		c.readouts.judged++
		switch {
		case x.by == nil:
			if why := c.misshown(x); why != "" {
				c.Fail(x.shown, x.Event, "host %d answers request %d (%s) by another state than it has: %s", x.Host, x.ID, x.Kind, why)
			}
		case x.Kind == "mark_text":
			if got, want, ok := c.marked(x); ok && !bytes.Equal(got, want) {
				c.Fail(x.shown, x.Event, "host %d marks %s, and is asked by request %d (%s) to mark %s", x.Host, model.DiagnoseCBOR(got), x.ID, x.Kind, model.DiagnoseCBOR(want))
			}
		default:
			if why := c.displaced(x); why != "" {
				c.Fail(x.shown, x.Event, "host %d does something else than request %d (%s) asks for: %s", x.Host, x.ID, x.Kind, why)
			}
		}
	}
}

// valueOf is a value of the property after some operations, by the specs; nil where there is none.
func (c *Checker) valueOf(x *readout, kind string, edits []*model.Operation) cbor.RawMessage {
	ops := toSpecs(edits)
	schema := truth.SchemaIn(c.Truth.Host(x.Host), x.Life)
	state, err := spec.State(ops, func(kind string) bool { n := model.SchemaOf(kind); return n != 0 && n <= schema })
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
	if c.WideCBOR.Unmarshal(state, &elements) != nil {
		return nil
	}
	for _, e := range elements {
		if bytes.Equal(e.ID, x.Element[:]) {
			return e.Props[x.Prop][kind]
		}
	}
	return nil
}

func (c *Checker) misshown(x *readout) string {
	if x.Kind == "view_cursors" {
		return c.strayed(x)
	}
	kind, field, none := viewed(x.Kind)
	var shown map[string]cbor.RawMessage
	if c.WideCBOR.Unmarshal(x.body, &shown) != nil {
		return "it is laid out otherwise"
	}
	want := c.valueOf(x, kind, x.edits)
	if want == nil {
		want = cbor.RawMessage{none}
	}
	if kind == "text" {
		text, marks := want, cbor.RawMessage(nil)
		var rich []cbor.RawMessage
		if c.WideCBOR.Unmarshal(want, &rich) == nil && len(rich) == 2 {
			text, marks = rich[0], rich[1]
		}
		if want = text; x.Kind == "view_blocks" {
			want = c.cut(text, marks)
		} else if !bytes.Equal(shown["marks"], marks) {
			return fmt.Sprintf("marks %s, and not %s", model.DiagnoseCBOR(shown["marks"]), model.DiagnoseCBOR(marks))
		}
	}
	if bytes.Equal(shown[field], []byte{model.CBORNull}) && len(want) == 1 {
		return "" // there is nothing
	}
	if !bytes.Equal(shown[field], want) {
		return fmt.Sprintf("%s, and not %s", model.DiagnoseCBOR(shown[field]), model.DiagnoseCBOR(want))
	}
	return ""
}

// cut gives the blocks of a text by the specs.
func (c *Checker) cut(text, marks cbor.RawMessage) cbor.RawMessage {
	var words string
	var ranges []spec.Range
	if c.WideCBOR.Unmarshal(text, &words) != nil || marks != nil && c.WideCBOR.Unmarshal(marks, &ranges) != nil {
		panic("checkers: the specs' text is unreadable")
	}
	return decode.Encode(spec.Blocks(words, ranges))
}

// marked gives what a mark does to a text that has no other, and what it was to do.
func (c *Checker) marked(x *readout) (got, want cbor.RawMessage, ok bool) {
	var w model.RequestArgs
	var asked map[string]cbor.RawMessage
	var rich []cbor.RawMessage
	if c.CBOR.Unmarshal(x.body, &w) != nil || c.CBOR.Unmarshal(x.body, &asked) != nil || bytes.Equal(asked["value"], []byte{model.CBORNull}) {
		return nil, nil, false
	}
	text := slices.DeleteFunc(slices.Clone(x.edits), func(o *model.Operation) bool {
		return slices.ContainsFunc(c.PropertyChanges(o), func(x model.PropertyChange) bool { return x.Code == model.MarkText })
	})
	if c.WideCBOR.Unmarshal(c.valueOf(x, "text", append(text, x.by)), &rich) != nil || len(rich) != 2 {
		return cbor.RawMessage{model.CBORNull}, decode.Encode(w.At), true
	}
	return rich[1], decode.Encode([]any{[]any{w.At, w.At + w.Length, w.Key, asked["value"]}}), true
}

// displaced says how an item that was put into a list does not stand right behind the one that the request names, or at the front.
func (c *Checker) displaced(x *readout) string {
	var w model.RequestArgs
	if c.CBOR.Unmarshal(x.body, &w) != nil {
		return ""
	}
	id := model.ElementOf(x.by, 0)
	if x.Kind == "list_move" {
		id = decode.ElementID(w.Item)
	}
	if bytes.Equal(w.Behind, id[:]) {
		return "" // behind itself: that is anywhere
	}
	items, err := spec.Items(toSpecs(append(x.edits, x.by)), x.Element, x.Prop)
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

func toSpecs(ops []*model.Operation) []spec.Op {
	list := make([]spec.Op, len(ops))
	for i, o := range ops {
		list[i] = o.ToSpec()
	}
	return list
}

// shows tells whether a kind of request shows one property.
func shows(do string) bool {
	kind, _, _ := viewed(do)
	return kind != "" || do == "view_cursors"
}
