package report

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Violation collects the fields of a sim.Violation for Property.Fail. Start with On or At and chain the rest. It
// allocates, so build it only once a check has failed.
type Violation struct {
	fields sim.Violation
	known  *truth.KnownGap
}

// On starts a violation that happened in an event. The first host is where it went wrong.
func On(e *sim.Event, hosts ...sim.HostID) Violation { return At(e.Key.At, hosts...).Event(e.ID()) }

// At starts a violation that happened at a virtual time. The first host is where it went wrong. Repeated hosts and
// host 0, the world, are left out.
func At(at time.Duration, hosts ...sim.HostID) Violation {
	v := Violation{fields: sim.Violation{At: at}}
	for _, h := range hosts {
		if h != 0 && !slices.Contains(v.fields.Hosts, h) {
			v.fields.Hosts = append(v.fields.Hosts, h)
		}
	}
	return v
}

// Event sets the identity of the event in which the violation happened.
func (v Violation) Event(id string) Violation {
	v.fields.Event = id
	return v
}

// Ops adds the operations involved. The first is the one that tools follow. A zero id stands for none and is left out.
func (v Violation) Ops(ids ...[32]byte) Violation {
	for _, id := range ids {
		if id != [32]byte{} {
			v.fields.Ops = append(slices.Clip(v.fields.Ops), id)
		}
	}
	return v
}

// Fact adds something that makes what happened wrong, which explain gives as the cause. With an operation, the format says what that
// does, as in "removes %s from the room". With a zero id, it is a whole clause.
func (v Violation) Fact(op [32]byte, format string, args ...any) Violation {
	v.fields.Facts = append(slices.Clip(v.fields.Facts), sim.Fact{Op: op, Text: fmt.Sprintf(format, args...)})
	return v
}

// Space sets the space involved.
func (v Violation) Space(id [32]byte) Violation {
	v.fields.Space = id
	return v
}

// Request sets the client's request involved, which was made to the first host.
func (v Violation) Request(id uint64) Violation {
	v.fields.Request = id
	return v
}

// Known says which defect of a released build would explain the violation. Pass truth.GapIn for the host and the boot whose
// own doing it is, or truth.CharterGap. With nil, or a defect that does not list the property, the violation fails as usual.
func (v Violation) Known(defect *truth.KnownGap) Violation {
	v.known = defect
	return v
}

// Want sets the expected value. It goes with Got.
func (v Violation) Want(format string, args ...any) Violation {
	v.fields.Want = fmt.Sprintf(format, args...)
	return v
}

// Got sets the observed value. It goes with Want.
func (v Violation) Got(format string, args ...any) Violation {
	v.fields.Got = fmt.Sprintf(format, args...)
	return v
}

// Missing says that the first operation never reached the first host, or was not kept there. The deadline is 0 if
// there is none other than the time of the violation.
func (v Violation) Missing(deadline time.Duration) Violation {
	v.fields.Symptom, v.fields.Deadline = sim.Missing, deadline
	return v
}

// Late says that the first operation reached the first host after the deadline.
func (v Violation) Late(deadline time.Duration) Violation {
	v.fields.Symptom, v.fields.Deadline = sim.Late, deadline
	return v
}

// SlowReply says that the first host answered the request late or never.
func (v Violation) SlowReply() Violation {
	v.fields.Symptom = sim.SlowReply
	return v
}

// Diverged says that the state of the space at the first host is not what its operations yield.
func (v Violation) Diverged() Violation {
	v.fields.Symptom = sim.Diverged
	return v
}

// Stale says that the first host had applied the first operation, and that its latest reply to the request does not reflect it.
func (v Violation) Stale() Violation {
	v.fields.Symptom = sim.Stale
	return v
}

// Shortfall says that too few requests became durable within a time of their acceptance, or by the end if within is 0.
// faultFree says that only requests that no fault disturbed were counted.
func (v Violation) Shortfall(within time.Duration, faultFree bool) Violation {
	v.fields.Symptom, v.fields.Within, v.fields.FaultFree = sim.Shortfall, within, faultFree
	return v
}
