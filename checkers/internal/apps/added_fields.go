package apps

import (
	"bytes"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// The checker cannot tell whether an added field is right. It counts each as skipped, and checks only that the field gives away
// nothing that the rest of the view must leave out.

// SkipAdded counts the added fields of one reply as unchecked, once for each path.
func SkipAdded(p *report.Property, request string, added []AddedField) {
	var counted []string
	for _, field := range added {
		if !slices.Contains(counted, field.Path) {
			counted = append(counted, field.Path)
			p.Skip(fmt.Sprintf("unknown field %.80q", request+"."+field.Path))
		}
	}
}

// FitResult is Fit for the encoded result of a query or a search. It counts the added fields.
func FitResult(p *report.Property, request string, want, got []byte) []byte {
	if bytes.Equal(want, got) {
		return want
	}
	result := Object{}
	fields := As[Values](want)
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		result[key] = fields[key]
	}
	fitted, added := Fit(result, got, "elements", "total")
	SkipAdded(p, request, added)
	return fitted
}

// secrets tells what a view in a scene must not give away: the texts of elements that are gone or concealed, and the ids of
// concealed ones.
type secrets struct {
	conceals     func(ID) bool
	hidden, open []string // the texts that were ever written to such elements, and to all others
	view         []byte   // the expected view, which gives nothing away
}

func (o *ProjectionOracle) secretsIn(s *Scene, view []byte) *secrets {
	x := &secrets{view: view, conceals: func(e ID) bool { return o.spec.Conceals != nil && o.spec.Conceals(s, e) }}
	for _, op := range s.Graph.Set.Ops {
		for _, change := range op.Changes() {
			if len(change.Value) < 2 || change.Value[0]>>5 != majorText {
				continue
			}
			kind, _ := s.Graph.Type(change.Element)
			switch {
			case kind != "" && !x.conceals(change.Element):
				x.open = append(x.open, As[string](change.Value))
			case slices.Contains([]string{"text", "title", "name"}, change.Name):
				x.hidden = append(x.hidden, As[string](change.Value))
			}
		}
	}
	return x
}

// minExcerpt is the fewest bytes of a text that count as a part of another one.
const minExcerpt = 8

// leakIn describes the first secret in a value, or returns "".
func (x *secrets) leakIn(value cbor.RawMessage) string {
	var parts []cbor.RawMessage
	switch value[0] >> 5 {
	case majorText:
		text := As[string](value)
		overlaps := func(other string) bool {
			return text == other || min(len(text), len(other)) >= minExcerpt && (strings.Contains(text, other) || strings.Contains(other, text))
		}
		if slices.ContainsFunc(x.hidden, overlaps) && !slices.ContainsFunc(x.open, overlaps) && !bytes.Contains(x.view, []byte(text)) {
			return fmt.Sprintf("the text %.40q of an element that is gone or concealed", text)
		}
	case majorBytes:
		if isElementID(value) && x.conceals(As[ID](value)) && !bytes.Contains(x.view, value) {
			return fmt.Sprintf("the concealed element %.6x", As[ID](value))
		}
	case majorArray:
		parts = As[[]cbor.RawMessage](value)
	case majorMap:
		fields := As[Values](value)
		for _, key := range slices.Sorted(maps.Keys(fields)) {
			parts = append(parts, fields[key])
		}
	}
	for _, part := range parts {
		leak := x.leakIn(part)
		if leak != "" {
			return leak
		}
	}
	return ""
}

// checkAdded checks the added fields of a reply that is otherwise right.
func (o *ProjectionOracle) checkAdded(where report.Violation, r *model.Request, s *Scene, want expectedView) {
	if len(want.added) == 0 {
		return
	}
	SkipAdded(o.Views, r.Kind, want.added)
	x := o.secretsIn(s, EncodeView(want.view))
	for _, field := range want.added {
		leak := x.leakIn(field.Value)
		if leak != "" {
			o.Views.Fail(where, "host %d showed %s in the added field %s.%s for request %d", r.Host, leak, r.Kind, field.Path, r.ID)
			return
		}
	}
}
