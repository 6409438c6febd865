package model

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestSigned checks that a description names the author if signatures prove one, and never prints a zero key.
func TestSigned(t *testing.T) {
	b := newTestHistory(&truth.Truth{})
	ann, desk, lap := decode.Key{0xaa, 1}, decode.Key{0xdd, 1}, decode.Key{0xdd, 2}
	b.DeviceOwner[desk] = ann
	for _, c := range []struct {
		want string
		op   Operation
	}{
		{"send_message by aa0100000000", Operation{Kind: "send_message", Author: ann}},
		{"send_message by aa0100000000", Operation{Kind: "send_message", Chain: decode.ChainID{Device: desk, Incarnation: 7}, RefuseReason: step.RefuseCause}},
		{"send_message by an unknown device", Operation{Kind: "send_message", Chain: decode.ChainID{Device: lap, Incarnation: 7}, RefuseReason: step.RefuseCause}},
		{"send_message by an unknown device", Operation{Kind: "send_message", Chain: decode.ChainID{Device: desk, Incarnation: 7}, RefuseReason: step.RefuseSignature}},
		{"by an unknown device", Operation{RefuseReason: step.RefuseMalformed}},
	} {
		if got := b.DescribeOp(&c.op); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
	}
}
