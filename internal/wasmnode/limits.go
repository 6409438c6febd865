package wasmnode

import (
	"context"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// askLimits asks a node that has not booted for its limits. They are nil if it declares none, or if it does not start,
// which a run reports.
func (b *Build) askLimits() (limits map[string]int) {
	setup, err := encodeSetup(node.Config{})
	if err != nil {
		return nil
	}
	x, err := b.instantiate(context.Background())
	if err != nil {
		return nil
	}
	defer x.close()
	_, err = x.call(x.module.ExportedFunction("lgos_new"), setup)
	if err != nil {
		return nil
	}
	answer, err := x.call(x.module.ExportedFunction("lgos_inspect"), []byte(step.InspectLimits))
	if err != nil || len(answer) == 0 || cbor.Unmarshal(answer[1:], &limits) != nil {
		return nil
	}
	return limits
}
