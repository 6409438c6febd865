//go:build wasip1

// Guest is the module that parses HTML and DOCX. It has the format of an agent, but makes no host calls. Its argument is
// file, and its output an ingest.Result as CBOR, written by hand because reflection would take much code and fuel.
package main

import (
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/parsers/markup"
)

func main() {}

//go:wasmexport lgos_agent_1
func run() { guest.Run(parse) }

func parse(args guest.Map) (any, error) {
	r := markup.Parse(args.Bytes("file"))
	if r.Refusal != nil {
		return guest.Map{"format": r.Format, "refusal": guest.Map{"reason": string(r.Refusal.Reason), "why": r.Refusal.Why}}, nil
	}
	return object("format", r.Format, "title", r.Title, "content", node(r.Content),
		"notes", list(r.Notes, func(note string) any { return note }),
		"image_data", list(r.ImageData, func(data []byte) any { return data }),
		"images", list(r.Images, func(i ingest.Image) any { return guest.Map{"src": i.Src, "type": i.Type, "size": i.Size} })), nil
}

func node(n *ingest.Node) any {
	return object("type", n.Type, "attrs", attrs(n.Attrs), "content", list(n.Content, node), "text", n.Text,
		"marks", list(n.Marks, func(m ingest.Mark) any { return object("type", m.Type, "attrs", attrs(m.Attrs)) }))
}

func attrs(a ingest.Attrs) any {
	if a == (ingest.Attrs{}) {
		return nil
	}
	return object("level", a.Level, "start", a.Start, "colspan", a.Colspan, "rowspan", a.Rowspan, "language", a.Language,
		"href", a.Href, "src", a.Src, "title", a.Title, "alt", a.Alt)
}

// object returns the map of some keys and values, without the empty ones.
func object(pairs ...any) guest.Map {
	m := guest.Map{}
	for i := 0; i < len(pairs); i += 2 {
		if v := pairs[i+1]; v != nil && v != "" && v != 0 {
			m[pairs[i].(string)] = v
		}
	}
	return m
}

func list[T any](items []T, convert func(T) any) any {
	if len(items) == 0 {
		return nil
	}
	all := make([]any, len(items))
	for i, item := range items {
		all[i] = convert(item)
	}
	return all
}
