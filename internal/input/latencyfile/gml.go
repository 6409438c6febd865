package latencyfile

import (
	"bytes"
	"errors"
	"fmt"
	"html"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"gonum.org/v1/gonum/graph/path"
	"gonum.org/v1/gonum/graph/simple"
)

// maxPathWork limits nodes × edges, to which the time for all shortest paths is proportional. An undirected edge counts twice.
const maxPathWork = 100_000_000

// readGML reads a network graph of the Shadow simulator. A site is named by its node's label if all labels differ, and
// otherwise by its id.
func readGML(b []byte) (*measurements, error) {
	p := gmlParser{rest: b, line: 1}
	items, err := p.list(0)
	if err != nil {
		return nil, fmt.Errorf("line %d: invalid GML: %w", p.line, err)
	}
	graph := (&value{items: items}).find("graph")
	if graph == nil {
		return nil, errors.New("invalid GML: there is no graph at the top level")
	}
	m := &measurements{labelled: true, graph: true}
	labels, err := m.addNodes(graph)
	if err != nil {
		return nil, err
	}
	if err := m.addEdges(graph); err != nil {
		return nil, err
	}
	if distinct := slices.Compact(slices.Sorted(slices.Values(labels))); len(distinct) == len(labels) && distinct[0] != "" {
		m.names, m.index = labels, nil
	}
	return m, nil
}

// field returns the text of a member, or "".
func (v *value) field(key string) string {
	if m := v.find(key); m != nil {
		return clean(m.text)
	}
	return ""
}

// addNodes adds a site for each node's id, and returns their labels.
func (m *measurements) addNodes(graph *value) (labels []string, err error) {
	for _, node := range graph.items {
		if node.key != "node" {
			continue
		}
		id := node.field("id")
		if _, taken := m.index[siteKey(id)]; taken || id == "" {
			return nil, fmt.Errorf("line %d: each node needs an id of its own", node.line)
		}
		if _, err := m.site(id, node.line); err != nil {
			return nil, err
		}
		labels = append(labels, node.field("label"))
		m.rates = append(m.rates, ratesOf(&node))
	}
	if len(labels) == 0 {
		return nil, fmt.Errorf("line %d: the graph has no node", graph.line)
	}
	return labels, nil
}

func (m *measurements) addEdges(graph *value) error {
	directed, lossy := graph.field("directed") == "1", false
	for _, edge := range graph.items {
		if edge.key != "edge" {
			continue
		}
		var ends [2]int
		for i, key := range []string{"source", "target"} {
			var known bool
			if ends[i], known = m.index[siteKey(edge.field(key))]; !known {
				return fmt.Errorf("line %d: the edge's %s %s is not the id of a node", edge.line, key, quote(edge.field(key)))
			}
		}
		latency := edge.field("latency")
		if isGap(latency) {
			return fmt.Errorf("line %d: the edge has no latency; add one, as in latency \"10 ms\"", edge.line)
		}
		if m.add(ends[0], ends[1], edge.line, latency); !directed {
			m.add(ends[1], ends[0], edge.line, latency)
		}
		loss, _ := strconv.ParseFloat(edge.field("packet_loss"), 64)
		lossy = lossy || loss > 0
	}
	if len(m.cells) == 0 {
		return fmt.Errorf("line %d: the graph has no edge", graph.line)
	}
	if len(m.cells) > maxPathWork/len(m.names) {
		return fmt.Errorf("%d nodes times %d directed edges is over %d, the limit; give the latencies as a matrix", len(m.names), len(m.cells), maxPathWork)
	}
	if lossy {
		m.notes = append(m.notes, "the packet_loss of its edges is ignored; set network.loss, or add a lossy fault")
	}
	return nil
}

// shortestPaths returns the latencies along the shortest paths of the graph. A node's loop is the latency within its site.
// The weights are whole nanoseconds, so their sums are exact and do not depend on the order of the search.
func (m *measurements) shortestPaths(latencies []time.Duration) ([][]time.Duration, error) {
	rows := newMatrix(len(m.names))
	g := simple.NewWeightedDirectedGraph(0, math.Inf(1))
	for i := range rows {
		g.AddNode(simple.Node(i))
	}
	for i, c := range m.cells {
		if at, d := &rows[c.from][c.to], max(minLatency, latencies[i]); *at == 0 || d < *at {
			if *at = d; c.from != c.to {
				g.SetWeightedEdge(simple.WeightedEdge{F: simple.Node(c.from), T: simple.Node(c.to), W: float64(d)})
			}
		}
	}
	for i, row := range rows {
		paths := path.DijkstraFrom(simple.Node(i), g)
		for j := range row {
			switch d := paths.WeightTo(int64(j)); {
			case i == j:
			case math.IsInf(d, 1):
				return nil, fmt.Errorf("no path leads from node %s to node %s; add an edge", quote(m.names[i]), quote(m.names[j]))
			case d > float64(maxLatency):
				return nil, fmt.Errorf("the path from node %s to node %s takes over %v, the limit", quote(m.names[i]), quote(m.names[j]), maxLatency)
			default:
				row[j] = time.Duration(d)
			}
		}
	}
	return rows, nil
}

// gmlParser parses GML: a list of keys, each followed by a number, a quoted string or a list in brackets.
type gmlParser struct {
	rest   []byte
	line   int
	values int
}

// token returns the next bracket, word or string with its quotes, or "" at the end.
func (p *gmlParser) token() (string, error) {
	for len(p.rest) > 0 {
		n := 1
		switch c := p.rest[0]; c {
		case ' ', '\t', '\n':
			p.take(1)
			continue
		case '#':
			comment, _, _ := bytes.Cut(p.rest, []byte("\n"))
			p.take(len(comment))
			continue
		case '[', ']':
		case '"':
			if n = bytes.IndexByte(p.rest[1:], '"') + 2; n < 2 {
				return "", errors.New("a string has no closing quote")
			}
		default:
			if n = bytes.IndexAny(p.rest, " \t\n[]\"#"); n < 0 {
				n = len(p.rest)
			}
		}
		return string(p.take(n)), nil
	}
	return "", nil
}

func (p *gmlParser) take(n int) []byte {
	b := p.rest[:n]
	p.rest, p.line = p.rest[n:], p.line+bytes.Count(b, []byte("\n"))
	return b
}

// list parses keys and values up to the closing bracket or, at depth 0, the end.
func (p *gmlParser) list(depth int) (items []value, err error) {
	if depth > maxDepth {
		return nil, errTooDeep
	}
	for {
		key, err := p.token()
		switch {
		case err != nil:
			return nil, err
		case key == "" && depth == 0, key == "]" && depth > 0:
			return items, nil
		case key == "":
			return nil, errors.New("the file ends before its last bracket is closed")
		case strings.ContainsAny(key[:1], `[]"-+.0123456789`):
			return nil, fmt.Errorf("expected a key, found %s; a value with a space needs quotes, as in latency \"10 ms\"", quote(key))
		}
		if p.values++; p.values > maxCells {
			return nil, errTooManyCells
		}
		v := value{key: key, line: p.line}
		text, err := p.token()
		switch {
		case err != nil:
			return nil, err
		case text == "" || text == "]" || UnitName(key) != "" && len(items) > 0 && items[len(items)-1].key == "latency":
			return nil, fmt.Errorf("%s has no value; a value with a space needs quotes, as in latency \"10 ms\"", quote(key))
		case text == "[":
			v.kind = '{'
			if v.items, err = p.list(depth + 1); err != nil {
				return nil, err
			}
		default:
			v.text = html.UnescapeString(strings.Trim(text, `"`))
		}
		items = append(items, v)
	}
}
