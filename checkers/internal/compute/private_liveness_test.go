package compute

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func TestWhichTasksGoWithAnErasure(t *testing.T) {
	client, view := &model.Request{}, step.KernelInfo{Kind: step.KindView}
	for _, c := range []struct {
		name string
		task task
		want bool
	}{
		{"a finished graph job", task{request: client, info: view, state: taskSettled}, true},
		{"a running graph job", task{request: client, info: view}, false},
		{"a graph job that a restart has interrupted", task{request: client, info: view, forgotten: true}, true},
		{"a finished job of an agent", task{state: taskSettled}, true},
		{"a finished job with a client's input", task{request: client, state: taskSettled}, false},
	} {
		if got := c.task.isErasable(); got != c.want {
			t.Errorf("%s: want %t, got %t", c.name, c.want, got)
		}
	}
}
