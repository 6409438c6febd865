package replycbor

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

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
		parts, err := e.apply(view, e.Path)
		if err != nil {
			return nil, fmt.Errorf("edit %d, of %v: %w", i, e.Path, err)
		}
		view = bytes.Join(parts, nil)
	}
	return view, nil
}

// apply returns a value with the edit made at the rest of its path, as parts that are yet to be joined.
func (e *edit) apply(value Item, path []any) (parts [][]byte, err error) {
	switch {
	case len(path) > 0:
	case e.At != nil:
		return e.splice(value)
	case e.Value == nil:
		return nil, errors.New("it has no value")
	default:
		return [][]byte{e.Value}, nil
	}
	key, isKey := path[0].(string)
	if isKey {
		return e.applyInMap(value, key, path[1:])
	}
	index, isIndex := path[0].(uint64)
	n, items, _ := value.content(majorList)
	item, after := skip(items, min(index, n)).cut()
	if !isIndex || index >= n || item == nil {
		return nil, fmt.Errorf("there is no item %v", path[0])
	}
	parts, err = e.apply(item, path[1:])
	return slices.Concat([][]byte{value[:len(value)-len(item)-len(after)]}, parts, [][]byte{after}), err
}

// applyInMap keeps the keys in the order of deterministic CBOR.
func (e *edit) applyInMap(value Item, key string, path []any) (parts [][]byte, err error) {
	n, entries, isMap := value.content(majorMap)
	if !isMap {
		return nil, fmt.Errorf("there is no map for the key %q", key)
	}
	encodedKey := append(appendHead(nil, majorText, len(key)), key...)
	var old Item
	at, end := 0, 0 // of the entry, or of the place for it
	for other, entry := range value.Entries() {
		order := bytes.Compare(other, encodedKey)
		if order <= 0 {
			end += len(other) + len(entry)
		}
		if order == 0 {
			old = entry
			n--
		}
		if order >= 0 {
			break
		}
		at = end
	}
	if e.Remove && len(path) == 0 && old != nil {
		return [][]byte{appendHead(nil, majorMap, int(n)), entries[:at], entries[end:]}, nil
	}
	parts, err = e.apply(old, path)
	return slices.Concat([][]byte{appendHead(nil, majorMap, int(n)+1), entries[:at], encodedKey}, parts, [][]byte{entries[end:]}), err
}

func (e *edit) splice(value Item) (parts [][]byte, err error) {
	n, items, isList := value.content(majorList)
	at := *e.At
	if !isList || at < 0 || e.Delete < 0 || e.Delete > int(n)-at {
		return nil, fmt.Errorf("there are no %d items from %d on", e.Delete, at)
	}
	rest := skip(items, uint64(at))
	parts = [][]byte{appendHead(nil, majorList, int(n)-e.Delete+len(e.Insert)), items[:len(items)-len(rest)]}
	for _, item := range e.Insert {
		parts = append(parts, item)
	}
	return append(parts, skip(rest, uint64(e.Delete))), nil
}

// skip returns what follows the first n of some values.
func skip(values Item, n uint64) Item {
	for range n {
		_, values = values.cut()
	}
	return values
}
