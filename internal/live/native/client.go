//go:build !wasm

package native

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Fields are the fields of a request, besides its name and the node's space.
type Fields = map[string]any

const awaitPoll = 20 * time.Millisecond

// SignIn makes the identity with this Ed25519 seed the node's user.
func (n *Node) SignIn(ctx context.Context, seed []byte) error {
	return n.Read(ctx, "sign_in", Fields{"seed": seed}, nil)
}

// Read makes a request and decodes its first reply into result, unless that is nil. Here and in Write and Subscribe, a
// denial is returned as a *step.Denial.
func (n *Node) Read(ctx context.Context, name string, fields Fields, result any) error {
	replies, err := n.request(name, fields, false)
	if err != nil {
		return err
	}
	defer replies.Close()
	reply, err := replies.nextGranted(ctx)
	if err != nil || result == nil {
		return err
	}
	return replycbor.Unmarshal(reply.Body, result)
}

// Write is an operation that is signed and on the node's own disk.
type Write struct {
	Op op.ID

	replies *Replies // nil once the operation is durable
}

// Write makes a request that signs an operation, and returns once the node has accepted it.
func (n *Node) Write(ctx context.Context, name string, fields Fields) (*Write, error) {
	replies, err := n.request(name, fields, true)
	if err != nil {
		return nil, err
	}
	var accepted struct {
		Op []byte `cbor:"op"`
	}
	reply, err := replies.nextGranted(ctx)
	if err == nil && (reply.Status != step.Accepted || cbor.Unmarshal(reply.Body, &accepted) != nil || len(accepted.Op) != len(op.ID{})) {
		err = fmt.Errorf("%s signed no operation: use Read", name)
	}
	if err != nil {
		replies.Close()
		return nil, err
	}
	if s := n.options.Setup; s.Beacon && slices.Equal(s.Beacons, []step.Addr{s.Address}) {
		replies.Close() // this disk is the whole quorum, but a node counts only other hosts
		replies = nil
	}
	return &Write{Op: op.ID(accepted.Op), replies: replies}, nil
}

// Durable waits until the space's beacons have stored the operation.
func (w *Write) Durable(ctx context.Context) error {
	for w.replies != nil {
		reply, err := w.replies.nextGranted(ctx)
		if err != nil {
			return err
		}
		if reply.Status == step.Durable {
			w.replies = nil
		}
	}
	return nil
}

// Subscribe makes a request with the field subscribe, and calls show with each reply, on the caller's goroutine. It returns
// when ctx ends, the node stops or show fails. The node keeps the subscription until it stops.
func (n *Node) Subscribe(ctx context.Context, name string, fields Fields, show func(body []byte) error) error {
	subscribing := Fields{"subscribe": true}
	maps.Copy(subscribing, fields)
	replies, err := n.request(name, subscribing, false)
	if err != nil {
		return err
	}
	defer replies.Close()
	for {
		reply, err := replies.nextGranted(ctx)
		if err == nil {
			err = show(reply.Body)
		}
		if err != nil {
			return err
		}
	}
}

// Role returns an identity's role, as far as the node knows.
func (n *Node) Role(identity op.Key) op.Role { return n.Roles()[identity] }

// Roles returns all identities that have a role. It returns none if the node has stopped.
func (n *Node) Roles() (roles map[op.Key]op.Role) {
	if cbor.Unmarshal(n.InspectSpace(step.InspectRights), &roles) != nil {
		return nil
	}
	return roles
}

// AwaitRole waits until the node knows of a role of the identity. After Join, the grant still has to arrive from a peer.
func (n *Node) AwaitRole(ctx context.Context, identity op.Key) error {
	return n.Await(ctx, func() bool { return n.Role(identity) != op.None })
}

// Await polls until a condition holds, or the node stops.
func (n *Node) Await(ctx context.Context, condition func() bool) error {
	for !condition() {
		select {
		case <-time.After(awaitPoll):
		case <-ctx.Done():
			return ctx.Err()
		case <-n.done:
			return n.err
		}
	}
	return nil
}

// InspectSpace returns the result of a query about the node's space, without the layout byte.
func (n *Node) InspectSpace(query string) []byte {
	b := n.Inspect(fmt.Sprintf("%s %x", query, n.options.Setup.Space))
	return b[min(1, len(b)):]
}

func (n *Node) request(name string, fields Fields, write bool) (*Replies, error) {
	all := Fields{"do": name, "space": n.options.Setup.Space}
	maps.Copy(all, fields)
	body, err := cbor.Marshal(all)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return n.submit(body, write), nil
}

// nextGranted is Next, with a denial as an error.
func (r *Replies) nextGranted(ctx context.Context) (step.Reply, error) {
	reply, err := r.Next(ctx)
	if err != nil || reply.Status != step.Denied {
		return reply, err
	}
	denial := new(step.Denial)
	if err := cbor.Unmarshal(reply.Body, denial); err != nil {
		return reply, fmt.Errorf("malformed denial: %w", err)
	}
	return reply, denial
}
