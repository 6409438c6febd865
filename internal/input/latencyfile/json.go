package latencyfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/jsonerr"
)

// value is a value of JSON or GML. It keeps what decoding into a map would lose: lines, order and repeated keys.
type value struct {
	key   string // in its parent, if that is an object
	line  int
	kind  byte // '{' for an object, '[' for an array, 0 for a scalar
	text  string
	items []value
}

// find returns the first member with a key, whatever its case, or nil.
func (v *value) find(key string) *value {
	if i := slices.IndexFunc(v.items, func(m value) bool { return strings.EqualFold(m.key, key) }); i >= 0 {
		return &v.items[i]
	}
	return nil
}

// isTable reports whether a value is an object or array of objects or arrays of scalars. A null may stand for a row.
func (v *value) isTable() bool {
	return slices.ContainsFunc(v.items, func(r value) bool { return len(r.items) > 0 }) && !slices.ContainsFunc(v.items, func(r value) bool {
		return r.kind == 0 && r.text != "" || slices.ContainsFunc(r.items, func(c value) bool { return c.kind != 0 })
	})
}

var (
	jsonNoise = regexp.MustCompile("(?m)^[ \t]*(//|```).*")  // a comment, or the fence of a Markdown block
	jsonNaN   = regexp.MustCompile(`((?:":|[\[,])\s*)NaN\b`) // as Python writes a missing number
)

// readJSON reads latencies[from][to], an array of rows, or an array of records. The table may be the whole file, its
// member "data", or its only member that is a table.
func readJSON(b []byte) (*measurements, error) {
	b = jsonNaN.ReplaceAll(jsonNoise.ReplaceAll(b, nil), []byte("${1}null"))
	p := jsonParser{Decoder: json.NewDecoder(bytes.NewReader(b)), text: b, line: 1}
	p.UseNumber()
	root, err := p.value(0)
	if err == nil && len(bytes.TrimSpace(b[p.InputOffset():])) > 0 {
		err = errors.New("more text follows the end of the first value")
	}
	if jsonerr.IsCutShort(err) {
		err = errors.New("the file ends before its last bracket is closed")
	}
	if err != nil {
		return nil, fmt.Errorf("line %d: invalid JSON: %w", p.currentLine(), err)
	}
	table, headings, err := findTable(&root)
	if err != nil {
		return nil, err
	}
	m, err := fromJSON(table)
	if err != nil {
		return nil, err
	}
	m.headings = append(headings, m.headings...)
	return m, nil
}

func findTable(root *value) (table *value, headings []string, err error) {
	if root.isTable() {
		return root, nil, nil
	}
	var tables []*value
	for i := range root.items {
		switch m := &root.items[i]; {
		case m.isTable():
			tables = append(tables, m)
		case m.kind == 0 && slices.Contains([]string{"unit", "units", "times", "title", "description"}, strings.ToLower(m.key)):
			headings = append(headings, m.text)
		}
	}
	if data := slices.DeleteFunc(slices.Clone(tables), func(t *value) bool { return !strings.EqualFold(t.key, "data") }); len(data) > 0 {
		tables = data
	}
	switch len(tables) {
	case 0:
		return nil, nil, errors.New(`found no table of latencies; write {"data": {"London": {"Tokyo": 208}}}, with one number for each pair`)
	case 1:
		if tables[0].kind == '[' && tables[0].items[0].kind == '[' {
			for _, key := range []string{"sites", "names", "labels", "regions"} {
				if names := root.find(key); names != nil && names.kind == '[' {
					tables[0].items = slices.Insert(tables[0].items, 0, *names)
					break
				}
			}
		}
		return tables[0], append(headings, tables[0].key), nil
	}
	return nil, nil, fmt.Errorf("line %d: both %s and %s could hold the latencies; keep one, or name it data", tables[1].line, quote(tables[0].key), quote(tables[1].key))
}

func fromJSON(table *value) (*measurements, error) {
	if table.kind == '[' {
		return fromRows(arrayRows(table))
	}
	m := &measurements{labelled: true}
	for _, from := range table.items {
		if from.kind == '[' {
			return nil, fmt.Errorf("line %d: the latencies from %s do not name their sites; write {\"Tokyo\": 208} instead of a list", from.line, quote(from.key))
		}
		for _, to := range from.items {
			if err := m.addPair(clean(from.key), clean(to.key), to.line, clean(to.text)); err != nil {
				return nil, err
			}
		}
	}
	return m, nil
}

// arrayRows converts an array of arrays to rows, or an array of objects to rows below a header of the first one's keys.
func arrayRows(table *value) (rows []row) {
	var keys []string
	for _, item := range table.items {
		var cells []string
		if item.kind == '{' && keys == nil {
			for _, m := range item.items[:min(len(item.items), maxRecordKeys)] {
				keys = append(keys, m.key)
			}
			rows = append(rows, newRow(item.line, slices.Clone(keys)))
		}
		for _, key := range keys {
			if m := item.find(key); m != nil {
				cells = append(cells, m.text)
			} else {
				cells = append(cells, "")
			}
		}
		for i := 0; item.kind == '[' && keys == nil && i < len(item.items); i++ {
			if cells = append(cells, item.items[i].text); cells[i] == "" {
				cells[i] = "-"
			}
		}
		rows = append(rows, newRow(item.line, cells))
	}
	return slices.DeleteFunc(rows, func(r row) bool { return len(r.cells) == 0 })
}

// maxRecordKeys is the number of a record's keys among which from, to and the latency are looked for.
const maxRecordKeys = 64

type jsonParser struct {
	*json.Decoder
	text   []byte
	values int
	line   int // at offset
	offset int64
}

func (p *jsonParser) currentLine() int {
	p.line += bytes.Count(p.text[p.offset:p.InputOffset()], []byte("\n"))
	p.offset = p.InputOffset()
	return p.line
}

func (p *jsonParser) value(depth int) (v value, err error) {
	token, err := p.Token()
	if err != nil {
		return v, err
	}
	if p.values++; p.values > maxCells {
		return v, errTooManyCells
	}
	v.line = p.currentLine()
	open, isOpen := token.(json.Delim)
	switch {
	case token == nil:
		return v, nil
	case !isOpen:
		v.text = fmt.Sprint(token)
		return v, nil
	case depth == maxDepth:
		return v, errTooDeep
	}
	for v.kind = byte(open); p.More(); {
		var key json.Token
		if v.kind == '{' {
			if key, err = p.Token(); err != nil {
				return v, err
			}
		}
		item, err := p.value(depth + 1)
		if err != nil {
			return v, err
		}
		item.key, _ = key.(string)
		v.items = append(v.items, item)
	}
	_, err = p.Token()
	return v, err
}

var errTooDeep = fmt.Errorf("brackets are nested deeper than %d, the limit", maxDepth)
