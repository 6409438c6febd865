package compute

import (
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// consentRequest and taskRequest are the bodies of client requests.
type consentRequest struct {
	codec.Header
	On  *bool  `cbor:"on"`
	Max uint64 `cbor:"max"`
}

type taskRequest struct {
	codec.Header
	Kernel  string `cbor:"kernel"`
	Input   []byte `cbor:"input"`
	Quorum  uint64 `cbor:"quorum"`
	Workers uint64 `cbor:"workers"`

	CommitReveal bool `cbor:"commit_reveal"`
}

func (r *taskRequest) task() (op.Task, error) {
	t := op.Task{Kernel: r.Kernel, Input: r.Input, Quorum: r.Quorum, Workers: r.Workers}
	switch {
	case t.Kernel == "" || t.Kernel == step.Fetch || len(t.Kernel) > MaxKernel:
		return t, errors.New("a task needs the name of a compute kernel")
	case len(t.Input) > MaxInput:
		return t, errors.New("the input is over 32 KiB")
	case t.Quorum < 1 || t.Workers < t.Quorum || t.Workers > MaxWorkers:
		return t, errors.New("a task needs a quorum of at least 1, and at least that many workers")
	case r.CommitReveal && (int(t.Workers) < safeCommitments(int(t.Quorum)) || t.Workers > maxCommitments):
		return t, fmt.Errorf("commit_reveal allows no retry after the reveals, so a quorum of %d needs at least %d workers; the limit is %d",
			t.Quorum, safeCommitments(int(t.Quorum)), maxCommitments)
	}
	return t, nil
}

// kind returns the kind of the task's operation.
func (r *taskRequest) kind() string {
	if r.CommitReveal {
		return op.ComputeBlindTask
	}
	return op.ComputeTask
}
