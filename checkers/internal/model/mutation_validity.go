package model

import (
	"bytes"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/fxamacker/cbor/v2"
)

// MaxValueBytes is the size limit of a value in a register, a set or metadata.
const MaxValueBytes = 4 << 10

// MaxMarkBytes is the size limit of the value of a mark on a text.
const MaxMarkBytes = 256

// CBORNull encodes null. The CBOR library decodes it as the zero value of any type; the rules treat it as no value.
const CBORNull = 0xf6

// headerFieldError describes the first header field that is missing, null, of the wrong type or not allowed, or returns
// "". Prev belongs to every operation of a chain but the first, identity and certificate only to the first, and deps
// only to operations that have some.
func (b *History) headerFieldError(raw []byte, h *header) string {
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
		if v, present := fields[i]; present != want || present && v[0] == CBORNull {
			return fmt.Sprintf("field %d is missing or not allowed", i)
		}
	}
	for _, i := range [...]uint64{1, 2, 5, 10, 11, 12} { // the library would accept an array of numbers
		if v, present := fields[i]; present && v[0]>>5 != 2 {
			return fmt.Sprintf("field %d is not a byte string", i)
		}
	}
	if deps, present := fields[uint64(6)]; present && !(&validator{cbor: b.CBOR}).ascending(deps, 32) {
		return "deps are not byte strings"
	}
	return ""
}

// validator checks the mutations of one operation of any kind. Without this check, a node that cannot decode them all
// would show nothing of the operation, or something that other nodes do not.
type validator struct {
	cbor    cbor.DecMode
	creates []bool // by mutation: it creates an element, or its code is unknown
	runes   uint64 // inserted so far by the whole operation
}

// bodyError describes what is wrong with a body's kind or mutations, or returns "". A mutation with a code of a later
// schema is accepted.
func (b *History) bodyError(raw []byte, inside *body) string {
	var fields map[any]cbor.RawMessage
	if err := b.CBOR.Unmarshal(raw, &fields); err != nil {
		return err.Error()
	}
	if _, present := fields[uint64(1)]; present && len(inside.Mutations) == 0 {
		return "the list of mutations is present but empty"
	}
	if inside.Kind == "" {
		return "it has no kind"
	}
	s := validator{cbor: b.CBOR}
	for i, m := range inside.Mutations {
		if why := s.mutation(m); why != "" {
			return fmt.Sprintf("mutation %d: %s", i, why)
		}
	}
	return ""
}

func (s *validator) mutation(raw cbor.RawMessage) string {
	var parts []cbor.RawMessage
	if s.cbor.Unmarshal(raw, &parts) != nil || len(parts) == 0 || parts[0][0]>>5 != 0 {
		return "not an array that begins with a code"
	}
	var code uint64
	_ = s.cbor.Unmarshal(parts[0], &code)
	forms := [...]string{"t", "trr", "r", "rpv", "rpv", "rpvd", "rpi", "rpe", "rpv", "rrr"}
	if code >= uint64(len(forms)) {
		s.creates = append(s.creates, true)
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
	s.creates = append(s.creates, code < 2)
	return ""
}

// part checks one part of a mutation. Its form is t for a type, p for a property, r for an element, v for a value, i
// for an increment, d for the additions that a removal observed, or e for text edits.
func (s *validator) part(form byte, raw cbor.RawMessage) string {
	major := raw[0] >> 5
	switch form {
	case 't', 'p':
		if major != 3 {
			return "not a text string"
		}
	case 'r':
		var made uint64
		if major == 0 && s.cbor.Unmarshal(raw, &made) == nil && (made >= uint64(len(s.creates)) || !s.creates[made]) {
			return "it refers to no element that an earlier mutation created"
		}
		if major != 0 && !isBytesOfSize(s.cbor, raw, 33) {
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
		if !s.ascending(raw, 33) {
			return "additions are not ascending"
		}
	case 'e':
		var edits []cbor.RawMessage
		if s.cbor.Unmarshal(raw, &edits) != nil || len(edits) == 0 {
			return "no edits"
		}
		for _, e := range edits {
			if !s.edit(e) {
				return "an edit is empty, malformed or out of range"
			}
		}
	}
	return ""
}

// edit checks an insertion [0, left, right, text] or a deletion [1, first character, count].
func (s *validator) edit(raw cbor.RawMessage) bool {
	var parts []cbor.RawMessage
	if s.cbor.Unmarshal(raw, &parts) != nil || len(parts) < 3 {
		return false
	}
	switch {
	case len(parts) == 4 && parts[0][0] == 0:
		var text string
		if parts[3][0]>>5 != 3 || s.cbor.Unmarshal(parts[3], &text) != nil || text == "" ||
			!s.anchor(parts[1]) || !s.anchor(parts[2]) {
			return false
		}
		s.runes += uint64(utf8.RuneCountInString(text))
		return true
	case len(parts) == 3 && parts[0][0] == 1:
		var n uint64
		return parts[2][0]>>5 == 0 && s.cbor.Unmarshal(parts[2], &n) == nil && n > 0 && n <= MaxOperationBytes &&
			parts[1][0] != CBORNull && s.anchor(parts[1])
	}
	return false
}

// anchor checks a reference to a character: null, one that this operation inserted earlier, or [operation, offset].
func (s *validator) anchor(raw cbor.RawMessage) bool {
	var offset uint64
	if raw[0] == CBORNull {
		return true
	}
	if raw[0]>>5 == 0 {
		return s.cbor.Unmarshal(raw, &offset) == nil && offset < s.runes
	}
	var parts []cbor.RawMessage
	return s.cbor.Unmarshal(raw, &parts) == nil && len(parts) == 2 && isBytesOfSize(s.cbor, parts[0], 32) &&
		parts[1][0]>>5 == 0 && s.cbor.Unmarshal(parts[1], &offset) == nil && offset < MaxOperationBytes
}

// ascending reports whether raw is a strictly ascending array of byte strings of the given size.
func (s *validator) ascending(raw cbor.RawMessage, size int) bool {
	var all []cbor.RawMessage
	if raw[0]>>5 != 4 || s.cbor.Unmarshal(raw, &all) != nil {
		return false
	}
	for i, x := range all {
		if !isBytesOfSize(s.cbor, x, size) || i > 0 && bytes.Compare(all[i-1], x) >= 0 {
			return false
		}
	}
	return true
}

// isBytesOfSize reports whether raw is a byte string of the given size.
func isBytesOfSize(mode cbor.DecMode, raw cbor.RawMessage, size int) bool {
	var b []byte
	return raw[0]>>5 == 2 && mode.Unmarshal(raw, &b) == nil && len(b) == size
}

// argumentError describes how an operation breaks the rules of its kind, or returns "". Only kinds of schema 1, which
// every node release knows, have such rules: on any other, old and new releases would disagree forever.
func (b *History) argumentError(o *Operation) string {
	if b.Vocabulary.SchemaOf(o.Kind) != 1 {
		return ""
	}
	if o.Header.Schema != 1 {
		return "its kind is of schema 1, but its header names another"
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
		return "its arguments are not a map"
	}
	s := validator{cbor: b.CBOR}
	for i, form := range []byte(forms) {
		raw, present := args[uint64(i)]
		if !present || !s.argument(form, raw) {
			return fmt.Sprintf("argument %d of a %s is missing or wrong", i, o.Kind)
		}
	}
	if raw, present := args[uint64(2)]; present && forms == "kr" && !s.validTerms(raw) {
		return "its terms are malformed"
	}
	inside := new(body)
	if strings.HasPrefix(o.Kind, "rights.") && (b.CBOR.Unmarshal(o.RawBody, inside) != nil || len(inside.Mutations) > 0) {
		return "it is a rights operation and changes the graph"
	}
	return ""
}

// argument checks one argument. Its form is k for one or more identities, l for a list of operations, r for a role, b
// for a boolean, i for an unsigned integer, t for a text, s for bytes, or o for an operation.
func (s *validator) argument(form byte, raw cbor.RawMessage) bool {
	major := raw[0] >> 5
	switch form {
	case 'k':
		return len(raw) > 1 && s.ascending(raw, 32)
	case 'l':
		return s.ascending(raw, 32)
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
	return isBytesOfSize(s.cbor, raw, 32)
}
