//go:build !wasm

package native

import (
	"context"
	"errors"
	"maps"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Finality is the reply to view_finality.
type Finality struct {
	Checkpoints bool   `cbor:"checkpoints"` // the space has them
	Height      uint64 `cbor:"height"`
	Pending     int    `cbor:"pending"` // the node's own writes that no checkpoint covers
	Stalled     bool   `cbor:"stalled"`
	Conflict    bool   `cbor:"conflict"`
	Quorum      int    `cbor:"quorum"`
}

// Finality returns the state of the space's checkpoints, as far as the node knows.
func (n *Node) Finality(ctx context.Context) (f Finality, err error) {
	err = n.Read(ctx, "view_finality", nil, &f)
	return f, err
}

// votesPrefix begins the record of a beacon's last votes.
const votesPrefix = intactPrefix + "votes/"

func isVotes(r step.Record) bool { return strings.HasPrefix(r.Key, votesPrefix) }

// LostVotes reports whether the node is a beacon without a record of its votes. It then abstains from checkpoints.
func (n *Node) LostVotes() (lost bool) {
	n.call(func() { lost = n.options.Setup.Beacon && !n.hasVotes })
	return lost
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
