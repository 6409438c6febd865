package sim

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// host is the run-time state of a host. The fields that every packet touches come first, and rarely used state is in
// extra.
type host struct {
	sum       digest
	process   Process
	bootTime  time.Duration // time of the latest boot
	busyUntil time.Duration // its CPU is occupied until then
	n         uint32        // counter for the keys of the events that it schedules
	life      uint32
	up        bool
	busy      bool // an evStepDone is pending, which executes the deferred effects and drains the inbox
	byzantine bool
	tearNext  bool // the next step will be torn
	recorded  bool // its inputs go to a Tape
	opening   bool // its process is reading its disk in pages, and gets no other input
	watched   bool // an armed trigger counts its events
	hasSlept  bool // extra.sleeps is not empty

	nextConn step.Conn     // number of the next connection
	opens    uint32        // number of open connections
	steps    uint32        // number of inputs handled
	skew     time.Duration // wall clock offset

	slot  []uint32 // by connection number in this boot: flags, and the index into conns plus 1, or 0
	conns []conn
	links []link // every peer that it has ever had a connection to
	extra *hostExtra
	free  uint32 // head of the free list in conns, plus 1; linked through conn.n

	burst burst // completes the struct's third cache line
}

// link counts the connections to one peer.
type link struct {
	peer   HostID
	opened uint32 // not counting the first
}

// hostExtra is state that many hosts never need. It is allocated on first use.
type hostExtra struct {
	disk       disk
	open       openDisk // while the host is opening
	timers     []timer
	timerGen   uint32 // generation counter, to distinguish a stale timer event from a current one
	inbox      []entry
	deferred   *deferredStep
	committed  []step.Committed // completions not yet delivered to the process
	clients    []uint32
	tape       Tape
	jobsDoneAt time.Duration // when the runner will have finished all jobs
	device     deviceFaults
	tear       tornStep
	triggers   []int    // the armed windows that count its events
	stepCut    *stepCut // set while a fault acts in the middle of one of its steps
	crashCause int      // cause of the latest crash
	tab        tab
	sleeps     []sleep // since the boot, in order
	rearms     rearms
	offers     []acceptedOffer
	closedAt   []time.Duration // of the peer connections that have not been collected
	keptDown   bool            // by a lasting fault
	circuits   []circuit       // if the host is a relay; oldest first
}

type timer struct {
	id  step.TimerID
	gen uint32 // 0 marks a free entry
}

// tornStep holds the parameters of TearNext.
type tornStep struct {
	cause   int
	restart time.Duration
	cut     uint64 // random value that selects the prefix
}

// stepCut is the point in a step at which a crash would cut it short.
type stepCut struct{ executed int } // effects

// deferredStep holds a step's effects until its CPU time has elapsed.
type deferredStep struct {
	out *step.Effects
	key Key
}

func (h *host) ensureExtra() *hostExtra {
	if h.extra == nil {
		h.extra = &hostExtra{}
	}
	return h.extra
}

// arm sets a timer and returns its index and generation.
func (x *hostExtra) arm(id step.TimerID) (index, gen uint32) {
	x.timerGen++
	spare := -1
	for i := range x.timers {
		t := &x.timers[i]
		if t.gen != 0 && t.id == id {
			t.gen = x.timerGen
			return uint32(i), x.timerGen
		}
		if t.gen == 0 && spare < 0 {
			spare = i
		}
	}
	if spare < 0 {
		x.timers = append(x.timers, timer{})
		spare = len(x.timers) - 1
	}
	x.timers[spare] = timer{id, x.timerGen}
	return uint32(spare), x.timerGen
}

func (x *hostExtra) disarm(id step.TimerID) {
	for i := range x.timers {
		if x.timers[i].gen != 0 && x.timers[i].id == id {
			x.timers[i].gen = 0
		}
	}
}

// popFront removes the first element of a queue. It keeps the capacity when the queue becomes empty, since most queues
// rarely hold more than one element.
func popFront[T any](queue []T) []T {
	if clear(queue[:1]); len(queue) == 1 {
		return queue[:0]
	}
	return queue[1:]
}
