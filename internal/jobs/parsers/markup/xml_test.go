package markup

import (
	"encoding/xml"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// standardElement is what package xml reads of an element.
type standardElement struct {
	xml.StartElement
	text     string // before its first child
	children []*standardElement
}

// standardTree returns the first root of a source, or nil if the source is malformed or uses what a DOCX may not.
func standardTree(source string) *standardElement {
	d, open := xml.NewDecoder(strings.NewReader(source)), []*standardElement{{}}
	for {
		token, err := d.RawToken()
		parent := open[len(open)-1]
		if err == io.EOF && len(open) == 1 && len(parent.children) > 0 {
			return parent.children[0]
		}
		switch token := token.(type) {
		case nil, xml.Directive:
			return nil
		case xml.StartElement:
			e := &standardElement{StartElement: token}
			parent.children = append(parent.children, e)
			open = append(open, e)
			hasColon := func(a xml.Attr) bool { return strings.Contains(a.Name.Local, ":") }
			if len(open) > ingest.MaxNesting || strings.Contains(token.Name.Local, ":") || slices.ContainsFunc(token.Attr, hasColon) {
				return nil
			}
		case xml.EndElement:
			if token.Name != parent.Name || len(open) == 1 {
				return nil
			}
			open = open[:len(open)-1]
		case xml.CharData:
			if len(parent.children) == 0 {
				parent.text += string(token)
			}
		}
	}
}

func compareElements(t *testing.T, got element, want *standardElement) {
	if got.name() != want.Name.Local || got.text() != want.text {
		t.Fatalf("got <%s>%q, want <%s>%q", got.name(), got.text(), want.Name.Local, want.text)
	}
	seen := map[string]bool{}
	for _, a := range want.Attr {
		if a.Name.Space == "xmlns" || seen[a.Name.Local] {
			continue
		}
		seen[a.Name.Local] = true
		if got.attribute(a.Name.Local) != a.Value {
			t.Fatalf("%s is %q, want %q", a.Name.Local, got.attribute(a.Name.Local), a.Value)
		}
	}
	child := got.first()
	for _, w := range want.children {
		compareElements(t, child, w)
		child = child.next()
	}
	if child.exists() {
		t.Fatalf("<%s> has the further child <%s>", got.name(), child.name())
	}
}

// FuzzXML checks that parseXML never panics, and reads like package xml whatever that accepts.
func FuzzXML(f *testing.F) {
	f.Add(`<?xml version="1.0"?><w:a xmlns:val="x" w:val = 'a>"b' id="&#x41;&lt;"><!-- <c> --><b/>tail<w:c >x&amp;<![CDATA[<y>&]]>z</w:c ></w:a>`)
	f.Add(`<a><b></a>`)
	f.Add(`<!DOCTYPE a [<!ENTITY x "y">]><a b="`)
	f.Fuzz(func(t *testing.T, source string) {
		source = strings.ReplaceAll(source, "\r", "") // package xml makes line feeds of them, and package flow drops them
		want := standardTree(source)
		r := flow.Build(ingest.DOCX, func(*flow.Document, *flow.Flow) {
			root := parseXML("part", source, ingest.MaxElements)
			if want != nil {
				compareElements(t, root, want)
			}
			for i := 0; root.exists() && i < len(root.part.tags); i++ {
				e := element{part: root.part, index: int32(i)}
				_, _ = e.text(), e.attribute("val")
			}
		})
		if want != nil && r.Refusal != nil {
			t.Fatalf("it is refused: %v", r.Refusal)
		}
	})
}
