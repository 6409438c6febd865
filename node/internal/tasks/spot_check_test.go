package tasks

import "testing"

func TestKnownAnswerIsNoProbeForThoseWhoFailedIt(t *testing.T) {
	failed, answered, other := &owner{}, &owner{}, &owner{}
	ruled := &task{tried: []*owner{failed}, attempts: []*attempt{{worker: &worker{owner: answered}}}}
	var d directory
	d.remember(&attempt{task: ruled})
	seenBy := d.known[0].seenBy
	if !seenBy[failed] || !seenBy[answered] || seenBy[other] {
		t.Errorf("seen by the user who failed: %v, who answered: %v, another: %v; want true, true, false", seenBy[failed], seenBy[answered], seenBy[other])
	}
}
