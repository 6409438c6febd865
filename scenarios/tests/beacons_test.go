package tests

import (
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// TestReplicationFigures checks by their metrics that the replication scenarios exercise what they are meant to.
func TestReplicationFigures(t *testing.T) {
	slow.Skip(t)
	rivals := builtin("space-migration")
	rivals.Name, rivals.Faults = "rival-moves", nil
	for _, to := range [][]string{{"first"}, {"spare", "new"}, {"others"}} {
		rivals.Work = append(rivals.Work, Work{Spec: &workload.Move{By: []string{"owners"}, To: to, At: 14 * time.Second}})
	}
	worn := onBeacons("worn-beacons")
	worn.Faults = []Fault{{Spec: &fault.BadDiskSpec{Who: fault.Who{Groups: []string{"first", "others"}}, When: between(8*time.Second, 10*time.Second), Records: 0.2, Restart: restart(time.Second, 0)}}}
	type ranges map[string][2]float64
	for _, c := range []struct {
		Scenario
		nodes int
		want  ranges
	}{
		{builtin("beacon-loss"), 40, ranges{"operations that overlap another on their element": {30, 100}, "reads after a beacon died mid-write": {20, 1500}, "attempts that had to be served": {100, 1600}, "space guild: quorum reads served": {100, 100}}},
		{builtin("all-beacons-down"), 24, ranges{"space project: quorum reads served": {60, 90}, "durable share": {100, 100}}},
		{builtin("all-clients-closed"), 24, ranges{"quorum reads": {130, 200}}}, // about 60 are by the clients that leave
		{builtin("minority"), 24, ranges{"attempts cut off from a quorum": {10, 120}}},
		{rivals, 24, ranges{"space project: durable writes served": {100, 100}}},
		{worn, 24, ranges{"space project: quorum reads served": {60, 99}, "durable share": {100, 100}}},
		{builtin("beacon-replacement"), 20, ranges{"samples with all copies restored": {1, 30}, "space project: durable writes served": {100, 100}}},
		{builtin("two-beacons-die"), 20, ranges{"samples with all copies restored": {1, 30}, "beacons replaced that had not failed": {0, 0}}},
		{builtin("false-suspicion"), 20, ranges{"beacons replaced that had not failed": {2, 4}, "space project: quorum reads served": {100, 100}}},
		{builtin("priority-beacons"), 20, ranges{"priority subgraphs up to date": {5, 50}, "priority subgraphs stale, with all that was in reach": {5, 50}, "space project: bytes at a priority beacon": {50, 95}}},
		{builtin("keepers-cut-off"), 20, ranges{"priority subgraphs up to date": {20, 50}, "space project: fetches served": {100, 100}}},
		{builtin("bare-lies"), 20, ranges{"priority subgraphs up to date": {20, 50}, "space project: fetches served": {100, 100}}},
		{builtin("long-fetch"), 20, ranges{"space archive: fetches served": {1, 70}}},
		{builtin("nothing-new"), 20, ranges{"copies up to date though a holder lies": {20, 600}}},
		{builtin("wide-graph"), 0, ranges{"greatest share of the graph at one host": {2, 4.99}, "attempts that had to be served": {100, 200}}},
	} {
		o, err := Run(c.Scenario, Settings{Seed: 1, Nodes: c.nodes})
		if err != nil {
			t.Fatal(err)
		}
		if ok, why := Expected(o); !ok {
			t.Errorf("%s: %s", c.Name, why)
		}
		for name, want := range c.want {
			if got := metric(o, name); got < want[0] || got > want[1] {
				t.Errorf("%s: %s: %v is not in %v", c.Name, name, got, want)
			}
		}
	}
}

// blankReader answers quorum reads with nothing.
type blankReader struct{ sim.Process }

func (p blankReader) Step(now step.Now, in step.Input, out *step.Effects) {
	p.Process.Step(now, in, out)
	for _, e := range out.List {
		var view struct{ Ops [][]byte }
		if r, is := e.(*step.Reply); is && cbor.Unmarshal(r.Body, &view) == nil && view.Ops != nil {
			r.Body = []byte("\xa1\x63ops\x80")
		}
	}
}

func TestRefusedHistoryIsKept(t *testing.T) {
	o, err := Run(builtin("minority"), Settings{Seed: 1, Nodes: 12, Seat: func(_ sim.HostID, s sim.Seat) sim.Seat {
		return sim.Seat{New: func(life uint32) sim.Process { return blankReader{s.New(life)} }}
	}})
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(o.Record.Why, "linearizability/grow-only-set") {
		t.Errorf("the run says: %s", o.Record.Why)
	}
	for _, name := range []string{"linearizability.tsv", "linearizability.html"} {
		if b := o.Evidence[name]; !strings.Contains(string(b), "read []") {
			t.Errorf("%s: %d bytes; the run says: %s", name, len(b), o.Record.Why)
		}
	}
}

func TestReadsWithoutBeaconsDoNotPass(t *testing.T) {
	s := onBeacons("unplaced")
	s.Duration, s.Placements = 10*time.Second, nil
	if err := Check(s, Settings{Seed: 1, Nodes: 12}); err == nil || !strings.Contains(err.Error(), workload.QuorumReads) {
		t.Error(err)
	}
}

func TestPlacementErrors(t *testing.T) {
	move := func(by, to string) func(*Scenario) {
		return func(s *Scenario) {
			s.Work[0] = Work{Spec: &workload.Move{By: []string{by}, To: []string{to}, At: 9 * time.Second}}
		}
	}
	service := Group{Name: "service", Count: 1, Signaling: true}
	for want, spoil := range map[string]func(*Scenario){
		"placements[0].space: the scenario has no": func(s *Scenario) { s.Placements[0].Space = "other" },
		"placements[1].space:":                     func(s *Scenario) { s.Placements = append(s.Placements, s.Placements...) },
		"placements[0].kind:":                      func(s *Scenario) { s.Placements[0].Kind = "club" },
		"placements[0].on: 3 of their hosts":       func(s *Scenario) { s.Placements[0].Kind = "guild" },
		"placements[0].on: there is no group":      func(s *Scenario) { s.Placements[0].On = []string{"people"} },
		"has a duplicate":                          func(s *Scenario) { s.Placements[0].On = []string{"others", "others"} },
		"placements[0].acks: 1 is not in 2..3":     func(s *Scenario) { s.Placements[0].Acks = 1 },
		"groups[2].beacon:":                        func(s *Scenario) { s.Groups[2].Kernel = 2 },
		"groups[1].keeper:":                        func(s *Scenario) { s.Groups[1].Keeper = true },
		"priority: it is read by fetching":         func(s *Scenario) { s.Placements[0].Priority = []string{"note"} },
		"priority: name up to":                     func(s *Scenario) { s.Node.Shelf, s.Placements[0].Priority = 1, []string{""} },
		"and without keeper":                       func(s *Scenario) { s.Groups[2].Keeper = true },
		"name types in priority":                   func(s *Scenario) { s.Groups[4] = beacons("few", 1); s.Groups[4].Keeper = true },
		"spares: there is no group":                func(s *Scenario) { s.Placements[0].Spares = []string{"few"} },
		"spares: name groups":                      func(s *Scenario) { s.Placements[0].Spares = []string{"first"} },
		"spares: 2 beacons":                        func(s *Scenario) { s.Placements[0].Beacons, s.Placements[0].Spares = 2, []string{"others"} },
		"placements[0].silence:":                   func(s *Scenario) { *s = builtin("false-suspicion"); s.Placements[0].Silence = time.Second },
		"by: only owners":                          move("people", "first"),
		"to: only beacons":                         move("owners", "few"),
		"groups[4]: signaling services":            func(s *Scenario) { s.Groups[4] = service; s.Groups[4].Beacon = true },
		"node.contacts:":                           func(s *Scenario) { s.Groups[4], s.Node.Contacts = service, service.Name },
	} {
		s := builtin("minority")
		spoil(&s)
		if _, err := NewPlan(s, Settings{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", want, err)
		}
	}
}
