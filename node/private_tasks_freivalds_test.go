package node

import (
	"encoding/binary"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestFreivaldsIsRefusedForOtherJobs(t *testing.T) {
	g := newTaskStage(t, 1)
	g.requester.cfg.Kernels["matmul.i8"] = step.KernelInfo{Kind: step.KindKernel, Compare: step.CompareExact}
	product := append(binary.LittleEndian.AppendUint64([]byte{1, 0, 0, 0}, 1<<32|1), 2, 3)
	for want, request := range map[string]uint64{
		"checks only matmul.i8": g.run(product, "verify", "freivalds"),
		"freivalds is exact":    g.run(product, "verify", "freivalds", "name", "matmul.i8", "compare", "tolerance", "tolerance", 0.5),
		"audit:":                g.run(product, "verify", "freivalds", "name", "matmul.i8", "audit", 500),
		"needs a whole product": g.run(product[:13], "verify", "freivalds", "name", "matmul.i8"),
	} {
		if r := g.last(request); r.Code != string(step.DenyInvalid) || !strings.Contains(r.Why, want) {
			t.Errorf("want a denial with %q, got %+v", want, r)
		}
	}
}
