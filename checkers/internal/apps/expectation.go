package apps

import (
	"bytes"
	"cmp"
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
	Field      string   // the value of this field of the request
	AuthorID   struct{} // the identity of the requesting client
	ListAnchor struct{} // a position of the item that the request names as "behind", or null
	MarkEnd    struct{} // the end of a mark, of the kind that the request's "grows" calls for
	Anything   struct{} // the host's choice
)

// Expectation says how an operation differs from its request, or gives a reason to skip the comparison. Both are "" if
// they match.
type Expectation func(*Write) (why, skip string)

// SkipIncomplete is the reason to skip a request that lacks a field that its operation has.
const SkipIncomplete = "fields left to the host"

// Write is a request and the operation that was signed for it.
type Write struct {
	History *model.History
	Request *model.Request
	Op      *model.Operation
	Fields  map[string]cbor.RawMessage // of the request
	Body    struct {                   // of the operation
		Mutations [][]cbor.RawMessage     `cbor:"1,keyasint"`
		Args      map[any]cbor.RawMessage `cbor:"2,keyasint"`
	}
}

// Mismatch compares an operation with its request, as an Expectation does.
func (c *Catalog) Mismatch(h *model.History, r *model.Request, o *model.Operation) (why, skip string) {
	w := &Write{History: h, Request: r, Op: o}
	isDecoded := o.Certificate != nil || h.CBOR.Unmarshal(o.RawBody, &w.Body) == nil // a certificate's arguments are no map
	if r.Kind == "" || h.CBOR.Unmarshal(r.Body, &w.Fields) != nil || !isDecoded {
		return "", SkipUndecodable
	}
	switch row, known := c.Lookup(r.Kind); {
	case !known:
		return "no table describes the request", ""
	case row.Writes == nil:
		return "the request asks for no operation", ""
	default:
		return row.Writes(w)
	}
}

// Mutation is an expected mutation, part by part.
type Mutation = []any

// Mutations expects exactly these mutations.
func Mutations(expected ...Mutation) Expectation {
	return func(w *Write) (why, skip string) {
		for _, want := range slices.Concat(expected...) {
			if f, ok := want.(Field); ok && w.Fields[string(f)] == nil {
				return "", SkipIncomplete
			}
		}
		return mutationsMismatch(w.History, w.Body.Mutations, expected, w.Fields, cmp.Or(w.Op.User, w.Op.Author)), ""
	}
}

// Arguments expects the operation's arguments to be these fields of the request, in order, where the request has them.
func Arguments(names ...string) Expectation {
	return func(w *Write) (why, skip string) {
		for n, name := range names {
			if want, got := w.Fields[name], w.Body.Args[uint64(n)]; want != nil && !bytes.Equal(want, got) {
				return fmt.Sprintf("its %s is %s, not %s", name, model.DiagnoseCBOR(got), model.DiagnoseCBOR(want)), ""
			}
		}
		return "", ""
	}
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
			case Anything:
			case MarkEnd:
				want := bytes.Equal(fields["grows"], []byte{0xf5})
				removal := bytes.Equal(fields["value"], []byte{model.CBORNull}) // it may grow, so that the mark does not
				if grows := markGrows(h, got[k]); grows != want && !(grows && removal) {
					return fmt.Sprintf("its mutation %d is a mark with grows=%t", i, grows)
				}
			case ListAnchor:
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

// encodeExpected encodes one part of an expected mutation, resolving its placeholders.
func encodeExpected(want any, fields map[string]cbor.RawMessage, author decode.Key) cbor.RawMessage {
	switch want := want.(type) {
	case Field:
		return fields[string(want)]
	case AuthorID:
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
