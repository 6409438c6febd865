package builtin

import (
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Graph describes the direct reads and edits of the graph.
func Graph() apps.App {
	requests := graphEdits()
	maps.Copy(requests, structureEdits())
	codes := mutationCodes()
	for _, name := range slices.Sorted(maps.Keys(requests)) {
		code, listed := codes[name]
		if !listed {
			panic("checkers: mutationCodes lacks " + name)
		}
		edit := requests[name]
		edit.Precondition = withinDomainRules(code, edit.Precondition)
		requests[name] = edit
	}
	maps.Copy(requests, graphReads())
	return apps.App{
		Name: "graph",
		Meanings: apps.Meanings{
			"element": "the element, as $name of the step that created it",
			"prop":    "name of the property",
			"value":   "the value",
			"type":    "type of the relation",
			"from":    "source of the relation",
			"key":     "the key",
			"child":   "the element to move or remove",
			"behind":  "the item after which it goes; empty means at the front",
			"item":    "the item",
		},
		Kinds: map[string]model.Kind{
			"graph.edit":     {Schema: 1, Sealable: true},
			"text.edit":      {Schema: 1, Sealable: true},
			"structure.edit": {Schema: 2, Sealable: true},
		},
		Requests: requests,
	}
}

// graphEdits describes the edits of elements, registers, sets, counters and texts.
func graphEdits() map[string]apps.Request {
	anyText, nonEmpty := apps.TextOf(0, model.MaxOperationBytes), apps.TextOf(1, model.MaxOperationBytes)
	return map[string]apps.Request{
		"graph_create": {
			About:        "Creates an element.",
			Meanings:     apps.Meanings{"type": "type of the new element"},
			ForAgents:    true,
			Schema:       apps.Schema{Required: apps.Fields{"type": nonEmpty}},
			Precondition: elementsLive,
			Writes:       apps.Mutations(apps.Mutation{model.CreateNode, apps.Field("type")}),
		},
		"graph_relate": {
			About:     "Creates a relation between two elements.",
			Meanings:  apps.Meanings{"to": "target of the relation"},
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"type": nonEmpty, "from": apps.ElementID, "to": apps.ElementID},
			},
			Precondition: elementsLive,
			Writes: apps.Mutations(
				apps.Mutation{model.CreateRelation, apps.Field("type"), apps.Field("from"), apps.Field("to")},
			),
		},
		"graph_delete": {
			About:        "Deletes an element.",
			ForAgents:    true,
			Schema:       apps.Schema{Required: apps.Fields{"element": apps.ElementID}},
			Precondition: liveAnd(sparesOthersWork),
			Writes:       apps.Mutations(apps.Mutation{model.DeleteElement, apps.Field("element")}),
		},
		"graph_set": {
			About:     "Sets a register, in which the last writer wins.",
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "value": apps.AnyValue},
			},
			Precondition: elementsLive,
			Writes: apps.Mutations(
				apps.Mutation{model.SetRegister, apps.Field("element"), apps.Field("prop"), apps.Field("value")},
			),
		},
		"graph_add": {
			About:     "Adds a value to a set.",
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "value": apps.AnyValue},
			},
			Precondition: elementsLive,
			Writes: apps.Mutations(
				apps.Mutation{model.AddValue, apps.Field("element"), apps.Field("prop"), apps.Field("value")},
			),
		},
		"graph_remove": {
			About:     "Removes a value from a set, as far as the node has seen it added.",
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "value": apps.AnyValue},
			},
			Precondition: elementsLive,
			Writes: apps.Mutations(
				apps.Mutation{model.RemoveValue, apps.Field("element"), apps.Field("prop"),
					apps.Field("value"), apps.Anything{}},
			),
		},
		"graph_count": {
			About:     "Adds to a counter.",
			Meanings:  apps.Meanings{"delta": "the amount, which may be negative"},
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty},
				Optional: apps.Fields{"delta": apps.IntRange(math.MinInt64, math.MaxInt64)},
			},
			Precondition: elementsLive,
			Writes: apps.Mutations(
				apps.Mutation{model.AddCount, apps.Field("element"), apps.Field("prop"), apps.Field("delta")},
			),
		},
		"graph_meta": {
			About:     "Sets one key of an element's metadata.",
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "key": nonEmpty, "value": apps.AnyValue},
			},
			Precondition: elementsLive,
			Writes: apps.Mutations(
				apps.Mutation{model.SetMeta, apps.Field("element"), apps.Field("key"), apps.Field("value")},
			),
		},
		"graph_move": {
			About:     "Points an element's first outgoing relation of a type to another element.",
			Meanings:  apps.Meanings{"to": "the new target"},
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"type": nonEmpty, "from": apps.ElementID, "to": apps.ElementID},
			},
			Precondition: liveAnd(relationExists),
			Writes: apps.Mutations(
				apps.Mutation{model.MoveRelation, apps.Anything{}, apps.Field("from"), apps.Field("to")},
			),
		},
		"edit_text": {
			About: "Inserts and deletes characters of a text.",
			Meanings: apps.Meanings{
				"patches": "edits as [position, code points to delete, text to insert]",
				"version": "the operations to whose text the positions refer; empty means the node's current text",
			},
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "patches": textPatches},
				Optional: apps.Fields{"prop": anyText, "version": apps.KeyList(0, math.MaxInt)},
			},
			Precondition: liveAnd(textEditPrecondition),
			Writes:       textEdit,
		},
	}
}

// structureEdits describes the edits of multi-value registers, maps, trees, lists and marks.
func structureEdits() map[string]apps.Request {
	anyText, nonEmpty := apps.TextOf(0, model.MaxOperationBytes), apps.TextOf(1, model.MaxOperationBytes)
	return map[string]apps.Request{
		"graph_assign": {
			About:     "Sets a multi-value register, which keeps concurrent values. Needs release 2.",
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "value": apps.AnyValue},
			},
			MinSchema:    2,
			Precondition: elementsLive,
			Writes: apps.Mutations(
				apps.Mutation{model.AssignValue, apps.Field("element"), apps.Field("prop"),
					apps.Field("value"), apps.Anything{}},
			),
		},
		"map_put": {
			About:     "Sets an entry of a map. Needs release 2.",
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "value": apps.AnyValue},
				Optional: apps.Fields{"key": anyText},
			},
			MinSchema:    2,
			Precondition: elementsLive,
			Writes: apps.Mutations(
				apps.Mutation{model.PutEntry, apps.Field("element"), apps.Field("prop"), apps.Field("key"),
					apps.Field("value"), apps.Anything{}},
			),
		},
		"map_remove": {
			About:     "Removes an entry from a map. Needs release 2.",
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty},
				Optional: apps.Fields{"key": anyText},
			},
			MinSchema:    2,
			Precondition: elementsLive,
			Writes: apps.Mutations(
				apps.Mutation{model.RemoveEntry, apps.Field("element"), apps.Field("prop"), apps.Field("key"),
					apps.Anything{}},
			),
		},
		"tree_move": {
			About: "Puts an element under a parent in a tree. Needs release 2.",
			Meanings: apps.Meanings{
				"element": "root of the tree",
				"parent":  "the root, or an element in the tree",
				"value":   "a value that the tree keeps with the child",
			},
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "child": apps.ElementID,
					"parent": apps.ElementID, "value": apps.AnyValue},
			},
			MinSchema:    2,
			Precondition: liveAnd(treeMovePrecondition),
			Writes: apps.Mutations(
				apps.Mutation{model.MoveBranch, apps.Field("element"), apps.Field("prop"),
					apps.Field("child"), apps.Field("parent"), apps.Field("value")},
			),
		},
		"tree_remove": {
			About:     "Removes an element from a tree. Needs release 2.",
			Meanings:  apps.Meanings{"element": "root of the tree"},
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "child": apps.ElementID},
			},
			MinSchema:    2,
			Precondition: liveAnd(childIsProper),
			Writes: apps.Mutations(
				apps.Mutation{model.RemoveBranch, apps.Field("element"), apps.Field("prop"), apps.Field("child")},
			),
		},
		"list_insert": {
			About:     "Inserts an item into a list. Needs release 2.",
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "value": apps.AnyValue},
				Optional: apps.Fields{"behind": apps.ElementID},
			},
			MinSchema:    2,
			Precondition: liveAnd(insertsAtFront),
			Check:        apps.CheckListIntent,
			Writes: apps.Mutations(
				apps.Mutation{model.InsertItem, apps.Field("element"), apps.Field("prop"), apps.ListAnchor{},
					apps.Anything{}, apps.Field("value")},
			),
		},
		"list_move": {
			About:     "Moves an item within a list. Needs release 2.",
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "item": apps.ElementID},
				Optional: apps.Fields{"behind": apps.ElementID},
			},
			MinSchema:    2,
			Precondition: liveAnd(itemMayBeGone),
			Check:        apps.CheckListIntent,
			Writes: apps.Mutations(
				apps.Mutation{model.MoveItem, apps.Field("element"), apps.Field("prop"), apps.Field("item"),
					apps.ListAnchor{}, apps.Anything{}},
			),
		},
		"list_set": {
			About:     "Changes the value of an item of a list. Needs release 2.",
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "item": apps.ElementID,
					"value": apps.AnyValue},
			},
			MinSchema:    2,
			Precondition: liveAnd(itemMayBeGone),
			Writes: apps.Mutations(
				apps.Mutation{model.SetItem, apps.Field("element"), apps.Field("prop"), apps.Field("item"),
					apps.Field("value")},
			),
		},
		"list_remove": {
			About:     "Removes an item from a list. Needs release 2.",
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "item": apps.ElementID},
			},
			MinSchema:    2,
			Precondition: liveAnd(itemMayBeGone),
			Writes: apps.Mutations(
				apps.Mutation{model.RemoveItem, apps.Field("element"), apps.Field("prop"), apps.Field("item")},
			),
		},
		"mark_text": {
			About: "Sets or clears a mark on a range of a text. Needs release 2.",
			Meanings: apps.Meanings{
				"length": "length of the range",
				"value":  "value of the mark; null clears it",
				"at":     "position at which the range starts",
				"grows":  "text that is typed at the end of the range gets the mark too",
				"key":    "name of the mark, such as bold",
			},
			ForAgents: true,
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID, "prop": nonEmpty, "value": markValue,
					"length": apps.IntRange(1, math.MaxInt64)},
				Optional: apps.Fields{"key": anyText, "at": apps.IntRange(0, math.MaxInt64), "grows": apps.Boolean},
			},
			MinSchema:    2,
			Precondition: liveAnd(markWithinText),
			Check:        apps.CheckMarkIntent,
			Writes: apps.Mutations(
				apps.Mutation{model.MarkText, apps.Field("element"), apps.Field("prop"), apps.Field("key"),
					apps.Field("value"), apps.Anything{}, apps.MarkEnd{}},
			),
		},
	}
}

// markValue accepts the value of a mark.
func markValue(raw cbor.RawMessage) string {
	if len(raw) > model.MaxMarkBytes {
		return fmt.Sprintf("has %d bytes, more than %d", len(raw), model.MaxMarkBytes)
	}
	return apps.AnyValue(raw)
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

// textEdit expects an edit of one text that makes the requested patches.
func textEdit(w *apps.Write) (why, skip string) {
	if w.Fields["patches"] == nil {
		return "", apps.SkipIncomplete
	}
	return textEditMismatch(w.History, w.Fields["patches"], w.Body.Mutations), ""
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
