package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// withLargeFrames returns a scenario with frames above 64 KiB of two sorts: pages of a space that the group "readers"
// fetches, and large operations that are sent together after waiting behind a slow uplink.
func withLargeFrames(name, about string) Scenario {
	s := shortBase(name, about)
	s.Nodes, s.Spaces, s.Node.Shelf, s.Network.Bandwidth = 16, []string{"project", "lobby"}, 2<<20, true
	s.Groups = []Group{
		{Name: "people", Role: "owner", Spaces: s.Spaces[:1]},
		{Name: "mobile", Count: 3, Role: "member", Spaces: s.Spaces[:1]},
		{Name: "readers", Count: 3, Role: "owner", Spaces: s.Spaces[1:]},
	}
	s.Work = []Work{
		{Spec: &workload.Chat{Groups: []string{"people", "mobile"}, Operations: 40}},
		{Spec: &workload.Broadcasts{Groups: []string{"people"}, Operations: 24, Begin: 2 * time.Second, Every: 200 * time.Millisecond, Bytes: 24 << 10}},
		{Spec: &workload.Across{Queries: workload.Queries{Groups: []string{"readers"}, Operations: 12}}},
	}
	s.Faults = []Fault{{Spec: &fault.SlowSpec{Who: fault.Who{Groups: []string{"mobile"}}, When: between(2*time.Second, 8*time.Second), Bandwidth: 512e3}}}
	return s
}

// largeFrames covers VER-4, I16.
func largeFrames() Scenario {
	s := withLargeFrames("large-frames", "New and old releases exchange large operations. Their links are slow, and tabs crash. No message on a link of protocol 4 may be above 64 KiB.")
	s.Faults = append(s.Faults, Fault{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"mobile"}}, When: between(4*time.Second, 8*time.Second), Restart: restart(200*time.Millisecond, time.Second)}})
	return withGroups(s, Group{Name: "old", Count: 3, Build: firstRelease, Role: "member", Spaces: s.Spaces[:1]})
}

// fragmenters covers SEC-2, I16.
func fragmenters() Scenario {
	s := withLargeFrames("fragmenters", "Byzantine peers send bad fragments, and leave megabytes of frames unfinished. Nodes must keep only a limited amount, and still receive large frames from others.")
	s.Groups[2].Count = 2
	return withGroups(s, Group{Name: "liars", Count: 5, Role: "member", Spaces: s.Spaces[:1], Liar: &Liar{Spec: &byzantine.Fragmenter{Of: "readers"}}})
}

// downgraders covers SEC-4, VER-4.
func downgraders() Scenario {
	s := withByzantineService("downgraders", "Attackers try to downgrade the protocol. A signaling service and some peers fail dials and replay descriptions from before an upgrade. Honest nodes must still use the highest protocol that both speak.", &byzantine.Downgrader{})
	s.Nodes = 20
	s.Faults = []Fault{
		outage("standby", 3*time.Second, 11*time.Second),
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"upgraders"}}, When: between(5*time.Second, 8*time.Second), Restart: restart(200*time.Millisecond, time.Second)}},
	}
	return withGroups(s, Group{Name: "upgraders", Count: 3, Build: firstRelease, Then: wire.Newest, Role: "member"}, byzantineCount("member", 2, &byzantine.Downgrader{}))
}
