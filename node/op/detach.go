package op

import (
	"crypto/sha256"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/internal/kinds"
)

// Detached returns the draft with its users' text in payloads: the registers of prose, each run of a document's text between the
// markers of blocks, and the key of a file. secret must be random, and known to nobody else.
func (d *Draft) Detached(secret [32]byte) *Draft {
	w := skeletonWriter{secret: secret}
	b := appendText([]byte{majorMap<<5 | 1, 0}, d.Kind)
	if len(d.Mutations) > 0 {
		b[0]++
		b = appendHead(append(b, 1), majorArray, uint64(len(d.Mutations)))
		for i := range d.Mutations {
			b = w.appendMutation(b, d.Kind, &d.Mutations[i])
		}
	}
	switch {
	case d.Args == nil:
	case d.Enclosure != nil && Sealable(d.Kind) && w.add(d.Args):
		b[0]++
		b = appendBool(append(b, argsHole), true)
	default:
		b[0]++
		b = append(append(b, 2), d.Args...)
	}
	if len(w.payloads) == 0 {
		return d
	}
	detached := *d
	detached.skeleton, detached.Payloads = b, w.payloads
	return &detached
}

// Skeleton returns the draft's body without its payloads.
func (d *Draft) Skeleton() []byte {
	if d.skeleton != nil {
		return d.skeleton
	}
	return d.InlineBody()
}

// Body returns the canonical encoding of the draft.
func (d *Draft) Body() []byte {
	if len(d.Payloads) == 0 {
		return d.InlineBody()
	}
	b := appendBytes(appendHead(nil, majorArray, uint64(1+len(d.Payloads))), d.Skeleton())
	for _, p := range d.Payloads {
		b = appendBytes(b, p)
	}
	return b
}

// skeletonWriter collects the payloads of a draft.
type skeletonWriter struct {
	secret   [32]byte
	payloads [][]byte
}

// add adds a payload, and reports whether there was room. Its salt depends on the data too, so a repeated secret repeats no salt.
func (w *skeletonWriter) add(data []byte) bool {
	if len(w.payloads) == MaxPayloads {
		return false
	}
	salt := sha256.Sum256(slices.Concat([]byte("lgos-salt-1"), w.secret[:], []byte{byte(len(w.payloads))}, data))
	w.payloads = append(w.payloads, slices.Concat(salt[:SaltBytes], data))
	return true
}

func (w *skeletonWriter) appendMutation(b []byte, kind string, m *Mutation) []byte {
	hasContent := len(m.Value) > 1
	switch {
	case m.Code == Register && kinds.ProseProp(m.Prop) && hasContent && fitsRegister(m.Value) && w.add(m.Value):
		return appendText(appendRef(append(b, majorArray<<5|3, byte(Register)), m.Element), m.Prop)
	case m.Code == Text && kinds.OfApplication(kind):
		return appendTextMutation(b, m, w.appendParts)
	}
	return appendMutation(b, m)
}

// isStructure reports whether a character belongs to the private-use plane in which documents have their markers.
func isStructure(c rune) bool { return c>>16 == 15 }

// appendParts appends the text of an insertion. Markers and runs of white space stay in the skeleton.
func (w *skeletonWriter) appendParts(b []byte, text string) []byte {
	if !utf8.ValidString(text) {
		return appendText(b, text) // the operation will be refused
	}
	var parts []byte
	count := uint64(0)
	for rest := text; rest != ""; count++ {
		first, _ := utf8.DecodeRuneInString(rest)
		end := strings.IndexFunc(rest, func(c rune) bool { return isStructure(c) != isStructure(first) })
		if end < 0 {
			end = len(rest)
		}
		run := rest[:end]
		rest = rest[end:]
		if !isStructure(first) && strings.TrimSpace(run) != "" && w.add([]byte(run)) {
			parts = appendHead(parts, majorUint, uint64(utf8.RuneCountInString(run)))
		} else {
			parts = appendText(parts, run)
		}
	}
	if len(w.payloads) == 0 { // only a body with payloads may have parts
		return appendText(b, text)
	}
	return append(appendHead(b, majorArray, count), parts...)
}
