package codec

import (
	"errors"
	"fmt"
	"strings"

	"github.com/fxamacker/cbor/v2"
)

// Explain returns an error's text, with the CBOR library's messages reworded. Those name Go types, which mean nothing
// to a client, and would make a run's digest depend on how the node's types are named.
func Explain(err error) string {
	reword := func(cause error, text string) string { return strings.Replace(err.Error(), cause.Error(), text, 1) }
	if e, ok := errors.AsType[*cbor.UnmarshalTypeError](err); ok {
		subject := "the request"
		if e.StructFieldName != "" {
			subject = "field " + e.StructFieldName[strings.LastIndexByte(e.StructFieldName, '.')+1:]
		}
		return reword(e, subject+" cannot take this "+e.CBORType)
	}
	if e, ok := errors.AsType[*cbor.DupMapKeyError](err); ok {
		return reword(e, fmt.Sprintf("repeated field %q", keyName(e.Key)))
	}
	if e, ok := errors.AsType[*cbor.InvalidMapKeyTypeError](err); ok {
		return reword(e, "a list or a map cannot be a key")
	}
	return err.Error()
}
