package generate

import "github.com/lifegraph-os/lgos-sim/internal/run/needs"

// operandsTheme has tasks with kept operands or long sides, on workers whose disks and links fail.
func operandsTheme() theme {
	return theme{
		name: "operands", since: 7, add: (*focusedDraft).largeTasks,
		strategies: words("cheater tamperer staller freeloader"), messages: "private-tasks",
		faults:   words("tab-crash tab-crash power-loss torn-step lost-disk full-disk bad-disk restored-disk stalled-disk slow lossy frozen-tab"),
		requests: words("add_operand remove_operand"),
	}
}

func (x *focusedDraft) largeTasks() {
	x.Require(needs.DeviceJobs)
	x.Exclude(needs.Inference, needs.LongJobs, needs.Inexact)
	t := x.addTasks()
	t.GenerateLarge(x.Run)
	x.sometimes(needs.Sealed, 3)
}
