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

// Limits of what a person may ask for: bytes, but for mentions and workers.
const (
	maxName     = 256
	maxText     = 4000
	maxEmoji    = 32
	maxMentions = 32
	maxKernel   = 128
	maxInput    = 32 << 10
	maxWorkers  = 64 << 10 // of a task, and voices
)

// form is what a request must be by its words alone. Fields that are not named mean nothing; where it is strict, there may be none.
type form struct {
	needs, may map[string]sort
	strict     bool
}

// sort says what is wrong with the value of a field, or nothing.
type sort func(cbor.RawMessage) string

// formOf gives the form of a kind of request.
func formOf(do string) (f form, known bool) {
	type fields = map[string]sort
	some := words(1, model.MaxOperationBytes)
	terms := fields{"until": number(0, math.MaxInt64), "epoch": number(0, math.MaxInt64)}
	switch do {
	case "create_channel":
		return form{fields{"name": words(1, maxName)}, nil, true}, true
	case "create_thread":
		return form{fields{"channel": id, "title": words(1, maxName)}, nil, true}, true
	case "send_message":
		return form{fields{"channel": id, "text": words(1, maxText)}, fields{"thread": id, "mentions": keys(0, maxMentions)}, true}, true
	case "edit_message":
		return form{fields{"message": id, "text": words(1, maxText)}, nil, true}, true
	case "delete_message":
		return form{fields{"message": id}, nil, true}, true
	case "add_reaction", "remove_reaction":
		return form{fields{"message": id, "emoji": words(1, maxEmoji)}, nil, true}, true
	case "view_chat":
		return form{fields{"channel": id}, fields{"subscribe": boolean, "last": number(0, math.MaxUint32)}, true}, true
	case "find":
		return form{may: fields{"type": words(0, model.MaxOperationBytes)}}, true
	case "query":
		return form{needs: fields{"query": query}}, true
	case "list_channels", "export_space", "view_storage":
		return form{}, true
	case "view_quorum":
		return form{needs: fields{"element": id}}, true
	case "view_across":
		return form{needs: fields{"spaces": keys(1, math.MaxInt), "view": some}}, true
	case "place_space":
		return form{needs: fields{"beacons": listOf(number(1, math.MaxUint32)), "acks": number(1, math.MaxInt32)}}, true
	case "import_space":
		return form{needs: fields{"bundle": blob(math.MaxInt)}}, true
	case "graph_create":
		return form{needs: fields{"type": some}}, true
	case "graph_relate", "graph_move":
		return form{needs: fields{"type": some, "from": id, "to": id}}, true
	case "graph_delete":
		return form{needs: fields{"element": id}}, true
	case "graph_set", "graph_add", "graph_remove":
		return form{needs: fields{"element": id, "prop": some, "value": value}}, true
	case "graph_meta":
		return form{needs: fields{"element": id, "key": some, "value": value}}, true
	case "graph_count":
		return form{needs: fields{"element": id, "prop": some}, may: fields{"delta": number(math.MinInt64, math.MaxInt64)}}, true
	case "graph_assign":
		return form{needs: fields{"element": id, "prop": some, "value": value}}, true
	case "map_put":
		return form{needs: fields{"element": id, "prop": some, "value": value}, may: fields{"key": words(0, model.MaxOperationBytes)}}, true
	case "map_remove":
		return form{needs: fields{"element": id, "prop": some}, may: fields{"key": words(0, model.MaxOperationBytes)}}, true
	case "tree_move":
		return form{needs: fields{"element": id, "prop": some, "child": id, "parent": id, "value": value}}, true
	case "tree_remove":
		return form{needs: fields{"element": id, "prop": some, "child": id}}, true
	case "list_insert":
		return form{needs: fields{"element": id, "prop": some, "value": value}, may: fields{"behind": id}}, true
	case "list_move":
		return form{needs: fields{"element": id, "prop": some, "item": id}, may: fields{"behind": id}}, true
	case "list_set":
		return form{needs: fields{"element": id, "prop": some, "item": id, "value": value}}, true
	case "mark_text":
		return form{needs: fields{"element": id, "prop": some, "value": markValue, "length": number(1, math.MaxInt64)}, may: fields{"key": words(0, model.MaxOperationBytes), "at": number(0, math.MaxInt64), "grows": boolean}}, true
	case "list_remove":
		return form{needs: fields{"element": id, "prop": some, "item": id}}, true
	case "view_text", "view_blocks", "view_set", "watch_text", "view_values", "view_map", "view_tree", "view_list":
		return form{needs: fields{"element": id}, may: fields{"prop": words(0, model.MaxOperationBytes)}}, true
	case "view_cursors":
		return form{needs: fields{"element": id}, may: fields{"prop": words(0, model.MaxOperationBytes), "positions": listOf(number(0, math.MaxUint32)), "cursors": listOf(bytesOf(len(cursor{})))}}, true
	case "edit_text":
		return form{needs: fields{"element": id, "patches": patches}, may: fields{"prop": words(0, model.MaxOperationBytes), "version": keys(0, math.MaxInt)}}, true
	case "grant":
		return form{needs: fields{"who": keys(1, math.MaxInt), "role": number(model.RoleGuest, model.RoleAdmin)}, may: terms}, true
	case "delegate":
		return form{needs: fields{"who": keys(1, model.MaxDelegates), "role": number(model.RoleGuest, model.RoleMember)}, may: terms}, true
	case "begin_epoch":
		return form{needs: fields{"epoch": number(1, math.MaxInt64)}}, true
	case "revoke", "recall":
		return form{needs: fields{"who": keys(1, math.MaxInt)}}, true
	case "consent":
		return form{fields{"on": boolean}, fields{"max": number(0, math.MaxInt64)}, true}, true
	case "submit_task":
		return form{fields{"kernel": words(1, maxKernel), "quorum": number(1, maxWorkers), "workers": number(1, maxWorkers)}, fields{"input": blob(maxInput)}, true}, true
	}
	return form{}, false
}

// validateRequest says why a request makes no sense, whatever its host holds; sound tells that it makes some. Neither holds for what
// is not judged here: requests that say nothing but what to do, and leave the rest to the host.
func validateRequest(b *model.History, r *model.Request) (why string, sound bool) {
	if cbor.Wellformed(r.Body) != nil || r.Body[0]>>5 != 5 {
		return "it is no map", false
	}
	var said map[string]cbor.RawMessage
	if b.CBOR.Unmarshal(r.Body, &said) != nil {
		return "", false
	}
	if r.Kind == "sign_in" {
		return bytesOf(32)(said["seed"]), false
	}
	switch f, known := formOf(r.Kind); {
	case bytesOf(32)(said["space"]) != "":
		return "its space is none", false
	case !slices.Contains(b.Truth.Host(r.Host).Spaces, r.Space):
		return "the host does not hold the space", false
	case len(said) <= 2 && (len(f.needs) > 0 || !known):
		return "", false
	case !known:
		return "there is no such request", false
	default:
		delete(said, "do")
		delete(said, "space")
		why = f.wrong(said)
		return why, why == ""
	}
}

// wrong says which field is missing, wrong or one too many.
func (f *form) wrong(said map[string]cbor.RawMessage) string {
	for _, name := range slices.Sorted(maps.Keys(f.needs)) {
		if said[name] == nil {
			return name + " is missing"
		}
	}
	for _, name := range slices.Sorted(maps.Keys(said)) {
		is := f.needs[name]
		if is == nil {
			is = f.may[name]
		}
		switch {
		case is == nil && f.strict:
			return "it takes no " + name
		case is == nil:
		case is(said[name]) != "":
			return name + " " + is(said[name])
		}
	}
	return ""
}

func bytesOf(n int) sort {
	return func(raw cbor.RawMessage) string {
		var b []byte
		if cbor.Unmarshal(raw, &b) != nil || len(b) != n {
			return fmt.Sprintf("is not %d bytes", n)
		}
		return ""
	}
}

// listOf is the sort of a list whose items are all of one.
func listOf(is sort) sort {
	return func(raw cbor.RawMessage) string {
		var items []cbor.RawMessage
		if cbor.Unmarshal(raw, &items) != nil {
			return "are no list"
		}
		for _, item := range items {
			if why := is(item); why != "" {
				return "have one that " + why
			}
		}
		return ""
	}
}

// blob are at most so many bytes.
func blob(most int) sort {
	return func(raw cbor.RawMessage) string {
		var b []byte
		if cbor.Unmarshal(raw, &b) != nil || len(b) > most {
			return fmt.Sprintf("is more than %d bytes, or none", most)
		}
		return ""
	}
}

// id is the sort of an element.
func id(raw cbor.RawMessage) string { return bytesOf(len(decode.ElementID{}))(raw) }

// words are a text of so many bytes.
func words(least, most int) sort {
	return func(raw cbor.RawMessage) string {
		var s string
		if cbor.Unmarshal(raw, &s) != nil {
			return "is no text"
		}
		if len(s) < least || len(s) > most {
			return fmt.Sprintf("has %d bytes, and may have %d to %d", len(s), least, most)
		}
		return ""
	}
}

// keys are so many identities or operations.
func keys(least, most int) sort {
	return func(raw cbor.RawMessage) string {
		var all [][]byte
		switch {
		case cbor.Unmarshal(raw, &all) != nil || slices.ContainsFunc(all, func(k []byte) bool { return len(k) != len(decode.Key{}) }):
			return "are not all of 32 bytes"
		case len(all) < least || len(all) > most:
			return fmt.Sprintf("are %d", len(all))
		}
		return ""
	}
}

func number(least, most int64) sort {
	return func(raw cbor.RawMessage) string {
		var n int64
		if cbor.Unmarshal(raw, &n) != nil || n < least || n > most {
			return fmt.Sprintf("is no number from %d to %d", least, most)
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

// value is anything that operations can hold, in the map, the list and the mutation around it.
func value(raw cbor.RawMessage) string {
	if n, err := decode.CanonicalItemLen(raw, decode.MaxDepth-3); err != nil || n != len(raw) || n > model.MaxValueBytes {
		return fmt.Sprintf("has %d bytes of %d, nests too deep, or is not canonical", len(raw), model.MaxValueBytes)
	}
	return ""
}

// markValue is the value of a mark.
func markValue(raw cbor.RawMessage) string {
	if len(raw) > model.MaxMarkBytes {
		return fmt.Sprintf("has %d bytes, and may have %d", len(raw), model.MaxMarkBytes)
	}
	return value(raw)
}

// query can be read.
func query(raw cbor.RawMessage) string {
	var text string
	if cbor.Unmarshal(raw, &text) != nil {
		return "is no text"
	}
	if _, sound := views.ParseQuery(text); !sound {
		return "cannot be read"
	}
	return ""
}

// patches change something.
func patches(raw cbor.RawMessage) string {
	var all []model.TextPatch
	if cbor.Unmarshal(raw, &all) != nil || slices.ContainsFunc(all, func(p model.TextPatch) bool { return p.At < 0 || p.Out < 0 }) {
		return "are no places in a text"
	}
	if !slices.ContainsFunc(all, func(p model.TextPatch) bool { return p.Out > 0 || p.In != "" }) {
		return "change nothing"
	}
	return ""
}
