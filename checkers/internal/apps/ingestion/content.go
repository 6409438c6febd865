package ingestion

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// node is a node of ProseMirror JSON.
type node struct {
	Type, Text string
	Content    []*node
}

// outline is a document's title, the types of its blocks in reading order, and its text with a marker before each leaf.
type outline struct {
	title  string
	blocks []string
	text   strings.Builder
}

// marker stands for any of the 256 characters that begin a leaf in a document's body.
const marker, markers = "\U000F0000", `[\x{F0000}-\x{F00FF}]`

func (want *outline) add(nodes []*node, reserved *regexp.Regexp) {
	for _, n := range nodes {
		switch n.Type {
		case "text":
			want.text.WriteString(reserved.ReplaceAllString(n.Text, "\uFFFD"))
		case "hardBreak":
			want.text.WriteString("\n")
		default:
			if want.blocks = append(want.blocks, n.Type); len(n.Content) == 0 || n.Content[0].Type == "text" {
				want.text.WriteString(marker)
			}
			want.add(n.Content, reserved)
		}
	}
}

// read adds what an operation writes. Each leaf, and each operation's text, ends with a space that is deleted at once.
func (got *outline) read(h *model.History, o *model.Operation, document decode.ElementID, leafStart *regexp.Regexp) {
	for _, c := range h.PropertyChanges(o) {
		switch {
		case c.Code == model.SetRegister && c.Prop == "title" && c.Element == document:
			got.title = apps.As[string](c.Rest[0])
		case c.Code == model.SetRegister && c.Prop == "node":
			got.blocks = append(got.blocks, apps.As[apps.Values](c.Rest[0]).Text("type"))
		case c.Code == model.EditText && c.Prop == "body" && c.Element == document:
			for _, edit := range apps.As[[][]cbor.RawMessage](c.Rest[0]) {
				for _, part := range edit {
					got.text.WriteString(leafStart.ReplaceAllString(strings.TrimSuffix(apps.As[string](part), " "), marker))
				}
			}
		}
	}
}

// mismatch says how the operations and the reply of a finished ingestion differ from the parsed file, or returns "".
func (o *oracle) mismatch(x *ingestion, reply apps.Values) string {
	listed := apps.As[[]decode.Key](reply["ops"])
	if len(listed) == 0 || !slices.EqualFunc(listed, x.signed, func(id decode.Key, o *model.Operation) bool { return id == o.ID }) {
		return "its reply does not list exactly those"
	}
	document, leafStart := model.ElementOf(x.signed[0], 0), regexp.MustCompile(" ?"+markers)
	var want, got outline
	want.title = cmp.Or(x.parsed.Title, string(x.name), "Untitled")
	if want.add(x.parsed.Content.Content, regexp.MustCompile(markers)); len(want.blocks) == 0 {
		want.add([]*node{{Type: "paragraph"}}, nil)
	}
	for _, signed := range x.signed {
		got.read(o.History, signed, document, leafStart)
	}
	switch {
	case reply.Element("document") != document:
		return "its reply names another document"
	case got.title != want.title:
		return fmt.Sprintf("the title is %q, not %q", got.title, want.title)
	case !slices.Equal(got.blocks, want.blocks):
		return fmt.Sprintf("their %d blocks are not the %d of the file", len(got.blocks), len(want.blocks))
	case got.text.String() != want.text.String():
		return fmt.Sprintf("their text of %d bytes is not the file's of %d", got.text.Len(), want.text.Len())
	}
	return ""
}
