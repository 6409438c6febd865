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

// Query is a parsed query. Clients write it as: Type[conditions] -> relation:n Type[conditions] | aggregate.
type Query struct {
	steps     []traversalStep
	aggregate string // count, sum, mean, min, max or first; empty for all elements
	prop      string
	first     int
}

// traversalStep follows relations and filters the elements reached. The first step only filters, among all elements.
type traversalStep struct {
	arrow      string
	relation   string // empty for any
	maxHops    int
	id         []byte // a prefix of the element's id
	kind       string // empty for any
	conditions []condition
}

// condition compares a property with a value. Without an operator, it requires only that the property has one.
type condition struct {
	prop, operator string
	value          any
}

// ParseQuery parses a query; ok is false if the text is not one.
func ParseQuery(text string) (q *Query, ok bool) {
	p := &queryParser{rest: text}
	q = &Query{steps: []traversalStep{p.selector(traversalStep{})}}
	for !p.failed {
		s := traversalStep{arrow: p.accept("<->", "<-", "->"), maxHops: 1}
		if s.arrow == "" {
			break
		}
		s.relation = p.name(true)
		if p.accept(":") != "" {
			s.maxHops = p.count(1000)
		}
		q.steps = append(q.steps, p.selector(s))
	}
	if !p.failed && p.accept("|") != "" {
		switch q.aggregate = p.name(false); q.aggregate {
		case "count":
		case "first":
			p.accept()
			q.first = p.count(math.MaxInt)
		case "sum", "mean", "min", "max":
			q.prop = p.name(false)
		default:
			p.failed = true
		}
	}
	p.accept()
	return q, !p.failed && p.rest == ""
}

// queryParser holds the input that is left to parse.
type queryParser struct {
	rest   string
	failed bool
}

// accept skips white space, then consumes and returns the first of the tokens that comes next, or returns "".
func (p *queryParser) accept(tokens ...string) string {
	p.rest = strings.TrimLeft(p.rest, " \t\n")
	for _, s := range tokens {
		if rest, ok := strings.CutPrefix(p.rest, s); ok {
			p.rest = rest
			return s
		}
	}
	return ""
}

// takeWhile consumes the longest prefix of matching characters.
func (p *queryParser) takeWhile(match func(r rune) bool) string {
	rest := strings.TrimLeftFunc(p.rest, match)
	taken := p.rest[:len(p.rest)-len(rest)]
	p.rest = rest
	return taken
}

// name parses a bare or quoted name. If wildcard is set it also accepts "*", and returns "" for it.
func (p *queryParser) name(wildcard bool) string {
	if wildcard && p.accept("*") != "" {
		return ""
	}
	if p.accept(); strings.HasPrefix(p.rest, `"`) {
		name, _ := p.value().(string)
		p.failed = p.failed || name == ""
		return name
	}
	name := p.takeWhile(func(r rune) bool {
		return isDigit(r) || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r == '_' || r == '.' || r > unicode.MaxASCII
	})
	p.failed = p.failed || name == ""
	return name
}

func isDigit(r rune) bool { return r >= '0' && r <= '9' }

// count parses an integer from 1 to limit.
func (p *queryParser) count(limit int) int {
	n, _ := strconv.Atoi(p.takeWhile(isDigit)) // saturates on overflow
	p.failed = p.failed || n < 1 || n > limit
	return n
}

// value parses a JSON value.
func (p *queryParser) value() (v any) {
	d := json.NewDecoder(strings.NewReader(p.rest))
	d.UseNumber()
	if d.Decode(&v) != nil {
		p.failed = true
		return nil
	}
	p.rest = p.rest[d.InputOffset():]
	return normalizeNumbers(v)
}

// normalizeNumbers converts the numbers in a JSON value to the form that operations use: whole ones become integers.
func normalizeNumbers(v any) any {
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
			v[i] = normalizeNumbers(v[i])
		}
	case map[string]any:
		for _, k := range canonicalKeys(v) {
			v[k] = normalizeNumbers(v[k])
		}
	}
	return v
}

// selector parses the id prefix or type, and the conditions, that filter a step's elements.
func (p *queryParser) selector(s traversalStep) traversalStep {
	if p.accept("#") != "" {
		id, err := hex.DecodeString(p.takeWhile(func(r rune) bool { return isDigit(r) || r >= 'a' && r <= 'f' }))
		p.failed = p.failed || err != nil || len(id) == 0 || len(id) > len(decode.ElementID{})
		s.id = id
	} else {
		s.kind = p.name(true)
	}
	for next := p.accept("["); next != "" && next != "]" && !p.failed; {
		c := condition{prop: p.name(true), operator: p.accept("!=", "<=", ">=", "=", "<", ">", "~", "@")}
		if c.operator != "" {
			c.value = p.value()
		}
		text, ok := c.value.(string)
		p.failed = p.failed || c.operator == "~" && !ok || c.operator == "@" && len(Words(text, false)) == 0
		s.conditions = append(s.conditions, c)
		next = p.accept(",", "]")
		p.failed = p.failed || next == ""
	}
	return s
}
