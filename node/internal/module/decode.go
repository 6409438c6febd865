package module

import (
	"errors"
	"fmt"
	"reflect"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Decode decodes the request's body into the struct that fields points to, and ignores unknown keys. Its error starts
// with the request's name.
//
// The CBOR library names Go types in its errors, and denials enter the digest. Decode therefore qualifies the module's
// types with "node", so that a digest does not depend on which package holds a handler.
func (r Request) Decode(fields any) error {
	err := cbor.Unmarshal(r.Body, fields)
	if err == nil {
		return nil
	}
	if mismatch, ok := errors.AsType[*cbor.UnmarshalTypeError](err); ok {
		if t := reflect.TypeOf(fields).Elem(); t.Name() != "" {
			qualifier := strings.TrimSuffix(t.String(), t.Name())
			mismatch.GoType = strings.ReplaceAll(mismatch.GoType, qualifier, "node.")
			mismatch.StructFieldName = strings.ReplaceAll(mismatch.StructFieldName, qualifier, "node.")
		}
	}
	return r.Wrap(err)
}

// Wrap prefixes an error with the request's name. It returns nil for nil.
func (r Request) Wrap(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", r.Name, err)
}

// Element converts the value of a request field to an element id. The error names the field.
func Element(field string, value []byte) (op.Element, error) {
	if len(value) != len(op.Element{}) {
		return op.Element{}, fmt.Errorf("%s is not an element of 33 bytes", field)
	}
	return op.Element(value), nil
}
