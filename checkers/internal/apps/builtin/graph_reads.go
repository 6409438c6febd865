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
			RequestTraits: model.RequestTraits{ReadOnly: true},
			Schema:        apps.Schema{Optional: apps.Fields{"type": anyText}},
			Check:         apps.CheckListing,
		},
		"query": {
			RequestTraits: model.RequestTraits{ReadOnly: true},
			Schema:        apps.Schema{Required: apps.Fields{"query": queryText}},
			Check:         apps.CheckQuery,
		},
		"watch_text": {
			RequestTraits: model.RequestTraits{ReadOnly: true},
			Schema: apps.Schema{
				Required: apps.Fields{"element": apps.ElementID},
				Optional: apps.Fields{"prop": anyText},
			},
			Precondition: apps.SubscriptionLimit,
		},
		"view_cursors": {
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
		"view_text":   propertyRead("text", "text", 0x60),
		"view_blocks": propertyRead("text", "blocks", 0x60),
		"view_set":    propertyRead("set", "values", 0x80),
		"view_values": propertyRead("values", "values", 0x80),
		"view_map":    propertyRead("map", "entries", 0xa0),
		"view_tree":   propertyRead("tree", "branches", 0x80),
		"view_list":   propertyRead("list", "values", 0x80),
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
