// Package clientlog is the history that the clients of the workload history keep and the checker history reads: what each
// asked of a register, a set, a counter or a text, and what it was answered. It says nothing of how a node works.
package clientlog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Type is the data type of an object.
type Type string

// The types.
const (
	Register Type = "register"
	Set      Type = "set"
	Counter  Type = "counter"
	Text     Type = "text"
)

// Types lists the types.
func Types() []string { return []string{string(Register), string(Set), string(Counter), string(Text)} }

// Action is what an operation does.
type Action string

// The actions. No two operations of a run write, add or insert the same value.
const (
	Read      Action = "read"
	Write     Action = "write"     // to a register
	Add       Action = "add"       // to a set
	Remove    Action = "remove"    // from a set, a value that the session has read there
	Increment Action = "increment" // a counter, by a positive amount
	Insert    Action = "insert"    // one character into a text
)

// Outcome is what a client knows of an operation.
type Outcome uint8

// The outcomes.
const (
	Unanswered Outcome = iota // a write may take effect at any later time, or never
	Answered
	Denied // a write must have no effect
)

// Object identifies a register, a set, a counter or a text.
type Object struct {
	Type Type
	Key  string
	// Space and Element tell objects of one key apart on LGOS nodes, where clients that cannot reach each other each create one.
	Space   [32]byte
	Element string
}

// Op is one operation of a client.
type Op struct {
	Object Object
	Action Action
	Value  int64 // the value, the amount, or the character's code point
	At     int   // the position of an insertion
	Final  bool  // a read at the end of the quiescent period

	Host    sim.HostID
	Session uint32 // the boot of the host
	Request uint64

	Outcome          Outcome
	Call, Return     time.Duration // Return is set unless it is Unanswered
	Called, Returned int           // the same moments, counted within the Log, which orders those of one instant

	// Seen is the result of a read: a register's value if it has one, a set's sorted members, a counter's total, or a text's
	// code points.
	Seen      []int64
	Malformed string // the result of a read, if it is no value of the type
}

// Log is the history of one client. On one object it has one operation in progress, apart from those that timed out.
type Log struct {
	Host  sim.HostID
	Space [32]byte
	Keys  []string // that it reads at the end
	Polls bool     // it reads every key at a fixed interval
	Ops   []*Op    // in the order of their calls

	Ending   Ending
	EndingAt time.Duration // when the final reads began

	// Probe is a write that an external node gets with the final reads, or nil. Its key is one that no client reads, and it is not in Ops.
	Probe *Op
}

// Ending says how far a client's final reads came.
type Ending uint8

// The endings.
const (
	NotRead    Ending = iota // the run ended too early, or the host was out of service
	Unfinished               // the host denied a final read, or did not answer it
	Finished                 // an object of Keys without a final read does not exist at the host
)

// Promises lists the guarantees that a scenario may promise. Each is a property of the checker.
func Promises() []string {
	return append(DefaultPromises(), "linearizability")
}

// DefaultPromises returns those of a scenario that names none, which LGOS keeps: all but linearizability.
func DefaultPromises() []string {
	return []string{"convergence", "no-lost-write", "no-invented-value", "read-your-writes", "monotonic-reads", "insertion-in-place", "progress"}
}
