package scenarios

import (
	"strings"
	"testing"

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
