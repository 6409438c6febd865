package model

import (
	"bytes"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"
)

// MaxValueBytes bounds what a register, a set or a piece of metadata holds, in bytes.
const MaxValueBytes = 4 << 10

// MaxMarkBytes bounds what a mark on a text holds, in bytes.
const MaxMarkBytes = 256

// CBORNull is how CBOR writes that nothing is there. The library takes it for the zero of any type; the rules take it for none.
const CBORNull = 0xf6

// misplaced names a field of a header that is missing, or null, or no bytes, or where it does not belong: prev belongs to all
// operations of a chain but the first, identity and certificate to the first alone, deps to those that have some.
func (b *History) misplaced(raw []byte, h *header) string {
	var fields map[any]cbor.RawMessage
	if err := b.CBOR.Unmarshal(raw, &fields); err != nil {
		return err.Error()
	}
	for i := range uint64(13) {
		want := true
		switch i {
		case 5:
			want = h.Seq > 1
		case 6:
			want = len(h.Deps) > 0
		case 11, 12:
			want = h.Seq == 1
		}
		if v, there := fields[i]; there != want || there && v[0] == CBORNull {
			return fmt.Sprintf("field %d is missing, or does not belong there", i)
		}
	}
	for _, i := range [...]uint64{1, 2, 5, 10, 11, 12} { // the library takes an array of numbers for bytes
		if v, there := fields[i]; there && v[0]>>5 != 2 {
			return fmt.Sprintf("field %d is no byte string", i)
		}
	}
	if deps, there := fields[uint64(6)]; there && !(&shapes{cbor: b.CBOR}).ordered(deps, 32) {
		return "deps are no byte strings"
	}
	return ""
}

// shapes judges the mutations of one operation, whatever its kind: who cannot read them all shows nothing of it, or what
// others do not.
type shapes struct {
	cbor  cbor.DecMode
	makes []bool // by mutation: it makes an element, or nobody can tell
	runes uint64 // inserted so far by the whole operation
}

// misshapen says what is wrong with the mutations of a body; nothing where all can be read. One of a later code is left alone.
func (b *History) misshapen(raw []byte, inside *body) string {
	var fields map[any]cbor.RawMessage
	if err := b.CBOR.Unmarshal(raw, &fields); err != nil {
		return err.Error()
	}
	if _, there := fields[uint64(1)]; there && len(inside.Mutations) == 0 {
		return "mutations are there and none"
	}
	if inside.Kind == "" {
		return "it is of no kind"
	}
	s := shapes{cbor: b.CBOR}
	for i, m := range inside.Mutations {
		if why := s.mutation(m); why != "" {
			return fmt.Sprintf("mutation %d: %s", i, why)
		}
	}
	return ""
}

func (s *shapes) mutation(raw cbor.RawMessage) string {
	var parts []cbor.RawMessage
	if s.cbor.Unmarshal(raw, &parts) != nil || len(parts) == 0 || parts[0][0]>>5 != 0 {
		return "not an array that begins with a code"
	}
	var code uint64
	_ = s.cbor.Unmarshal(parts[0], &code)
	forms := [...]string{"t", "trr", "r", "rpv", "rpv", "rpvd", "rpi", "rpe", "rpv", "rrr"}
	if code >= uint64(len(forms)) {
		s.makes = append(s.makes, true)
		return ""
	}
	form := forms[code]
	if len(parts) != 1+len(form) {
		return fmt.Sprintf("%d parts, code %d has %d", len(parts), code, 1+len(form))
	}
	for i, part := range parts[1:] {
		if why := s.part(form[i], part); why != "" {
			return why
		}
	}
	s.makes = append(s.makes, code < 2)
	return ""
}

// part judges one part of a mutation: the type of what is made and a property are texts, r is an element, v a value, i a
// difference, d are additions and e are edits of a text.
func (s *shapes) part(form byte, raw cbor.RawMessage) string {
	major := raw[0] >> 5
	switch form {
	case 't', 'p':
		if major != 3 {
			return "not a text"
		}
	case 'r':
		var made uint64
		if major == 0 && s.cbor.Unmarshal(raw, &made) == nil && (made >= uint64(len(s.makes)) || !s.makes[made]) {
			return "it refers to no element that it made before"
		}
		if major != 0 && !sized(s.cbor, raw, 33) {
			return "not an element"
		}
	case 'v':
		if len(raw) > MaxValueBytes {
			return "a value over the limit"
		}
	case 'i':
		var n int64
		if major > 1 || s.cbor.Unmarshal(raw, &n) != nil {
			return "not an integer of 64 bits"
		}
	case 'd':
		if !s.ordered(raw, 33) {
			return "additions are not ascending"
		}
	case 'e':
		var edits []cbor.RawMessage
		if s.cbor.Unmarshal(raw, &edits) != nil || len(edits) == 0 {
			return "no edits"
		}
		for _, e := range edits {
			if !s.edit(e) {
				return "an edit of nothing, or beside what there is"
			}
		}
	}
	return ""
}

// edit judges an insertion [0, left, right, text] or a deletion [1, first character, count].
func (s *shapes) edit(raw cbor.RawMessage) bool {
	var parts []cbor.RawMessage
	if s.cbor.Unmarshal(raw, &parts) != nil || len(parts) < 3 {
		return false
	}
	switch {
	case len(parts) == 4 && parts[0][0] == 0:
		var text string
		if parts[3][0]>>5 != 3 || s.cbor.Unmarshal(parts[3], &text) != nil || text == "" || !s.anchor(parts[1]) || !s.anchor(parts[2]) {
			return false
		}
		s.runes += uint64(utf8.RuneCountInString(text))
		return true
	case len(parts) == 3 && parts[0][0] == 1:
		var n uint64
		return parts[2][0]>>5 == 0 && s.cbor.Unmarshal(parts[2], &n) == nil && n > 0 && n <= MaxOperationBytes && parts[1][0] != CBORNull && s.anchor(parts[1])
	}
	return false
}

// anchor judges the name of a character: none, one that this operation inserted before, or [operation, offset].
func (s *shapes) anchor(raw cbor.RawMessage) bool {
	var offset uint64
	if raw[0] == CBORNull {
		return true
	}
	if raw[0]>>5 == 0 {
		return s.cbor.Unmarshal(raw, &offset) == nil && offset < s.runes
	}
	var parts []cbor.RawMessage
	return s.cbor.Unmarshal(raw, &parts) == nil && len(parts) == 2 && sized(s.cbor, parts[0], 32) &&
		parts[1][0]>>5 == 0 && s.cbor.Unmarshal(parts[1], &offset) == nil && offset < MaxOperationBytes
}

// ordered tells whether it is an array of byte strings of one size, ascending and unique.
func (s *shapes) ordered(raw cbor.RawMessage, size int) bool {
	var all []cbor.RawMessage
	if raw[0]>>5 != 4 || s.cbor.Unmarshal(raw, &all) != nil {
		return false
	}
	for i, x := range all {
		if !sized(s.cbor, x, size) || i > 0 && bytes.Compare(all[i-1], x) >= 0 {
			return false
		}
	}
	return true
}

// sized tells whether it is a byte string of a size.
func sized(mode cbor.DecMode, raw cbor.RawMessage, size int) bool {
	var b []byte
	return raw[0]>>5 == 2 && mode.Unmarshal(raw, &b) == nil && len(b) == size
}

// unfit says how an operation breaks the rules of its kind. Only the kinds of schema 1 have any, which every kernel knows: over
// others an older kernel and a newer one would part for ever.
func (b *History) unfit(o *Operation) string {
	if SchemaOf(o.Kind) != 1 {
		return ""
	}
	if o.Header.Schema != 1 {
		return "its kind is of schema 1, its header says another"
	}
	forms := ""
	switch o.Kind {
	case "rights.grant", DelegateKind:
		forms = "kr"
	case "rights.revoke", RecallKind:
		forms = "k"
	case TimeKind, EpochKind:
		forms = "i"
	case "compute.offer":
		forms = "bit"
	case "compute.task":
		forms = "tsii"
	case "compute.extend":
		forms = "oi"
	case "compute.result":
		forms = "os"
	case "compute.accept":
		forms = "osl"
	default:
		return ""
	}
	var args map[any]cbor.RawMessage
	if len(o.Args) == 0 || o.Args[0]>>5 != 5 || b.CBOR.Unmarshal(o.Args, &args) != nil {
		return "its arguments are no map"
	}
	s := shapes{cbor: b.CBOR}
	for i, form := range []byte(forms) {
		raw, there := args[uint64(i)]
		if !there || !s.argument(form, raw) {
			return fmt.Sprintf("argument %d of a %s is missing or wrong", i, o.Kind)
		}
	}
	if raw, there := args[uint64(2)]; there && forms == "kr" && !s.terms(raw) {
		return "its terms are none"
	}
	if inside := new(body); strings.HasPrefix(o.Kind, "rights.") && (b.CBOR.Unmarshal(o.RawBody, inside) != nil || len(inside.Mutations) > 0) {
		return "it is of rights, and changes the graph"
	}
	return ""
}

// argument judges one argument: k are identities, at least one, and l operations, r is a role, b a yes or no, i a number, t a
// text, s bytes and o an operation.
func (s *shapes) argument(form byte, raw cbor.RawMessage) bool {
	major := raw[0] >> 5
	switch form {
	case 'k':
		return len(raw) > 1 && s.ordered(raw, 32)
	case 'l':
		return s.ordered(raw, 32)
	case 'r':
		return raw[0] >= RoleGuest && raw[0] <= RoleOwner
	case 'b':
		return raw[0] == 0xf4 || raw[0] == 0xf5
	case 'i':
		return major == 0
	case 't':
		return major == 3
	case 's':
		return major == 2
	}
	return sized(s.cbor, raw, 32)
}
