package replycbor

import (
	"bytes"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestDepthLimit(t *testing.T) {
	for _, depth := range []int{step.MaxReplyDepth, step.MaxReplyDepth + 1} {
		body := append(bytes.Repeat([]byte{0x81}, depth), 0)
		want := depth <= step.MaxReplyDepth
		var v any
		decodeErr := Unmarshal(body, &v)
		_, diagnoseErr := Diagnose(body)
		if (decodeErr == nil) != want || (diagnoseErr == nil) != want {
			t.Errorf("%d levels: Unmarshal: %v, Diagnose: %v; want success: %v", depth, decodeErr, diagnoseErr, want)
		}
	}
}
