package codec

import (
	"bytes"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
)

const (
	minDivided   = 48 // bytes below which a value is replaced as a whole
	maxPatchPath = 32 // keys and indices; a deeper change replaces the value at that depth
	maxLookahead = 64 // items of a list that are searched for one that has moved
)

// Patch returns the reply {"patch": [edit, …]} that turns one encoded view into another. The edits apply in order:
//
//	{path, value}              sets a key of a map, an item of a list, or with an empty path the whole view
//	{path, remove: true}       removes a key
//	{path, at, delete, insert} replaces some items of a list
//
// A path lists keys and indices. Unchanged parts cost a comparison of their bytes.
func Patch(before, after []byte) cbor.RawMessage {
	var d differ
	d.value(before, after)
	reply := appendText(crdt.AppendHead(nil, majorMap, 1), "patch")
	return append(crdt.AppendHead(reply, majorArray, d.count), d.edits...)
}

type differ struct {
	path  [][]byte // encoded
	edits []byte
	count uint64
}

// value adds the edits of the value at the current path. It replaces the value if that is shorter.
func (d *differ) value(before, after []byte) {
	if bytes.Equal(before, after) {
		return
	}
	length, count := len(d.edits), d.count
	if d.divide(before, after) && len(d.edits)-length < len(after) {
		return
	}
	d.edits, d.count = d.edits[:length], count
	d.set(after)
}

// divide adds the edits of the parts of two lists or of two maps, or reports that it cannot.
func (d *differ) divide(before, after []byte) bool {
	if len(after) < minDivided || len(before) == 0 || len(d.path) == maxPatchPath || before[0]>>5 != after[0]>>5 {
		return false
	}
	old, oldOK := partsOf(before)
	parts, ok := partsOf(after)
	switch {
	case !oldOK || !ok:
		return false
	case after[0]>>5 == majorArray:
		d.list(old, parts)
	case hasSortedTextKeys(old) && hasSortedTextKeys(parts):
		d.entries(old, parts)
	default:
		return false
	}
	return true
}

// entries compares two maps, each given as alternating keys and values.
func (d *differ) entries(old, parts [][]byte) {
	for len(old) > 0 || len(parts) > 0 {
		switch {
		case len(parts) == 0 || len(old) > 0 && bytes.Compare(old[0], parts[0]) < 0:
			d.under(old[0], d.remove)
			old = old[2:]
		case len(old) == 0 || !bytes.Equal(old[0], parts[0]):
			d.under(parts[0], func() { d.set(parts[1]) })
			parts = parts[2:]
		default:
			d.under(parts[0], func() { d.value(old[1], parts[1]) })
			old, parts = old[2:], parts[2:]
		}
	}
}

// list compares two lists. At a difference it takes the shortest deletion or insertion after which they agree again, and
// if there is none, edits the item.
func (d *differ) list(old, items [][]byte) {
	for len(old) > 0 && len(items) > 0 && bytes.Equal(old[len(old)-1], items[len(items)-1]) {
		old, items = old[:len(old)-1], items[:len(items)-1]
	}
	at := 0
	for len(old) > 0 && at < len(items) {
		deleted, inserted := distanceTo(items[at], old), distanceTo(old[0], items[at:])
		switch {
		case deleted == 0:
			old, at = old[1:], at+1
		case deleted > 0 && (inserted < 0 || deleted <= inserted):
			d.splice(at, deleted, nil)
			old = old[deleted:]
		case inserted > 0:
			d.splice(at, 0, items[at:at+inserted])
			at += inserted
		default:
			d.under(appendInt(nil, int64(at)), func() { d.value(old[0], items[at]) })
			old, at = old[1:], at+1
		}
	}
	if len(old) > 0 || at < len(items) {
		d.splice(at, len(old), items[at:])
	}
}

// distanceTo returns the index of an item among the first of a list, or -1.
func distanceTo(item []byte, list [][]byte) int {
	return slices.IndexFunc(list[:min(len(list), maxLookahead)], func(x []byte) bool { return bytes.Equal(x, item) })
}

func (d *differ) under(step []byte, edit func()) {
	d.path = append(d.path, step)
	edit()
	d.path = d.path[:len(d.path)-1]
}

func (d *differ) set(value []byte) {
	d.begin(2)
	d.appendPath()
	d.edits = append(appendText(d.edits, "value"), value...)
}

func (d *differ) remove() {
	d.begin(2)
	d.appendPath()
	d.edits = append(appendText(d.edits, "remove"), cborTrue)
}

func (d *differ) splice(at, deleted int, inserted [][]byte) {
	d.begin(4)
	d.edits = appendInt(appendText(d.edits, "at"), int64(at))
	d.appendPath()
	d.edits = appendInt(appendText(d.edits, "delete"), int64(deleted))
	d.edits = appendList(appendText(d.edits, "insert"), inserted)
}

func (d *differ) begin(keys uint64) {
	d.count++
	d.edits = crdt.AppendHead(d.edits, majorMap, keys)
}

func (d *differ) appendPath() { d.edits = appendList(appendText(d.edits, "path"), d.path) }

func appendList(b []byte, items [][]byte) []byte {
	b = crdt.AppendHead(b, majorArray, uint64(len(items)))
	for _, item := range items {
		b = append(b, item...)
	}
	return b
}

func hasSortedTextKeys(parts [][]byte) bool {
	for i := 0; i < len(parts); i += 2 {
		if parts[i][0]>>5 != majorText || i > 0 && bytes.Compare(parts[i-2], parts[i]) >= 0 {
			return false
		}
	}
	return true
}

// partsOf returns the items of a list, or the alternating keys and values of a map. It fails for any other value.
func partsOf(value []byte) (parts [][]byte, ok bool) {
	major, count, rest, ok := readHead(value)
	if !ok || major != majorArray && major != majorMap || count > uint64(len(rest)) {
		return nil, false
	}
	if major == majorMap {
		count *= 2
	}
	parts = make([][]byte, count)
	for i := range parts {
		after, whole := skip(rest)
		if !whole {
			return nil, false
		}
		parts[i], rest = rest[:len(rest)-len(after)], after
	}
	return parts, len(rest) == 0
}

// skip returns what follows the first value. It fails if that is cut short or has an indefinite length.
func skip(b []byte) (rest []byte, ok bool) {
	for left := uint64(1); left > 0; left-- {
		major, n, rest, ok := readHead(b)
		if !ok || majorBytes <= major && major <= majorMap && n > uint64(len(rest)) {
			return nil, false
		}
		b = rest
		switch major {
		case majorBytes, majorText:
			b = b[n:]
		case majorArray:
			left += n
		case majorMap:
			left += 2 * n
		case majorTag:
			left++
		}
	}
	return b, true
}

func readHead(b []byte) (major byte, n uint64, rest []byte, ok bool) {
	if len(b) == 0 {
		return 0, 0, nil, false
	}
	major, info := b[0]>>5, b[0]&31
	if info < 24 {
		return major, uint64(info), b[1:], true
	}
	size := 1 << (info - 24)
	if size > 8 || len(b) <= size {
		return 0, 0, nil, false
	}
	for _, x := range b[1 : 1+size] {
		n = n<<8 | uint64(x)
	}
	return major, n, b[1+size:], true
}
