package scenarios

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// keyFile is a small valid scenario with a place for the keys of one entry of the reference. Merge keys let a test override any.
func keyFile(e reference.Entry, keys string) string {
	const groups = "{name: own, count: 1, role: owner, device: laptop}, {name: adm, count: 2, role: admin}, {name: mem, count: 3, role: member, device: laptop}, {name: srv, count: 3, beacon: true}"
	const chat = "{kind: chat, operations: 3}"
	const signaling = "groups: [" + groups + ", {name: sig, count: 1, signaling: true}"
	places := map[string]string{
		"workload": "work: [" + chat + ", @]", "fault": "faults: [@]", "strategy": "groups: [" + groups + ", {name: bad, count: 2, role: member, liar: @}]",
		"key scenario": "", "key groups": "groups: [" + groups + ", @]", "key groups.relay": signaling + ", {name: turn, count: 1, relay: @}]",
		"key network": signaling + "], network: @", "key trigger": "faults: [{kind: offline, trigger: @}]", "key restart": "faults: [{kind: tab-crash, restart: @}]",
		"key phases":        "work: [{kind: focus, subjects: map, operations: 3, phases: [@]}]",
		"fault bad-hosting": "faults: [@], rollout: {publish: {at: 2s, release: 6}}",
		"strategy poisoner": "groups: [" + groups + ", {name: bad, count: 1, liar: @}], rollout: {publish: {at: 2s, release: 6}}",
	}
	required := map[string]string{
		"groups": "name: more", "waive": "checker: compute", "gaps": "at: 1s, length: 1s", "steps": "by: own, do: create_channel, with: {name: c}",
		"assert": "query: Note | count, equals: 0", "placements": "space: project, on: srv", "charters": "space: project",
		"rollout": "publish: {at: 2s, release: 6}", "rollout.publish": "release: 6", "rates": "site: EU, up: 2M, down: 2M", "trigger": "after: send",
		"restart": "least: 1s", "passes": "to: mem", "move": "to: srv, at: 3s", "history": "type: set", "membership": "leavers: mem",
		"trace": "file: generated, limit: 200", "agents": "groups: mem", "upgrade": "groups: own, at: 3s", "focus": "subjects: map",
		"phases": "groups: mem, begin: 3s, end: 4s, moves: 1", "broadcasts": "operations: 3", "turnover": "groups: own", "fragmenter": "of: mem",
		"sybil": "of: mem", "eclipser": "of: mem", "censor": "of: mem",
	}[e.Name]
	if e.Topic != reference.Key {
		required = strings.TrimSuffix("kind: "+e.Name+", "+required, ", ")
	}
	place, found := places[e.Topic+" "+e.Name]
	outer, inner, isNested := strings.Cut(e.Name, ".")
	switch {
	case e.Name == reference.TopLevel:
		place = keys
	case found:
	case e.Topic != reference.Key:
		place = places[e.Topic]
	case isNested:
		place = outer + ": {" + inner + ": @}"
	default:
		place = e.Name + ": @"
	}
	place = strings.Replace(place, "@", "{<<: {"+required+"}, "+keys+"}", 1)
	return "{<<: {duration: 20s, groups: [" + groups + "], work: " + chat + "}, " + place + "}"
}

// everyEntry returns the entries of the reference whose fields are keys of a scenario.
func everyEntry() reference.Entries {
	all := reference.All()
	return slices.Concat(all.Of(reference.Key), all.Of(reference.Workload), all.Of(reference.Fault), all.Of(reference.Strategy))
}

// readText is Load for a text. The scenario has whatever could be decoded, even with an error.
func readText(text string) (Scenario, error) {
	return spec.Read("s.yaml", []byte(text), Extensions{}, func(Scenario) error { return nil })
}

// everySetKey returns, for each key of --set, the first built-in scenario that has it.
func everySetKey() map[string]Scenario {
	found := map[string]Scenario{}
	for _, s := range slices.Backward(All()) {
		for _, k := range Keys(s) {
			found[k.Name] = s
		}
	}
	return found
}

// countsBytes matches the description of a number that should have a unit.
var countsBytes = regexp.MustCompile(`(?i)^(free )?bytes|in bytes|the bytes|bit/s|padding|percent`)

func TestEveryKeyReadsQuantities(t *testing.T) {
	spellings := map[string][][2]string{
		reference.Size: {{"16 kB", "16000"}, {"1MiB", "1048576"}}, reference.Rate: {{"1 Mbit/s", "1000000"}, {"2kB/s", "16000"}},
		reference.Time: {{"1 week", "168h"}}, reference.Number: {{"12%", "0.12"}}, reference.Percent: {{"10 %", "10"}},
		reference.NumberOrTime: {{"10%", "0.1"}, {"10 ms", "0.01s"}},
	}
	for _, e := range everyEntry() {
		without, _ := readText(keyFile(e, ""))
		for _, f := range e.Fields {
			isPlain := f.Type == reference.Integer || f.Type == reference.Number
			if isPlain && countsBytes.MatchString(f.About) {
				t.Errorf("%s.%s needs the tag unit", e.Name, f.Key)
			}
			for _, c := range spellings[f.Type] {
				got, err := readText(keyFile(e, f.Key+": "+c[0]))
				want, wantErr := readText(keyFile(e, f.Key+": "+c[1]))
				if !sameScenario(got, want) || fmt.Sprint(err) != fmt.Sprint(wantErr) || sameScenario(got, without) {
					t.Errorf("%s.%s: %s is not read as %s: %v", e.Name, f.Key, c[0], c[1], err)
				}
			}
		}
	}
}

func sameScenario(a, b Scenario) bool {
	return reflect.DeepEqual(spec.WithoutSource(a), spec.WithoutSource(b))
}

// TestEverySetKeyReadsQuantities checks that a key which takes the plain form of a quantity takes its other spellings.
func TestEverySetKeyReadsQuantities(t *testing.T) {
	for key, s := range everySetKey() {
		if _, err := spec.Apply(s, map[string]string{key: "any text"}); err == nil {
			continue
		}
		spellings := map[string]string{"168h": "1 week", "0.1": "10 %", "3": "3.0", "1000": "1e3", "1M": "1 M", "off": "false"}
		if slices.ContainsFunc(Keys(s), func(k spec.KeyDoc) bool { return k.Name == key && countsBytes.MatchString(k.Doc) }) {
			spellings["16000"] = "16 kB"
		}
		for plain, other := range spellings {
			want, refused := spec.Apply(s, map[string]string{key: plain})
			got, err := spec.Apply(s, map[string]string{key: other})
			if refused == nil && (err != nil || !sameScenario(got, want)) {
				t.Errorf("--set %s: %s is not read as %s: %v", key, other, plain, err)
			}
		}
	}
}

func TestStepsReadQuantities(t *testing.T) {
	run := func(with string) string {
		return digestOfText(t, threeOwners+"steps: {by: 1, do: set_terms, with: "+with+"}")
	}
	if run("{share: 29%, battery: 0.5}") != run("{share: 29, battery: 50}") {
		t.Error("shares are not read as percent")
	}
}

func TestNetworkThatDeliversNothing(t *testing.T) {
	const peers = "\ngroups:\n- {name: a, count: 3, role: owner}\n- {name: s, count: 1, signaling: true}"
	for network, dead := range map[string]bool{
		"{loss: 1}": true, "{loss: 1%}": false, "{latency: 20s}": true, "{latency: 2s}": false,
		"{nat: {symmetric: 1}}" + peers: true, "{nat: {symmetric: 0.5}}" + peers: false,
		"{nat: {udp_blocked: 1}}" + peers + "\n- {name: r, count: 1, relay: {}}": false,
		"{nat: {udp_blocked: 1}}" + peers + "\n- {name: r, count: 0, relay: {}}": true,
	} {
		s, err := readText("work: chat\nnetwork: " + network)
		if err != nil || strings.Contains(fmt.Sprint(Warnings(s)), "can deliver nothing") != dead {
			t.Errorf("%s: got %v, %v", network, Warnings(s), err)
		}
	}
}

func TestJitterAsATime(t *testing.T) {
	run := func(jitter string) string {
		return digestOfText(t, threeOwners+"work: {kind: chat, operations: 5}\nnetwork: {latency: 40ms, jitter: "+jitter+"}")
	}
	if run("10ms") != run("25%") {
		t.Error("10ms is not a quarter of 40ms")
	}
}

func digestOfText(t *testing.T, text string) string {
	t.Helper()
	o, err := Run(parsed(t, text), Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	return o.Record.Digest
}
