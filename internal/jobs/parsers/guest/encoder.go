//go:build wasip1

package main

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// encoder writes a result as CBOR, without the fields that are empty. It is written by hand because reflection would take
// much code and fuel, and a map for each node much memory.
type encoder struct{ out []byte }

// CBOR's major types, and the bytes around a map or a list of indefinite length.
const (
	majorNumber = 0
	majorBytes  = 2
	majorText   = 3

	beginList = 0x9f
	beginMap  = 0xbf
	end       = 0xff
)

func (e *encoder) byte(b byte) { e.out = append(e.out, b) }

func (e *encoder) head(major byte, n int) {
	const firstLong, fourBytes = 24, 26
	if n < firstLong {
		e.byte(major<<5 | byte(n))
	} else {
		e.out = binary.BigEndian.AppendUint32(append(e.out, major<<5|fourBytes), uint32(n))
	}
}

func (e *encoder) string(s string) {
	e.head(majorText, len(s))
	e.out = append(e.out, s...)
}

func (e *encoder) bytes(b []byte) {
	e.head(majorBytes, len(b))
	e.out = append(e.out, b...)
}

func (e *encoder) text(key, value string) {
	if value != "" {
		e.string(key)
		e.string(value)
	}
}

func (e *encoder) number(key string, value int) {
	if value > 0 {
		e.string(key)
		e.head(majorNumber, value)
	}
}

func list[T any](e *encoder, key string, items []T, write func(*encoder, T)) {
	if len(items) == 0 {
		return
	}
	e.string(key)
	e.byte(beginList)
	for _, item := range items {
		write(e, item)
	}
	e.byte(end)
}

func (e *encoder) result(r *ingest.Result) {
	e.byte(beginMap)
	e.text("format", r.Format)
	e.text("title", r.Title)
	if r.Refusal != nil {
		e.string("refusal")
		e.byte(beginMap)
		e.text("reason", string(r.Refusal.Reason))
		e.text("why", r.Refusal.Why)
		e.byte(end)
	} else {
		e.string("content")
		e.node(r.Content)
	}
	list(e, "notes", r.Notes, (*encoder).string)
	list(e, "images", r.Images, (*encoder).image)
	list(e, "image_data", r.ImageData, (*encoder).bytes)
	e.byte(end)
}

func (e *encoder) image(i ingest.Image) {
	e.byte(beginMap)
	e.text("src", i.Src)
	e.text("type", i.Type)
	e.number("size", i.Size)
	e.byte(end)
}

func (e *encoder) node(n *ingest.Node) {
	e.byte(beginMap)
	e.text("type", n.Type)
	e.attrs(&n.Attrs)
	e.text("text", n.Text)
	list(e, "content", n.Content, (*encoder).node)
	list(e, "marks", n.Marks, (*encoder).mark)
	e.byte(end)
}

func (e *encoder) mark(m ingest.Mark) {
	e.byte(beginMap)
	e.text("type", m.Type)
	e.attrs(&m.Attrs)
	e.byte(end)
}

func (e *encoder) attrs(a *ingest.Attrs) {
	if *a == (ingest.Attrs{}) {
		return
	}
	e.string("attrs")
	e.byte(beginMap)
	e.number("level", a.Level)
	e.number("start", a.Start)
	e.text("type", a.Type)
	e.number("colspan", a.Colspan)
	e.number("rowspan", a.Rowspan)
	e.text("language", a.Language)
	e.text("href", a.Href)
	e.text("src", a.Src)
	e.text("title", a.Title)
	e.text("alt", a.Alt)
	e.byte(end)
}
