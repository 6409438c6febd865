// Package bridge is the Go side of the boundary between a tab's node and its driver. Inputs and effects cross it as CBOR
// maps in the shapes of src/step.ts. It does not depend on syscall/js, so that it is tested natively.
package bridge

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/browser/internal/signatures"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Boot is one boot of a node.
type Boot struct {
	setup    setup.Setup
	node     *recording.Node
	verifier *signatures.Verifier
	recorded bytes.Buffer // since the last TakeRecorded
	update   updateState
	decoder  cbor.DecMode
	encoder  cbor.EncMode

	lastOperand [32]byte // the hash of the last one that the driver was given
}

// Open returns a node that awaits its Boot input. Its setup is a setup.Setup in JSON.
func Open(setupJSON, commit string, record bool, verifier *signatures.Verifier) (*Boot, error) {
	b := &Boot{verifier: verifier}
	var w io.Writer
	if record {
		w = &b.recorded
	}
	err := json.Unmarshal([]byte(setupJSON), &b.setup)
	if err == nil {
		b.node, err = recording.NewVerifying(&b.setup, commit, w, verifier)
	}
	if err != nil {
		return nil, fmt.Errorf("the stored setup is invalid (%w); open an invitation link again", err)
	}
	if b.decoder, err = (cbor.DecOptions{MaxArrayElements: maxRecords}).DecMode(); err != nil {
		return nil, err
	}
	b.encoder, err = cbor.EncOptions{NilContainers: cbor.NilContainerAsEmpty}.EncMode()
	return b, err
}

// maxRecords limits the records in one input. Only a Read without a limit can have more than a page.
const maxRecords = 1 << 24

// FirstPage returns how much of the disk the Boot input may carry.
func (b *Boot) FirstPage() step.Page { return b.node.FirstPage() }

// Proof answers the nonce of the signaling service.
func (b *Boot) Proof(nonce []byte) []byte { return b.setup.Proof(nonce) }

// Accept uses up the numbers of that many accepted connections.
func (b *Boot) Accept(count int) {
	for range count {
		b.node.Accept()
	}
}

// NextConn returns the number that the next connection gets.
func (b *Boot) NextConn() step.Conn { return b.node.NextConn() }

// Step takes an encoded input and returns the encoded list of its effects, without the notes. The error of a panic has the
// stack after its first line.
func (b *Boot) Step(now step.Now, encoded []byte) ([]byte, error) {
	in, err := b.decode(encoded)
	if err != nil {
		return nil, err
	}
	effects, err := b.node.Step(now, in)
	if p, ok := errors.AsType[*recording.Panic](err); ok {
		return nil, fmt.Errorf("%w\n%s", p, p.Stack)
	} else if err != nil {
		return nil, err
	}
	var list []fields
	for _, e := range effects {
		if f := effectFields(b.withoutKnownOperand(e)); f != nil {
			list = append(list, f)
		}
	}
	update := b.followUpdate(in, effects)
	if update != nil {
		list = append(list, update)
	}
	return b.encoder.Marshal(list)
}

// withoutKnownOperand leaves out the bytes of a job's operand if the driver has them, as it has those of the last one.
func (b *Boot) withoutKnownOperand(e step.Effect) step.Effect {
	run, ok := e.(*step.Run)
	if !ok || len(run.Operand) == 0 {
		return e
	}
	if run.OperandHash != b.lastOperand {
		b.lastOperand = run.OperandHash
		return e
	}
	short := *run
	short.Operand = nil
	return &short
}

func (b *Boot) decode(encoded []byte) (step.Input, error) {
	var m inputMessage
	if err := b.decoder.Unmarshal(encoded, &m); err != nil {
		return nil, fmt.Errorf("the driver sent a malformed input: %w", err)
	}
	return m.input()
}

// TakeRecorded returns what has been recorded since the last call, and why the recording has stopped, if it has. The
// driver itself appends recording.EndMark, because a tab that closes cannot wait for its worker.
func (b *Boot) TakeRecorded() ([]byte, error) {
	taken := b.recorded.Bytes()
	b.recorded = bytes.Buffer{}
	return taken, b.node.Err()
}

// TakeVerified returns the digests of signatures for the next boot; see signatures.Verifier.Take. It returns none until
// the node has read its disk, so that a boot that ends earlier leaves those of the boot before it.
func (b *Boot) TakeVerified() []byte {
	if b.node.Opening() {
		return nil
	}
	return b.verifier.Take()
}

// Signatures returns where this boot's signatures were verified.
func (b *Boot) Signatures() signatures.Counts { return b.verifier.Counts }
