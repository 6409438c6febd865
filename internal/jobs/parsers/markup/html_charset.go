package markup

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"github.com/wlynxg/chardet"
	"golang.org/x/net/html"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/unicode"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// decodeHTML returns a file's text as UTF-8.
func decodeHTML(d *flow.Document, file []byte) []byte {
	e := encodingOf(d, file)
	if e == unicode.UTF8 && utf8.Valid(file) {
		return bytes.TrimPrefix(file, []byte("\ufeff"))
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

// encodingOf lets a byte-order mark decide first. Then valid UTF-8 wins over the declared charset, because editors convert
// a file and leave its declaration, and other text is hardly ever valid UTF-8. A guess comes last.
func encodingOf(d *flow.Document, file []byte) encoding.Encoding {
	begins := func(prefix string) bool { return bytes.HasPrefix(file, []byte(prefix)) }
	switch {
	case begins("\xff\xfe"), begins("<\x00"):
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case begins("\xfe\xff"), begins("\x00<"):
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	case begins("\ufeff"), utf8.Valid(file) && !bytes.Contains(file, []byte("\x1b$")): // ISO-2022-JP has only ASCII's bytes
		return unicode.UTF8
	}
	found := scanForCharset(file)
	name := charsetNamed(found.declared)
	switch {
	case name != "" && name != "utf-8":
	case utf8.Valid(file) && name == "":
		name = "iso-2022-jp"
	case isMostlyUTF8(file):
		return unicode.UTF8
	default:
		name = found.guess()
	}
	if name != charsetNamed(found.declared) {
		d.Note("it is not UTF-8 and declares no other known charset, so it was read as " + name + ", which is a guess")
	}
	e, _ := htmlindex.Get(name) // all names above are known
	return e
}

// charsetNamed returns the standard name for a label, or "". A file that could be scanned for the label is not UTF-16.
func charsetNamed(label string) string {
	e, err := htmlindex.Get(label)
	if err != nil {
		return ""
	}
	name, _ := htmlindex.Name(e)
	switch name {
	case "utf-16le", "utf-16be":
		return "utf-8"
	case "replacement", "x-user-defined":
		return ""
	}
	return name
}

// isMostlyUTF8 reports whether a text has at least as many characters of several bytes as invalid bytes. Text in a
// charset of East Asia has fewer, although many of its pairs are valid by chance.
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

// charsetClues is what a file shows of its charset.
type charsetClues struct {
	declared string // by the first meta element that names one other than UTF-8, wherever that is, or by the XML declaration
	language string
	sample   []byte // texts with bytes beyond ASCII
}

func scanForCharset(file []byte) (c charsetClues) {
	const maxSample = 16 << 10
	if bytes.HasPrefix(file, []byte("<?xml")) {
		declaration, _, _ := bytes.Cut(file, []byte(">"))
		c.declared = valueAfter(string(declaration), "encoding")
	}
	z := html.NewTokenizer(bytes.NewReader(file))
	for kind := z.Next(); kind != html.ErrorToken; kind = z.Next() {
		if kind == html.TextToken {
			text := z.Raw()
			first := bytes.IndexFunc(text, func(r rune) bool { return r >= utf8.RuneSelf })
			if first >= 0 && len(c.sample) < maxSample {
				text = text[bytes.LastIndexByte(text[:first], ' ')+1:]
				c.sample = append(append(c.sample, text[:min(len(text), maxSample)]...), ' ')
			}
			continue
		}
		switch n := nodeOf(z.Token()); n.Data {
		case "html":
			c.language += textOf(n, "lang")
		case "meta":
			label := textOf(n, "charset")
			if label == "" && strings.EqualFold(textOf(n, "http-equiv"), "content-type") {
				label = valueAfter(textOf(n, "content"), "charset")
			}
			if charsetNamed(label) != "" && charsetNamed(label) != "utf-8" {
				return charsetClues{declared: label}
			}
		}
	}
	return c
}

// valueAfter returns the value in a text such as charset=koi8-r or encoding="koi8-r".
func valueAfter(text, key string) string {
	_, value, _ := strings.Cut(strings.ToLower(text), key)
	value = strings.TrimLeft(value, "= \t\r\n\"'")
	return value[:strings.IndexAny(value+";", "; \t\r\n\"'?")]
}

// guess returns the likeliest charset. The detector has no models for Arabic and for most languages in Latin letters, so
// for those the page's language decides.
func (c charsetClues) guess() string {
	const sure = 0.8
	language, _, _ := strings.Cut(strings.ToLower(c.language), "-")
	switch language {
	case "cs", "hr", "hu", "pl", "ro", "sk", "sl":
		return "windows-1250"
	case "tr", "az":
		return "windows-1254"
	case "ar", "fa", "ur":
		return "windows-1256"
	case "et", "lt", "lv":
		return "windows-1257"
	case "vi":
		return "windows-1258"
	}
	if isShiftJIS(c.sample) {
		return "shift_jis"
	}
	result := chardet.Detect(c.sample)
	name := charsetNamed(strings.NewReplacer("MacCyrillic", "x-mac-cyrillic", "CP949", "euc-kr", "CP932", "shift_jis").Replace(result.Encoding))
	if name == "" || name == "utf-8" || result.Confidence < sure && looksLatin(c.sample) {
		return "windows-1252"
	}
	return name
}

// isShiftJIS reports whether a text has much hiragana when it is read so. The detector rejects some valid characters.
func isShiftJIS(text []byte) bool {
	hiragana, others := 0, 0
	for _, r := range string(decode(japanese.ShiftJIS, text)) {
		if r >= 'ぁ' && r <= 'ん' {
			hiragana++
		} else if r >= utf8.RuneSelf {
			others++
		}
	}
	return hiragana >= 3 && 4*hiragana > others
}

// looksLatin reports whether few bytes beyond ASCII follow two others, as in a text with some accented letters.
func looksLatin(text []byte) bool {
	balance := 0
	for i, c := range text {
		if c < utf8.RuneSelf {
			continue
		}
		if i >= 2 && text[i-1] >= utf8.RuneSelf && text[i-2] >= utf8.RuneSelf {
			balance -= 3
		} else {
			balance++
		}
	}
	return balance >= 0
}
