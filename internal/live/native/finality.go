//go:build !wasm

package native

import (
	"context"
	"errors"
	"maps"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Finality is the reply to view_finality.
type Finality struct {
	Checkpoints bool   `cbor:"checkpoints"` // the space has them
	Height      uint64 `cbor:"height"`
	Pending     int    `cbor:"pending"` // the node's own writes that no checkpoint covers
	Stalled     bool   `cbor:"stalled"`
}

// Finality returns the state of the space's checkpoints, as far as the node knows.
func (n *Node) Finality(ctx context.Context) (f Finality, err error) {
	err = n.Read(ctx, "view_finality", nil, &f)
	return f, err
}

// Errors of WriteFinal.
var (
	ErrNoCheckpoints = errors.New("the space has no checkpoints")
	ErrInvalidated   = errors.New("a checkpoint covers the write, and it has no effect")
)

// WriteFinal makes a request that signs an operation, and waits until a checkpoint covers that.
func (n *Node) WriteFinal(ctx context.Context, name string, fields Fields) error {
	finality, err := n.Finality(ctx)
	if err != nil {
		return err
	}
	if !finality.Checkpoints {
		return ErrNoCheckpoints
	}
	asking := Fields{"final": true}
	maps.Copy(asking, fields)
	replies, err := n.request(name, asking, false)
	if err != nil {
		return err
	}
	defer replies.Close()
	for {
		reply, err := replies.nextGranted(ctx)
		switch {
		case err != nil || reply.Status == step.Final:
			return err
		case reply.Status == step.Invalidated:
			return ErrInvalidated
		}
	}
}
