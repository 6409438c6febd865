// Package textfile decodes text files as editors and spreadsheets save them.
package textfile

import (
	"bytes"
	"errors"
	"fmt"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Decode returns a file's text as UTF-8 with \n line ends and no byte-order mark. It reads UTF-8, and UTF-16 that begins with
// such a mark. It refuses all else, because the same bytes are different letters in each of the older encodings.
func Decode(file []byte) ([]byte, error) {
	text, _, err := transform.Bytes(transform.Chain(unicode.BOMOverride(transform.Nop), encoding.UTF8Validator), file)
	if bytes.IndexByte(text, 0) >= 0 {
		return nil, errors.New("this is not a text file, or it is UTF-16 without a byte-order mark; save it as plain text in UTF-8")
	}
	if bytes.IndexByte(text, '\r') >= 0 {
		text = bytes.ReplaceAll(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	}
	if err != nil { // text ends where the error is
		return nil, fmt.Errorf("line %d is not UTF-8, so the file's encoding is uncertain; save it as UTF-8", bytes.Count(text, []byte("\n"))+1)
	}
	return text, nil
}
