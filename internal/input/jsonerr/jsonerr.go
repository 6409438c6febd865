// Package jsonerr classifies the errors of encoding/json.
package jsonerr

import (
	"encoding/json"
	"errors"
	"io"
)

// IsCutShort reports whether an error of Decoder.Token says that the text ends within a value. After Decoder.More has met that
// end, only the message of a SyntaxError says so.
func IsCutShort(err error) bool {
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return syntax.Error() == "unexpected end of JSON input"
	}
	return errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
}
