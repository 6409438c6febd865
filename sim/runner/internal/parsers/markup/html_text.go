package markup

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
	"golang.org/x/net/html/charset"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/sim/runner/internal/parsers/flow"
)

// decodeHTML returns a file's text as UTF-8. A byte-order mark decides first. Then valid UTF-8 wins over the declared
// charset, because editors convert a file and leave its declaration, and other text is hardly ever valid UTF-8.
func decodeHTML(d *flow.Document, file []byte) []byte {
	e, name, hasMark := charset.DetermineEncoding(file, "")
	switch {
	case hasMark:
	case bytes.HasPrefix(file, []byte("<\x00")):
		e = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case bytes.HasPrefix(file, []byte("\x00<")):
		e = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	case name != "iso-2022-jp" && utf8.Valid(file): // that charset uses only ASCII's bytes
		return file
	case name == "utf-8" && isMostlyUTF8(file):
	case name == "utf-8", name == "windows-1252" && !bytes.Contains(bytes.ToLower(file[:min(len(file), 1024)]), []byte("charset")):
		e = charmap.Windows1252
		d.Note("it is not UTF-8 and declares no other charset, so it was read as windows-1252")
	}
	text := decode(e, file)
	if bytes.ContainsRune(text, utf8.RuneError) {
		d.Note("bytes that are not valid in its charset were replaced by U+FFFD")
	}
	return text
}

func decode(e encoding.Encoding, file []byte) []byte {
	text, err := e.NewDecoder().Bytes(file)
	if err != nil {
		flow.Refuse(ingest.Damaged, "its text cannot be decoded: "+err.Error())
	}
	return bytes.TrimPrefix(text, []byte("\ufeff"))
}

// isMostlyUTF8 reports whether a text has at least as many characters of several bytes as invalid bytes.
func isMostlyUTF8(text []byte) bool {
	balance := 0
	for _, r := range string(text) {
		if r == utf8.RuneError {
			balance--
		} else if r >= utf8.RuneSelf {
			balance++
		}
	}
	return balance >= 0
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
	if lower := bytes.ToLower(text); bytes.Contains(lower, []byte("</html>")) || bytes.Contains(lower, []byte("</body>")) {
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
