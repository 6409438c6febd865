package catalog

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Dice is the source of choices for random scenarios: a seeded stream in sweeps, and the property-testing library in
// tests, so that it can shrink them.
type Dice interface {
	Int(what string, least, most int) int // both bounds are included
}

// Draw generates a random scenario. It first chooses which kinds of faults, Byzantine strategies, workloads, releases and
// settings occur at all (swarm testing, Groce et al. 2012), and then how much of each, within what the system guarantees
// to tolerate.
func Draw(d Dice) Scenario {
	coin := func(what string) bool { return d.Int(what, 0, 1) == 1 }
	share := func(what string, least, most int) float64 { return float64(d.Int(what, least, most)) / 100 }
	s := Scenario{Name: "drawn", About: spec.GeneratedAbout, Nodes: 16, Sample: 5 * time.Second, Durable: 0.6, Spaces: []string{"project"}}
	s.DurableWhy = "random faults may restart many authors before they get the reply"
	s.Duration = time.Duration(d.Int("duration", 10, 24)) * time.Second
	s.Network = DrawNetwork(d)
	if coin("two spaces") {
		s.Spaces = append(s.Spaces, "guild")
	}
	s.Groups = []Group{owners(), {Name: "people", Role: "member", All: true, Device: "laptop"}}
	s.Work = []Work{{Spec: &workload.Chat{Groups: []string{"owners", "people"}, Operations: d.Int("chat", 20, 80), Channels: d.Int("channels", 1, 2), Watch: coin("watch")}}}
	if coin("graph") {
		s.Work = append(s.Work, Work{Spec: &workload.Graph{Groups: []string{"people"}, Operations: d.Int("edits", 10, 60), Drafts: share("drafts", 0, 60)}})
	}
	if coin("typing") {
		s.Work = append(s.Work, Work{Spec: &workload.Typing{Groups: []string{"people"}, Authors: d.Int("typists", 2, 6), Edits: d.Int("typed", 10, 150)}})
	}
	if coin("outline") {
		s.Work = append(s.Work, Work{Spec: &workload.Outline{Groups: []string{"people"}, Operations: d.Int("arranged", 10, 120)}})
	}
	if coin("roles") {
		s.Groups = append(s.Groups, Group{Name: "guests", Share: 0.12, Role: "guest", All: true})
		changes := d.Int("changes", 2, 10)
		if d.Int("many changes", 0, 4) == 0 {
			changes += 64
		}
		s.Work = append(s.Work, Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{"guests", "people"}, Changes: changes, Revoke: 0.5, Return: share("return", 0, 90)}})
	}
	if d.Int("duels", 0, 5) == 5 {
		for _, space := range s.Spaces {
			s.Charters = append(s.Charters, Charter{Space: space, Resolver: spec.Resolvers()[d.Int("resolver", 0, 2)], Delegation: true})
		}
		s.Groups = append(s.Groups, Group{Name: "admins", Count: 2, Role: "admin", All: true})
		s.Work = append(s.Work, Work{Spec: &workload.Duels{Among: []string{"admins"}}}, Work{Spec: &workload.Graph{Groups: []string{"admins"}, Operations: 20}})
	}
	drawProtocols(d, &s)
	s.Waive = []Waiver{{Checker: "compute", Why: "the scenario may submit no compute tasks"}}
	if coin("tasks") {
		withdraw := share("withdraw", -60, 60)
		if withdraw < 0.3 { // a smaller share might round to no worker
			withdraw = 0
		}
		s.Work = append(s.Work, Work{Spec: &workload.Compute{Lenders: []string{"people"}, Givers: []string{"people"}, Tasks: d.Int("tasks given", 1, 12), Withdraw: withdraw}})
	}
	DrawLiars(d, &s)
	for range d.Int("faults", 0, 5) {
		s.Faults = append(s.Faults, DrawFault(d, s.Duration))
	}
	return s
}

// drawProtocols chooses a mix of node releases, or else one of the newest release's strategies or kinds of server.
func drawProtocols(d Dice, s *Scenario) {
	old := func(kernel int) {
		s.Groups = append(s.Groups, Group{Name: "old", Share: float64(d.Int("old", 5, 40)) / 100, Kernel: uint8(kernel), Role: "member", All: true})
	}
	switch d.Int("protocols", 0, 7) {
	case 1:
		old(d.Int("old kernel", 1, 2))
	case 2:
		kernel := d.Int("old kernel", 1, 2)
		if old(kernel); kernel == 2 { // real code, on few hosts: each costs about ten native ones
			s.Groups[len(s.Groups)-1] = Group{Name: "old", Count: 2, Build: firstRelease, Role: "member", All: true}
			s.Work = append(s.Work, Work{Spec: &workload.Chat{Groups: []string{"old"}, Operations: 10}})
		}
	case 3:
		old(1)
		fallthrough
	case 4:
		s.Node.Kernel = 2
	case 5:
		s.Node.Strategy = []string{"flood", "gossipsub"}[d.Int("strategy", 0, 1)]
	case 6:
		s.Network.NAT = netsim.UsualNATs()
		s.Groups = append(s.Groups, Group{Name: "signaling", Count: 1, Signaling: true}, Group{Name: "relays", Count: 1, Relay: &sim.Relay{}})
		if d.Int("rebinding", 0, 1) == 1 {
			s.Faults = append(s.Faults, Fault{Spec: &fault.RebindSpec{Who: fault.Who{Share: 0.3}, When: between(4*time.Second, s.Duration-time.Second)}})
		}
	case 7:
		s.Groups = append(s.Groups, beacons("beacons", 3))
		s.Placements = []Placement{{Space: "project", On: []string{"beacons"}}}
		s.Work = append(s.Work, Work{Spec: &workload.Quorum{Groups: []string{"people"}, Operations: d.Int("counted", 40, 120), Reads: 0.6}})
	}
}

// DrawNetwork generates a random network.
func DrawNetwork(d Dice) Network {
	kinds := []string{"regions", "fixed", "lognormal"}
	n := Network{Kind: kinds[d.Int("network", 0, len(kinds)-1)]}
	n.Jitter, n.Loss = float64(d.Int("jitter", 0, 40))/100, float64(d.Int("loss", 0, 2))/100
	if n.Kind == "fixed" {
		n.Latency = 30 * time.Millisecond
	}
	return n
}

// DrawLiars adds at most one group of Byzantine nodes, with a random strategy, to s.
func DrawLiars(d Dice, s *Scenario) {
	name := fmt.Sprintf("liars-%d", len(s.Groups))
	switch kind := d.Int("liars", 0, 20); kind {
	case 1:
		s.Groups = append(s.Groups, byzantineShare(name, "member", 0.12, &byzantine.Equivocator{Late: time.Duration(d.Int("late", 0, 4)) * time.Second}))
		s.Waive = append(s.Waive, Waiver{Checker: "evidence", Why: "faults may hide every fork"})
		s.Work = append(s.Work, Work{Spec: &workload.Chat{Groups: []string{name}, Operations: 10}}, Work{Spec: &workload.Graph{Groups: []string{name}, Operations: 10, Drafts: 0.5}})
	case 2:
		s.Groups = append(s.Groups, byzantineShare(name, "", 0.12, &byzantine.Forger{Every: d.Int("every", 2, 16)}))
	case 3:
		s.Groups = append(s.Groups, byzantineShare(name, "", 0.12, &byzantine.Trespasser{}))
	case 4:
		s.Groups = append(s.Groups, byzantineShare(name, "member", 0.12, &byzantine.Withholder{}))
	case 5:
		s.Groups = append(s.Groups, Group{Name: name, Count: 1, Role: "member", All: true, Device: "laptop", Liar: &Liar{Spec: &byzantine.LyingWorker{}}})
		s.Work = append(s.Work, Work{Spec: &workload.Compute{Lenders: []string{"people", name}, Givers: []string{"people"}, Tasks: d.Int("tasks lied about", 4, 10), Workers: 5}})
	case 6:
		s.Groups = append(s.Groups, byzantineShare(name, "admin", 0.12, &byzantine.Misfit{}))
	case 7:
		s.Groups = append(s.Groups, Group{Name: name, Count: 1, Role: "member", Liar: &Liar{Spec: &byzantine.Hoarder{}}})
	case 8:
		s.Groups = append(s.Groups, byzantineShare(name, "member", 0.12, &byzantine.Squatter{}))
	case 9:
		s.Groups = append(s.Groups, byzantineShare(name, "member", 0.12, &byzantine.Meddler{}))
		s.Work = append(s.Work, Work{Spec: &workload.Compute{Lenders: []string{"people"}, Givers: []string{"people"}, Tasks: d.Int("tasks meddled with", 4, 10), Spoilt: float64(d.Int("spoilt", 0, 50)) / 100}})
	case 10:
		s.Groups = append(s.Groups, byzantineShare(name, "member", 0.12, &byzantine.Boaster{}))
	case 11, 12:
		strategy := []byzantine.Spec{&byzantine.Backdater{}, &byzantine.Usurper{}}[kind-11]
		s.Groups = append(s.Groups, byzantineShare(name, "admin", 0.12, strategy))
		s.Work = append(s.Work, Work{Spec: &workload.Roles{By: []string{"owners"}, Of: []string{name}, Changes: d.Int("removed", 3, 6), Revoke: 1}})
	case 13, 14, 15, 16, 17, 18, 19:
		specs := []byzantine.Spec{&byzantine.Replayer{}, &byzantine.Shuffler{}, &byzantine.Timewarper{}, &byzantine.Impostor{}, &byzantine.Framer{},
			&byzantine.Sleeper{At: 4 * time.Second}, &byzantine.Censor{Of: "owners"}}
		s.Groups = append(s.Groups, Group{Name: name, Share: 0.12, Role: "member", All: true, Liar: &Liar{Spec: specs[kind-13]}})
	case 20:
		s.Groups = append(s.Groups, Group{Name: name, Count: 3, Role: "admin", All: true, Liar: &Liar{Spec: &byzantine.Mutineer{}}})
	}
}

// DrawFault generates one random fault whose window ends before calm, the start of the quiescent period.
func DrawFault(d Dice, calm time.Duration) Fault {
	begin := time.Duration(d.Int("begin", 2, 5)) * time.Second
	when := between(begin, min(calm-time.Second, begin+time.Duration(d.Int("length", 2, 12))*time.Second))
	who := fault.Who{Share: float64(d.Int("share", 15, 50)) / 100}
	again := restart(200*time.Millisecond, 1500*time.Millisecond)
	strength := float64(d.Int("strength", 2, 30)) / 100
	all := []fault.Spec{
		&fault.PartitionSpec{Who: who, When: when},
		&fault.OneWaySpec{Who: who, When: when},
		&fault.LossySpec{Who: who, When: when, Loss: strength},
		&fault.SlowSpec{Who: who, When: when, Factor: 1 + 10*strength, Extra: 50 * time.Millisecond},
		&fault.DuplicateSpec{Who: who, When: when, Dup: strength},
		&fault.ReorderSpec{Who: who, When: when, Reorder: strength},
		&fault.CorruptSpec{Who: who, When: when, Corrupt: strength / 4},
		&fault.TabCrashSpec{Who: who, When: when, Restart: again},
		&fault.PowerLossSpec{Who: who, When: when, Restart: again},
		&fault.TornStepSpec{Who: who, When: when, Restart: again},
		&fault.LostDiskSpec{When: when, Times: 1, AtOnce: 1, Restart: again},
		&fault.ClockSkewSpec{Who: who, When: when},
		&fault.ClockJumpSpec{Who: who, When: when, Most: 24 * time.Hour, Back: 0.5},
		&fault.PartialSpec{Who: fault.Who{Share: who.Share / 2}, When: when, Other: 0.3},
		&fault.OfflineSpec{Who: fault.Who{Share: who.Share / 3}, When: when},
		&fault.FullDiskSpec{Who: who, When: when, Room: max(0, d.Int("room", -3000, 4000))},
		&fault.BadDiskSpec{Who: who, When: when, Records: strength, Restart: again},
		&fault.LateTabSpec{Who: fault.Who{Share: who.Share / 2}, When: when},
	}
	return Fault{Spec: all[d.Int("fault", 0, len(all)-1)]}
}
