package builtin

import (
	"math"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
)

// graphReads describes the queries and the reads of single properties.
func graphReads() map[string]apps.Request {
	anyText := apps.TextOf(0, model.MaxOperationBytes)
	propertyRead := func(valueType, field string, empty byte) apps.Request {
		return apps.Request{
			ForAgents:     true,
			RequestTraits: model.RequestTraits{ReadOnly: true},
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID},
				Optional: apps.Fields{"prop": anyText},
			},
			Precondition: elementsLive,
			Check:        apps.CheckPropertyRead,
			Reads:        apps.ReadShape{ValueType: valueType, Field: field, Empty: empty},
		}
	}
	return map[string]apps.Request{
		"find": {
			About:         "Shows the `elements` of one type.",
			Meanings:      apps.Meanings{"type": "type of the elements"},
			ForAgents:     true,
			RequestTraits: model.RequestTraits{ReadOnly: true},
			Schema:        apps.Schema{Optional: apps.Fields{"type": anyText}},
			Check:         apps.CheckListing,
		},
		"query": {
			About:         "Shows the `elements` or the `total` that a graph query gives.",
			Meanings:      apps.Meanings{"query": "the query"},
			ForAgents:     true,
			RequestTraits: model.RequestTraits{ReadOnly: true},
			Schema:        apps.Schema{Required: apps.Fields{"query": queryText}},
			Check:         apps.CheckQuery,
		},
		"watch_text": {
			About:         "Subscribes to the operations on a text, in the order in which the node admits them. After a late decryption, an update with `reset: true` replaces all earlier ones.",
			RequestTraits: model.RequestTraits{ReadOnly: true},
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID},
				Optional: apps.Fields{"prop": anyText},
			},
			Precondition: apps.TextSubscriptionLimit,
		},
		"view_cursors": {
			About: "Translates between positions in a text and stable cursors. It shows `cursors` and `positions`.",
			Meanings: apps.Meanings{
				"cursors":   "cursors to translate into positions",
				"positions": "positions to translate into cursors",
			},
			RequestTraits: model.RequestTraits{ReadOnly: true},
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID},
				Optional: apps.Fields{
					"prop":      anyText,
					"positions": apps.ListOf(apps.IntRange(0, math.MaxUint32)),
					"cursors":   apps.ListOf(apps.BytesOf(model.CursorBytes)),
				},
			},
			Precondition: elementsLive,
			Check:        apps.CheckCursors,
		},
		"view_text": propertyRead("text", "text", 0x60).Described(
			"Shows the `text` of a property, and its `marks`.", nil),
		"view_blocks": propertyRead("text", "blocks", 0x60).Described(
			"Shows a text as `blocks`, such as paragraphs and headings.", nil),
		"view_set": propertyRead("set", "values", 0x80).Described(
			"Shows the `values` of a set.", nil),
		"view_values": propertyRead("values", "values", 0x80).Described(
			"Shows the `values` of a multi-value register.", nil),
		"view_map": propertyRead("map", "entries", 0xa0).Described(
			"Shows the `entries` of a map.", nil),
		"view_tree": propertyRead("tree", "branches", 0x80).Described(
			"Shows the `branches` of a tree, each as [child, parent, value].", nil),
		"view_list": propertyRead("list", "values", 0x80).Described(
			"Shows the `items` of a list and their `values`.", nil),
	}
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
