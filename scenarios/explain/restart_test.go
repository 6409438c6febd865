package explain

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const writeThenCrash = `
about: Bob writes while he is offline, and his tab crashes.
duration: 6s
durable: 0.1
durable_why: bob crashes while he is offline
groups:
  - {name: ann, count: 3, role: owner}
  - {name: bob, count: 1, role: member}
faults:
  - {kind: offline, groups: [bob], begin: 1s, end: 5s}
  - {kind: tab-crash, groups: [bob], begin: 3s, end: 4s}
steps:
  - {at: 2s, by: bob, do: create_channel, with: {name: notes}, reply: any}
`

// forgetful is a node that ignores its journal at boot.
type forgetful struct{ sim.Process }

func (f forgetful) Step(now step.Now, in step.Input, out *step.Effects) {
	if boot, ok := in.(*step.Boot); ok {
		without := *boot
		without.Disk = slices.DeleteFunc(slices.Clone(boot.Disk), func(r step.Record) bool { return strings.HasPrefix(r.Key, "op") })
		in = &without
	}
	f.Process.Step(now, in, out)
}

// TestAuthorLosesItsWrite checks that the story blames the restart, and does not wait for a peer to send a host its own write.
func TestAuthorLosesItsWrite(t *testing.T) {
	s, err := scenarios.Parse("write-then-crash.yaml", []byte(writeThenCrash))
	if err != nil {
		t.Fatal(err)
	}
	set := scenarios.Settings{Seed: 1, Seat: func(_ sim.HostID, seat sim.Seat) sim.Seat {
		honest := seat.New
		seat.New = func(life uint32) sim.Process { return forgetful{honest(life)} }
		return seat
	}}
	run := func(set scenarios.Settings) (*scenarios.Outcome, error) { return scenarios.Run(s, set) }
	r, err := Run(run, Options{Set: set, Checker: "convergence"})
	if err != nil {
		t.Fatal(err)
	}
	story := strings.Join(strings.Fields(mask(r.Text())), " ")
	if strings.Contains(story, "not been sent") || !strings.Contains(story, "restarts without operation ID (create_channel), which it had applied <- the first wrong step") {
		t.Errorf("the story does not blame the restart:\n%s", r.Text())
	}
}
