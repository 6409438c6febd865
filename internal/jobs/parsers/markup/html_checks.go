package markup

import (
	"bytes"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// hasEnd reports whether a text has </html> or </body>.
func hasEnd(text []byte) bool {
	const size = len("</html>")
	for i := len(text) - size; i >= 0; i-- {
		if text[i] == '<' && (bytes.EqualFold(text[i:i+size], []byte("</html>")) || bytes.EqualFold(text[i:i+size], []byte("</body>"))) {
			return true
		}
	}
	return false
}

// isHTML reports whether a text begins like a page or a fragment. Any bytes parse as HTML, so without this an image or a
// spreadsheet would become a document.
func isHTML(text []byte) bool {
	if bytes.IndexByte(text[:min(len(text), 1024)], 0) >= 0 {
		return false
	}
	z, afterText := html.NewTokenizer(bytes.NewReader(text)), false
	for {
		switch z.Next() {
		case html.ErrorToken:
			return false
		case html.TextToken:
			afterText = afterText || len(bytes.TrimSpace(z.Raw())) > 0
		case html.DoctypeToken:
			return bytes.HasPrefix(bytes.ToLower(z.Text()), []byte("html"))
		case html.StartTagToken, html.SelfClosingTagToken:
			tag := z.Token().DataAtom
			return tag == atom.Html || tag == atom.Body || !afterText && tag != 0 && tag != atom.Svg
		}
	}
}

// checkComplete refuses a text that was certainly cut short. Many end tags are optional, so that cannot always be known.
func checkComplete(d *flow.Document, text []byte) {
	if hasEnd(text) {
		return
	}
	mustClose := strings.Fields("a article b blockquote div em h1 h2 h3 h4 h5 h6 i main ol pre script section span strong style table title ul")
	z, open, isPage := html.NewTokenizer(bytes.NewReader(text)), make([]int, len(mustClose)), false
	for kind := z.Next(); kind != html.ErrorToken; kind = z.Next() {
		name, _ := z.TagName()
		isPage = isPage || string(name) == "html" || string(name) == "body"
		if i := slices.Index(mustClose, string(name)); i >= 0 && kind == html.StartTagToken {
			open[i]++
		} else if i >= 0 && kind == html.EndTagToken {
			open[i]--
		}
	}
	switch i := slices.IndexFunc(open, func(n int) bool { return n > 0 }); {
	case len(z.Raw()) > 0:
		flow.Refuse(ingest.Truncated, "it ends in the middle of a tag")
	case isPage && i >= 0:
		flow.Refuse(ingest.Truncated, "it ends without </"+mustClose[i]+"> and without </html>")
	case isPage:
		d.Note("it has no </html>, which is optional, but may mean that it was cut short")
	}
}
