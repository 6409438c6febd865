package tests

import (
	"fmt"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestAll checks that every scenario round-trips through YAML. make test runs them all and checks their outcomes.
func TestAll(t *testing.T) {
	for _, s := range All() {
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			text, err := s.YAML()
			if err != nil {
				t.Fatal(err)
			}
			again, err := Parse(s.Name+".yaml", text)
			if err != nil {
				t.Fatalf("%v\n%s", err, text)
			}
			if twice, _ := again.YAML(); string(twice) != string(text) {
				t.Fatalf("printed:\n%s\nread back and printed again:\n%s", text, twice)
			}
		})
	}
}

func TestChangedViewsAreCompared(t *testing.T) {
	slow.Skip(t)
	o, err := Run(builtin("editing-sprint"), Settings{Seed: 3, Nodes: 60})
	if err != nil {
		t.Fatal(err)
	}
	if n := metric(o, "moments at which changed views were compared"); n < 100 {
		t.Errorf("views were compared at %v moments", n)
	}
}

// TestPortable runs the portable scenarios on node release 2, as every second round of ci does.
func TestPortable(t *testing.T) {
	portable := slices.DeleteFunc(All(), func(s Scenario) bool { return !Portable(s.Name) })
	for _, s := range slow.Cases(t, 31, portable) {
		t.Run(s.Name, func(t *testing.T) {
			t.Parallel()
			o, err := Run(s, Settings{Seed: 3, Nodes: 60, Set: map[string]string{"kernel": "2"}})
			if err != nil {
				t.Fatal(err)
			}
			if ok, why := Expected(o); !ok {
				t.Errorf("%s: %s", o.Record.Outcome, why)
			}
		})
	}
}

// TestExpectFailIsClosed pins the list of scenarios that are expected to fail.
func TestExpectFailIsClosed(t *testing.T) {
	for _, s := range All() {
		want := s.Name == "canary" || s.Name == "colluding-workers" || s.Name == "copied-results"
		if got := len(s.Expect) > 0; got != want {
			t.Errorf("%s expects %q", s.Name, s.Expect)
		}
		if want && fmt.Sprint(s.Expect) != "[fail compute]" {
			t.Errorf("%s expects %q", s.Name, s.Expect)
		}
	}
}
