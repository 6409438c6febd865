package node

import (
	"slices"
	"time"
)

// moduleTimer is a call that a module has scheduled. All of them share one timer of the node.
type moduleTimer struct {
	at   time.Duration
	fire func()
}

// After implements module.Clock.
func (h host) After(delay time.Duration, fire func()) {
	n := h.n
	t := moduleTimer{n.now.Mono + max(delay, 0), fire}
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
