package generate

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// This file has the themes in which jobs and agents read text that they must not pass on, because it is erased or private.

// erasedJobs has users erase text while graph jobs quote it. In half of the runs the workers are away meanwhile, so that tasks are
// still open when their version loses text.
func (x *focusedDraft) erasedJobs() {
	x.Require(needs.Beacons)
	t := x.addGraphJobs()
	t.Kernels = queryJobs()
	x.workOn("messages", "trash", "trash")
	x.focus.Operations += 24
	x.Last(24 * time.Second)
	x.then(func(s *spec.Scenario) {
		s.Charters[0].Retention = 15 * time.Second
		if x.OneIn("the workers stay", 2) {
			return
		}
		when := fault.When{Begin: x.Time("begin", s.Duration/4, s.Duration/2), End: s.Duration - time.Second}
		s.Faults = append(s.Faults, spec.Fault{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: t.Workers}, When: when}})
	})
}

// privateAgents has a member of a room run an agent on its messages, which must not take them elsewhere or to workers.
func (x *focusedDraft) privateAgents() {
	x.workOn("rooms")
	x.focus.Operations = x.Int("moves", 4, 10)
	x.then(func(s *spec.Scenario) {
		groupNamed(s, needs.People).Device = "laptop"
		const pause = 400 * time.Millisecond
		at := time.Second
		step := func(by, do, as string, with map[string]any) {
			s.Steps = append(s.Steps, script.Step{At: at, By: by, Do: do, As: as, With: with, Reply: []string{script.AnyReply}})
			at += pause
		}
		step(needs.People, "create_channel", "closed", map[string]any{"name": "closed"})
		step(needs.People, "create_room", "room", map[string]any{"title": "Plans", "kind": needs.Pick(x, "room", "team", "private"), "channel": "$closed"})
		step(needs.People, "add_room_member", "", map[string]any{"room": "$room", "user": needs.Owners})
		step(needs.People, "create_thread", "thread", map[string]any{"channel": "$closed", "title": "Budget"})
		for _, text := range []string{"The budget of the trip is too small.", "We could take the train instead.", "Who books the hotel for Monday?"} {
			step(needs.People, "send_message", "", map[string]any{"channel": "$closed", "thread": "$thread", "text": text})
		}
		at = x.Time("run", at, s.Duration-4*time.Second)
		run := needs.Pick(x, "agent",
			map[string]any{"agent": "roomsearch", "args": map[string]any{"phrase": "budget"}},
			map[string]any{"agent": "triage", "args": map[string]any{"channel": "$closed"}},
			map[string]any{"agent": "summary", "args": map[string]any{"channel": "$closed", "thread": "$thread"}},
		)
		if x.OneIn("on workers", 3) {
			run["verify"], run["offload"], run["deadline"] = "quorum", "inference", "10s"
		}
		step(needs.People, "run_agent", "", run)
		slices.SortStableFunc(s.Steps, func(a, b script.Step) int { return cmp.Compare(a.At, b.At) })
	})
}
