package convergence

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// What a host signs is held to what its person asked for (VM-1, NODE-2): all who receive an operation agree on what it says, so
// that nothing else shows that it says something else. Which marks a removal names, and the relation that a move turns, follow
// from what the host knew, and are judged elsewhere.

// field is a field of a request; own is the identity of who asks; behind is a place of the item that the request names as such,
// or none; extent is where a mark ends, by whether it grows; anything is whatever a host puts there.
type field string

type (
	own      struct{}
	behind   struct{}
	extent   struct{}
	anything struct{}
)

// mutationsOf are the mutations that a request asks for, part by part; nil where it asks for something else.
func mutationsOf(do string) [][]any {
	switch do {
	case "graph_create":
		return [][]any{{model.CreateNode, field("type")}}
	case "graph_delete":
		return [][]any{{model.DeleteElement, field("element")}}
	case "graph_set":
		return [][]any{{model.SetRegister, field("element"), field("prop"), field("value")}}
	case "graph_add":
		return [][]any{{model.AddValue, field("element"), field("prop"), field("value")}}
	case "graph_remove":
		return [][]any{{model.RemoveValue, field("element"), field("prop"), field("value"), anything{}}}
	case "graph_count":
		return [][]any{{model.AddCount, field("element"), field("prop"), field("delta")}}
	case "graph_meta":
		return [][]any{{model.SetMeta, field("element"), field("key"), field("value")}}
	case "graph_relate":
		return [][]any{{model.CreateRelation, field("type"), field("from"), field("to")}}
	case "graph_move":
		return [][]any{{model.MoveRelation, anything{}, field("from"), field("to")}}
	case "graph_assign":
		return [][]any{{model.AssignValue, field("element"), field("prop"), field("value"), anything{}}}
	case "map_put":
		return [][]any{{model.PutEntry, field("element"), field("prop"), field("key"), field("value"), anything{}}}
	case "map_remove":
		return [][]any{{model.RemoveEntry, field("element"), field("prop"), field("key"), anything{}}}
	case "tree_move":
		return [][]any{{model.MoveBranch, field("element"), field("prop"), field("child"), field("parent"), field("value")}}
	case "tree_remove":
		return [][]any{{model.RemoveBranch, field("element"), field("prop"), field("child")}}
	case "list_insert":
		return [][]any{{model.InsertItem, field("element"), field("prop"), behind{}, anything{}, field("value")}}
	case "list_move":
		return [][]any{{model.MoveItem, field("element"), field("prop"), field("item"), behind{}, anything{}}}
	case "list_set":
		return [][]any{{model.SetItem, field("element"), field("prop"), field("item"), field("value")}}
	case "mark_text":
		return [][]any{{model.MarkText, field("element"), field("prop"), field("key"), field("value"), anything{}, extent{}}}
	case "list_remove":
		return [][]any{{model.RemoveItem, field("element"), field("prop"), field("item")}}
	case "create_channel":
		return [][]any{{model.CreateNode, "Channel"}, {model.SetRegister, 0, "name", field("name")}}
	case "create_thread":
		return [][]any{{model.CreateNode, "Thread"}, {model.SetRegister, 0, "title", field("title")}, {model.CreateRelation, "in_channel", 0, field("channel")}}
	case "send_message":
		return [][]any{{model.CreateNode, "Message"}, {model.SetRegister, 0, "text", field("text")}, {model.CreateRelation, "in_channel", 0, field("channel")}}
	case "edit_message":
		return [][]any{{model.SetRegister, field("message"), "text", field("text")}, {model.SetRegister, field("message"), "edited", true}}
	case "delete_message":
		return [][]any{{model.DeleteElement, field("message")}}
	case "add_reaction":
		return [][]any{{model.AddValue, field("message"), "reactions", []any{field("emoji"), own{}}}}
	case "remove_reaction":
		return [][]any{{model.RemoveValue, field("message"), "reactions", []any{field("emoji"), own{}}, anything{}}}
	}
	return nil
}

// requestMismatch says how an operation differs from what its request asked for, or nothing.
func requestMismatch(b *model.History, r *model.Request, o *model.Operation) string {
	var asked map[string]cbor.RawMessage
	var body struct {
		Mutations [][]cbor.RawMessage     `cbor:"1,keyasint"`
		Args      map[int]cbor.RawMessage `cbor:"2,keyasint"`
	}
	if b.CBOR.Unmarshal(r.Body, &asked) != nil || b.CBOR.Unmarshal(o.RawBody, &body) != nil {
		return ""
	}
	plan := mutationsOf(r.Kind)
	if r.Kind == "send_message" {
		plan = append(plan, addressed(b, len(plan), asked)...)
	}
	if plan != nil {
		for _, want := range slices.Concat(plan...) {
			if f, ok := want.(field); ok && asked[string(f)] == nil {
				return "" // it was left to the host
			}
		}
		if len(body.Mutations) != len(plan) {
			return fmt.Sprintf("it has %d mutations", len(body.Mutations))
		}
		for i, parts := range plan {
			got := body.Mutations[i]
			if len(got) != len(parts) {
				return fmt.Sprintf("its mutation %d has %d parts", i, len(got))
			}
			for k, want := range parts {
				switch want.(type) {
				case anything:
					continue
				case extent:
					if grows := grows(b, got[k]); grows != bytes.Equal(asked["grows"], []byte{0xf5}) {
						return fmt.Sprintf("its mutation %d is a mark that grows: %t", i, grows)
					}
					continue
				case behind:
					if !placed(b, got[k], asked["behind"]) {
						return fmt.Sprintf("its mutation %d puts it behind %s, not %s", i, model.DiagnoseCBOR(got[k]), model.DiagnoseCBOR(asked["behind"]))
					}
					continue
				}
				if m := meant(want, asked, o.Author); !bytes.Equal(got[k], m) {
					return fmt.Sprintf("its mutation %d says %s, not %s", i, model.DiagnoseCBOR(got[k]), model.DiagnoseCBOR(m))
				}
			}
		}
		return ""
	}
	var args []field // by number
	switch r.Kind {
	case "consent":
		args = []field{"on", "max"}
	case "place_space":
		args = []field{"beacons", "acks"}
	case "submit_task":
		args = []field{"kernel", "input", "quorum", "workers"}
	case "edit_text":
		if asked["patches"] == nil {
			return ""
		}
		return mistyped(b, asked["patches"], body.Mutations)
	case "begin_epoch":
		args = []field{"epoch"}
	case "grant", "revoke", "delegate", "recall":
		if asked["who"] == nil {
			return ""
		}
		named := slices.Clone(r.Named)
		slices.SortFunc(named, func(x, y decode.Key) int { return bytes.Compare(x[:], y[:]) })
		if o.Rights == nil || o.Kind != "rights."+r.Kind || !slices.Equal(o.Rights.Named, slices.Compact(named)) ||
			!o.Rights.Revoke && !o.Rights.EndsGrants() && (o.Rights.Roles[named[0]] != r.Role || !o.Rights.Terms.Equal(&r.Terms)) {
			return "it names others, another role or other terms"
		}
	}
	for n, f := range args {
		if want := asked[string(f)]; want != nil && !bytes.Equal(want, body.Args[n]) {
			return fmt.Sprintf("its %s is %s, not %s", f, model.DiagnoseCBOR(body.Args[n]), model.DiagnoseCBOR(want))
		}
	}
	return ""
}

// grows tells whether a mark that ends there takes in what is written right behind it: it ends before a character, or with the text.
func grows(b *model.History, end cbor.RawMessage) bool {
	var at []cbor.RawMessage
	var n uint64
	return bytes.Equal(end, []byte{model.CBORNull}) || b.CBOR.Unmarshal(end, &at) == nil && len(at) == 2 && b.CBOR.Unmarshal(at[1], &n) == nil && n%2 == 0
}

// placed tells whether a place is one that an item of a list ever had, or none where no item is named.
func placed(b *model.History, place, item cbor.RawMessage) bool {
	if item == nil || bytes.Equal(place, item) {
		return item != nil || bytes.Equal(place, []byte{model.CBORNull})
	}
	var id []byte
	if b.CBOR.Unmarshal(place, &id) != nil || len(id) != len(decode.ElementID{}) {
		return false
	}
	by := b.Ops[decode.Key(id[:32])]
	return by != nil && slices.ContainsFunc(b.PropertyChanges(by), func(x model.PropertyChange) bool {
		return x.Index == int(id[32]) && x.Code == model.MoveItem && bytes.Equal(x.Rest[0], item)
	})
}

// addressed are the mutations that put a message into a thread and mention people, after the first so many.
func addressed(b *model.History, first int, asked map[string]cbor.RawMessage) (plan [][]any) {
	if asked["thread"] != nil {
		plan = append(plan, []any{model.CreateRelation, "in_thread", 0, field("thread")})
	}
	var who []cbor.RawMessage
	if b.CBOR.Unmarshal(asked["mentions"], &who) != nil {
		return plan
	}
	for _, w := range who {
		mention := first + len(plan)
		plan = append(plan, []any{model.CreateNode, "Mention"}, []any{model.SetRegister, mention, "who", w}, []any{model.CreateRelation, "mentions", 0, mention})
	}
	return plan
}

// meant is the encoding of what a part of a mutation should say.
func meant(want any, asked map[string]cbor.RawMessage, author decode.Key) cbor.RawMessage {
	switch want := want.(type) {
	case field:
		return asked[string(want)]
	case own:
		return decode.Encode(author[:])
	case []any:
		parts := make([]cbor.RawMessage, len(want))
		for i := range want {
			parts[i] = meant(want[i], asked, author)
		}
		return decode.Encode(parts)
	}
	return decode.Encode(want)
}

// mistyped compares what an edit of a text puts in, and how much it takes out.
func mistyped(b *model.History, patches cbor.RawMessage, mutations [][]cbor.RawMessage) string {
	var asked []model.TextPatch
	var edits [][]cbor.RawMessage
	if b.CBOR.Unmarshal(patches, &asked) != nil || len(mutations) != 1 || len(mutations[0]) != 4 || b.CBOR.Unmarshal(mutations[0][3], &edits) != nil {
		return "it is no edit of one text"
	}
	in, out := "", 0
	for i := range asked {
		in, out = in+asked[i].In, out-asked[i].Out
	}
	put := ""
	for _, e := range edits {
		var text string
		var n int
		switch {
		case len(e) == 4 && b.CBOR.Unmarshal(e[3], &text) == nil:
			put += text
		case len(e) == 3 && b.CBOR.Unmarshal(e[2], &n) == nil:
			out += n
		}
	}
	if put != in || out != 0 {
		return fmt.Sprintf("it puts in %q, not %q, and takes out %d more characters", put, in, out)
	}
	return ""
}
