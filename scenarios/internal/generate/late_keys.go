package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// The hosts that the theme late-keys adds.
const (
	newDevice = "new-device"
	leaver    = "leaver"
)

// lateKeysTheme has a new device wait for the reply final in a room, whose members have changed under a key that it still lacks.
func lateKeysTheme() theme {
	return theme{name: "late-keys", since: 7, add: (*focusedDraft).lateKeys, faults: words("slow tab-crash")}
}

func (x *focusedDraft) lateKeys() {
	x.Require(needs.Sealed, needs.Beacons)
	x.Last(20 * time.Second)
	x.hostCounts = []int{0} // a further member would forward the key
	x.workOn("rooms", "finality")
	x.focus.Operations = x.Int("moves", 4, 10)
	x.Add(needs.Group{Name: newDevice, Count: 1})
	x.Add(needs.Group{Name: leaver, Role: "member", Count: 1})
	x.then(x.supplyLateKeys)
}

// supplyLateKeys links a device on one side of a partition. On the other, a revocation begins a key epoch that the device is not
// given, and the owner changes a room. The device writes there after the partition, while those who have the key are offline.
func (x *focusedDraft) supplyLateKeys(s *spec.Scenario) {
	begin := x.Time("begin", 3*time.Second, 4*time.Second)
	end := begin + x.Time("length of the cut", 2*time.Second, 4*time.Second)
	s.Faults = append(s.Faults, spec.Fault{Spec: &fault.PartitionSpec{
		Who: fault.Who{Groups: []string{needs.People, newDevice}}, When: fault.When{Begin: begin, End: end},
	}})
	s.Faults = append(s.Faults, spec.Fault{Spec: &fault.OfflineSpec{
		Who:  fault.Who{Groups: []string{needs.Owners, needs.People}},
		When: fault.When{Begin: end, End: end + x.Time("absence", 2*time.Second, 12*time.Second)},
	}})
	replies := []string{"final", script.AnyReply} // so that each write asks for the third reply
	step := func(at time.Duration, by, do, as string, with map[string]any) {
		s.Steps = append(s.Steps, script.Step{At: at, By: by, Do: do, As: as, With: with, Reply: replies})
	}
	const pause = 300 * time.Millisecond
	kind := needs.Pick(x, "room", "team", "private", "guild")
	step(time.Second, needs.Owners, "create_channel", "hall", map[string]any{"name": "hall"})
	step(time.Second+pause, needs.Owners, "create_room", "room", map[string]any{"title": "Plans", "kind": kind, "channel": "$hall"})
	step(time.Second+2*pause, needs.Owners, "add_room_member", "", map[string]any{"room": "$room", "user": needs.People})
	step(begin+pause, needs.People, "delegate", "", map[string]any{"who": newDevice, "role": "member", "device": true})
	step(begin+2*pause, needs.Owners, "revoke", "", map[string]any{"who": leaver})
	change := needs.Pick(x, "change", "remove_room_member", "remove_room_member", "add_room_member")
	user := needs.People
	if change == "add_room_member" { // which decides nothing, so the reply must follow the key
		user = leaver
	}
	step(begin+3*pause, needs.Owners, change, "", map[string]any{"room": "$room", "user": user})
	step(end-pause, newDevice, "accept_link", "", map[string]any{"user": needs.People})
	at := end
	for _, text := range []string{"the first draft", "a second opinion", "the last word"} {
		step(at, newDevice, "send_message", "", map[string]any{"channel": "$hall", "text": text})
		at += x.Time("interval", pause, 2*time.Second)
	}
}
