package decode

import (
	"encoding/binary"

	"github.com/fxamacker/cbor/v2"
)

// TaskClass is the class of the frames that carry private tasks.
const TaskClass = 44

// TaskJob names a computation: a job of the release, the hash and size of its input, and how often it is iterated.
type TaskJob struct {
	Name  string `cbor:"name"`
	Input []byte `cbor:"input"`
	Size  uint64 `cbor:"size"`
	Steps uint64 `cbor:"steps,omitempty"`

	IsLarge bool   `cbor:"large,omitempty"`
	Operand []byte `cbor:"operand,omitempty"` // its hash
}

// Claim is a device's signed statement that a job has an output.
type Claim struct {
	Job    TaskJob `cbor:"job"`
	Device []byte  `cbor:"device"`
	Output []byte  `cbor:"output"` // its hash
	Size   uint64  `cbor:"size"`
	Root   []byte  `cbor:"root,omitempty"` // of the Merkle tree over the hashes of the job's states
	Sig    []byte  `cbor:"sig,omitempty"`
}

// SignedBytes returns what the device signs.
func (c Claim) SignedBytes(space Key) []byte {
	c.Sig = nil
	return append(append([]byte("lgos-task-claim-1"), space[:]...), Encode(c)...)
}

// TaskMessage is the body of a task frame, as far as checkers read it.
type TaskMessage struct {
	Type     string   `cbor:"type"`
	ID       uint64   `cbor:"id"` // of the attempt
	To       []byte   `cbor:"to"`
	User     []byte   `cbor:"user"`
	Pass     []byte   `cbor:"pass"`
	Job      TaskJob  `cbor:"job"`
	Data     []byte   `cbor:"data"`
	Priority int      `cbor:"priority"`
	Offset   uint64   `cbor:"offset"`
	Hash     []byte   `cbor:"hash"`
	Reason   string   `cbor:"reason"`
	Claim    *Claim   `cbor:"claim"`
	Proof    [][]byte `cbor:"proof"`
	Lease    int64    `cbor:"lease"` // milliseconds

	Operand *OperandRef `cbor:"operand"`

	// In a sealed space, Box holds the encrypted message. An assignment names the two identities and the key epochs.
	Box    []byte `cbor:"box"`
	Worker []byte `cbor:"worker"`
	Epochs []byte `cbor:"epochs"`
}

// Context returns the associated data of the message's box.
func (m *TaskMessage) Context() []byte { return binary.BigEndian.AppendUint64([]byte(m.Type), m.ID) }

// FromRequester reports whether messages of this type go from a requester to a worker.
func (m *TaskMessage) FromRequester() bool {
	switch m.Type {
	case "assign", "cancel", "input", "want-output", "bisect", "open":
		return true
	}
	return false
}

// IsTaskFrame reports whether a frame belongs to a private task.
func IsTaskFrame(b []byte) bool { return len(b) > 2 && b[0] == 3 && b[1] == 128+TaskClass }

// OpenTaskFrame decodes a frame for which IsTaskFrame holds.
func OpenTaskFrame(mode cbor.DecMode, b []byte) (space Key, m TaskMessage, ok bool) {
	_, f := OpenV3Frame(b)
	space = ToKey(f.Take(32))
	body := f.Take(f.Number(4))
	ok = body != nil && mode.Unmarshal(body, &m) == nil
	return space, m, ok
}

// IsTaskID reports whether the id of a job, a timer or a commit belongs to private tasks.
func IsTaskID(id uint64) bool { return id>>56 == 'T' }
