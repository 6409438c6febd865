//go:build js

package main

import (
	"encoding/binary"
	"syscall/js"

	"github.com/lifegraph-os/lgos-sim/node/browser/internal/signatures"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// webCrypto returns a host that passes each batch to a Verify of src/worker/wasm.ts, and waits for the verdicts.
func webCrypto(verify js.Value) signatures.Host {
	return func(batch []op.Signature) []bool {
		var encoded []byte
		for i := range batch {
			s := &batch[i]
			encoded = binary.BigEndian.AppendUint32(encoded, uint32(len(s.Key)+len(s.Value)+len(s.Message)))
			encoded = signatures.Append(encoded, s)
		}
		answer := make(chan []byte, 1)
		done := js.FuncOf(func(_ js.Value, args []js.Value) any {
			answer <- goBytes(args[0])
			return nil
		})
		defer done.Release()
		verify.Invoke(jsBytes(encoded), done)
		var valid []bool
		for _, verdict := range <-answer {
			valid = append(valid, verdict == 1)
		}
		return valid
	}
}
