package ingestion

import (
	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
)

// convert returns a parser's node as the editor's. It does not go through JSON, of which a book has more than a request may.
func convert(n *ingest.Node) document.Node {
	if n == nil { // from a faulty device; the editor refuses the empty type
		return document.Node{}
	}
	converted := document.Node{Type: n.Type, Attrs: convertAttrs(n.Attrs), Text: n.Text}
	converted.Content = make([]document.Node, len(n.Content))
	for i, child := range n.Content {
		converted.Content[i] = convert(child)
	}
	for _, m := range n.Marks {
		converted.Marks = append(converted.Marks, document.Mark{Type: m.Type, Attrs: convertAttrs(m.Attrs)})
	}
	return converted
}

func convertAttrs(a ingest.Attrs) document.Attrs {
	if a == (ingest.Attrs{}) {
		return nil
	}
	attrs := document.Attrs{}
	number := func(name string, value int) {
		if value != 0 {
			attrs[name] = int64(value)
		}
	}
	text := func(name, value string) {
		if value != "" {
			attrs[name] = value
		}
	}
	number("level", a.Level)
	number("start", a.Start)
	number("colspan", a.Colspan)
	number("rowspan", a.Rowspan)
	text("type", a.Type)
	text("language", a.Language)
	text("href", a.Href)
	text("src", a.Src)
	text("title", a.Title)
	text("alt", a.Alt)
	return attrs
}
