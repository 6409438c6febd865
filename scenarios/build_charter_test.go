package scenarios

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

func TestBadCharters(t *testing.T) {
	for want, spoil := range map[string]func(*Scenario){
		"charters[1].space: the scenario has no":                       func(s *Scenario) { s.Charters[1].Space = "other" },
		"charters[2].space: seniority has a charter":                   func(s *Scenario) { s.Charters[2].Space = "seniority" },
		`charters[0].resolver: "dice" is not one of strong`:            func(s *Scenario) { s.Charters[0].Resolver = "dice" },
		`charters[0].sealed: "wax" is not one of shared`:               func(s *Scenario) { s.Charters[0].Sealed = "wax" },
		"charters[1].sealed: group people (keeper, or node release 1)": func(s *Scenario) { s.Charters[1].Sealed, s.Groups[1].Kernel = "shared", 1 },
		"among: a duel takes two":                                      func(s *Scenario) { s.Groups[2].Share, s.Groups[2].Count = 0, 1 },
		"charters[0].quota: keepers": func(s *Scenario) {
			s.Groups = append(s.Groups, beacons("keepers", 1))
			s.Charters[0].Quota, s.Groups[len(s.Groups)-1].Keeper = 1, true
		},
		"charters[0].quota: under version 1, key shares": func(s *Scenario) {
			s.Charters[0] = Charter{Space: s.Charters[0].Space, Quota: 1, Sealed: "shared", Version: 1}
		},
		"charters[0].version: there is no version 4": func(s *Scenario) { s.Charters[0].Version = 4 },
		"knows only versions 1 and 2": func(s *Scenario) {
			s.Charters[0].Version = 3
			s.Groups[1].Kernel = 5
		},
		"knows only version 1": func(s *Scenario) {
			s.Charters[0].Version = 2
			s.Groups[1].Kernel = 4
		},
		"deputies:": func(s *Scenario) {
			s.Work[0] = Work{Spec: &workload.Duels{Among: []string{"admins"}, Deputies: []string{"nobody"}}}
		},
	} {
		s := builtin("duels")
		spoil(&s)
		if _, err := NewPlan(s, Settings{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", want, err)
		}
	}
}

// twoCharters has a sealed space of the newest charter, beside old hosts and a rollout of an old release in another.
func twoCharters() Scenario {
	s := builtin("calm-day")
	s.Nodes, s.Spaces = 16, []string{"new", "old", "unstated"}
	s.Charters = []Charter{{Space: "new", Sealed: "shared", Retention: time.Minute}}
	s.Groups = []Group{
		{Name: "owners", Count: 1, Role: "owner", All: true},
		{Name: "people", Role: "member"},
		{Name: "oldest", Count: 1, Role: "member", Kernel: 1, Spaces: []string{"old"}},
		{Name: "launchers", Count: 1, Role: "member", Spaces: []string{"old"}},
	}
	s.Rollout = &Rollout{Groups: []string{"launchers"}, Publish: []Publication{{At: time.Second, Release: "4"}}}
	return s
}

func TestCharterIsCheckedAgainstItsOwnHosts(t *testing.T) {
	b, err := prepare(twoCharters(), Settings{}, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	for k, want := range []op.CharterVersion{op.CharterV3, op.CharterV1, op.CharterV1} {
		if sp := b.layout.spaces[k]; sp.charter != want {
			t.Errorf("space %s has version %d, want %d", sp.name, sp.charter.Number(), want.Number())
		}
	}

	for name, c := range map[string]struct {
		spoil func(*Scenario)
		want  string
	}{
		"every space": {func(s *Scenario) { s.Groups[2].Spaces = nil }, "sealed: group oldest"},
		"beside":      {func(s *Scenario) { s.Groups[2].Beside = []string{"new"} }, "sealed: group oldest"},
		"fetched":     {func(s *Scenario) { s.Node.Shelf = 1 << 20 }, "sealed: group oldest"},
		"rollback":    {func(s *Scenario) { s.Groups[1].Then = 5 }, "give group people a newer release"},
		"rollout":     {func(s *Scenario) { s.Groups[3].Spaces = []string{"new"} }, "give group launchers a newer release"},
	} {
		s := twoCharters()
		c.spoil(&s)
		if _, err := NewPlan(s, Settings{}); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: want an error with %q, got %v", name, c.want, err)
		}
	}
}

func TestAgainstTakesOnlySpacesThatItCanOpen(t *testing.T) {
	b, err := prepare(twoCharters(), Settings{Against: "5", AgainstShare: 1}, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range b.layout.hosts {
		want := m.group.Name == "people" && !slices.Contains(m.spaces, 0)
		if got := b.mix.hosts.Has(m.host); got != want {
			t.Errorf("host %d of group %s, in spaces %v, runs the build: %v, want %v", m.host, m.group.Name, m.spaces, got, want)
		}
	}
}
