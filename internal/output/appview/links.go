package appview

import (
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

const linksName = "links"

// maxLinked limits the elements whose links the map reads.
const maxLinked = 1000

func linksApp() app {
	return app{name: linksName, title: "Links", page: linksPage, views: map[string]string{"view_links": "element"}}
}

// reference is a link with the summaries of both its ends.
type reference struct {
	label    string
	from, to Value
}

// references returns view_links of the live ends of all links, and each of those links once. No view lists them.
func (r *Replica) references() (ends []any, all []reference, complete bool) {
	linked := slices.Concat(r.query("Reference ->link_from *"), r.query("Reference ->link_to *"))
	seen := map[string]bool{}
	for _, id := range linked[:min(len(linked), maxLinked)] {
		if seen[id] {
			continue
		}
		end := r.summary(id)
		ends, seen[id] = append(ends, end.v), true
		for _, l := range end.list("links") {
			x := reference{l.text("label"), end, l}
			if l.text("direction") == "in" {
				x.from, x.to = l, end
			}
			if !seen["link "+l.id("reference")] {
				all, seen["link "+l.id("reference")] = append(all, x), true
			}
		}
	}
	return ends, all, len(linked) <= maxLinked
}

func linksPage(r *Replica, p *Page, e element) {
	ends, all, complete := r.references()
	counts, broken := map[[2]string]int{}, 0
	for _, x := range all {
		switch {
		case x.to.text("state") == "elsewhere":
		case x.from.text("state") == "live" && x.to.text("state") == "live":
			counts[[2]string{appOf(x.from), appOf(x.to)}]++
		default:
			broken++
		}
	}
	p.View, p.Title = Value{append([]any{}, ends...)}, "Links between the applications"
	p.Summary = fmt.Sprintf("%s, %d of them to an element that is gone", plural.Count(len(all), "link"), broken)
	p.Facts = tags(plain(plural.Count(len(all), "link")), when(broken > 0, warning, "%d with an end that is gone", broken),
		when(!complete, warning, "of the first %d linked elements", maxLinked))
	if e.id != "" {
		p.View = r.summary(e.id)
	}
	links := Block{Title: "Links", Empty: "No links yet.", More: max(len(all)-maxItems, 0)}
	if len(all) > 0 {
		links.Table = &Table{Head: []string{"from", "type", "label", "to", "type"}}
	}
	for _, x := range first(all) {
		from, to := target(x.from), target(x.to)
		from.Text, to.Text = clip(from.Text, 36), clip(to.Text, 36)
		links.Table.Rows = append(links.Table.Rows, []Span{from, plain(x.from.text("type")), plain(clip(x.label, 24)), to, plain(x.to.text("type"))})
	}
	p.Main = []Block{{Title: "Map", Graph: linkMap(counts)}, links}
}

// linkMap draws the applications, with the number of links from each to each.
func linkMap(counts map[[2]string]int) *Graph {
	g := &Graph{Ring: true, Legend: "An arrow counts the links from the elements of one application to those of another."}
	touching := map[string]int{}
	for _, pair := range slices.SortedFunc(maps.Keys(counts), func(a, b [2]string) int { return slices.Compare(a[:], b[:]) }) {
		g.Edges = append(g.Edges, Edge{pair[0], pair[1], fmt.Sprint(counts[pair]), active})
		if touching[pair[0]] += counts[pair]; pair[0] != pair[1] {
			touching[pair[1]] += counts[pair]
		}
	}
	for _, a := range apps() {
		v := Vertex{a.name, Span{Text: a.title, To: Place{App: a.name}}, plural.Count(touching[a.name], "link"), neutral}
		if within := counts[[2]string{a.name, a.name}]; touching[a.name] > 0 {
			v.Note, v.Tone = joined(v.Note, when(within > 0, "", "%d within", within).Text), active
		}
		if a.name == linksName {
			v.Label = plain("Other")
		}
		if a.name != linksName || touching[a.name] > 0 {
			g.Vertices = append(g.Vertices, v)
		}
	}
	return g
}
