package probed

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/earlier"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Use says in which steps a host has first and last run a block.
type Use struct {
	Block       int
	First, Last Step
}

// Step is the handling of one input.
type Step struct {
	Number int // counts the inputs of all hosts
	Host   sim.HostID
	At     time.Duration
	Event  string // the input's id
	Input  string // as a line of a trace
}

// history collects the uses of blocks for as long as a run is the same as that of another build. Its zero value collects none.
type history struct {
	isOpen bool
	until  string // the id of the last input to include; empty means all
	step   Step   // the current one
	uses   []Use
	places map[hostBlock]int // in uses
}

type hostBlock struct {
	host  sim.HostID
	block int
}

func newHistory(c *earlier.Compared) history {
	h := history{isOpen: c != nil, places: map[hostBlock]int{}}
	if c != nil && c.Difference != nil {
		h.until = c.Difference.LastCommon
	}
	return h
}

func (h *history) begin(input *sim.Event) {
	if h.until != "" && h.step.Event == h.until {
		h.isOpen = false
	}
	if h.isOpen {
		h.step = Step{Number: h.step.Number + 1, Host: input.Host, At: input.Key.At, Event: input.ID(), Input: scenarios.TraceLine(input)}
	}
}

// note credits the current step with the blocks whose flags are set.
func (h *history) note(flags []byte) {
	if !h.isOpen {
		return
	}
	for block, flag := range flags {
		if flag == 0 {
			continue
		}
		key := hostBlock{h.step.Host, block}
		if i, known := h.places[key]; known {
			h.uses[i].Last = h.step
			continue
		}
		h.places[key] = len(h.uses)
		h.uses = append(h.uses, Use{Block: block, First: h.step, Last: h.step})
	}
}
