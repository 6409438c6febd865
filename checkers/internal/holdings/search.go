// Package holdings finds users' texts in what hosts send, receive, store and show. It unpacks and decrypts operations before
// it searches them, and says which key a find needs. It never asks whether an operation is admissible or has effect.
package holdings

import (
	"crypto/sha256"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Search looks for a growing set of marks.
type Search struct {
	history *model.History
	scanner *Scanner[Mark]
	sought  map[Mark]bool
	copies  map[string]*opCopy // by their bytes
}

// Find is an occurrence of a mark.
type Find struct {
	Mark Mark
	Op   *model.Operation // that holds it; nil for other bytes, and for an operation that the history lacks
	Key  *model.KeyEpoch  // that decrypts it; nil if it is in plaintext
	Form string           // such as "unencoded" or "in hex, compressed"
}

// Part is a part of an operation, as whoever has its key reads it.
type Part struct {
	Bytes []byte
	Key   *model.KeyEpoch // nil if it needs none
}

// opCopy is one encoding of an operation. Copies of one operation may differ in what they omit.
type opCopy struct {
	op    *model.Operation
	parts []Part
	finds []Find
	marks int // how many were sought when finds was set
}

// NewSearch returns a search without marks.
func NewSearch(h *model.History) *Search {
	return &Search{history: h, scanner: NewScanner[Mark](tokenLetters), sought: map[Mark]bool{}, copies: map[string]*opCopy{}}
}

// Add starts searching for the marks of a text, and returns them. A token is also found in lower case, as an index has it.
func (s *Search) Add(text string) []Mark {
	marks := MarksOf(text)
	for _, m := range marks {
		if s.sought[m] {
			continue
		}
		s.sought[m] = true
		s.scanner.Add(m, []byte(m))
		if isToken(string(m)) {
			s.scanner.Add(m, []byte(strings.ToLower(string(m))))
		}
	}
	return marks
}

// SourcesOf is Scanner.SourcesOf for a mark.
func (s *Search) SourcesOf(m Mark) []*model.Request { return s.scanner.SourcesOf(s.history, m) }

// IsEmpty reports whether no mark is sought yet.
func (s *Search) IsEmpty() bool { return len(s.sought) == 0 }

// InBytes returns the marks in bytes that hold no operation, such as a reply. Each is reported once.
func (s *Search) InBytes(b []byte) []Find { return s.appendOthers(nil, b) }

// InFrame returns the marks in a whole frame between nodes; see decode.Reassembler.
func (s *Search) InFrame(frame []byte) []Find {
	if s.IsEmpty() {
		return nil
	}
	var finds []Find
	for raw := range decode.OpsIn(frame) {
		finds = s.appendOps(finds, raw)
	}
	return s.appendOthers(finds, frame)
}

// InRecord returns the marks in the key and the value of a disk record.
func (s *Search) InRecord(r step.Record) (finds []Find) {
	if s.IsEmpty() {
		return nil
	}
	if decode.IsJournalKey(strings.TrimPrefix(r.Key, "bad/")) {
		finds = s.appendOps(nil, r.Value)
	}
	return s.appendOthers(s.appendOthers(finds, r.Value), []byte(r.Key))
}

// InOp returns the marks in the bytes of one operation. The result must not be modified.
func (s *Search) InOp(raw []byte) []Find {
	c := s.open(raw)
	if c.marks == len(s.sought) {
		return c.finds
	}
	c.finds, c.marks = nil, len(s.sought)
	for _, p := range c.parts {
		s.scanner.Search(p.Bytes, func(m Mark, form string) {
			if !slices.ContainsFunc(c.finds, func(f Find) bool { return f.Mark == m && f.Key == p.Key }) {
				c.finds = append(c.finds, Find{Mark: m, Op: c.op, Key: p.Key, Form: form})
			}
		})
	}
	return c.finds
}

// PartsOf returns what the bytes of one operation hold, for a text that is too common to have a mark.
func (s *Search) PartsOf(raw []byte) []Part { return s.open(raw).parts }

// appendOps appends the marks in one operation, or in those of a pack.
func (s *Search) appendOps(finds []Find, b []byte) []Find {
	if len(b) == 0 || b[0] != model.PackMarker {
		return append(finds, s.InOp(b)...)
	}
	for _, raw := range s.history.OpsOfPack(b) {
		finds = append(finds, s.InOp(raw)...)
	}
	return finds
}

// appendOthers appends the marks in b that finds does not already have in plaintext.
func (s *Search) appendOthers(finds []Find, b []byte) []Find {
	var known map[Mark]bool
	s.scanner.Search(b, func(m Mark, form string) {
		if known == nil {
			known = map[Mark]bool{}
			for _, f := range finds {
				known[f.Mark] = known[f.Mark] || f.Key == nil
			}
		}
		if !known[m] {
			known[m] = true
			finds = append(finds, Find{Mark: m, Form: form})
		}
	})
	return finds
}

// open decodes and decrypts a copy of an operation. It remembers the result, unless the operation or its key may yet be learned.
func (s *Search) open(raw []byte) *opCopy {
	if c := s.copies[string(raw)]; c != nil {
		return c
	}
	c := &opCopy{parts: []Part{{Bytes: raw}}}
	fields := slices.Collect(replycbor.Item(raw).Items())
	if len(fields) < 2 {
		return c
	}
	c.op = s.history.Ops[sha256.Sum256(fields[0].Bytes())]
	if c.op == nil || c.op.Sealed != nil && c.op.Sealed.Epoch.Key == nil {
		return c
	}
	c.parts = append(c.parts, encryptedParts(c.op, fields)...)
	s.copies[string(raw)] = c
	return c
}

// encryptedParts decrypts what a copy has of an operation. Its fields are the header, the body, which may be left out, and the signature.
func encryptedParts(o *model.Operation, fields []replycbor.Item) []Part {
	if o.Sealed == nil || len(fields[1].Bytes()) == 0 {
		return nil
	}
	parts := []Part{{o.Plaintext(), o.Sealed.Epoch}}
	_, payloads := model.SplitBody(fields[1].Bytes())
	for _, p := range o.DecryptedPayloads(payloads) {
		if p.Bytes != nil {
			parts = append(parts, Part{p.Bytes, o.Sealed.Epoch})
		}
	}
	return parts
}
