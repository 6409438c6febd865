package module

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Decode decodes the request's body, in the request's mode, into the struct or map that fields points to. A struct for
// the whole body embeds codec.Header. The error starts with the request's name.
func (r Request) Decode(fields any) error { return r.Wrap(r.Mode.Decode(r.Body, fields)) }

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
