package node

import (
	"errors"
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// requestHeader holds the fields that are decoded from every client request.
type requestHeader struct {
	codec.Header
	Seed []byte `cbor:"seed"` // only sign_in reads it, but any request is denied if it is not a byte string
}

// onRequest serves a client request or denies it. Only a departure may wait here for another host (VM-9).
func (n *Node) onRequest(in *step.Request) {
	if err := n.route(in); err != nil {
		n.deny(in.ID, err)
	}
}

// route finds the space that a request names, and passes the request to its module.
func (n *Node) route(in *step.Request) error {
	var h requestHeader
	if err := codec.Lenient.Decode(in.Body, &h); err != nil {
		return fmt.Errorf("malformed request: %w", err)
	}
	r := module.Request{ID: in.ID, Name: h.Do, Body: in.Body}
	route := module.RouterOf(n).Route(h.Do, n.cfg.Kernel.Max)
	if route == nil || !route.Module.Spaceless {
		if len(h.Space) != 32 {
			return errors.New("space must be an id of 32 bytes")
		}
		if r.Log = n.journal.Log(op.SpaceID(h.Space)); r.Log == nil {
			return step.DenyNotFound.Errorf("this node does not replicate the space")
		}
	}
	if route == nil {
		return step.DenyUnsupported.Errorf("unknown request %q", h.Do)
	}
	if err := n.takeFinalKey(&r); err != nil {
		return err
	}
	n.noteIgnored(in.ID, route.Ignored(r.Body))
	// An agent reads the journal, since what it derives is signed and must name its sources.
	if x := n.excerptOf(r.Log); x != nil && route.Module.Shows(r.Name) && !n.agents.Makes(in.ID) {
		n.showExcerpt(x, in)
		return nil
	}
	if n.mustCatchUp(r) {
		return n.departAfterCatchUp(queuedWrite{r, route, n.keys.Identity()})
	}
	if n.mustQueue(route, r) {
		n.writeQueue = append(n.writeQueue, queuedWrite{r, route, n.keys.Identity()})
		return nil
	}
	return n.explainAbsence(r.Log, route.Serve(n.asHost(), &n.instances, r))
}

// maxIgnoredNotes limits the notes of one request.
const maxIgnoredNotes = 8

// noteIgnored names the keys of a request that have no effect, since they may be misspelt fields.
func (n *Node) noteIgnored(request uint64, keys []string) {
	for _, key := range keys[:min(len(keys), maxIgnoredNotes)] {
		note := n.out.Note(step.NoteIgnored)
		note.N = int64(request)
		note.Text = key
	}
}

func (n *Node) show(request uint64, view any) { n.reply(request, step.Shown, view) }

// reply sends a reply as core-deterministic CBOR.
func (n *Node) reply(request uint64, s step.Status, body any) {
	if request == replica.Unasked || tasks.Mine(request) {
		return
	}
	encoded, isEncoded := body.(cbor.RawMessage)
	if !isEncoded || len(encoded) == 0 {
		encoded = codec.Encode(body)
	}
	n.out.Reply(request, s, encoded)
	if s == step.Shown || s == step.Denied {
		delete(n.checkpoints.wantFinal, request)
	}
}
