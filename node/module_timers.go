package node

import (
	"slices"
	"time"
)

// moduleTimer is a call that a module has scheduled. All of them share one timer of the node.
type moduleTimer struct {
	name string // for traces and explanations
	at   time.Duration
	wall time.Duration // if not 0, it is also due at this time of the wall clock
	fire func()
}

// After implements module.Clock.
func (h host) After(name string, delay time.Duration, fire func()) {
	h.n.addModuleTimer(moduleTimer{name: name, at: h.n.now.Mono + max(delay, 0), fire: fire})
}

// AfterWall implements module.Clock.
func (h host) AfterWall(name string, delay time.Duration, fire func()) {
	h.n.addModuleTimer(moduleTimer{name: name, at: h.n.now.Mono + max(delay, 0), wall: h.n.now.Wall + delay, fire: fire})
}

// wallTolerance is how far the wall clock may gain on the monotonic one before timers follow it.
const wallTolerance = 50 * time.Millisecond

// followWallClock brings the calls of AfterWall forward when the machine has slept, or its wall clock has jumped ahead.
func (n *Node) followWallClock() {
	n.compareClocksAfterJump()
	for i := range n.moduleTimers {
		t := n.moduleTimers[i]
		due := n.now.Mono + max(t.wall-n.now.Wall, 0)
		if t.wall != 0 && due < t.at-wallTolerance {
			t.at = due
			n.moduleTimers = slices.Delete(n.moduleTimers, i, i+1)
			n.addModuleTimer(t) // at i or before
			n.refreshAt = 0     // it may have been that timer
		}
	}
}

func (n *Node) addModuleTimer(t moduleTimer) {
	i := len(n.moduleTimers)
	for i > 0 && n.moduleTimers[i-1].at > t.at {
		i--
	}
	if n.moduleTimers = slices.Insert(n.moduleTimers, i, t); i == 0 {
		n.scheduler.Reschedule(runModuleTimers, t.at-n.now.Mono, n.out)
	}
}

// runModuleTimers makes the calls that are due.
func (n *Node) runModuleTimers() {
	due := 0
	for due < len(n.moduleTimers) && n.moduleTimers[due].at <= n.now.Mono {
		due++
	}
	fired := slices.Clone(n.moduleTimers[:due])
	if n.moduleTimers = slices.Delete(n.moduleTimers, 0, due); len(n.moduleTimers) > 0 {
		n.scheduler.Reschedule(runModuleTimers, n.moduleTimers[0].at-n.now.Mono, n.out)
	}
	for _, t := range fired {
		t.fire()
	}
}

// inspectNextCall appends the name of the call for which the timer is set.
func (n *Node) inspectNextCall(answer []byte) []byte {
	if len(n.moduleTimers) == 0 {
		return answer
	}
	return append(answer, n.moduleTimers[0].name...)
}
