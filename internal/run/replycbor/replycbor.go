// Package replycbor decodes the replies of a node, which may be deeper than the CBOR library accepts by default.
package replycbor

import (
	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Both modes have valid options.
var (
	decoder, _   = cbor.DecOptions{MaxNestedLevels: step.MaxReplyDepth}.DecMode()
	diagnoser, _ = cbor.DiagOptions{MaxNestedLevels: step.MaxReplyDepth}.DiagMode()
)

// Unmarshal is cbor.Unmarshal for the body of a reply.
func Unmarshal(body []byte, v any) error { return decoder.Unmarshal(body, v) }

// Diagnose is cbor.Diagnose for the body of a reply.
func Diagnose(body []byte) (string, error) { return diagnoser.Diagnose(body) }
