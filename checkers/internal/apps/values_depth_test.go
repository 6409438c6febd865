package apps

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestValuesReadTheDeepestReply(t *testing.T) {
	view := Object{}
	for range step.MaxReplyDepth - 1 {
		view = Object{"content": view}
	}
	levels := 0
	As[Values](EncodeView(view)).Walk(func(Values) { levels++ })
	if levels != step.MaxReplyDepth {
		t.Errorf("read %d levels, want %d", levels, step.MaxReplyDepth)
	}
}
