package markup

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/samples"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

func sizeOf(n *ingest.Node) (text, nodes int) {
	for _, child := range n.Content {
		childText, childNodes := sizeOf(child)
		text += childText + len(child.Text)
		nodes += childNodes + 1
	}
	return text, nodes
}

// TestTalliesNeverExceedTheDocument guards against refusing a file early that is within the limits.
func TestTalliesNeverExceedTheDocument(t *testing.T) {
	check := func(file []byte, text, nodes int) {
		t.Helper()
		gotText, gotNodes := sizeOf(Parse(file).Content)
		if text > gotText || nodes > gotNodes || text == 0 {
			t.Errorf("%.60q has %d bytes of text and %d nodes, but %d and %d are counted", file, gotText, gotNodes, text, nodes)
		}
	}
	for _, page := range []string{
		`<!doctype html><title>long title</title><p title="a > b" id='"'>x &amp; &nbsp;y<!-- <p>no --><p> <p>`,
		"<p>x<SCRIPT>if (a<b) write('<p>no</p>')</Script><style>p {}</style><svg><text>no</text></svg>",
		"<pre>a<br>b<div>c</div></pre><select><option>1<option>2</select><br><br><div><div>a</div></div>",
		"<table><tr><td><td><p>a<br>b</table><ul><li><li><p>c</ul><hr><video><p>no</video><math><annotation>no</annotation></math>",
	} {
		var tally htmlTally
		tally.add([]byte(page))
		check([]byte(page), tally.text, tally.nodes)
	}
	body := samples.Paragraph("", " a &#x62;  c ") + samples.Paragraph("", " ") + "<w:p/><w:tbl><w:tr><w:tc>" + samples.Paragraph("", "d") + "</w:tc></w:tr></w:tbl>"
	var tally xmlTally
	counted := tally.add([]byte(body[:len(body)/2]))
	tally.add([]byte(body[counted:]))
	check(samples.DOCXOf(body), tally.text, tally.nodes)
}

func FuzzTallies(f *testing.F) {
	f.Add([]byte(samples.HTML))
	f.Add([]byte(samples.Body()))
	f.Add([]byte(`<a b="</`))
	f.Fuzz(func(t *testing.T, file []byte) {
		var page htmlTally
		var part xmlTally
		page.add(file)
		counted := part.add(file)
		if max(page.text, part.text, counted) > len(file) {
			t.Errorf("%d bytes count as %d and %d bytes of text", len(file), page.text, part.text)
		}
	})
}
