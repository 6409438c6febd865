//go:build wasip1

package main

import (
	"encoding/hex"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// inspectFrame answers the query step.InspectFrame for a revision whose node lacks it, with that revision's codec. It
// returns nil for any other query.
func inspectFrame(query string) []byte {
	arg, ok := strings.CutPrefix(query, "frame ")
	frame, err := hex.DecodeString(arg)
	if !ok || err != nil {
		return nil
	}
	reading := struct {
		Class, Error string
		Fields       wire.Frame
	}{Class: wire.KindName(frame)}
	if reading.Fields, err = wire.Decode(wire.Newest, frame, new(wire.Holder)); err != nil {
		reading.Error = err.Error()
	}
	b, err := cbor.Marshal(reading)
	if err != nil {
		return nil
	}
	return append([]byte{step.InspectLayout}, b...)
}
