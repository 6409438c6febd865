package markup

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// The format has no lists, only paragraphs that name a level of one. Their numbers are not stored, but counted as in
// ECMA-376, 17.9.

const maxLevels = 9

// listLevel defines a level of a list.
type listLevel struct {
	format  string // empty if the level is not defined
	pattern string // of the label, in which %1 is the number of the first level
	start   int
	// resetBy is the number of levels, from the first on, whose items restart this one; resetBy <= its own index.
	resetBy  int
	style    string // of the paragraphs that are on this level unless they name another
	isLegal  bool   // the label has digits for all levels
	restarts bool   // the list overrides the start, and has had no item on this level yet
}

// counters holds the number of the last item on each level.
type counters [maxLevels]struct {
	number  int
	started bool
}

// list is an instance of a template. All instances of one template share their counters, so that one continues another
// unless it overrides the start.
type list struct {
	levels   [maxLevels]listLevel
	counters *counters
}

// numbering counts the items of a document's lists.
type numbering struct {
	*flow.Document
	styles               *styles
	instances, templates map[string]element
	lists                map[string]*list     // by the id that paragraphs name
	counters             map[string]*counters // by the template's id
}

func newNumbering(d *flow.Document, root element, s *styles) *numbering {
	return &numbering{
		Document: d, styles: s, lists: map[string]*list{}, counters: map[string]*counters{},
		instances: index(root.all("num"), "numId"), templates: index(root.all("abstractNum"), "abstractNumId"),
	}
}

func (n *numbering) listOf(id string) *list {
	if n.lists[id] != nil {
		return n.lists[id]
	}
	template := n.instances[id].value("abstractNumId")
	linked := n.templates[template].value("numStyleLink")
	if linked != "" {
		template = n.instances[n.styles.styleOf(linked).list].value("abstractNumId")
	}
	if n.counters[template] == nil {
		n.counters[template] = &counters{}
	}
	l := &list{counters: n.counters[template]}
	for _, e := range n.templates[template].all("lvl") {
		l.levels[depthOf(e.attribute("ilvl"))] = readLevel(e, depthOf(e.attribute("ilvl")))
	}
	for _, override := range n.instances[id].all("lvlOverride") {
		depth := depthOf(override.attribute("ilvl"))
		if override.child("lvl").exists() {
			l.levels[depth] = readLevel(override.child("lvl"), depth)
		}
		start := override.value("startOverride")
		if start != "" {
			l.levels[depth].start = number(start)
			l.levels[depth].restarts = true
		}
	}
	n.lists[id] = l
	return l
}

func depthOf(level string) int { return min(max(number(level), 0), maxLevels-1) }

func readLevel(e element, depth int) listLevel {
	l := listLevel{
		format:  cmp.Or(e.value("numFmt"), alternative(e.child("AlternateContent")).value("numFmt"), "decimal"),
		pattern: e.value("lvlText"),
		start:   number(e.value("start")), // Word leaves out a start of 0
		resetBy: depth,
		style:   e.value("pStyle"),
		isLegal: e.child("isLgl").isOn(),
	}
	if !e.child("lvlText").exists() { // only generators write such a level, and they mean a plain list
		l.pattern = "%" + strconv.Itoa(depth+1) + "."
		l.start = number(cmp.Or(e.value("start"), "1"))
	}
	if e.child("lvlRestart").exists() {
		l.resetBy = min(number(e.value("lvlRestart")), depth)
	}
	return l
}

// listItem is a paragraph's place in a list. The zero value is that of a paragraph outside lists.
type listItem struct {
	list  *list
	depth int
	label string // as Word shows it; empty for a bullet

	// hasMarker is set if a list of the editor can show the label, apart from its punctuation.
	hasMarker bool
	marker    flow.Marker
}

// count returns a paragraph's place in its list, and advances the counters.
func (n *numbering) count(paragraph element) listItem {
	own, st := paragraph.child("pPr", "numPr"), n.styles.paragraphStyle(paragraph)
	id := cmp.Or(own.value("numId"), st.list)
	if id == "" || id == "0" {
		return listItem{}
	}
	l := n.listOf(id)
	depth := depthOf(cmp.Or(own.value("ilvl"), st.level))
	for i, level := range l.levels {
		if own.value("ilvl") == "" && st.level == "" && level.style != "" && level.style == st.listDefinedBy {
			depth = i
		}
	}
	level := &l.levels[depth]
	if level.format == "" {
		n.Note("the numbers of lists that the file does not define were left out")
		return listItem{}
	}
	l.advance(depth)
	item := listItem{list: l, depth: depth, hasMarker: level.format == "bullet"}
	if item.hasMarker {
		return item
	}
	item.label = n.labelOf(l, level)
	item.marker = flow.Marker{Ordered: true, Type: listType(level.format), Number: l.counters[depth].number}
	item.hasMarker = strings.Trim(item.label, " \t.()") == ingest.Attrs{Type: item.marker.Type}.Label(item.marker.Number)
	return item
}

// advance counts an item. A level above it that has had no item counts as begun.
func (l *list) advance(depth int) {
	for i := range l.levels {
		level, counter := &l.levels[i], &l.counters[i]
		switch {
		case i > depth:
			counter.started = counter.started && depth >= level.resetBy
		case !counter.started, i == depth && level.restarts:
			counter.number = level.start
			counter.started = true
			level.restarts = false
		case i == depth:
			counter.number++
		}
	}
}

func (n *numbering) labelOf(l *list, level *listLevel) string {
	var label []byte
	for i, pattern := 0, level.pattern; i < len(pattern); i++ {
		if pattern[i] != '%' || i+1 == len(pattern) || pattern[i+1] < '1' || pattern[i+1] > '9' {
			label = append(label, pattern[i])
			continue
		}
		i++
		depth := pattern[i] - '1'
		format := l.levels[depth].format
		if level.isLegal && format != "decimalZero" {
			format = "decimal"
		}
		label = append(label, n.format(l.counters[depth].number, format)...)
	}
	return string(label)
}

// listType returns the editor's type of list for a format.
func listType(format string) string {
	switch format {
	case "lowerLetter":
		return "a"
	case "upperLetter":
		return "A"
	case "lowerRoman":
		return "i"
	case "upperRoman":
		return "I"
	}
	return ""
}

func (n *numbering) format(value int, format string) string {
	const alphabet, maxRepeats = 26, 30
	attrs := ingest.Attrs{Type: listType(format)}
	switch format {
	case "none", "bullet", "":
		return ""
	case "decimal", "lowerRoman", "upperRoman":
	case "decimalZero":
		if value >= 0 && value < 10 {
			return "0" + attrs.Label(value)
		}
	case "lowerLetter", "upperLetter": // after z come aa, bb and so on
		if value > 0 {
			return strings.Repeat(attrs.Label((value-1)%alphabet+1), (value-1)/alphabet%maxRepeats+1)
		}
	default:
		n.Note(noteDigits)
	}
	return attrs.Label(value)
}

// openLists holds the lists that further paragraphs may continue, from the outermost on. Their depths increase.
type openLists struct {
	outer *flow.Flow
	open  []openList
}

type openList struct {
	list  *list
	depth int
	items []*flow.Item
}

// innermost returns the flow of the last item.
func (o *openLists) innermost() *flow.Flow {
	if len(o.open) == 0 {
		return o.outer
	}
	items := o.open[len(o.open)-1].items
	return items[len(items)-1].Flow
}

// closeFrom ends the lists of a depth and the deeper ones.
func (o *openLists) closeFrom(depth int) {
	for len(o.open) > 0 && o.open[len(o.open)-1].depth >= depth {
		last := o.open[len(o.open)-1]
		o.open = o.open[:len(o.open)-1]
		o.innermost().List(last.items)
	}
}

// place returns the flow for a paragraph. A heading, and a clause with a label such as 2.1, are not items of the editor.
func (o *openLists) place(item listItem, isHeading bool) *flow.Flow {
	if isHeading {
		item = listItem{}
	}
	if !item.hasMarker {
		o.closeFrom(item.depth)
		return o.innermost()
	}
	o.closeFrom(item.depth + 1)
	n := len(o.open)
	if n == 0 || o.open[n-1].list != item.list || o.open[n-1].depth != item.depth {
		o.closeFrom(item.depth)
		o.open = append(o.open, openList{list: item.list, depth: item.depth})
	}
	last := &o.open[len(o.open)-1]
	last.items = append(last.items, o.outer.NewItem(item.marker))
	return o.innermost()
}
