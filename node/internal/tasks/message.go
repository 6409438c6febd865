package tasks

import (
	"crypto/ed25519"
	"crypto/sha256"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// hash is a SHA-256.
type hash = [32]byte

// Message types from a requester.
const (
	msgAssign     = "assign"
	msgCancel     = "cancel"
	msgInput      = "input"
	msgWantOutput = "want-output"
	msgBisect     = "bisect"
	msgOpen       = "open"
)

// Message types from a worker.
const (
	msgDecline   = "decline"
	msgTaken     = "taken" // from release 5 on: the job is queued
	msgResult    = "result"
	msgWantInput = "want-input"
	msgOutput    = "output"
	msgHalves    = "halves"
	msgOpened    = "opened"
)

// Reasons for which a worker declines.
const (
	declineConsent = "consent" // its user does not consent
	declineLimits  = "limits"  // the hour, the battery or the kind of job is outside its terms
	declineBusy    = "busy"    // its queue is full
	declineRights  = "rights"  // the requester may not submit tasks
	declineUnknown = "unknown" // it is another device, or does not know the job or the attempt
	declineModel   = "model"   // it could not get the model
	declineOperand = "operand" // what the requester sent is not the operand that the job names
	declineFailed  = "failed"  // the job failed
	declineKeys    = "keys"    // in a sealed space: its user is not signed in, or lacks a key
)

// message is the body of a task frame. Each type uses a few of the fields.
type message struct {
	Type string `cbor:"type"`
	ID   uint64 `cbor:"id"` // of the attempt, chosen by the requester

	To       hash   `cbor:"to,omitzero"`    // the worker's device
	User     hash   `cbor:"user,omitzero"`  // the requester's identity
	Pass     []byte `cbor:"pass,omitempty"` // the user's signature of passText
	Job      job    `cbor:"job,omitzero"`
	Priority uint8  `cbor:"priority,omitempty"`
	Lease    uint32 `cbor:"lease,omitempty"` // milliseconds

	Operand *content.Ref `cbor:"operand,omitempty"` // how to fetch and decrypt that of Job

	Reason string `cbor:"reason,omitempty"`
	Claim  *claim `cbor:"claim,omitempty"`

	Data   []byte `cbor:"data,omitempty"` // a chunk, or all of a small input, output or state
	Hash   hash   `cbor:"hash,omitzero"`
	Size   uint32 `cbor:"size,omitempty"`
	Offset uint32 `cbor:"offset,omitempty"`

	Node  uint32 `cbor:"node,omitempty"` // of a Merkle tree
	Step  uint32 `cbor:"step,omitempty"`
	Proof []hash `cbor:"proof,omitempty"`

	// In a sealed space, Box holds the encrypted message. Beside it an assignment has User and the other two.
	Box    []byte `cbor:"box,omitempty"`
	Worker hash   `cbor:"worker,omitzero"` // the worker's identity
	Epochs Epochs `cbor:"epochs,omitempty"`
}

// job says what to compute. It is all that a worker learns of a task: not the strategy, nor who else has the job.
type job struct {
	Name  string `cbor:"name"`
	Input hash   `cbor:"input"`
	Size  uint32 `cbor:"size"`            // of the input
	Steps uint32 `cbor:"steps,omitempty"` // how often the kernel is applied to its own output; 0 for a plain job

	IsLarge bool `cbor:"large,omitempty"`  // see step.Run
	Operand hash `cbor:"operand,omitzero"` // Input and Size then leave it out
}

func (j job) hasOperand() bool { return j.Operand != hash{} }

func newJob(name string, input []byte, steps uint32) job {
	return job{Name: name, Input: sha256.Sum256(input), Size: uint32(len(input)), Steps: steps}
}

// memory returns the number of bytes that a worker holds for the job: the input, and the state after each step.
func (j job) memory() int64 { return int64(j.Size) * (int64(j.Steps) + 1) }

// claim is a device's signed statement of a job's output. A wrong one is evidence.
type claim struct {
	Job    job    `cbor:"job"`
	Device hash   `cbor:"device"`
	Output hash   `cbor:"output"`
	Size   uint32 `cbor:"size"`          // of the output
	Root   hash   `cbor:"root,omitzero"` // of the Merkle tree over the steps
	Sig    []byte `cbor:"sig,omitempty"`
}

// codec encodes and decodes messages, records and the arguments of operations.
type codec struct {
	encoder cbor.EncMode
	decoder cbor.DecMode
}

func newCodec() *codec {
	encoder, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		panic(err)
	}
	decoder, err := cbor.DecOptions{DupMapKey: cbor.DupMapKeyEnforcedAPF, MaxNestedLevels: 4, MaxArrayElements: 64, MaxMapPairs: 32}.DecMode()
	if err != nil {
		panic(err)
	}
	return &codec{encoder, decoder}
}

func (ts *Tasks) codec() *codec {
	if ts.cbor == nil {
		ts.cbor = newCodec()
	}
	return ts.cbor
}

// encode encodes one of this package's types, which cannot fail.
func (ts *Tasks) encode(v any) []byte {
	b, err := ts.codec().encoder.Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}

func (ts *Tasks) decode(b []byte, into any) bool {
	ts.out.Cost += op.HashCost(len(b))
	return ts.codec().decoder.Unmarshal(b, into) == nil
}

// send sends a message if the connection is still open. The requester repeats its last question on a new one.
// In a sealed space, content goes through a channel or not at all.
func (ts *Tasks) send(c step.Conn, s *space, channel *Channel, m *message) {
	l := ts.cfg.Overlay.Link(c)
	if l == nil {
		return
	}
	if s.sealed && hasContent(m.Type) {
		if channel == nil {
			return
		}
		m = ts.envelope(channel, m)
	}
	ts.cfg.Overlay.Send(l, step.Reliable, &wire.Task{Space: s.log.ID, Body: ts.encode(m)}, ts.out)
}

// Frame handles a task frame. It returns false if the frame is malformed.
func (ts *Tasks) Frame(l *overlay.Link, f *wire.Task) bool {
	log := ts.cfg.Journal.Log(f.Space)
	var m message
	if log == nil || !l.Open(f.Space) || !ts.decode(f.Body, &m) {
		return false
	}
	ts.dirty = true
	ts.measure(l, &m)
	switch m.Type {
	case msgAssign:
		ts.onAssign(ts.spaceOf(log), l, &m)
	case msgCancel, msgInput, msgWantOutput, msgBisect, msgOpen:
		ts.fromRequester(ts.spaceOf(log), l, &m)
	case msgDecline, msgTaken, msgResult, msgWantInput, msgOutput, msgHalves, msgOpened:
		if a := ts.attempts[m.ID]; a != nil && a.worker != nil && a.worker.terms.Addr == l.Peer && a.task.space.log == log {
			ts.fromWorker(a, &m)
		} else {
			ts.onLateSign(l.Peer, m.ID)
		}
	default:
		return false
	}
	return true
}

// passText is what a user signs to let a worker know who asks. It names the worker, which so cannot use it elsewhere.
func passText(s *space, worker op.Key) []byte {
	return slices.Concat([]byte("lgos-task-pass-1"), s.log.ID[:], worker[:])
}

func (ts *Tasks) claimText(s *space, c claim) []byte {
	c.Sig = nil
	return slices.Concat([]byte("lgos-task-claim-1"), s.log.ID[:], ts.encode(&c))
}

func (ts *Tasks) sign(key ed25519.PrivateKey, text []byte) []byte {
	ts.out.Cost += op.CostSign
	return ts.cfg.Store.Ed25519().Sign(key, text)
}

func (ts *Tasks) verify(key hash, text, signature []byte) bool {
	ts.out.Cost += op.CostVerify
	return ts.cfg.Store.Ed25519().Verify(key[:], text, signature)
}

// signed reports whether a claim bears its device's signature.
func (ts *Tasks) signed(s *space, c *claim) bool {
	return ts.verify(c.Device, ts.claimText(s, *c), c.Sig)
}

func (ts *Tasks) hashOf(b []byte) hash {
	ts.out.Cost += op.HashCost(len(b))
	return sha256.Sum256(b)
}
