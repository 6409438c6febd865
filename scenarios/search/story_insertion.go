package search

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// A node may count an insertion's position in any text between the one that its client last read and one with every character
// that was requested so far. So a story cannot expect one text. It forbids, with a regular expression, more characters on one
// side of the insertion than any such text allows.

// expectInsertionInPlace forbids the place at which the read shows an insertion.
func (r *wrongRead) expectInsertionInPlace(a *scenarios.Assertion) bool {
	shown := textOf(r.Seen)
	for _, insert := range r.others {
		if insert.Action != clientlog.Insert || r.lacks(insert.Value) {
			continue
		}
		char := regexp.QuoteMeta(string(rune(insert.Value)))
		if before := r.readBefore(insert); before != nil && len(before.Seen) > insert.At {
			tooFarRight := fmt.Sprintf("(%s.*){%d}%s", oneOf(before.Seen), insert.At+1, char)
			if matchesText(tooFarRight, shown) {
				r.transcript.Require(before.Request, otherReadName)
				r.presumed = []scenarios.Assertion{{Name: "read-before", Step: otherReadName, ContainsText: eachOf(before.Seen)}}
				a.LacksMatch = tooFarRight
				r.requireWrites()
				return true
			}
		}
		if possible := r.requestedBefore(insert); len(possible) >= max(insert.At, 1) {
			tooFarLeft := fmt.Sprintf("%s(.*%s){%d}", char, oneOf(possible), len(possible)-insert.At+1)
			if matchesText(tooFarLeft, shown) {
				a.LacksMatch = tooFarLeft
				r.requireWrites()
				return true
			}
		}
	}
	return false
}

// readBefore returns the last read of an insertion's session before it, or nil.
func (r *wrongRead) readBefore(insert *clientlog.Op) (last *clientlog.Op) {
	for _, op := range r.others {
		inSession := op.Host == insert.Host && op.Session == insert.Session
		isText := op.Action == clientlog.Read && op.Outcome == clientlog.Answered && op.Malformed == ""
		if inSession && isText && op.Called < insert.Called {
			last = op
		}
	}
	return last
}

// requestedBefore returns the other characters that a node may have had when it applied an insertion.
func (r *wrongRead) requestedBefore(insert *clientlog.Op) (chars []int64) {
	for _, op := range r.others {
		later := insert.Outcome == clientlog.Answered && op.Call > insert.Return
		if op.Action == clientlog.Insert && op != insert && !later {
			chars = append(chars, op.Value)
		}
	}
	return chars
}

// requireWrites keeps the acknowledged insertions before the read, since the positions of later ones count their characters.
func (r *wrongRead) requireWrites() {
	for _, op := range r.others {
		if op.Action == clientlog.Insert && op.Outcome == clientlog.Answered && op.Call < r.Call {
			r.transcript.Require(op.Request, "")
		}
	}
}

func textOf(chars []int64) string {
	var b strings.Builder
	for _, char := range chars {
		b.WriteRune(rune(char))
	}
	return b.String()
}

// eachOf returns characters as a list. An assertion cannot expect their order, which the fix may change.
func eachOf(chars []int64) (list []any) {
	for _, char := range chars {
		list = append(list, string(rune(char)))
	}
	return list
}

// oneOf returns a regular expression for any one of some characters.
func oneOf(chars []int64) string {
	class := regexp.QuoteMeta(textOf(slices.Sorted(slices.Values(chars))))
	return "[" + strings.ReplaceAll(class, "-", `\-`) + "]"
}

// matchesText reports whether a pattern matches. One that repeats too often is not valid, and does not.
func matchesText(pattern, text string) bool {
	matches, err := regexp.MatchString(pattern, text)
	return err == nil && matches
}
