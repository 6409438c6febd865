package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// messengerDay covers APP-MESSENGER.
func messengerDay() Scenario {
	return appDay("messenger-day", "Users talk, call and share files in rooms. Only members may see a private room, and only participants may hear a call.",
		"messenger", 200)
}

// callUnderLoss returns a call of four on a network that loses, delays and reorders packets. The other members are outsiders.
func callUnderLoss(name, about string, calls workload.Calls) Scenario {
	s := base(name, about)
	s.Nodes, s.Duration, s.Sample = 8, 24*time.Second, 8*time.Second
	s.Network.Jitter, s.Network.Loss, s.Network.Reorder, s.Network.Duplicate = 0.8, 0.03, 0.05, 0.01
	s.Groups = []Group{
		owners(), {Name: "people", Kernel: wire.Newest, Role: "member"},
		{Name: "callers", Count: 3, Kernel: wire.Newest, Role: "member", Device: "laptop"},
		{Name: "remote", Count: 1, Kernel: wire.Newest, Role: "member", Device: "laptop"},
	}
	calls.Groups, calls.Claim = []string{"callers", "remote"}, true
	s.Work = []Work{{Spec: &calls}}
	remote := fault.Who{Groups: []string{"remote"}}
	s.Faults = []Fault{
		{Spec: &fault.HoldSpec{Who: remote, When: between(6*time.Second, 7200*time.Millisecond)}},
		{Spec: &fault.LossySpec{Who: remote, When: between(10*time.Second, 14*time.Second), Loss: 0.2}},
	}
	return s
}

// roughCall covers APP-MESSENGER.
func roughCall() Scenario {
	return callUnderLoss("rough-call", "Four users talk and send captions under loss and jitter. The run reports late and lost audio.",
		workload.Calls{Operations: 28})
}

// translatedCall covers APP-MESSENGER, TASK-4.
func translatedCall() Scenario {
	return callUnderLoss("translated-call", "The real Whisper model translates a call under loss. Each speaker's own device makes the captions.",
		workload.Calls{Operations: 12, Translate: gpu.SpeechTranslate})
}
