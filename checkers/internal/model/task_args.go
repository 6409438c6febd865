package model

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The operations of private tasks.
const (
	TermsKind    = "compute.terms"
	EvidenceKind = "compute.evidence"
)

// Limits of private tasks.
const (
	MaxTaskInput  = 8 << 20
	MaxTaskStates = 32 << 20 // steps times the size of the input
	SecondsPerDay = 86400
)

// AnalysisSchema is the schema from which nodes run analyses, and tasks that are for a task of Goals.
const AnalysisSchema = 5

// Verification strategies.
const (
	VerifyQuorum    = "quorum"
	VerifyAdaptive  = "adaptive"
	VerifySpotCheck = "spot-check"
	VerifyValidator = "validator"
	VerifyBisection = "bisection"
	VerifyFreivalds = "freivalds"
)

// IsGraphKind reports whether a node computes jobs of this kind from its replica, without a device.
func IsGraphKind(kind string) bool {
	return kind == step.KindQuery || kind == step.KindIndex || kind == step.KindView
}

// IsJobKind reports whether a user's limits may name this kind.
func IsJobKind(kind string) bool {
	return IsGraphKind(kind) || kind == step.KindKernel || kind == step.KindInference || kind == step.KindAgent
}

// Terms are the limits within which a user works for others, with the defaults filled in.
type Terms struct {
	Addr      uint32   `cbor:"addr"`
	Profile   string   `cbor:"profile"`
	Share     int      `cbor:"share"`   // percent of the time
	Hours     []int    `cbor:"hours"`   // two seconds of the UTC day; nil means always
	Battery   int      `cbor:"battery"` // the least charge while not charging
	Kinds     []string `cbor:"kinds"`   // sorted; nil means all
	Validator bool     `cbor:"validator"`

	OperandBytes *int `cbor:"operand_bytes"` // nil in the terms of a release that runs no large tasks
}

func (b *History) decodeTerms(raw []byte) (t Terms, ok bool) {
	ok = b.CBOR.Unmarshal(raw, &t) == nil && (t.Hours == nil || len(t.Hours) == 2)
	t.Share = cmp.Or(t.Share, 100)
	slices.Sort(t.Kinds)
	t.Kinds = slices.Compact(t.Kinds)
	return t, ok
}

// RequestedTerms returns the terms of a set_terms request.
func (b *History) RequestedTerms(r *Request) (Terms, bool) {
	t, ok := b.decodeTerms(r.Body)
	if t.OperandBytes == nil && b.RunsLargeTasks(r.Host, r.Life) {
		t.OperandBytes = new(DefaultOperandBytes)
	}
	return t, ok
}

// TermsOf returns the terms that an operation publishes.
func (b *History) TermsOf(o *Operation) (Terms, bool) { return b.decodeTerms(b.NamedArgs(o)) }

// NamedArgs returns an operation's arguments with their text keys, which Operation.Args lacks.
func (b *History) NamedArgs(o *Operation) cbor.RawMessage {
	var inside body
	if b.CBOR.Unmarshal(o.RawBody, &inside) != nil {
		return nil
	}
	return inside.Args
}

// AllowsKind reports whether the terms cover jobs of a kind.
func (t *Terms) AllowsKind(kind string) bool {
	return len(t.Kinds) == 0 || slices.Contains(t.Kinds, kind)
}

// AllowsTime reports whether a wall-clock time lies within the hours.
func (t *Terms) AllowsTime(wall time.Duration) bool {
	if t.Hours == nil {
		return true
	}
	second := int((wall/time.Second%SecondsPerDay + SecondsPerDay) % SecondsPerDay)
	from, to := t.Hours[0], t.Hours[1]
	if from < to {
		return from <= second && second < to
	}
	return second >= from || second < to
}

// TaskSpec holds the fields of a run_task request. Except for Audit and Retries, zero means the default.
type TaskSpec struct {
	Name      string   `cbor:"name"`
	Input     []byte   `cbor:"input"`
	Verify    string   `cbor:"verify"`
	Quorum    int      `cbor:"quorum"`
	Audit     *int     `cbor:"audit"`
	Referee   string   `cbor:"referee"`
	Steps     int      `cbor:"steps"`
	Compare   string   `cbor:"compare"`
	Tolerance float64  `cbor:"tolerance"`
	Priority  int      `cbor:"priority"`
	Deadline  int64    `cbor:"deadline"` // milliseconds
	Lease     int64    `cbor:"lease"`    // milliseconds
	Retries   int      `cbor:"retries"`
	Devices   []string `cbor:"devices"`
	ForTask   []byte   `cbor:"for_task"`
	Today     *int64   `cbor:"today"`
	Operand   []byte   `cbor:"operand"`

	IsLarge       bool `cbor:"-"` // set by TaskSpecIn: it has an operand, or a side above 1,024
	namesDeadline bool
}

// TaskSpecOf decodes a run_task request, and fills in the defaults that do not depend on other fields.
func (b *History) TaskSpecOf(body []byte) (TaskSpec, bool) {
	s := TaskSpec{Retries: 8}
	ok := b.CBOR.Unmarshal(body, &s) == nil
	s.Verify, s.Steps = cmp.Or(s.Verify, VerifyQuorum), cmp.Or(s.Steps, 1)
	s.namesDeadline = s.Deadline != 0
	s.Deadline, s.Lease = cmp.Or(s.Deadline, 120_000), cmp.Or(s.Lease, 10_000)
	return s, ok
}

// Needed returns how many agreeing workers the quorum strategy requires, or Freivalds' test.
func (s *TaskSpec) Needed() int {
	if s.Verify == VerifyFreivalds {
		return 1
	}
	return cmp.Or(s.Quorum, 2)
}

// AuditRate returns the least probability with which a strategy that audits checks a worker.
func (s *TaskSpec) AuditRate() float64 {
	switch {
	case s.Audit != nil:
		return float64(*s.Audit) / 1000
	case s.Verify == VerifyValidator:
		return 1
	}
	return 0.2
}

// Comparator returns how the task compares outputs: as the release does, unless the task loosens that.
func (s *TaskSpec) Comparator(info step.KernelInfo) (name string, tolerance float64) {
	return cmp.Or(s.Compare, info.Compare), cmp.Or(s.Tolerance, info.Tolerance)
}

// Conflict says why the fields do not fit each other or the job, or returns "".
func (s *TaskSpec) Conflict(info step.KernelInfo) string {
	compare, tolerance := s.Comparator(info)
	switch {
	case !slices.Contains([]string{VerifyQuorum, VerifyAdaptive, VerifySpotCheck, VerifyValidator, VerifyBisection, VerifyFreivalds}, s.Verify):
		return fmt.Sprintf("%q is no verification strategy", s.Verify)
	case s.Quorum != 0 && s.Verify != VerifyQuorum:
		return "it sets a quorum for another strategy"
	case s.Audit != nil && (s.Verify == VerifyQuorum || s.Verify == VerifyBisection || s.Verify == VerifyFreivalds):
		return "it sets an audit rate for a strategy that has none"
	case s.Lease < 100:
		return "its lease is under 100 ms"
	case len(s.Devices) > 16:
		return "it names too many devices"
	case compare == step.CompareExact && tolerance != 0:
		return "it sets a tolerance for an exact comparison"
	case s.Referee != "" && s.Referee != "auto" && s.Referee != "none":
		return fmt.Sprintf("%q is no choice of referee", s.Referee)
	case s.Referee == "none" && s.Verify != VerifyAdaptive:
		return "only adaptive replication can do without a referee"
	case s.Steps > 1 && !info.Iterable:
		return "it has several steps, but its job cannot be iterated"
	case s.Verify == VerifyBisection && (s.Steps < 2 || compare != step.CompareExact):
		return "bisection needs two steps and an exact comparison"
	case s.Verify == VerifyFreivalds && (s.Name != gpu.MatMulInt8 || compare != step.CompareExact):
		return "Freivalds' test needs an exact product of integers"
	case s.Steps*len(s.Input) > MaxTaskStates:
		return "its states are too large"
	case compare != step.CompareExact && compare != step.CompareTolerance && compare != step.CompareTopK:
		return fmt.Sprintf("%q is no comparator", compare)
	case info.Compare != step.CompareExact && (compare != info.Compare || tolerance < info.Tolerance):
		return "its comparator is stricter than honest devices can meet"
	}
	return ""
}
