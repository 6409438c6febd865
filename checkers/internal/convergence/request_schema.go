package convergence

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
)

// Limits on the fields of requests. They are in bytes, except for mentions and workers.
const (
	maxName     = 256
	maxText     = 4000
	maxEmoji    = 32
	maxMentions = 32
	maxKernel   = 128
	maxInput    = 32 << 10
	maxWorkers  = 64 << 10 // of a task; it also bounds the quorum
)

// requestSchema says which fields a kind of request has, regardless of any state. Other fields are ignored, or are
// an error if the schema is strict.
type requestSchema struct {
	required, optional map[string]validator
	strict             bool
}

// validator says what is wrong with the value of a field, or returns "".
type validator func(cbor.RawMessage) string

// schemaOf returns the schema of a kind of request.
func schemaOf(kind string) (s requestSchema, known bool) {
	type fields = map[string]validator
	anyText, nonEmpty := textOf(0, model.MaxOperationBytes), textOf(1, model.MaxOperationBytes)
	terms := fields{"until": intRange(0, math.MaxInt64), "epoch": intRange(0, math.MaxInt64)}
	switch kind {
	case "create_channel":
		return requestSchema{required: fields{"name": textOf(1, maxName)}, strict: true}, true
	case "create_thread":
		return requestSchema{required: fields{"channel": elementID, "title": textOf(1, maxName)}, strict: true}, true
	case "send_message":
		return requestSchema{
			required: fields{"channel": elementID, "text": textOf(1, maxText)},
			optional: fields{"thread": elementID, "mentions": keyList(0, maxMentions)},
			strict:   true,
		}, true
	case "edit_message":
		return requestSchema{required: fields{"message": elementID, "text": textOf(1, maxText)}, strict: true}, true
	case "delete_message":
		return requestSchema{required: fields{"message": elementID}, strict: true}, true
	case "add_reaction", "remove_reaction":
		return requestSchema{required: fields{"message": elementID, "emoji": textOf(1, maxEmoji)}, strict: true}, true
	case "view_chat":
		return requestSchema{
			required: fields{"channel": elementID},
			optional: fields{"subscribe": boolean, "last": intRange(0, math.MaxUint32)},
			strict:   true,
		}, true
	case "find":
		return requestSchema{optional: fields{"type": anyText}}, true
	case "query":
		return requestSchema{required: fields{"query": queryText}}, true
	case "list_channels", "export_space", "view_storage":
		return requestSchema{}, true
	case "view_quorum":
		return requestSchema{required: fields{"element": elementID}}, true
	case "view_across":
		return requestSchema{required: fields{"spaces": keyList(1, math.MaxInt), "view": nonEmpty}}, true
	case "place_space":
		return requestSchema{
			required: fields{"beacons": listOf(intRange(1, math.MaxUint32)), "acks": intRange(1, math.MaxInt32)},
		}, true
	case "import_space":
		return requestSchema{required: fields{"bundle": bytesUpTo(math.MaxInt)}}, true
	case "graph_create":
		return requestSchema{required: fields{"type": nonEmpty}}, true
	case "graph_relate", "graph_move":
		return requestSchema{required: fields{"type": nonEmpty, "from": elementID, "to": elementID}}, true
	case "graph_delete":
		return requestSchema{required: fields{"element": elementID}}, true
	case "graph_set", "graph_add", "graph_remove":
		return requestSchema{required: fields{"element": elementID, "prop": nonEmpty, "value": anyValue}}, true
	case "graph_meta":
		return requestSchema{required: fields{"element": elementID, "key": nonEmpty, "value": anyValue}}, true
	case "graph_count":
		return requestSchema{
			required: fields{"element": elementID, "prop": nonEmpty},
			optional: fields{"delta": intRange(math.MinInt64, math.MaxInt64)},
		}, true
	case "graph_assign":
		return requestSchema{required: fields{"element": elementID, "prop": nonEmpty, "value": anyValue}}, true
	case "map_put":
		return requestSchema{
			required: fields{"element": elementID, "prop": nonEmpty, "value": anyValue},
			optional: fields{"key": anyText},
		}, true
	case "map_remove":
		return requestSchema{
			required: fields{"element": elementID, "prop": nonEmpty},
			optional: fields{"key": anyText},
		}, true
	case "tree_move":
		return requestSchema{
			required: fields{"element": elementID, "prop": nonEmpty, "child": elementID, "parent": elementID, "value": anyValue},
		}, true
	case "tree_remove":
		return requestSchema{required: fields{"element": elementID, "prop": nonEmpty, "child": elementID}}, true
	case "list_insert":
		return requestSchema{
			required: fields{"element": elementID, "prop": nonEmpty, "value": anyValue},
			optional: fields{"behind": elementID},
		}, true
	case "list_move":
		return requestSchema{
			required: fields{"element": elementID, "prop": nonEmpty, "item": elementID},
			optional: fields{"behind": elementID},
		}, true
	case "list_set":
		return requestSchema{
			required: fields{"element": elementID, "prop": nonEmpty, "item": elementID, "value": anyValue},
		}, true
	case "mark_text":
		return requestSchema{
			required: fields{"element": elementID, "prop": nonEmpty, "value": markValue, "length": intRange(1, math.MaxInt64)},
			optional: fields{"key": anyText, "at": intRange(0, math.MaxInt64), "grows": boolean},
		}, true
	case "list_remove":
		return requestSchema{required: fields{"element": elementID, "prop": nonEmpty, "item": elementID}}, true
	case "view_text", "view_blocks", "view_set", "watch_text", "view_values", "view_map", "view_tree", "view_list":
		return requestSchema{required: fields{"element": elementID}, optional: fields{"prop": anyText}}, true
	case "view_cursors":
		return requestSchema{
			required: fields{"element": elementID},
			optional: fields{
				"prop":      anyText,
				"positions": listOf(intRange(0, math.MaxUint32)),
				"cursors":   listOf(bytesOf(len(cursor{}))),
			},
		}, true
	case "edit_text":
		return requestSchema{
			required: fields{"element": elementID, "patches": textPatches},
			optional: fields{"prop": anyText, "version": keyList(0, math.MaxInt)},
		}, true
	case "grant":
		return requestSchema{
			required: fields{"who": keyList(1, math.MaxInt), "role": intRange(model.RoleGuest, model.RoleAdmin)},
			optional: terms,
		}, true
	case "delegate":
		return requestSchema{
			required: fields{"who": keyList(1, model.MaxDelegates), "role": intRange(model.RoleGuest, model.RoleMember)},
			optional: terms,
		}, true
	case "begin_epoch":
		return requestSchema{required: fields{"epoch": intRange(1, math.MaxInt64)}}, true
	case "revoke", "recall":
		return requestSchema{required: fields{"who": keyList(1, math.MaxInt)}}, true
	case "consent":
		return requestSchema{
			required: fields{"on": boolean},
			optional: fields{"max": intRange(0, math.MaxInt64)},
			strict:   true,
		}, true
	case "submit_task":
		return requestSchema{
			required: fields{"kernel": textOf(1, maxKernel), "quorum": intRange(1, maxWorkers), "workers": intRange(1, maxWorkers)},
			optional: fields{"input": bytesUpTo(maxInput)},
			strict:   true,
		}, true
	}
	return requestSchema{}, false
}

// validateRequest says why a request is invalid whatever its host's state, or reports that it is well-formed. It does
// neither for a request that gives only its kind and space and leaves the rest to the host.
func validateRequest(h *model.History, r *model.Request) (why string, wellFormed bool) {
	if cbor.Wellformed(r.Body) != nil || r.Body[0]>>5 != 5 {
		return "it is not a map", false
	}
	var fields map[string]cbor.RawMessage
	if h.CBOR.Unmarshal(r.Body, &fields) != nil {
		return "", false
	}
	if r.Kind == "sign_in" {
		return bytesOf(32)(fields["seed"]), false
	}
	switch s, known := schemaOf(r.Kind); {
	case bytesOf(32)(fields["space"]) != "":
		return "it names no valid space", false
	case !slices.Contains(h.Truth.Host(r.Host).Spaces, r.Space):
		return "the host does not replicate the space", false
	case len(fields) <= 2 && (len(s.required) > 0 || !known):
		return "", false
	case !known:
		return "its kind is unknown", false
	default:
		delete(fields, "do")
		delete(fields, "space")
		why = s.check(fields)
		return why, why == ""
	}
}

// check says which field is missing, invalid or unexpected, or returns "".
func (s *requestSchema) check(fields map[string]cbor.RawMessage) string {
	for _, name := range slices.Sorted(maps.Keys(s.required)) {
		if fields[name] == nil {
			return name + " is missing"
		}
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		validate := s.required[name]
		if validate == nil {
			validate = s.optional[name]
		}
		switch {
		case validate == nil && s.strict:
			return "it has the unexpected field " + name
		case validate == nil:
		case validate(fields[name]) != "":
			return name + " " + validate(fields[name])
		}
	}
	return ""
}

// bytesOf accepts exactly n bytes.
func bytesOf(n int) validator {
	return func(raw cbor.RawMessage) string {
		var b []byte
		if cbor.Unmarshal(raw, &b) != nil || len(b) != n {
			return fmt.Sprintf("is not %d bytes", n)
		}
		return ""
	}
}

// listOf accepts a list whose items are all valid.
func listOf(validate validator) validator {
	return func(raw cbor.RawMessage) string {
		var items []cbor.RawMessage
		if cbor.Unmarshal(raw, &items) != nil {
			return "is not a list"
		}
		for _, item := range items {
			if why := validate(item); why != "" {
				return "has an item that " + why
			}
		}
		return ""
	}
}

// bytesUpTo accepts at most hi bytes.
func bytesUpTo(hi int) validator {
	return func(raw cbor.RawMessage) string {
		var b []byte
		if cbor.Unmarshal(raw, &b) != nil || len(b) > hi {
			return fmt.Sprintf("is not a string of at most %d bytes", hi)
		}
		return ""
	}
}

// elementID accepts the id of an element.
func elementID(raw cbor.RawMessage) string { return bytesOf(len(decode.ElementID{}))(raw) }

// textOf accepts a text of lo to hi bytes.
func textOf(lo, hi int) validator {
	return func(raw cbor.RawMessage) string {
		var s string
		if cbor.Unmarshal(raw, &s) != nil {
			return "is not a text"
		}
		if len(s) < lo || len(s) > hi {
			return fmt.Sprintf("has %d bytes, outside %d to %d", len(s), lo, hi)
		}
		return ""
	}
}

// keyList accepts lo to hi ids of identities or operations.
func keyList(lo, hi int) validator {
	return func(raw cbor.RawMessage) string {
		var all [][]byte
		switch {
		case cbor.Unmarshal(raw, &all) != nil ||
			slices.ContainsFunc(all, func(k []byte) bool { return len(k) != len(decode.Key{}) }):
			return "is not a list of 32-byte keys"
		case len(all) < lo || len(all) > hi:
			return fmt.Sprintf("has %d keys", len(all))
		}
		return ""
	}
}

// intRange accepts an integer from lo to hi.
func intRange(lo, hi int64) validator {
	return func(raw cbor.RawMessage) string {
		var n int64
		if cbor.Unmarshal(raw, &n) != nil || n < lo || n > hi {
			return fmt.Sprintf("is not an integer from %d to %d", lo, hi)
		}
		return ""
	}
}

func boolean(raw cbor.RawMessage) string {
	var b bool
	if cbor.Unmarshal(raw, &b) != nil {
		return "is neither true nor false"
	}
	return ""
}

// anyValue accepts whatever fits in an operation, inside the body's map, its list and the mutation.
func anyValue(raw cbor.RawMessage) string {
	if n, err := decode.CanonicalItemLen(raw, decode.MaxDepth-3); err != nil || n != len(raw) || n > model.MaxValueBytes {
		return fmt.Sprintf("is too long (%d bytes, limit %d), too deep or not canonical", len(raw), model.MaxValueBytes)
	}
	return ""
}

// markValue accepts the value of a mark.
func markValue(raw cbor.RawMessage) string {
	if len(raw) > model.MaxMarkBytes {
		return fmt.Sprintf("has %d bytes, more than %d", len(raw), model.MaxMarkBytes)
	}
	return anyValue(raw)
}

// queryText accepts a query that parses.
func queryText(raw cbor.RawMessage) string {
	var text string
	if cbor.Unmarshal(raw, &text) != nil {
		return "is not a text"
	}
	if _, wellFormed := views.ParseQuery(text); !wellFormed {
		return "does not parse"
	}
	return ""
}

// textPatches accepts patches that change something.
func textPatches(raw cbor.RawMessage) string {
	var all []model.TextPatch
	if cbor.Unmarshal(raw, &all) != nil ||
		slices.ContainsFunc(all, func(p model.TextPatch) bool { return p.At < 0 || p.Out < 0 }) {
		return "are not ranges of a text"
	}
	if !slices.ContainsFunc(all, func(p model.TextPatch) bool { return p.Out > 0 || p.In != "" }) {
		return "change nothing"
	}
	return ""
}
