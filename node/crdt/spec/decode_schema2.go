package spec

import (
	"bytes"
	"slices"

	"github.com/fxamacker/cbor/v2"
)

// Size limits in bytes, and the CBOR encoding of null.
const (
	maxValue     = 4 << 10
	maxMark      = 256 // the value of a mark
	maxOperation = 64 << 10
	null         = 0xf6
)

// decodeSchema2 decodes a mutation with a code from assign on, and reports whether it is well-formed. No node refuses a
// malformed one, just as no node refuses an unknown code. This function must therefore be exactly as strict as a node
// that knows the code.
func (m *mutation) decodeSchema2(op [32]byte, kind string, raw cbor.RawMessage, before []mutation) bool {
	var parts []cbor.RawMessage
	if m.code >= unknown || cbor.Unmarshal(raw, &parts) != nil {
		return false
	}
	valid := true
	read := func(major byte, into any) {
		if len(parts) == 0 || parts[0][0]>>5 != major || cbor.Unmarshal(parts[0], into) != nil {
			valid, parts = false, nil
			return
		}
		parts = parts[1:]
	}
	ref := func(e *elementID) {
		var id []byte
		if len(parts) > 0 && isUint(parts[0]) {
			var i uint64
			if read(0, &i); i >= uint64(len(before)) || before[i].code > createRelation && before[i].code <= move {
				valid = false
			}
			*e = idOf(op, i)
			return
		}
		if read(2, &id); len(id) != len(e) {
			valid = false
			return
		}
		*e = elementID(id)
	}
	value := func() {
		if len(parts) == 0 || len(parts[0]) > maxValue {
			valid, parts = false, nil
			return
		}
		m.value, parts = parts[0], parts[1:]
	}
	position := func() *charID { // a list position: the mutation that created it, or null
		var id []byte
		switch {
		case len(parts) > 0 && bytes.Equal(parts[0], []byte{null}):
			parts = parts[1:]
			return nil
		case len(parts) > 0 && isUint(parts[0]):
			var i uint64
			if read(0, &i); i >= uint64(len(before)) {
				valid = false
			}
			return &charID{op, i}
		}
		if read(2, &id); len(id) != len(dot{}) {
			valid = false
			return nil
		}
		return &charID{[32]byte(id[:32]), uint64(id[32])}
	}
	item := func() {
		if p := position(); p != nil {
			m.dots = []dot{dot(idOf(p.op, p.offset))}
		} else {
			valid = false
		}
	}
	between := func() {
		m.edits = []edit{{insert: true, left: position(), right: position(), text: "x", offset: uint64(m.index)}}
	}
	bounds := func() {
		for i := range m.bounds {
			if len(parts) > 0 && bytes.Equal(parts[0], []byte{null}) {
				parts = parts[1:]
				continue
			}
			if kind != "structure.edit" && len(parts) > 0 && isUint(parts[0]) { // at a character of this operation
				var n uint64
				if read(0, &n); n >= 2*maxOperation {
					valid = false
				}
				m.bounds[i] = &bound{charID{op, n / 2}, n%2 == 1}
				continue
			}
			var b []cbor.RawMessage
			if read(4, &b); len(b) != 2 || b[0][0]>>5 != 2 || !isUint(b[1]) {
				valid = false
				return
			}
			var id []byte
			var n uint64
			if cbor.Unmarshal(b[0], &id) != nil || len(id) != 32 || cbor.Unmarshal(b[1], &n) != nil || n >= 2*maxOperation {
				valid = false
				return
			}
			m.bounds[i] = &bound{charID{[32]byte(id), n / 2}, n%2 == 1}
		}
	}
	parts = parts[1:] // the code
	ref(&m.ref)
	read(3, &m.prop)
	switch m.code {
	case assign:
		value()
	case putEntry:
		read(3, &m.key)
		value()
	case removeEntry:
		read(3, &m.key)
	case moveBranch:
		ref(&m.from)
		ref(&m.to)
		value()
	case removeBranch:
		ref(&m.from)
	case insertItem:
		between()
		value()
	case moveItem:
		item()
		between()
	case setItem:
		item()
		value()
	case removeItem:
		item()
	case markText:
		read(3, &m.key)
		value()
		valid = valid && len(m.value) <= maxMark
		bounds()
	}
	if m.code <= removeEntry {
		var dots []cbor.RawMessage
		read(4, &dots)
		for _, raw := range dots {
			var d []byte
			if raw[0]>>5 != 2 || cbor.Unmarshal(raw, &d) != nil || len(d) != len(dot{}) {
				return false
			}
			m.dots = append(m.dots, dot(d))
		}
		valid = valid && slices.IsSortedFunc(m.dots, func(a, b dot) int { return bytes.Compare(a[:], b[:]) }) && len(slices.Compact(slices.Clone(m.dots))) == len(m.dots)
	}
	return valid && len(parts) == 0
}
