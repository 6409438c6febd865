package views

import (
	"encoding/hex"
	"encoding/json"
	"math"
	"strconv"
	"strings"
	"unicode"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// Query is a query, in the form that people and agents write it to a node: Type[conditions] -> relation:n Type[conditions] | total.
type Query struct {
	strides []traversalStep
	tell    string // count, sum, mean, min, max or first; empty for all elements
	prop    string
	first   int
}

// traversalStep leads along relations to elements; the first one leads nowhere, and chooses among all.
type traversalStep struct {
	arrow    string
	relation string // empty for any
	most     int
	id       []byte // with which theirs begin
	kind     string // empty for any
	where    []clause
}

type clause struct {
	prop, by string
	value    any
}

// ParseQuery reads one; false where it is none.
func ParseQuery(text string) (q *Query, ok bool) {
	w := &wording{rest: text}
	q = &Query{strides: []traversalStep{w.chosen(traversalStep{})}}
	for !w.wrong {
		s := traversalStep{arrow: w.sign("<->", "<-", "->"), most: 1}
		if s.arrow == "" {
			break
		}
		s.relation = w.name(true)
		if w.sign(":") != "" {
			s.most = w.count(1000)
		}
		q.strides = append(q.strides, w.chosen(s))
	}
	if !w.wrong && w.sign("|") != "" {
		switch q.tell = w.name(false); q.tell {
		case "count":
		case "first":
			w.sign()
			q.first = w.count(math.MaxInt)
		case "sum", "mean", "min", "max":
			q.prop = w.name(false)
		default:
			w.wrong = true
		}
	}
	w.sign()
	return q, !w.wrong && w.rest == ""
}

// wording is what is left to be read of a search.
type wording struct {
	rest  string
	wrong bool
}

// sign takes one of some signs, if one comes next, and the space before it.
func (w *wording) sign(signs ...string) string {
	w.rest = strings.TrimLeft(w.rest, " \t\n")
	for _, s := range signs {
		if rest, is := strings.CutPrefix(w.rest, s); is {
			w.rest = rest
			return s
		}
	}
	return ""
}

// run takes the characters that come next and are of some sort.
func (w *wording) run(of func(r rune) bool) string {
	rest := strings.TrimLeftFunc(w.rest, of)
	run := w.rest[:len(w.rest)-len(rest)]
	w.rest = rest
	return run
}

func (w *wording) name(any bool) string {
	if any && w.sign("*") != "" {
		return ""
	}
	if w.sign(); strings.HasPrefix(w.rest, `"`) {
		name, _ := w.value().(string)
		w.wrong = w.wrong || name == ""
		return name
	}
	name := w.run(func(r rune) bool {
		return digit(r) || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r == '_' || r == '.' || r > unicode.MaxASCII
	})
	w.wrong = w.wrong || name == ""
	return name
}

func digit(r rune) bool { return r >= '0' && r <= '9' }

func (w *wording) count(most int) int {
	n, _ := strconv.Atoi(w.run(digit)) // the greatest there is for what is greater
	w.wrong = w.wrong || n < 1 || n > most
	return n
}

func (w *wording) value() (v any) {
	d := json.NewDecoder(strings.NewReader(w.rest))
	d.UseNumber()
	if d.Decode(&v) != nil {
		w.wrong = true
		return nil
	}
	w.rest = w.rest[d.InputOffset():]
	return asHeld(v)
}

// asHeld has a JSON value's numbers as operations hold them: whole ones as integers.
func asHeld(v any) any {
	switch v := v.(type) {
	case json.Number:
		if n, err := v.Int64(); err == nil {
			return n
		}
		f, _ := v.Float64()
		if f == math.Trunc(f) && math.Abs(f) < 1<<53 {
			return int64(f)
		}
		return f
	case []any:
		for i := range v {
			v[i] = asHeld(v[i])
		}
	case map[string]any:
		for _, k := range byEncoding(v) {
			v[k] = asHeld(v[k])
		}
	}
	return v
}

// chosen reads which elements a stride leads to.
func (w *wording) chosen(s traversalStep) traversalStep {
	if w.sign("#") != "" {
		id, err := hex.DecodeString(w.run(func(r rune) bool { return digit(r) || r >= 'a' && r <= 'f' }))
		w.wrong = w.wrong || err != nil || len(id) == 0 || len(id) > len(decode.ElementID{})
		s.id = id
	} else {
		s.kind = w.name(true)
	}
	for next := w.sign("["); next != "" && next != "]" && !w.wrong; {
		c := clause{prop: w.name(true), by: w.sign("!=", "<=", ">=", "=", "<", ">", "~", "@")}
		if c.by != "" {
			c.value = w.value()
		}
		text, is := c.value.(string)
		w.wrong = w.wrong || c.by == "~" && !is || c.by == "@" && len(Words(text)) == 0
		s.where = append(s.where, c)
		next = w.sign(",", "]")
		w.wrong = w.wrong || next == ""
	}
	return s
}
