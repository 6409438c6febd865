package scenarios

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// What IgnoredSettings says of a key, and so what the runs with two of its values must show.
const (
	takesEffect = "no warning" // they differ
	isPartial   = "partly"     // they differ
	isLimited   = "limited"    // partly, and they are equal, because both values end at the same limit
	isOverruled = "overridden" // they are equal
	isUnused    = "unused"     // they are equal
)

// settingCase is a scenario in which a key gets two values.
type settingCase struct {
	want    string
	values  string // separated by a space
	keys    string // of the scenario, in place of those of settingBase
	others  string // further settings, separated by spaces
	against string // the build of all hosts
	observe func(*testing.T, Scenario, Settings) string
}

const settingBase = "nodes: 6, duration: 6s, network: {kind: fixed, latency: 20ms}, groups: [{name: a, count: 2, role: owner}, {name: b, role: member}], " +
	"work: {kind: broadcasts, begin: 2s, every: 200ms, operations: 12, bytes: 3000}"

func (c settingCase) scenario(t *testing.T) Scenario {
	return parsed(t, strings.TrimSuffix("{<<: {"+settingBase+"}, "+c.keys, ", ")+"}")
}

func (c settingCase) settings(key, value string) Settings {
	set := Settings{Seed: 1, Set: map[string]string{key: value}}
	for pair := range strings.FieldsSeq(c.others) {
		k, v, _ := strings.Cut(pair, "=")
		set.Set[k] = v
	}
	if c.against != "" {
		set.Against, set.AgainstShare = c.against, 1
	}
	return set
}

// groupsWith returns the groups of settingBase with further keys.
func groupsWith(a, b string) string {
	return strings.ReplaceAll("groups: [{name: a, count: 2, role: owner, "+a+"}, {name: b, role: member, "+b+"}]", ", }", "}")
}

func settingCases() map[string][]settingCase {
	const (
		rates     = "up: 5M, down: 20M"
		regions   = "network: {kind: regions}"
		chat      = "work: {kind: chat, operations: 10}"
		restart   = "work: {kind: chat, operations: 60}, faults: {kind: tab-crash, groups: a, begin: 4s, end: 5s}"
		manyNodes = "nodes: 20, work: {kind: broadcasts, begin: 2s, every: 100ms, operations: 30, bytes: 3000}, " + regions
		trace     = "network: {kind: lognormal}, duration: 20s, work: {kind: trace, writers: a, file: generated, limit: 200, concurrent: 0}"
		tasks     = "duration: 10s, groups: [{name: a, count: 2, role: owner}, {name: b, role: member, device: laptop}], "
		someTasks = tasks + "work: {kind: tasks, requesters: a, workers: b, tasks: 2}"
		optional  = tasks + "work: [{kind: chat, operations: 3}, {kind: tasks, requesters: a, workers: b, tasks: 2, optional: true}]"
		oneWorker = "nodes: 2, duration: 40s, groups: [{name: a, count: 1, role: owner}, {name: b, count: 1, role: member, device: laptop}], work: [], " +
			"steps: [{by: b, do: consent, with: {on: true}}, " +
			`{at: 4s, by: a, do: submit_task, with: {kernel: prefixsum.u32, input: "0100000004000000", quorum: 2, workers: 2}, reply: any}]`
	)
	oldA := groupsWith("kernel: 2", "")
	return map[string][]settingCase{
		"store":    {{want: takesEffect, values: "shared private", observe: sharedOperations}},
		"duration": {{want: takesEffect, values: "6s 7s"}},
		"sample":   {{want: takesEffect, values: "1s 3s", observe: checkedCounts}},
		"gossip":   {{want: takesEffect, values: "1s 2s"}},
		"loss":     {{want: takesEffect, values: "0 0.1"}},
		"sealed":   {{want: takesEffect, values: "off shared"}},
		"span":     {{want: takesEffect, values: "10s 12s", keys: "gaps: {at: 3s, length: 1s}"}},
		"liars":    {{want: takesEffect, values: "on off", keys: "groups: [{name: a, count: 5, role: owner}, {name: b, role: member, liar: {kind: forger}}]"}},
		"fanout": {
			{want: takesEffect, values: "3 4"},
			{want: takesEffect, values: "1 4", keys: "node: {kernel: 2}"},
			{want: isOverruled, values: "7 8", keys: "node: {membership: {active: 4}}"},
			{want: isOverruled, values: "4 5", keys: "topology: ring", observe: eventCount},
			{want: isPartial, values: "1 4", keys: "node: {membership: {active: 4}}, " + groupsWith("", "kernel: 2")},
			{want: isLimited, values: "1 2"},
		},
		"kernel": {
			{want: takesEffect, values: "3 4"},
			{want: isPartial, values: "3 4", keys: oldA},
			{want: isOverruled, values: "4 5", keys: groupsWith("kernel: 3", "kernel: 3")},
			{want: isOverruled, values: "4 5", against: "3"},
		},
		"limits": {
			{want: takesEffect, values: "usual broadcast_leaders:1"},
			{want: isUnused, values: "broadcast_leaders:1 broadcast_leaders:2", others: "strategy=flood"},
			{want: isOverruled, values: "broadcast_leaders:1 broadcast_leaders:2", against: "v0.5"},
		},
		"page": {
			{want: takesEffect, values: "16 512", keys: restart},
			{want: isOverruled, values: "16 512", keys: restart, others: "kernel=3"},
			{want: isPartial, values: "16 512", keys: restart + ", " + groupsWith("", "kernel: 3")},
			{want: isUnused, values: "16 512"},
		},
		"latency": {
			{want: takesEffect, values: "10ms 30ms"},
			{want: isOverruled, values: "10ms 30ms", keys: trace + ", groups: [{name: a, count: 1, role: owner}, {name: b}]", others: "far=300ms"},
		},
		"bandwidth": {
			{want: takesEffect, values: "1Mbit 100Mbit"},
			{want: takesEffect, values: "on off"},
			{want: takesEffect, values: "off 5Mbit:20Mbit", keys: groupsWith(rates, rates)},
			{want: isOverruled, values: "128kbit 100Mbit", keys: groupsWith(rates, rates)},
			{want: isOverruled, values: "128kbit 100Mbit", keys: regions + ", " + groupsWith(rates, "site: eu") + ", rates: {site: EU, " + rates + "}"},
			{want: isPartial, values: "1Mbit 100Mbit", keys: groupsWith(rates, "")},
			{want: isPartial, values: "1Mbit 100Mbit", keys: groupsWith("up: 5M", "up: 5M")},
			{want: isPartial, values: "1Mbit 100Mbit", keys: regions + ", rates: {site: EU, " + rates + "}"},
			{want: isUnused, values: "on true", keys: "network: {" + rates + "}"},
		},
		"congestion": {
			{want: takesEffect, values: "on off", others: "bytes=30000"},
			{want: takesEffect, values: "off keep-window", others: "bytes=30000"},
			{want: isLimited, values: "keep-window keep-window", others: "transport=webrtc"},
		},
		"transport": {
			{want: takesEffect, values: "webrtc rfc4960", others: "congestion=on"},
			{want: isOverruled, values: "webrtc rfc4960"},
			{want: isOverruled, values: "webrtc rfc4960", keys: "network: {congestion: true}", others: "bandwidth=off"},
		},
		"unreliable": {
			{want: takesEffect, values: "shared bypass", keys: "node: {kernel: 2}", others: "congestion=on bytes=30000"},
			{want: isOverruled, values: "shared bypass"},
		},
		"strategy": {
			{want: takesEffect, values: "plumtree flood"},
			{want: isPartial, values: "plumtree flood", keys: oldA},
			{want: isOverruled, values: "plumtree flood", against: "2", keys: "node: {kernel: 3}"},
		},
		"timeout": {
			{want: takesEffect, values: "10ms 2s"},
			{want: isPartial, values: "10ms 2s", keys: oldA},
		},
		"threshold": {
			{want: takesEffect, values: "0 1", keys: manyNodes},
			{want: isOverruled, values: "0 1", keys: manyNodes, others: "strategy=flood"},
		},
		"idontwant": {
			{want: takesEffect, values: "on off", others: "strategy=gossipsub"},
			{want: isOverruled, values: "on off"},
			{want: isOverruled, values: "on off", others: "strategy=gossipsub", against: "v0.2", keys: "node: {kernel: 4}"},
		},
		"mesh": {
			{want: takesEffect, values: "2 4", others: "strategy=gossipsub"},
			{want: isPartial, values: "6 8", others: "strategy=gossipsub mesh-low=1"},
			{want: isOverruled, values: "2 4"},
			{want: isOverruled, values: "2 4", others: "strategy=gossipsub", against: "v0.2", keys: "node: {kernel: 4}"},
		},
		"mesh-low": {
			{want: takesEffect, values: "1 4", others: "strategy=gossipsub mesh=4"},
			{want: isOverruled, values: "1 4"},
		},
		"mesh-high": {
			{want: takesEffect, values: "2 5", others: "strategy=gossipsub mesh=2"},
			{want: isUnused, values: "6 8", others: "strategy=gossipsub"},
		},
		"mesh-lazy": {
			{want: takesEffect, values: "1 3", others: "strategy=gossipsub mesh=2"},
			{want: isOverruled, values: "1 3"},
		},
		"heartbeat": {
			{want: takesEffect, values: "700ms 2s", others: "strategy=gossipsub"},
			{want: isOverruled, values: "700ms 2s"},
		},
		"flood-publish": {
			{want: takesEffect, values: "on off", others: "strategy=gossipsub mesh=2"},
			{want: isOverruled, values: "on off"},
		},
		"validation": {
			{want: takesEffect, values: "0s 12ms"},
			{want: isOverruled, values: "0s 12ms", against: "v0.2", keys: "node: {kernel: 4}"},
		},
		"device": {
			{want: takesEffect, values: "desktop phone", keys: someTasks},
			{want: isUnused, values: "desktop phone", keys: groupsWith("device: laptop", "")},
		},
		"checks": {
			{want: takesEffect, values: "all invariants", keys: "assert: {query: Note | count, equals: 7}"},
			{want: isUnused, values: "all invariants"},
		},
		"no-excuse": {
			{want: takesEffect, values: "none compute/few-workers", keys: oneWorker},
			{want: isUnused, values: "availability/no-quorum gone/no-quorum"},
		},
		"enforce": {{want: takesEffect, values: "all none", observe: warningRules}},
		"senders": {
			{want: takesEffect, values: "1 6"},
			{want: isLimited, values: "7 9"},
		},
		"broadcasts": {{want: takesEffect, values: "0 5"}},
		"bytes": {
			{want: takesEffect, values: "0 100"},
			{want: isUnused, values: "10 100", others: "broadcasts=0"},
		},
		"every": {
			{want: takesEffect, values: "100ms 200ms"},
			{want: isUnused, values: "100ms 200ms", others: "broadcasts=1"},
		},
		"operations": {
			{want: takesEffect, values: "0 5", keys: chat},
			{want: isPartial, values: "10 20", keys: "groups: [{name: a, role: owner}, {name: b, count: 0}], " +
				"work: [{kind: chat, groups: a, operations: 5}, {kind: chat, groups: b, operations: 5}]"},
		},
		"tasks": {
			{want: takesEffect, values: "1 2", keys: someTasks},
			{want: isUnused, values: "1 2", keys: optional, others: "kernel=2"},
		},
		"size": {
			{want: takesEffect, values: "16 64", keys: someTasks},
			{want: isUnused, values: "16 64", keys: optional, others: "kernel=2"},
		},
		"shape": {
			{want: takesEffect, values: "2x3x4 4x3x2", keys: "groups: [{name: a, role: owner, device: laptop}], duration: 14s, " +
				"work: {kind: tasks, requesters: a, workers: a, tasks: 2}"},
			{want: isUnused, values: "2x3x4 4x3x2", keys: "groups: [{name: a, role: owner, device: laptop}], duration: 14s, " +
				"work: [{kind: chat, groups: a, operations: 5}, {kind: tasks, requesters: a, workers: a, tasks: 2, optional: true}]", others: "kernel=2"},
		},
		"trace": {{want: takesEffect, values: "generated trace.json", keys: trace}},
		"limit": {{want: takesEffect, values: "200 250", keys: trace}},
		"near":  {{want: takesEffect, values: "0s 200ms", keys: trace}},
		"far":   {{want: takesEffect, values: "0s 30ms", keys: trace}},
	}
}

// TestEverySettingHasACase takes the keys from the built-in scenarios, and from one with each kind of workload.
func TestEverySettingHasACase(t *testing.T) {
	keys := map[string]bool{}
	for key := range everySetKey() {
		keys[key] = true
	}
	for _, e := range reference.All().Of(reference.Workload) {
		s, _ := readText(keyFile(e, ""))
		s.Work = s.Work[len(s.Work)-1:]
		for _, k := range Keys(s) {
			keys[k.Name] = true
		}
	}
	cases, rules := settingCases(), settingRules()
	for key := range keys {
		if !slices.ContainsFunc(cases[key], func(c settingCase) bool { return c.want == takesEffect }) {
			t.Errorf("settingCases must show that --set %s takes effect, and that it warns where something overrides it", key)
		}
	}
	for key := range rules {
		if !keys[key] || !slices.ContainsFunc(cases[key], func(c settingCase) bool { return c.want != takesEffect }) {
			t.Errorf("the rule for --set %s needs such a key, and a case in which it warns", key)
		}
	}
}

// forEachSettingCase runs a subtest for each case, in a folder with the file trace.json.
func forEachSettingCase(t *testing.T, test func(t *testing.T, key string, c settingCase)) {
	t.Chdir(t.TempDir())
	err := os.WriteFile("trace.json", []byte(`{"txns": [{"patches": [[0, 0, "ab"]]}], "endContent": "ab"}`), 0o644)
	if err != nil {
		t.Fatal(err)
	}
	cases := settingCases()
	for _, key := range slices.Sorted(maps.Keys(cases)) {
		for _, c := range cases[key] {
			t.Run(key+"/"+c.want, func(t *testing.T) { test(t, key, c) })
		}
	}
}

func TestIgnoredSettings(t *testing.T) {
	forEachSettingCase(t, func(t *testing.T, key string, c settingCase) {
		want := strings.Replace(c.want, isLimited, isPartial, 1)
		for value := range strings.FieldsSeq(c.values) {
			ignored := IgnoredSettings(c.scenario(t), c.settings(key, value))
			if got := kindOfWarning(ignored, key); got != want {
				t.Errorf("%s=%s: want %s, got %s: %v", key, value, want, got, ignored)
			}
		}
	})
}

func kindOfWarning(ignored []IgnoredSetting, key string) string {
	i := slices.IndexFunc(ignored, func(x IgnoredSetting) bool { return x.Key == key })
	switch {
	case i < 0:
		return takesEffect
	case ignored[i].Partly:
		return isPartial
	case ignored[i].Overridden:
		return isOverruled
	}
	return isUnused
}

// TestEverySettingTakesEffectOrWarns checks against real runs what TestIgnoredSettings wants to be said.
func TestEverySettingTakesEffectOrWarns(t *testing.T) {
	slow.Skip(t)
	forEachSettingCase(t, func(t *testing.T, key string, c settingCase) {
		observe := c.observe
		if observe == nil {
			observe = digestAndOutcome
		}
		first, second, _ := strings.Cut(c.values, " ")
		a := observe(t, c.scenario(t), c.settings(key, first))
		b := observe(t, c.scenario(t), c.settings(key, second))
		if wantEffect := c.want == takesEffect || c.want == isPartial; wantEffect != (a != b) {
			t.Errorf("want an effect: %v; %s gives %s, and %s gives %s", wantEffect, first, a, second, b)
		}
	})
}

func runWithSettings(t *testing.T, s Scenario, set Settings) *Outcome {
	o, err := Run(s, set)
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func digestAndOutcome(t *testing.T, s Scenario, set Settings) string {
	r := runWithSettings(t, s, set).Record
	return fmt.Sprint(r.Digest, " ", r.Outcome)
}

// eventCount serves where the size of a view changes the digest, but none of a node's links.
func eventCount(t *testing.T, s Scenario, set Settings) string {
	return fmt.Sprint(runWithSettings(t, s, set).Record.Events)
}

// checkedCounts returns how much each checker has checked.
func checkedCounts(t *testing.T, s Scenario, set Settings) string {
	var counts []int
	for _, v := range runWithSettings(t, s, set).Record.Verdicts {
		counts = append(counts, v.Checked)
	}
	return fmt.Sprint(counts)
}

// warningRules returns the conformance rules whose violations would be warnings.
func warningRules(t *testing.T, s Scenario, set Settings) string {
	var ids []string
	for _, v := range runWithSettings(t, s, set).Record.Verdicts {
		for _, p := range v.Properties {
			if p.OnlyWarns {
				ids = append(ids, p.ID)
			}
		}
	}
	return fmt.Sprint(ids)
}

// sharedOperations returns the number of operations in the shared store after a run.
func sharedOperations(t *testing.T, s Scenario, set Settings) string {
	b, err := prepare(s, set, nil, nil)
	if err == nil {
		_, _, err = b.execute()
	}
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint(len(b.store.Operations()))
}
