package graph

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/fold"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// ParseQuery parses the syntax described at Query. An error includes the position.
func ParseQuery(text string) (*Query, error) {
	p := &parser{rest: text}
	q := &Query{from: p.selector()}
	for p.err == nil {
		both := p.skip("<->")
		back := !both && p.skip("<-")
		if !both && !back && !p.skip("->") {
			break
		}
		s := hop{out: !back, in: both || back, relation: p.name(true), maxDepth: 1}
		if p.skip(":") {
			if s.maxDepth = p.count(); s.maxDepth < 1 || s.maxDepth > maxHops {
				p.fail(fmt.Sprintf("a number of relations from 1 to %d", maxHops))
			}
		}
		s.selector = p.selector()
		q.steps = append(q.steps, s)
	}
	if p.err == nil && p.skip("|") {
		switch q.aggregate = p.name(false); q.aggregate {
		case "count":
		case "sum", "mean", "min", "max":
			q.prop = p.name(false)
		case "first":
			p.skipSpace()
			if q.first = p.count(); q.first == 0 {
				p.fail("how many")
			}
		default:
			p.fail("count, sum, mean, min, max or first")
		}
	}
	if p.skipSpace(); p.err == nil && p.rest != "" {
		p.fail("->, <-, <->, | or the end")
	}
	if p.err != nil {
		return nil, fmt.Errorf("query: at %q: %w", p.at, p.err)
	}
	return q, nil
}

type parser struct {
	rest string
	at   string // the remaining input at the error
	err  error
}

func (p *parser) fail(want string) {
	if p.err == nil {
		p.at, p.err = p.rest, errors.New("want "+want)
	}
}

func (p *parser) skipSpace() { p.rest = strings.TrimLeft(p.rest, " \t\n") }

func (p *parser) skip(token string) bool {
	p.skipSpace()
	rest, found := strings.CutPrefix(p.rest, token)
	if found {
		p.rest = rest
	}
	return found
}

// name reads a word or a quoted name. If wildcard is set it also accepts *, and returns "" for it.
func (p *parser) name(wildcard bool) string {
	if wildcard && p.skip("*") {
		return ""
	}
	p.skipSpace()
	if strings.HasPrefix(p.rest, `"`) {
		s, _ := p.json().(string)
		if s == "" { // "" would be the wildcard
			p.fail("a name")
		}
		return s
	}
	n := strings.IndexFunc(p.rest, func(r rune) bool {
		return r != '_' && r != '.' && r < 0x80 && (r < '0' || r > '9') && (r < 'A' || r > 'Z') && (r < 'a' || r > 'z')
	})
	if n < 0 {
		n = len(p.rest)
	}
	if n == 0 {
		p.fail("a name")
		return ""
	}
	s := p.rest[:n]
	p.rest = p.rest[n:]
	return s
}

func (p *parser) count() int {
	n := 0
	for n < len(p.rest) && p.rest[n] >= '0' && p.rest[n] <= '9' {
		n++
	}
	k, _ := strconv.Atoi(p.rest[:n])
	p.rest = p.rest[n:]
	return k
}

func (p *parser) json() (v any) {
	d := json.NewDecoder(strings.NewReader(p.rest))
	d.UseNumber()
	if d.Decode(&v) != nil {
		p.fail("a JSON value")
		return nil
	}
	p.rest = p.rest[d.InputOffset():]
	return normalizeNumbers(v)
}

func (p *parser) selector() (k selector) {
	if p.skip("#") {
		k.id = p.idPrefix()
	} else {
		k.kind = p.name(true)
	}
	if !p.skip("[") {
		return k
	}
	for p.err == nil {
		k.where = append(k.where, p.condition())
		if p.skip("]") {
			return k
		}
		if !p.skip(",") {
			p.fail(", or ]")
		}
	}
	return k
}

// idPrefix reads a hexadecimal prefix of an element id.
func (p *parser) idPrefix() []byte {
	n := len(p.rest) - len(strings.TrimLeft(p.rest, "0123456789abcdef"))
	id, err := hex.DecodeString(p.rest[:n])
	if err != nil || n == 0 || len(id) > len(op.Element{}) {
		p.fail(fmt.Sprintf("2 to %d hexadecimal digits, by twos", 2*len(op.Element{})))
		return nil
	}
	p.rest = p.rest[n:]
	return id
}

func (p *parser) condition() condition {
	c := condition{prop: p.name(true)}
	for _, operator := range []string{"!=", "<=", ">=", "=", "<", ">", "~", "@"} {
		if p.skip(operator) {
			c.operator = operator
			break
		}
	}
	if c.operator == "" {
		return c
	}
	if c.value = p.json(); p.err == nil {
		c.raw = p.canonical(c.value)
	}
	text, is := c.value.(string)
	if c.operator == "~" && !is {
		p.fail("a text after ~")
	}
	if c.operator == "~" {
		c.folded = fold.Text(text)
	}
	if c.operator == "@" {
		c.caselessWords = slices.Compact(slices.Sorted(CaselessWords(text)))
		c.words = slices.Compact(slices.Sorted(Words(text)))
		if len(c.caselessWords) == 0 {
			p.fail("a text with words after @")
		}
	}
	return c
}

// canonical encodes a value as operations store it.
func (p *parser) canonical(v any) []byte {
	mode, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		panic(err)
	}
	b, err := mode.Marshal(v)
	if err != nil {
		p.fail("a value that operations can hold")
	}
	return b
}

// normalizeNumbers converts JSON numbers to the types that operations store: int64 if integral, and otherwise float64.
func normalizeNumbers(v any) any {
	switch v := v.(type) {
	case json.Number:
		if n, err := v.Int64(); err == nil {
			return n
		}
		n, _ := v.Float64()
		if n == math.Trunc(n) && math.Abs(n) < 1<<53 {
			return int64(n)
		}
		return n
	case []any:
		for i := range v {
			v[i] = normalizeNumbers(v[i])
		}
	case map[string]any:
		for _, k := range slices.Sorted(maps.Keys(v)) {
			v[k] = normalizeNumbers(v[k])
		}
	}
	return v
}
