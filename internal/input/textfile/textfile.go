// Package textfile decodes text files as editors and spreadsheets save them.
package textfile

import (
	"bytes"
	"errors"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

// Decode returns a file's text as UTF-8 with \n line ends and no byte-order mark. It reads UTF-8, UTF-16 in either byte
// order, and otherwise Windows-1252. It refuses binary files.
func Decode(b []byte) ([]byte, error) {
	var from encoding.Encoding
	switch {
	case bytes.HasPrefix(b, []byte{0xff, 0xfe}), len(b) >= 2 && b[0] != 0 && b[1] == 0:
		from = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	case bytes.HasPrefix(b, []byte{0xfe, 0xff}), len(b) >= 2 && b[0] == 0 && b[1] != 0:
		from = unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	case !utf8.Valid(b):
		from = charmap.Windows1252
	}
	if from != nil {
		var err error
		if b, err = from.NewDecoder().Bytes(b); err != nil {
			return nil, err
		}
	}
	if bytes.IndexByte(b, 0) >= 0 {
		return nil, errors.New("this is not a text file; save it as plain text in UTF-8")
	}
	b = bytes.TrimPrefix(b, []byte("\ufeff"))
	if bytes.IndexByte(b, '\r') >= 0 {
		b = bytes.ReplaceAll(bytes.ReplaceAll(b, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	}
	return b, nil
}
