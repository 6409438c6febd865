package byzantine

import (
	"crypto/cipher"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// taskFramePrefix starts the frames of private tasks: protocol 3, class 44.
const taskFramePrefix = "\x03\xac"

// taskJob names a computation by its input's hash.
type taskJob struct {
	Name  string `cbor:"name"`
	Input []byte `cbor:"input"`
	Size  uint64 `cbor:"size"`
	Steps uint64 `cbor:"steps,omitempty"`

	IsLarge bool   `cbor:"large,omitempty"`
	Operand []byte `cbor:"operand,omitempty"` // its hash
}

// key returns a text that is equal for equal jobs.
func (j taskJob) key() string { return string(canonical(j)) }

// taskClaim is a device's signed statement that a job has an output.
type taskClaim struct {
	Job    taskJob `cbor:"job"`
	Device []byte  `cbor:"device"`
	Output []byte  `cbor:"output"` // its hash
	Size   uint64  `cbor:"size"`
	Root   []byte  `cbor:"root,omitempty"`
	Sig    []byte  `cbor:"sig,omitempty"`
}

// withOutput returns the claim for another output. Its signature is then invalid.
func (c taskClaim) withOutput(output []byte) taskClaim {
	c.Output, c.Size = hashOf(output), uint64(len(output))
	return c
}

// signedBy returns the claim with a new signature. It leaves Device as it is, so it can also forge.
func (c taskClaim) signedBy(device ed25519.PrivateKey, space op.SpaceID) taskClaim {
	c.Sig = nil
	c.Sig = ed25519.Sign(device, slices.Concat([]byte("lgos-task-claim-1"), space[:], canonical(c)))
	return c
}

// taskMessage is a frame of a private task. The strategies encode it themselves, so that they can send what no node would.
type taskMessage struct {
	space  op.SpaceID
	cipher cipher.AEAD // of its attempt in a sealed space

	Type     string     `cbor:"type"`
	ID       uint64     `cbor:"id"` // of the attempt
	To       []byte     `cbor:"to,omitempty"`
	User     []byte     `cbor:"user,omitempty"`
	Pass     []byte     `cbor:"pass,omitempty"`
	Job      *taskJob   `cbor:"job,omitempty"`
	Data     []byte     `cbor:"data,omitempty"`
	Priority uint64     `cbor:"priority,omitempty"`
	Lease    uint64     `cbor:"lease,omitempty"`
	Offset   uint64     `cbor:"offset,omitempty"`
	Hash     []byte     `cbor:"hash,omitempty"`
	Size     uint64     `cbor:"size,omitempty"`
	Node     uint64     `cbor:"node,omitempty"`
	Step     uint64     `cbor:"step,omitempty"`
	Reason   string     `cbor:"reason,omitempty"`
	Claim    *taskClaim `cbor:"claim,omitempty"`
	Proof    [][]byte   `cbor:"proof,omitempty"`
	Box      []byte     `cbor:"box,omitempty"`    // the encrypted message, in a sealed space
	Epochs   []byte     `cbor:"epochs,omitempty"` // beside the box of an assignment
}

// openTaskFrame returns the message in a frame, or nil if the frame is of another class.
func openTaskFrame(b []byte) *taskMessage {
	const header = len(taskFramePrefix) + 32
	if len(b) <= header || string(b[:len(taskFramePrefix)]) != taskFramePrefix {
		return nil
	}
	m := &taskMessage{space: op.SpaceID(b[len(taskFramePrefix):header])}
	if _, n := binary.Uvarint(b[header:]); n <= 0 || cbor.Unmarshal(b[header+n:], m) != nil {
		return nil
	}
	return m
}

func (m *taskMessage) frame() []byte {
	body := canonical(m)
	if m.cipher != nil && m.Type != "decline" {
		nonce := hashOf(body)[:m.cipher.NonceSize()]
		box := m.cipher.Seal(slices.Clone(nonce), nonce, body, m.context())
		body = canonical(&taskMessage{Type: m.Type, ID: m.ID, Box: box})
	}
	return append(binary.AppendUvarint(append([]byte(taskFramePrefix), m.space[:]...), uint64(len(body))), body...)
}

// context returns the associated data of the message's box.
func (m *taskMessage) context() []byte { return binary.BigEndian.AppendUint64([]byte(m.Type), m.ID) }

// decrypted returns the message in a box, or nil unless it belongs to an attempt on which the node works.
func (l *wrapper) decrypted(outer *taskMessage, key attemptKey) *taskMessage {
	in := l.node.Insides()
	log := in.Journal.Log(outer.space)
	if outer.Type == "assign" && log != nil && len(outer.User) == len(op.Key{}) {
		if l.taskCiphers == nil {
			l.taskCiphers = map[attemptKey]cipher.AEAD{}
		}
		l.taskCiphers[key] = in.TaskCipher(log, op.Key(outer.User), outer.Epochs)
	}
	c := l.taskCiphers[key]
	if c == nil || len(outer.Box) < c.NonceSize() {
		return nil
	}
	m := &taskMessage{space: outer.space, cipher: c}
	plain, err := c.Open(nil, outer.Box[:c.NonceSize()], outer.Box[c.NonceSize():], outer.context())
	if err != nil || cbor.Unmarshal(plain, m) != nil {
		return nil
	}
	return m
}

// send sends the message as a Byzantine action of the given kind.
func (m *taskMessage) send(c step.Conn, kind string, out *step.Effects) {
	noteByzantine(out, kind, out.Send(c, step.Reliable, m.frame()))
}

// attemptKey identifies an attempt on its worker.
type attemptKey struct {
	requester step.Addr
	id        uint64
}

// receivedTask returns the task message that an input carries, if any, and its attempt.
func (l *wrapper) receivedTask(in step.Input) (*taskMessage, attemptKey) {
	if p, ok := in.(*step.Packet); ok {
		return l.taskOn(p.Conn, p.Bytes)
	}
	return nil, attemptKey{}
}

// sentTask returns the task message that an effect carries, if any, and its attempt and connection.
func (l *wrapper) sentTask(e step.Effect) (*taskMessage, attemptKey, step.Conn) {
	if s, ok := e.(*step.Send); ok {
		m, key := l.taskOn(s.Conn, s.Bytes)
		return m, key, s.Conn
	}
	return nil, attemptKey{}, 0
}

func (l *wrapper) taskOn(c step.Conn, frame []byte) (*taskMessage, attemptKey) {
	if m := openTaskFrame(frame); m != nil {
		for _, link := range l.node.Insides().Links {
			if link.Conn != c {
				continue
			}
			key := attemptKey{link.Peer, m.ID}
			if m.Box != nil {
				m = l.decrypted(m, key)
			}
			return m, key
		}
	}
	return nil, attemptKey{}
}

// taskTerms is the part of a compute.terms operation that the strategies use.
type taskTerms struct {
	op *op.Operation

	Addr      step.Addr `cbor:"addr"`
	Validator bool      `cbor:"validator,omitempty"`
}

// newTerms returns the terms that the node has admitted since the last call. It consumes newEntries.
func (l *wrapper) newTerms() (all []taskTerms) {
	for _, e := range l.newEntries() {
		if t := (taskTerms{op: e.Op}); e.Op.Kind == op.ComputeTerms && cbor.Unmarshal(e.Op.Args, &t) == nil {
			all = append(all, t)
		}
	}
	return all
}

func (l *wrapper) deviceKey() ed25519.PrivateKey { return l.node.Insides().Signer.Device() }

// canonical returns a value's core deterministic CBOR.
func canonical(v any) []byte {
	mode, err := cbor.CoreDetEncOptions().EncMode()
	if err != nil {
		panic(err)
	}
	b, err := mode.Marshal(v)
	if err != nil {
		panic(err)
	}
	return b
}

func hashOf(b []byte) []byte {
	sum := sha256.Sum256(b)
	return sum[:]
}
