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
	Attrs      struct{ Type string } // of an ordered list
	Content    []*node
}

// outline is a document's title, the types of its blocks in reading order, and its text with a marker before each leaf.
type outline struct {
	title  string
	blocks []string
	lists  []string // the type of each ordered list that does not count in digits
	text   strings.Builder
}

// marker stands for any of the 256 characters that begin a leaf in a document's body.
const marker, markers = "\U000F0000", `[\x{F0000}-\x{F00FF}]`

func (l *outline) addBlock(blockType, listType string) {
	l.blocks = append(l.blocks, blockType)
	if listType != "" {
		l.lists = append(l.lists, fmt.Sprintf("%s at block %d", listType, len(l.blocks)))
	}
}

func (want *outline) add(nodes []*node, reserved *regexp.Regexp) {
	for _, n := range nodes {
		switch n.Type {
		case "text":
			want.text.WriteString(reserved.ReplaceAllString(n.Text, "\uFFFD"))
		case "hardBreak":
			want.text.WriteString("\n")
		default:
			want.addBlock(n.Type, n.Attrs.Type)
			if len(n.Content) == 0 || n.Content[0].Type == "text" {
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
			block := apps.As[apps.Values](c.Rest[0])
			got.addBlock(block.Text("type"), block.Map("attrs").Text("type"))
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
// hasNoListTypes says that the only difference is that all lists count in digits.
func (o *oracle) mismatch(x *ingestion, reply apps.Values) (why string, hasNoListTypes bool) {
	listed := apps.As[[]decode.Key](reply["ops"])
	if len(listed) == 0 || !slices.EqualFunc(listed, x.Operations, func(id decode.Key, o *model.Operation) bool { return id == o.ID }) {
		return "its reply does not list exactly those", false
	}
	document, leafStart := model.ElementOf(x.Operations[0], 0), regexp.MustCompile(" ?"+markers)
	var want, got outline
	want.title = cmp.Or(x.parsed.Title, string(x.name), "Untitled")
	want.add(x.parsed.Content.Content, regexp.MustCompile(markers))
	if len(want.blocks) == 0 {
		want.add([]*node{{Type: "paragraph"}}, nil)
	}
	for _, signed := range x.Operations {
		got.read(o.History, signed, document, leafStart)
	}
	switch {
	case reply.Element("document") != document:
		return "its reply names another document", false
	case got.title != want.title:
		return fmt.Sprintf("the title is %q, not %q", got.title, want.title), false
	case !slices.Equal(got.blocks, want.blocks):
		return fmt.Sprintf("their %d blocks are not the %d of the file", len(got.blocks), len(want.blocks)), false
	case got.text.String() != want.text.String():
		return fmt.Sprintf("their text of %d bytes is not the file's of %d", got.text.Len(), want.text.Len()), false
	case !slices.Equal(got.lists, want.lists):
		hasNoListTypes = len(got.lists) == 0
		return fmt.Sprintf("their lists have the types %.200q, not %.200q", strings.Join(got.lists, ", "), strings.Join(want.lists, ", ")), hasNoListTypes
	}
	return "", false
}
