package sim

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// HostID identifies a host. 0 is the simulator itself.
type HostID = netsim.HostID

// AddrOf returns the opaque address under which processes know a host.
func AddrOf(h HostID) step.Addr { return step.Addr(h) }

// HostOf is the inverse of AddrOf.
func HostOf(a step.Addr) HostID { return HostID(a) }

// Process is the program on a host: a node of any release, a signaling server or a Byzantine node. It must be a pure
// state machine, with no clock, no goroutines, and no randomness other than Boot.Entropy.
type Process interface {
	// Step handles one input. It may keep the byte slices in the input, but not the input itself.
	Step(now step.Now, in step.Input, out *step.Effects)
	// Inspect answers a query from a checker or tool. It must not change any state.
	Inspect(query string) []byte
}

// Loader is a Process whose code depends on its disk. The simulator calls Load before the checkers see the Boot, so that
// they can ask which code runs. A Player does not call it: the process must then load from its inputs.
type Loader interface {
	Load(disk []step.Record)
}

// Seat is the specification of one host. New is a factory, because every boot needs a fresh process. An upgrade is a
// factory that returns a different process for a later boot.
type Seat struct {
	New    func(life uint32) Process
	Liar   string        // name of its Byzantine strategy, or empty if honest; NoteLie counts only if this is set
	Device string        // the device that runs its jobs, or empty for none
	Quota  int           // disk quota in bytes; 0 means none
	Skew   time.Duration // initial offset of its wall clock
	Late   time.Duration // time of its first boot
}

// Key defines the total order of events: by time, then sender, then the sender's own counter. Sender 0 is the
// simulator, and sorts first.
type Key struct {
	At  time.Duration
	Src HostID
	N   uint32
}

// Compare returns -1, 0 or 1 if k is before, equal to or after o.
func (k Key) Compare(o Key) int {
	switch {
	case k.At != o.At:
		if k.At < o.At {
			return -1
		}
		return 1
	case k.Src != o.Src:
		if k.Src < o.Src {
			return -1
		}
		return 1
	case k.N < o.N:
		return -1
	case k.N > o.N:
		return 1
	}
	return 0
}

// Person is a client: a simulated user of one host. It survives the host's crashes and sees only replies.
type Person interface {
	// Wake is called at every boot of the host, and at the times requested through Hands.Wake.
	Wake(now step.Now, h *Hands)
	// See delivers a reply. A reply produced before a crash is never delivered after it.
	See(now step.Now, r *step.Reply, h *Hands)
}

// Runner executes compute jobs. Do returns the work in the kernel's own unit, and exact if every device gives the same
// output.
type Runner interface {
	Do(job *step.Run) (out []byte, work uint64, exact bool, err error)
}

// Device is a runner and the cost model that converts its work to virtual time.
type Device struct {
	Runner  Runner
	PerWork time.Duration // per thousand units of work
	Start   time.Duration // per job
	Times   JobTimes      // replaces both for the jobs that it knows; may be nil
}

// JobTimes gives the virtual time of a job, or false if it has none for that compute kernel. The time must depend only on
// the arguments. The parallel engine calls it concurrently.
type JobTimes interface {
	Time(kernel string, work uint64) (time.Duration, bool)
}

// Plan describes everything that will be done to the system, and is fixed before the run. It is pure data: kinds by
// name with arguments, from which the Catalog builds clients and faults.
type Plan struct {
	Scripts []Script
	Faults  []Window
	Samples []time.Duration // ascending times at which checkers may read state
	Calm    time.Duration   // start of the quiescent period: all but lasting faults have ended, and so have the workloads
	End     time.Duration   // end of the quiescent period and of the run
}

// Arg is a named argument of a script or fault. Names are unique within a list.
type Arg struct{ Name, Value string }

// Script assigns a client to a host.
type Script struct {
	Host HostID
	Kind string
	Args []Arg
}

// Window is a fault window: one fault, active from Begin to End. If Begin == End, the fault is instantaneous.
type Window struct {
	Kind       string
	Begin, End time.Duration
	Args       []Arg
	Trigger    *Trigger // if not nil, the fault waits for an event between Begin and End

	// Lasting, if not empty, makes the fault last to the end of the run, whatever End says. It holds the hosts that stay faulty;
	// those on which no fault lasts are the core.
	Lasting netsim.HostSet
}

// Catalog builds clients and faults from their descriptions in a plan. Errors name the invalid argument.
type Catalog struct {
	Person func(s Script) (Person, error)
	Fault  func(w Window) (Fault, error)
}

// Fault is an injected fault. The ledger counts its effects under the value of World.Cause during Begin and End.
type Fault interface {
	Name() string
	Begin(*World)
	End(*World)
}

// Kinds is a bit set of event kinds, with which a checker selects what it observes.
type Kinds uint64

const (
	OnBoot Kinds = 1 << iota
	OnConnUp
	OnConnDown
	OnPacket
	OnDrained
	OnTimer
	OnRequest
	OnCommitted
	OnLoaded
	OnJobDone
	OnDial
	OnClose
	OnSend
	OnSetTimer
	OnCommit
	OnRead
	OnRun
	OnReply
	OnNote
	OnCrash    // a host crashed; Event.What is the crash mode
	OnUnissued // a client made a request while its host was down; Event.Input is the Request
	OnPanic    // a process panicked; Event.What is the message
	OnFault    // a fault window began or ended; Event.What says which
	OnDescribe
	OnDescribed
)

// Event is an input to a host, one of the resulting effects, or an action of the simulator. The event and everything
// that it points to are valid only during Observe. It is identified by the Key of its trigger and its Index in the
// step.
type Event struct {
	Key    Key
	Index  int // -1 for the input, 0 and up for the effects, in order
	Kind   Kinds
	Host   HostID
	Life   uint32
	Now    step.Now
	Input  step.Input
	Effect step.Effect
	What   string

	// Withheld is the number of records at the end of a Boot's Disk that the process did not get in that input. Observers
	// always see the whole disk, even if the process reads it in pages.
	Withheld int

	// Slept is the time since the host's boot that Now.Mono leaves out. See World.Sleep.
	Slept time.Duration

	// Waited is, for a request, the time since its client made it, in which the host was busy, frozen or asleep.
	Waited time.Duration

	// MessageHash is, for a packet or a send, a hash of its bytes that the engine has computed anyway. It is not cryptographic.
	// It is 0 for other events, and for those that no engine made.
	MessageHash uint64
}

// View is the state that a checker may read at a sample.
type View interface {
	Hosts() int                            // hosts are numbered 1..Hosts()
	Up(h HostID) bool                      // whether the host is running, and has finished opening its disk
	Life(h HostID) uint32                  // number of times that it has booted
	Liar(h HostID) bool                    // whether it is configured as Byzantine
	Inspect(h HostID, query string) []byte // nil unless it is up
	Disk(h HostID) []step.Record           // the current contents of its disk, sorted by key
}

// Checker observes a run and returns a verdict on it.
type Checker interface {
	Name() string
	Wants() Kinds
	Observe(e *Event)
	Sample(at time.Duration, v View)
	Verdict(end End) Verdict
}

// End is the final state of a run, as passed to checkers.
type End struct {
	At     time.Duration
	View   View
	Ledger *Ledger
	Cut    string // why the run ended early, or empty
}

// Outcome is the result of a verdict or a run. Values are ordered from best to worst.
type Outcome uint8

const (
	Pass    Outcome = iota
	Vacuous         // there was nothing to check
	Unknown         // the run ended early, or was too large to check
	Invalid         // for runs only: a fault kind had no effect, or the plan could not be executed
	Fail
)

func (o Outcome) String() string {
	return [...]string{"pass", "vacuous", "unknown", "invalid", "fail"}[min(int(o), 4)]
}

// Metric is a named measurement in a verdict or in the ledger.
type Metric struct {
	Name  string
	Value float64
	Unit  string
}

// Series is a metric sampled over virtual time, for the report.
type Series struct {
	Name string
	Unit string
	At   []time.Duration
	Y    []float64
}
