package sim

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"slices"
	"time"
)

// HostDigest is the hash of all events at one host.
type HostDigest [16]byte

func (d HostDigest) String() string { return hex.EncodeToString(d[:]) }

// Result is the result of a run.
type Result struct {
	Digest      [32]byte // covers all hosts; equal digests mean equal histories
	Hosts       []HostDigest
	Checkpoints []Checkpoint // one per virtual second up to 1,024 s, then at intervals that double with the time
	EventHashes EventHashes
	Ledger      *Ledger
	Verdicts    []Verdict // in the order of Config.Checkers
	Outcome     Outcome   // the worst of the verdicts and of any problem with the run itself
	Why         string    // explains an outcome that does not come from the checkers alone
	Broke       string    // the invariant that broke, such as a process panic; it fails the run regardless of verdicts
	Problem     Problem   // what Broke, or the Why of an invalid run, says as fields for tools
	Cut         string    // why the run ended early, or empty

	Events, Deliveries uint64
	End                time.Duration
	BusiestHost        HostID // the host that handled the most inputs
	BusiestKind        string // the class with the most packets sent
	Recordings         map[HostID]*Recording
	Jobs               []JobResult // results of inexact kernels, in order of first computation
}

// Problem is why a run fails or is invalid apart from its checkers. The zero value is none.
type Problem struct {
	Code    ProblemCode
	Subject string // what the code applies to; equal for runs that have the same problem
	Host    HostID // where it happened, if at a host
	Event   string // the identity of the event of a hang, a livelock or a panic in a step
}

// ProblemCode classifies a Problem.
type ProblemCode string

const (
	Panicked       ProblemCode = "panic"           // a process panicked; the subject is the file and line
	BrokenContract ProblemCode = "broken-contract" // a process broke a rule of the simulator, which is the subject
	Unconserved    ProblemCode = "unconserved"     // packets vanished or appeared; the subject is their class
	Hung           ProblemCode = "hang"            // a call did not return; the subject is the function
	Livelock       ProblemCode = "livelock"        // virtual time stopped advancing; the subject is the kind of loop
	IdleFault      ProblemCode = "idle-fault"      // the subject lists the fault kinds that had no effect
)

// Checkpoint holds 64 bits of every host's digest at one time.
type Checkpoint struct {
	At    time.Duration
	Hosts []uint64 // Hosts[i] belongs to host i+1
}

// EventHashes holds, for every Stride-th event of a run, the digest of its host right after the event. Strides are
// powers of two, so two runs can be compared on the events that both kept.
type EventHashes struct {
	Stride uint64
	List   []EventHash
}

// EventHash is 64 bits of a host's digest after an event.
type EventHash struct {
	Key  Key
	Host HostID
	Sum  uint64
}

// add records the hash of the nth event. When the budget is used up, it drops every second hash and doubles the stride.
func (e *EventHashes) add(nth uint64, budget int, h EventHash) {
	if nth&(e.Stride-1) != 0 {
		return
	}
	if len(e.List) == budget {
		half := e.List[:0]
		for i := 0; i < len(e.List); i += 2 {
			half = append(half, e.List[i])
		}
		e.List, e.Stride = half, e.Stride*2
		if nth&(e.Stride-1) != 0 {
			return
		}
	}
	if len(e.List) == cap(e.List) { // double the capacity: append's growth policy would copy long lists three times as often
		e.List = slices.Grow(e.List, min(len(e.List)+1024, budget-len(e.List)))
	}
	e.List = append(e.List, h)
}

// FirstDifference returns the first event kept by both runs at which their histories differ, or false if there is none.
// The divergence is at that event or less than one stride before it.
func (e EventHashes) FirstDifference(o EventHashes) (EventHash, bool) {
	if e.Stride == 0 || o.Stride == 0 {
		return EventHash{}, false
	}
	stride := max(e.Stride, o.Stride)
	for i := uint64(0); ; i += stride {
		a, b := i/e.Stride, i/o.Stride
		if a >= uint64(len(e.List)) || b >= uint64(len(o.List)) {
			if a < uint64(len(e.List)) {
				return e.List[a], true
			}
			if b < uint64(len(o.List)) {
				return o.List[b], true
			}
			return EventHash{}, false
		}
		if e.List[a] != o.List[b] {
			return e.List[a], true
		}
	}
}

// combineDigests computes a run's digest from those of its hosts.
func combineDigests(hosts []HostDigest) [32]byte {
	h := sha256.New()
	var n [4]byte
	for i, d := range hosts {
		binary.BigEndian.PutUint32(n[:], uint32(i+1))
		h.Write(n[:])
		h.Write(d[:])
	}
	return [32]byte(h.Sum(nil))
}
