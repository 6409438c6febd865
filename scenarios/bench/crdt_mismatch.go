package bench

import (
	"errors"
	"fmt"
	"strings"
)

// ErrMismatch reports that a trace did not end with its recorded text. CRDT returns it together with a complete table.
var ErrMismatch = errors.New("the final text is not the recorded one")

// mismatch is an ErrMismatch of any benchmark that found a wrong result, in its own words.
type mismatch string

func (m mismatch) Error() string { return string(m) }

func (mismatch) Is(target error) bool { return target == ErrMismatch }

// compareText returns an ErrMismatch that shows the first difference from the recorded text, or nil if there is none.
// how says in which way the text was produced, unless it was by writing the transactions.
func (h *editTrace) compareText(text, how string) error {
	if text == h.EndContent {
		return nil
	}
	got, want := []rune(text), []rune(h.EndContent)
	at := 0
	for at < min(len(got), len(want)) && got[at] == want[at] {
		at++
	}
	line := 1 + strings.Count(string(want[:at]), "\n")
	return fmt.Errorf("%s%s: %w: they differ from character %d on, in line %d\n  want %s (%d characters)\n  got  %s (%d characters)",
		h.name, how, ErrMismatch, at, line, around(want, at), len(want), around(got, at), len(got))
}

// around quotes the part of a text near a position.
func around(text []rune, at int) string {
	from, to := max(0, at-16), min(len(text), at+32)
	s := fmt.Sprintf("%q", string(text[from:to]))
	if from > 0 {
		s = "…" + s
	}
	if to < len(text) {
		s += "…"
	}
	return s
}

// add records the outcome of one trace. It returns err unless that is a mismatch.
func (t *CRDTTable) add(rows []CRDTRow, err error) error {
	switch {
	case errors.Is(err, ErrMismatch):
		t.Mismatches = append(t.Mismatches, err.Error())
	case err != nil:
		return err
	default:
		t.Checked++
	}
	t.Rows = append(t.Rows, rows...)
	return nil
}
