package step

import "time"

// KernelInfo is what a node release knows about one sort of job, apart from its code.
type KernelInfo struct {
	Kind      string  // a Kind… constant, which users' limits refer to
	Compare   string  // a Compare… constant: how far the outputs of two honest devices may differ
	Tolerance float64 // the greatest absolute difference, unless Compare is CompareExact
	Iterable  bool    // an output is a valid input, so that a task may have many steps
	Unstable  bool    // honest devices can disagree beyond any tolerance, so a difference is no evidence

	// These are pointers so that programs can still compare two KernelInfos.
	Check      *InputCheck `cbor:"-" json:"-"` // nil if only computing the job shows whether its input is valid
	CheckLarge *LargeCheck `cbor:"-" json:"-"` // nil unless the job takes an operand
}

// InputCheck returns the error with which every device would refuse a job's input, or nil. It depends on nothing else, and takes
// about as long as hashing the input.
type InputCheck func(input []byte) error

// LargeCheck is InputCheck for a Run that is Large. It reads the elements of the operand only if that is new.
type LargeCheck func(input, operand []byte, isNew bool) error

// Kinds of jobs.
const (
	KindKernel    = "kernel"
	KindInference = "inference"
	KindQuery     = "query"
	KindIndex     = "index"
	KindView      = "view"
	KindAgent     = "agent"
)

// Comparators of outputs. All numbers are little-endian.
const (
	CompareExact     = "exact"     // equal bytes
	CompareTolerance = "tolerance" // lists of f32, equal within the tolerance
	CompareTopK      = "top-k"     // lists of (u32 index, f32 score), which may differ only among near ties for the last place
)

// CostMultiplyAdd is the virtual CPU cost of one multiply-add of Freivalds' test (BenchmarkFreivalds in node/internal/tasks).
const CostMultiplyAdd = time.Nanosecond

// Texts of NoteTask. Op is the task's id unless stated otherwise. An attempt is one job given to one host; its number
// is the id in the task frames. Peer 0 means the node itself.
const (
	TaskSubmitted = "submitted" // N: the request, or 0 if other code of the node submitted it. Data: the space
	TaskResumed   = "resumed"   // an open task was read from the disk
	TaskAssigned  = "assigned"  // the task was given to the worker Peer. N: the attempt
	TaskReferred  = "referred"  // the task, or one step of it, was given to the referee Peer. N: the attempt
	TaskProbed    = "probed"    // the worker Peer, which has the task, was also given a job with a known answer. N: the attempt
	TaskRound     = "round"     // round N of a bisection began, counted from 1
	TaskTested    = "tested"    // a result was checked by Freivalds' test. N: the multiply-adds that took
	TaskSupported = "supported" // the result of the next TaskSettled rests on the worker Peer. Data: its identity
	TaskSettled   = "settled"   // Data: the output. N: 0 unchecked, 1 checked by other workers, 2 by a referee, 3 by Freivalds' test
	TaskReopened  = "reopened"  // the result no longer stands, because it rests on a convicted worker
	TaskRepinned  = "repinned"  // a graph job starts again at the current heads, because text has been erased
	TaskFailed    = "failed"    // the task ended without a result. Data: the DenialCode
	TaskConvicted = "convicted" // Op: the space. Data: the identity that this node no longer trusts
	TaskStarted   = "started"   // a job or one of its steps starts, for the requester Peer. Op: the space. N: the attempt. Data: the job's name
)
