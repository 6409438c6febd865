package convergence

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// An operation must say what its client requested (VM-1, NODE-2). No other check would notice a difference, because all
// replicas agree on what an operation says. The additions that a removal cancels, and the relation that a move changes,
// depend on the host's state and are checked elsewhere.

// Placeholders for the parts of an expected mutation. Any other part stands for itself.
type (
	field      string   // the value of this field of the request
	authorID   struct{} // the identity of the requesting client
	listAnchor struct{} // a position of the item that the request names as "behind", or null
	markEnd    struct{} // the end of a mark, of the kind that the request's "grows" calls for
	anything   struct{} // the host's choice
)

// expectedMutations returns the mutations that a kind of request asks for, part by part, or nil if it asks for something
// else.
func expectedMutations(kind string) [][]any {
	switch kind {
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
		return [][]any{
			{model.MoveBranch, field("element"), field("prop"), field("child"), field("parent"), field("value")},
		}
	case "tree_remove":
		return [][]any{{model.RemoveBranch, field("element"), field("prop"), field("child")}}
	case "list_insert":
		return [][]any{{model.InsertItem, field("element"), field("prop"), listAnchor{}, anything{}, field("value")}}
	case "list_move":
		return [][]any{{model.MoveItem, field("element"), field("prop"), field("item"), listAnchor{}, anything{}}}
	case "list_set":
		return [][]any{{model.SetItem, field("element"), field("prop"), field("item"), field("value")}}
	case "mark_text":
		return [][]any{
			{model.MarkText, field("element"), field("prop"), field("key"), field("value"), anything{}, markEnd{}},
		}
	case "list_remove":
		return [][]any{{model.RemoveItem, field("element"), field("prop"), field("item")}}
	case "create_channel":
		return [][]any{{model.CreateNode, "Channel"}, {model.SetRegister, 0, "name", field("name")}}
	case "create_thread":
		return [][]any{
			{model.CreateNode, "Thread"},
			{model.SetRegister, 0, "title", field("title")},
			{model.CreateRelation, "in_channel", 0, field("channel")},
		}
	case "send_message":
		return [][]any{
			{model.CreateNode, "Message"},
			{model.SetRegister, 0, "text", field("text")},
			{model.CreateRelation, "in_channel", 0, field("channel")},
		}
	case "edit_message":
		return [][]any{
			{model.SetRegister, field("message"), "text", field("text")},
			{model.SetRegister, field("message"), "edited", true},
		}
	case "delete_message":
		return [][]any{{model.DeleteElement, field("message")}}
	case "add_reaction":
		return [][]any{{model.AddValue, field("message"), "reactions", []any{field("emoji"), authorID{}}}}
	case "remove_reaction":
		return [][]any{
			{model.RemoveValue, field("message"), "reactions", []any{field("emoji"), authorID{}}, anything{}},
		}
	}
	return nil
}

// requestMismatch says how an operation differs from its request, or gives a reason to skip the comparison. Both are ""
// if they match.
func requestMismatch(h *model.History, r *model.Request, o *model.Operation) (why, skip string) {
	const skipIncomplete = "fields left to the host"
	var fields map[string]cbor.RawMessage
	var body struct {
		Mutations [][]cbor.RawMessage     `cbor:"1,keyasint"`
		Args      map[int]cbor.RawMessage `cbor:"2,keyasint"`
	}
	if h.CBOR.Unmarshal(r.Body, &fields) != nil || h.CBOR.Unmarshal(o.RawBody, &body) != nil {
		return "", skipUndecodable
	}
	expected := expectedMutations(r.Kind)
	if r.Kind == "send_message" {
		expected = append(expected, threadAndMentions(h, len(expected), fields)...)
	}
	if expected != nil {
		for _, want := range slices.Concat(expected...) {
			if f, ok := want.(field); ok && fields[string(f)] == nil {
				return "", skipIncomplete
			}
		}
		return mutationsMismatch(h, body.Mutations, expected, fields, o.Author), ""
	}
	var args []field // in the order of the operation's arguments
	switch r.Kind {
	case "consent":
		args = []field{"on", "max"}
	case "place_space":
		args = []field{"beacons", "acks"}
	case "submit_task":
		args = []field{"kernel", "input", "quorum", "workers"}
	case "edit_text":
		if fields["patches"] == nil {
			return "", skipIncomplete
		}
		return textEditMismatch(h, fields["patches"], body.Mutations), ""
	case "begin_epoch":
		args = []field{"epoch"}
	case "grant", "revoke", "delegate", "recall":
		if fields["who"] == nil {
			return "", skipIncomplete
		}
		return rightsMismatch(r, o), ""
	default:
		return "", "no expectation for the request"
	}
	for n, f := range args {
		if want := fields[string(f)]; want != nil && !bytes.Equal(want, body.Args[n]) {
			return fmt.Sprintf("its %s is %s, not %s", f, model.DiagnoseCBOR(body.Args[n]), model.DiagnoseCBOR(want)), ""
		}
	}
	return "", ""
}

// mutationsMismatch describes the first part in which mutations differ from the expected ones, or returns "".
func mutationsMismatch(h *model.History, mutations [][]cbor.RawMessage, expected [][]any,
	fields map[string]cbor.RawMessage, author decode.Key) string {
	if len(mutations) != len(expected) {
		return fmt.Sprintf("it has %d mutations, not %d", len(mutations), len(expected))
	}
	for i, parts := range expected {
		got := mutations[i]
		if len(got) != len(parts) {
			return fmt.Sprintf("its mutation %d has %d parts, not %d", i, len(got), len(parts))
		}
		for k, want := range parts {
			switch want.(type) {
			case anything:
			case markEnd:
				if grows := markGrows(h, got[k]); grows != bytes.Equal(fields["grows"], []byte{0xf5}) {
					return fmt.Sprintf("its mutation %d is a mark with grows=%t", i, grows)
				}
			case listAnchor:
				if !isPositionOf(h, got[k], fields["behind"]) {
					return fmt.Sprintf("its mutation %d puts the item after %s, not %s",
						i, model.DiagnoseCBOR(got[k]), model.DiagnoseCBOR(fields["behind"]))
				}
			default:
				if m := encodeExpected(want, fields, author); !bytes.Equal(got[k], m) {
					return fmt.Sprintf("its mutation %d says %s, not %s", i, model.DiagnoseCBOR(got[k]), model.DiagnoseCBOR(m))
				}
			}
		}
	}
	return ""
}

// rightsMismatch says whether a rights operation differs from its request, or returns "".
func rightsMismatch(r *model.Request, o *model.Operation) string {
	named := slices.Clone(r.Named)
	slices.SortFunc(named, func(x, y decode.Key) int { return bytes.Compare(x[:], y[:]) })
	if o.Rights == nil || o.Kind != "rights."+r.Kind || !slices.Equal(o.Rights.Named, slices.Compact(named)) ||
		!o.Rights.Revoke && !o.Rights.EndsGrants() && (o.Rights.Roles[named[0]] != r.Role || !o.Rights.Terms.Equal(&r.Terms)) {
		return "it names other identities, another role or other terms"
	}
	return ""
}

// markGrows reports whether a mark with this end extends over text typed right after it. Such a mark ends before a
// character or at the end of the text.
func markGrows(h *model.History, end cbor.RawMessage) bool {
	var at []cbor.RawMessage
	var n uint64
	return bytes.Equal(end, []byte{model.CBORNull}) ||
		h.CBOR.Unmarshal(end, &at) == nil && len(at) == 2 && h.CBOR.Unmarshal(at[1], &n) == nil && n%2 == 0
}

// isPositionOf reports whether a list item ever had a position. If no item is named, the position must be null.
func isPositionOf(h *model.History, place, item cbor.RawMessage) bool {
	if item == nil || bytes.Equal(place, item) {
		return item != nil || bytes.Equal(place, []byte{model.CBORNull})
	}
	var id []byte
	if h.CBOR.Unmarshal(place, &id) != nil || len(id) != len(decode.ElementID{}) {
		return false
	}
	op := h.Ops[decode.Key(id[:32])]
	return op != nil && slices.ContainsFunc(h.PropertyChanges(op), func(x model.PropertyChange) bool {
		return x.Index == int(id[32]) && x.Code == model.MoveItem && bytes.Equal(x.Rest[0], item)
	})
}

// threadAndMentions returns the mutations that put a message into a thread and mention users. first is the index of
// the first of them.
func threadAndMentions(h *model.History, first int, fields map[string]cbor.RawMessage) (expected [][]any) {
	if fields["thread"] != nil {
		expected = append(expected, []any{model.CreateRelation, "in_thread", 0, field("thread")})
	}
	var mentions []cbor.RawMessage
	if h.CBOR.Unmarshal(fields["mentions"], &mentions) != nil {
		return expected
	}
	for _, w := range mentions {
		mention := first + len(expected)
		expected = append(expected,
			[]any{model.CreateNode, "Mention"},
			[]any{model.SetRegister, mention, "who", w},
			[]any{model.CreateRelation, "mentions", 0, mention})
	}
	return expected
}

// encodeExpected encodes one part of an expected mutation, resolving its placeholders.
func encodeExpected(want any, fields map[string]cbor.RawMessage, author decode.Key) cbor.RawMessage {
	switch want := want.(type) {
	case field:
		return fields[string(want)]
	case authorID:
		return decode.Encode(author[:])
	case []any:
		parts := make([]cbor.RawMessage, len(want))
		for i := range want {
			parts[i] = encodeExpected(want[i], fields, author)
		}
		return decode.Encode(parts)
	}
	return decode.Encode(want)
}

// textEditMismatch compares what a text edit inserts, and how many characters it deletes, with the requested patches.
func textEditMismatch(h *model.History, patches cbor.RawMessage, mutations [][]cbor.RawMessage) string {
	var asked []model.TextPatch
	var edits [][]cbor.RawMessage
	if h.CBOR.Unmarshal(patches, &asked) != nil || len(mutations) != 1 || len(mutations[0]) != 4 ||
		h.CBOR.Unmarshal(mutations[0][3], &edits) != nil {
		return "it is not an edit of exactly one text"
	}
	in, out := "", 0
	for i := range asked {
		in, out = in+asked[i].In, out-asked[i].Out
	}
	inserted := ""
	for _, e := range edits {
		var text string
		var n int
		switch {
		case len(e) == 4 && h.CBOR.Unmarshal(e[3], &text) == nil:
			inserted += text
		case len(e) == 3 && h.CBOR.Unmarshal(e[2], &n) == nil:
			out += n
		}
	}
	if inserted != in || out != 0 {
		return fmt.Sprintf("it inserts %q for the requested %q, and deletes %+d characters relative to the request",
			inserted, in, out)
	}
	return ""
}
