package model

import (
	"bytes"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// finalKey is the key with which any write asks for a third reply, from release 6 on.
const finalKey = "final"

// takeFinalKey moves a valid finalKey from a request's body to WantsFinal, since it is no field of any request.
func (b *History) takeFinalKey(r *Request) {
	if !bytes.Contains(r.Body, []byte(finalKey)) || truth.SchemaIn(b.Truth.Host(r.Host), r.Life) < CheckpointSchema {
		return
	}
	var fields map[string]cbor.RawMessage
	if b.CBOR.Unmarshal(r.Body, &fields) != nil || b.CBOR.Unmarshal(fields[finalKey], &r.WantsFinal) != nil {
		return
	}
	delete(fields, finalKey)
	r.Body = decode.Encode(fields)
}
