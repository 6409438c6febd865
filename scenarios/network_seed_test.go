package scenarios

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestLuck checks that the network seed changes the fate of packets but not the plan, and that plan and record store it.
func TestLuck(t *testing.T) {
	for _, kind := range slow.Cases(t, 2, []string{"regions", "lognormal"}) {
		s := builtin("partition-heal")
		s.Duration, s.Network.Kind = 20*time.Second, kind
		prepared := func(luck uint64) *builder {
			b, err := prepare(s, Settings{Seed: 4, Luck: luck, Nodes: 12}, nil, nil)
			if err != nil {
				t.Fatal(err)
			}
			return b
		}
		text := func(p sim.Plan) string {
			b, err := p.MarshalText()
			if err != nil {
				t.Fatal(err)
			}
			return string(b)
		}
		own, other := prepared(0), prepared(9)
		if text(own.config.Plan) != text(other.config.Plan) {
			t.Errorf("%s: another luck draws another plan", kind)
		}
		for a := sim.HostID(1); a <= 12; a++ {
			for b := sim.HostID(1); b < a; b++ {
				if own.config.Net.Latency(a, b) != other.config.Net.Latency(a, b) {
					t.Fatalf("%s: another luck puts hosts %d and %d elsewhere", kind, a, b)
				}
			}
		}
		var digests []string
		for _, luck := range []uint64{0, 9, 10} {
			o, err := Run(s, Settings{Seed: 4, Luck: luck, Nodes: 12})
			if err != nil {
				t.Fatal(err)
			}
			if slices.Contains(digests, o.Record.Digest) {
				t.Errorf("%s: luck %d changes nothing", kind, luck)
			}
			digests = append(digests, o.Record.Digest)
			p, err := ReadPlan("p", o.Plan)
			if err != nil {
				t.Fatal(err)
			}
			again, err := p.Run(Settings{})
			if err != nil {
				t.Fatal(err)
			}
			if again.Record.Digest != o.Record.Digest || again.Record.Luck != luck || strings.Contains(again.Record.Command(), "--luck") != (luck != 0) {
				t.Errorf("%s: the plan of luck %d replays as %s with luck %d", kind, luck, again.Record.Command(), again.Record.Luck)
			}
		}
	}
}

// TestLuckAtInAPlan checks that the key survives a run, changes only what follows its time, and is absent unless it is used.
func TestLuckAtInAPlan(t *testing.T) {
	s := builtin("calm-day")
	s.Duration, s.Network.Jitter = 6*time.Second, 0.2
	plain, err := Run(s, Settings{Seed: 1, Nodes: 8})
	if err != nil || strings.Contains(string(plain.Plan), "luck-at") {
		t.Fatalf("a plan has the key unasked (%v)", err)
	}
	p, err := ReadPlan("plan", append(slices.Clone(plain.Plan), "luck-at: {from: 3500ms, luck: 7}\n"...))
	if err != nil {
		t.Fatal(err)
	}
	varied, err := p.Run(Settings{})
	if err != nil {
		t.Fatal(err)
	}
	was, is := plain.Record, varied.Record
	if !slices.Equal(was.Checkpoints[:3], is.Checkpoints[:3]) || was.Digest == is.Digest {
		t.Errorf("want the same first seconds and another digest, got %v and %v", was.Checkpoints[:5], is.Checkpoints[:5])
	}
	left, err := varied.PlanFile()
	if want := (sim.Perturb{From: 3500 * time.Millisecond, Luck: 7}); err != nil || left.LuckAt != want {
		t.Errorf("the run's plan lacks %+v (%v)", want, err)
	}
	_, err = ReadPlan("plan", append(slices.Clone(plain.Plan), "luck-at: {from: 1s}\n"...))
	if err == nil || !strings.Contains(err.Error(), "plan: luck-at: ") {
		t.Errorf("without a seed: %v", err)
	}
}
