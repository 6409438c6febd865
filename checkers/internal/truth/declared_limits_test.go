package truth

import "testing"

func TestLimitRows(t *testing.T) {
	names := map[string]bool{"": true}
	for i, row := range limitRows() {
		if names[row.name] || row.floor < 1 || row.undeclared < row.floor || row.undeclared > row.ceiling {
			t.Errorf("limit %d: %+v needs a name of its own, and 1 <= floor <= undeclared <= ceiling", i, row)
		}
		names[row.name] = true
	}
}

func TestHostsHaveTheLimitsOfTheirBuilds(t *testing.T) {
	releases := []Release{{Name: "v0.2", Compiled: true}, {Name: "branch", Compiled: true}, {Name: "5", Current: true}}
	x := Index{&Truth{
		Hosts: []Host{{Releases: releases, Booted: func(life uint32) Release { return releases[life-1] }}},
		CompiledLimits: map[string]*Limits{
			"v0.2":   DeclareLimits(nil),
			"branch": DeclareLimits(map[string]int{"journal.waiting": 1 << 30}),
		},
	}}
	SetLimits(x.Truth, DeclareLimits(map[string]int{"journal.waiting": 1000}))
	for i, want := range []int{4096, limitRows()[WaitingOps].ceiling, 1000} {
		life := uint32(i + 1)
		limit, capped := x.Limit(1, life, WaitingOps), x.QueueCaps(1, life)["journal.share-evicted"]
		if limit != want || capped != want {
			t.Errorf("%s: the limit is %d and its queue's cap %d, want %d", releases[i].Name, limit, capped, want)
		}
	}
	least, most := x.LimitRange(1, WaitingOps)
	if least != 1000 || most != limitRows()[WaitingOps].ceiling {
		t.Errorf("the limit ranges from %d to %d, want from 1000 to the ceiling", least, most)
	}
}

func TestLoweredLimitsBindOnlyNativeHosts(t *testing.T) {
	releases := []Release{{Name: "v0.2", Compiled: true}, {Name: "5", Current: true}}
	x := Index{&Truth{
		Hosts:          []Host{{Releases: releases, Booted: func(life uint32) Release { return releases[life-1] }}},
		CompiledLimits: map[string]*Limits{"v0.2": DeclareLimits(nil)},
	}}
	SetLimits(x.Truth, LowerLimits(DeclareLimits(nil), map[string]int{"replica.debts": 2}))
	for i, want := range []int{256, 2} {
		life := uint32(i + 1)
		limit, capped := x.Limit(1, life, OwedReceipts), x.QueueCaps(1, life)["replica.debts"]
		if limit != want || capped != want {
			t.Errorf("%s: the limit is %d and its queue's cap %d, want %d", releases[i].Name, limit, capped, want)
		}
	}
}
