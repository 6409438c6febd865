//go:build !wasm

package gun

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf16"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
)

// A free soul is an element of nodeType. Its register soulProp holds the soul, and its map fieldsProp holds each field
// as [value, state], or as a bare value if something else than the gateway wrote it.
const (
	nodeType   = "GunNode"
	soulProp   = "soul"
	fieldsProp = "fields"
)

// maxExact is the greatest integer up to which a float64 holds them all.
const maxExact = 1 << 53

// stateOf returns a time as a state.
func stateOf(t time.Time) float64 { return float64(t.UnixMicro()) / 1000 }

// loadFree returns the fields of a free soul, and the element that stores them, if any. Writers that did not see each
// other may have made several elements, which are merged.
func (s *space) loadFree(soul string) (v vertex, element []byte, err error) {
	elements, err := s.elements("query", native.Fields{"query": fmt.Sprintf("%s[%s=%s]", nodeType, soulProp, jsonOf(soul))})
	if err != nil {
		return nil, nil, err
	}
	v = vertex{}
	for _, element = range slices.Backward(elements) {
		entries, err := s.entries(element, fieldsProp)
		if err != nil {
			return nil, nil, err
		}
		for key, raw := range entries {
			f, ok := decodeField(raw)
			if old, has := v[key]; ok && checkName(key) == nil && (!has || f.state == 0 || supersedes(f, old)) {
				v[key] = f
			}
		}
	}
	return v, element, nil
}

func (s *space) entries(element []byte, prop string) (map[string]cbor.RawMessage, error) {
	var view struct{ Entries map[string]cbor.RawMessage }
	err := s.node.Read(s.ctx, "view_map", native.Fields{"element": element, "prop": prop}, &view)
	return view.Entries, err
}

// supersedes is GUN's rule for conflicts: the greater state wins, and then the greater JSON text, as JavaScript compares it.
func supersedes(f, old field) bool {
	if f.state != old.state {
		return f.state > old.state
	}
	units := func(v any) []uint16 { return utf16.Encode([]rune(jsonOf(v))) }
	return slices.Compare(units(f.value), units(old.value)) > 0
}

func jsonOf(value any) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	e.Encode(value) // every value of a field can be encoded
	return strings.TrimSuffix(b.String(), "\n")
}

// decodeField decodes an entry of fieldsProp, which any member may have written. It reports false for a value that GUN
// does not have. A state in the future counts as unknown, or it would hide the field and block writes to it.
func decodeField(raw []byte) (f field, ok bool) {
	var v any
	if cbor.Unmarshal(raw, &v) != nil {
		return f, false
	}
	if pair, _ := v.([]any); len(pair) == 2 {
		v = pair[0]
		if state, _ := numberOf(pair[1]); state > 0 && state <= stateOf(time.Now()) {
			f.state = state
		}
	}
	switch v := v.(type) {
	case nil, bool, string:
		f.value, ok = v, true
	case map[any]any:
		soul, _ := v["#"].(string)
		f.value, ok = link(soul), len(v) == 1 && checkName(soul) == nil
	default:
		f.value, ok = numberOf(v)
	}
	return f, ok
}

func numberOf(v any) (float64, bool) {
	switch v := v.(type) {
	case uint64:
		return float64(v), v <= maxExact
	case int64:
		return float64(v), v >= -maxExact
	case float64:
		return v, !math.IsNaN(v) && !math.IsInf(v, 0)
	}
	return 0, false
}

// encodeField returns an entry of fieldsProp in canonical CBOR.
func encodeField(f field) (cbor.RawMessage, error) {
	pair := []any{f.value, f.state}
	for i, v := range pair {
		switch v := v.(type) {
		case link:
			pair[i] = map[string]string{"#": string(v)}
		case float64:
			if v == math.Trunc(v) && math.Abs(v) <= maxExact {
				pair[i] = int64(v)
			}
		}
	}
	mode, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		return nil, err
	}
	return mode.Marshal(pair)
}

// putFree stores a field unless a later one is stored. The text of a soul that became a message edits that message.
func (u *update) putFree(soul, key string, f field) error {
	if key == textKey {
		m, bound, err := u.boundMessage(soul)
		if err != nil {
			return err
		}
		if bound {
			return u.edit(m, f.value)
		}
	}
	stored, element, err := u.loadFree(soul)
	if old, has := stored[key]; err != nil || has && !supersedes(f, old) {
		return err
	}
	value, err := encodeField(f)
	if err != nil {
		return err
	}
	if element == nil {
		if element, err = u.write("graph_create", native.Fields{"type": nodeType}); err != nil {
			return err
		}
		if _, err = u.write("graph_set", native.Fields{"element": element, "prop": soulProp, "value": soul}); err != nil {
			return err
		}
	}
	_, err = u.write("map_put", native.Fields{"element": element, "prop": fieldsProp, "key": key, "value": value})
	return err
}
