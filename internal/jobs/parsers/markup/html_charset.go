package markup

import (
	"bytes"
	"unicode/utf8"

	"golang.org/x/net/html/charset"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// decodeHTML returns a file's text as UTF-8. If the file's encoding is uncertain, doubt says why, and the text must not be shown.
func decodeHTML(file []byte) (text []byte, doubt string) {
	e, name, hasMark := charset.DetermineEncoding(file, "")
	if e == charmap.Windows1252 { // the library's own guess; it wraps a charset that the file declares
		e, name = encoding.Nop, "utf-8"
	}
	text = decode(e, file)
	switch {
	case name == "utf-8" && !utf8.Valid(file):
		doubt = "it is not valid UTF-8, and its first 1,024 bytes declare no other charset"
	case hasMark:
	case bytes.Contains(text, []byte("\x1b$B")):
		doubt = "it has the escape sequences of ISO-2022-JP, and does not declare that charset"
	case name == "utf-8":
	case bytes.ContainsRune(text, utf8.RuneError):
		doubt = "it declares the charset " + name + ", and has bytes that are not valid in it"
	case utf8.Valid(file) && utf8.RuneCount(file) < len(file): // an editor has probably converted it, and left the declaration
		doubt = "it declares the charset " + name + ", but its bytes are valid UTF-8"
	}
	return text, doubt
}

func decode(e encoding.Encoding, file []byte) []byte {
	text, err := e.NewDecoder().Bytes(file)
	if err != nil {
		flow.Refuse(ingest.Damaged, "its text cannot be decoded: "+err.Error())
	}
	return bytes.TrimPrefix(text, []byte("\ufeff"))
}

// hintOfUTF16 returns the end of the message for a file that is not HTML, if its encoding may be the cause.
func hintOfUTF16(text []byte) string {
	if bytes.HasPrefix(text, []byte("<\x00")) || bytes.HasPrefix(text, []byte("\x00<")) {
		return ", or it is UTF-16 without a byte-order mark; save it as UTF-8"
	}
	return ""
}
