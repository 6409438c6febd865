package catalog

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// A working day of team-life has a morning and an afternoon, after which all tabs close. Gaps make the break between them and the
// night. The lengths of the gaps are in the proportion of 20 minutes to a day, which they have under --set span=720h.
const (
	workingDays = 22 // in 30 days that begin on a Monday
	dayLength   = 8 * time.Second
	noon        = 4 * time.Second
	closingTime = 7500 * time.Millisecond

	breakLength = 10 * time.Millisecond
	nightLength = 71 * breakLength
)

// onDay returns a time of a working day, which counts from 1.
func onDay(day int, at time.Duration) time.Duration { return time.Duration(day-1)*dayLength + at }

// closed closes the tabs of some groups from the evening of one working day until the morning of another.
func closed(evening, morning int, groups ...string) Fault {
	when := between(onDay(evening, closingTime), onDay(morning, 0))
	return Fault{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: groups}, When: when, Restart: restart(when.End-when.Begin, 0)}}
}

// teamLife covers REP-2, REP-3, SEC-1, VM-7, APP.
func teamLife() Scenario {
	s := base("team-life", "A month in the life of a team of twelve. Tabs close at night, people join, leave and stay away, "+
		"the space is upgraded and a beacon is replaced. With --set span=720h it lasts for 30 days.")
	s.Nodes, s.Duration, s.Sample, s.Tail = 16, onDay(workingDays+1, noon), 3*dayLength, 4*time.Minute
	s.Groups = []Group{
		{Name: "owner", Count: 1, Role: "owner", Index: true}, {Name: "admin", Count: 1, Role: "admin"}, {Name: "people", Role: "member"},
		{Name: "traveller", Count: 1, Role: "member"}, {Name: "leaver", Count: 1, Role: "member"}, {Name: "removed", Count: 1, Role: "member"},
		{Name: "joiner", Count: 1}, {Name: "latecomer", Count: 1},
		beacons("first", 1), beacons("others", 2), beacons("spare", 1),
	}
	s.Node.Gossip = 2 * time.Second // the beacons' idle comparisons are most of the cost of a real month
	s.Charters = []Charter{{Space: "project", Version: 2, Sealed: "shared"}}
	s.Placements = []Placement{{Space: "project", On: []string{"first", "others"}}}
	users := []string{"owner", "admin", "people", "traveller", "leaver", "removed", "joiner", "latecomer"}
	s.Work = []Work{ // the owner and the admin could delete the channel of the steps
		{Spec: &workload.Apps{Groups: users[:2], Apps: []string{"editor", "goals"}, Operations: 20, Deletes: 0.5, Closes: 0.5, Tokens: true}},
		{Spec: &workload.Apps{
			Groups: users[2:], Users: 10, Apps: []string{"chat", "editor", "goals"}, Operations: 56,
			Deletes: 0.5, Trash: 0.1, Closes: 0.5, Tokens: true,
		}},
		{Spec: &workload.Chat{Groups: []string{"people", "traveller"}, Authors: 6, Operations: 80, Channels: 2}},
	}
	s.Waive = append(s.Waive, Waiver{Checker: "linearizability", Why: "the team makes no quorum reads"})
	addNights(&s, users)
	s.Faults = append(s.Faults,
		Fault{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{"traveller"}}, When: between(onDay(departure, noon), onDay(departure+1, 0))}},
		closed(departure, homecoming, "traveller"),
		powerOff(onDay(beaconDeath, noon), s.Duration, "first"))
	s.Steps, s.Assert = teamEvents(), teamOutcome()
	return s
}

// The working days on which something happens.
const (
	departure   = 4
	upgradeDay  = 7
	beaconDeath = 12
	homecoming  = 17
)

// addNights adds the gaps, and closes the tabs for each night and weekend.
func addNights(s *Scenario, users []string) {
	for day := 1; day <= workingDays; day++ {
		night, present := nightLength, users
		if day%5 == 0 {
			night += 2 * (breakLength + nightLength)
		}
		if departure <= day && day < homecoming {
			present = slices.DeleteFunc(slices.Clone(users), func(group string) bool { return group == "traveller" })
		}
		s.Gaps = append(s.Gaps,
			spec.Gap{At: onDay(day, noon+time.Millisecond), Length: breakLength},
			spec.Gap{At: onDay(day, closingTime+time.Millisecond), Length: night})
		s.Faults = append(s.Faults, closed(day, day+1, present...))
	}
}

func teamEvents() []script.Step {
	type with = map[string]any
	const morning, afternoon = 2500 * time.Millisecond, 5 * time.Second
	const beforeNoon = 3 * time.Second // for requests that wait up to 4 s for the beacons, so that the tab is still open
	say := func(at time.Duration, by, text string) script.Step {
		return script.Step{At: at, By: by, Do: "send_message", With: with{"channel": "$hall", "text": text}}
	}
	password := say(onDay(9, morning), "admin", "the password is hunter2")
	password.As = "password"
	return []script.Step{
		{At: onDay(1, morning), By: "owner", Do: "create_channel", With: with{"name": "hall"}, As: "hall"},
		{At: onDay(3, morning), By: "owner", Do: "grant", With: with{"who": "joiner", "role": "member"}},
		say(onDay(departure, afternoon), "traveller", "written on the train"),
		{At: onDay(upgradeDay, beforeNoon), By: "owner", Do: "upgrade_space", With: with{"retention_ms": 30_000}},
		password,
		{At: onDay(9, 3*time.Second), By: "admin", Do: "delete_message", With: with{"message": "$password"}},
		say(onDay(10, morning), "leaver", "thank you all, and goodbye"),
		{At: onDay(10, afternoon), By: "leaver", Do: "revoke", With: with{"who": "leaver"}},
		{At: onDay(beaconDeath+1, beforeNoon), By: "owner", Do: "place_space", With: with{"beacons": []any{"others", "spare"}, "acks": 2}},
		{At: onDay(15, afternoon), By: "admin", Do: "revoke", With: with{"who": "removed"}},
		{At: onDay(19, afternoon), By: "admin", Do: "grant", With: with{"who": "latecomer", "role": "member"}},
		say(onDay(21, afternoon), "latecomer", "glad to be here at last"),
	}
}

// teamOutcome says that the events have happened. The checkers follow the texts.
func teamOutcome() []script.Assertion {
	team := []string{"owner", "people", "traveller", "joiner", "latecomer"}
	return []script.Assertion{
		{Name: "upgraded", Groups: team, View: "view_charter", Field: "version", Equals: 3},
		{Name: "erased", Groups: []string{"owner"}, View: "view_trash", LacksText: "hunter2"},
		{Name: "departed", Groups: []string{"leaver", "removed"}, View: "view_documents", Field: "role", Equals: "none"},
	}
}
