package replycbor

import (
	"errors"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

var encoder, _ = cbor.CoreDetEncOptions().EncMode() // its options are valid

// edit is one of the edits of a patch.
type edit struct {
	Path   []any             `cbor:"path"`
	Value  cbor.RawMessage   `cbor:"value"`
	Remove bool              `cbor:"remove"`
	At     *int              `cbor:"at"`
	Delete int               `cbor:"delete"`
	Insert []cbor.RawMessage `cbor:"insert"`
}

// NextView returns the view that a subscription with patches has after a reply. The first reply, before which view is nil,
// is the whole view. It modifies neither argument.
func NextView(view, reply []byte) ([]byte, error) {
	if view == nil {
		return reply, nil
	}
	var body struct {
		Patch []edit `cbor:"patch"`
	}
	err := Unmarshal(reply, &body)
	if err != nil || len(body.Patch) == 0 {
		return nil, errors.New("the reply has no list of edits")
	}
	for i := range body.Patch {
		e := &body.Patch[i]
		view, err = e.apply(view, e.Path)
		if err != nil {
			return nil, fmt.Errorf("edit %d, of %v: %w", i, e.Path, err)
		}
	}
	return view, nil
}

// apply returns a value with the edit made at the rest of its path.
func (e *edit) apply(value []byte, path []any) ([]byte, error) {
	switch {
	case len(path) > 0:
	case e.At != nil:
		return e.splice(value)
	case e.Value == nil:
		return nil, errors.New("it has no value")
	default:
		return e.Value, nil
	}
	key, isKey := path[0].(string)
	if isKey {
		return e.applyInMap(value, key, path[1:])
	}
	var list []cbor.RawMessage
	index, isIndex := path[0].(uint64)
	if !isIndex || Unmarshal(value, &list) != nil || index >= uint64(len(list)) {
		return nil, fmt.Errorf("there is no item %v", path[0])
	}
	item, err := e.apply(list[index], path[1:])
	if err != nil {
		return nil, err
	}
	list[index] = item
	return encoder.Marshal(list)
}

func (e *edit) applyInMap(value []byte, key string, path []any) ([]byte, error) {
	var entries map[string]cbor.RawMessage
	if Unmarshal(value, &entries) != nil || entries == nil {
		return nil, fmt.Errorf("there is no map for the key %q", key)
	}
	if e.Remove && len(path) == 0 && entries[key] != nil {
		delete(entries, key)
		return encoder.Marshal(entries)
	}
	entry, err := e.apply(entries[key], path)
	if err != nil {
		return nil, err
	}
	entries[key] = entry
	return encoder.Marshal(entries)
}

func (e *edit) splice(value []byte) ([]byte, error) {
	var list []cbor.RawMessage
	at := *e.At
	if Unmarshal(value, &list) != nil || list == nil || at < 0 || e.Delete < 0 || e.Delete > len(list)-at {
		return nil, fmt.Errorf("there are no %d items from %d on", e.Delete, at)
	}
	return encoder.Marshal(slices.Replace(list, at, at+e.Delete, e.Insert...))
}
