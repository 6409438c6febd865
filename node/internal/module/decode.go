package module

import (
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Decode decodes the request's body into the struct that fields points to, and ignores unknown keys. Its error starts
// with the request's name.
func (r Request) Decode(fields any) error { return r.Wrap(cbor.Unmarshal(r.Body, fields)) }

// DecodeStrict is like Decode, but fails on unknown and repeated keys, and matches keys in their case.
func (r Request) DecodeStrict(fields any) error {
	mode, err := cbor.DecOptions{
		DupMapKey: cbor.DupMapKeyEnforcedAPF, ExtraReturnErrors: cbor.ExtraDecErrorUnknownField,
		FieldNameMatching: cbor.FieldNameMatchingCaseSensitive, TagsMd: cbor.TagsForbidden,
	}.DecMode()
	if err != nil {
		panic(err)
	}
	return r.Wrap(mode.Unmarshal(r.Body, fields))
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
		return op.Element{}, fmt.Errorf("%s must be an element id of 33 bytes", field)
	}
	return op.Element(value), nil
}
