package scenarios

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// ratedGraph has a site with rates and one without.
const ratedGraph = `graph [
  node [ id 0 label "home" host_bandwidth_up "1 Mbit" host_bandwidth_down "8000 Kbit" ]
  node [ id 1 label "office" ]
  edge [ source 0 target 1 latency "10 ms" ]
]`

func writeGraph(t *testing.T, text string) string {
	file := filepath.Join(t.TempDir(), "net.gml")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return file
}

// twoHosts returns a scenario with the groups a and b, with more keys for each.
func twoHosts(a, b, rest string) string {
	return fmt.Sprintf("duration: 6s\ngroups: [{name: a, count: 1, role: owner, %s}, {name: b, count: 3, role: member, %s}]\nwork: [{kind: chat, operations: 5}]\n%s", a, b, rest)
}

// ratesOfGroups returns the rates of the hosts of the groups a and b in Mbit/s, which must be the same within a group.
func ratesOfGroups(b *builder) string {
	seen := map[string]string{}
	for _, m := range b.layout.hosts {
		up, down := b.config.Net.Rates(m.host)
		text := fmt.Sprintf("%.3g/%.3g", up/1e6, down/1e6)
		if earlier, ok := seen[m.group.Name]; ok && earlier != text {
			return "differing"
		}
		seen[m.group.Name] = text
	}
	return seen["a"] + " " + seen["b"]
}

func TestRates(t *testing.T) {
	graph := writeGraph(t, ratedGraph)
	for _, c := range []struct{ a, b, rest, set, want string }{
		{rest: "network: {kind: lognormal}", want: "0/0 0/0"},
		{rest: "network: {kind: lognormal, bandwidth: true}", want: "20/50 20/50"},
		{rest: "network: {kind: matrix, bandwidth: true, up: 3 Mbit/s}", want: "3/50 3/50"},
		{a: "up: 2M", rest: "network: {latency: 5ms}", want: "2/0 0/0"},
		{a: "up: 2M", rest: "network: {latency: 5ms, congestion: true}", set: "off", want: "0/0 0/0"},
		{a: "up: 2M", rest: "network: {latency: 5ms}", set: "4Mbit:1MB/s", want: "2/8 4/8"},
		{a: "site: SA", b: "site: EU", rest: "network: {bandwidth: true}", want: "5.8/18 20.7/40"},
		{a: "site: SA, up: 1e6", b: "site: EU", rest: "network: {bandwidth: true, down: 9M}\nrates: [{site: sa, up: 2M}, {site: SA, down: 3M}]", want: "1/3 20.7/9"},
		{a: "site: home", b: "site: office", rest: "network: {file: " + graph + "}", want: "0/0 0/0"},
		{a: "site: home", b: "site: office", rest: "network: {bandwidth: true, file: " + graph + "}", want: "1/8 20/50"},
	} {
		set := Settings{Set: map[string]string{}}
		if c.set != "" {
			set.Set["bandwidth"] = c.set
		}
		b, err := prepareText(twoHosts(c.a, c.b, c.rest), set)
		if err != nil {
			t.Errorf("%+v: %v", c, err)
			continue
		}
		if got := ratesOfGroups(b); got != c.want || b.config.Net.Congestion() != netsim.NoCongestion {
			t.Errorf("%+v: got %s, congestion %d", c, got, b.config.Net.Congestion())
		}
	}
}

func TestRateErrors(t *testing.T) {
	badGraph := writeGraph(t, strings.Replace(ratedGraph, "1 Mbit", "fast", 1))
	for rest, want := range map[string]string{
		"network: {up: fast}":                                  `network.up: "fast" is not a rate`,
		"network: {up: 20}":                                    "a number without a unit is in bit/s",
		"rates: [{up: 1M}]":                                    "rates[0]: give either a site or a link",
		"rates: [{site: EU}]":                                  "rates[0]: set up, down or both",
		"rates: [{site: Mars, up: 1M}]":                        "rates[0].site: unknown site",
		"rates: [{link: [a], up: 1M}]":                         "rates[0].link: a link is a pair",
		"rates: [{link: [a, 9], up: 1M}]":                      `rates[0].link[1]: "9" is not a group, a site or a host number in 1..4`,
		"network: {latency: 1ms}\nrates: [{site: EU, up: 1M}]": "this network has no sites",
		"network: {bandwidth: true, file: " + badGraph + "}":   `line 2: the node's bandwidth "fast"`,
	} {
		_, err := prepareText(twoHosts("", "", rest), Settings{})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: want %q, got %v", rest, want, err)
		}
	}
}

// A link's rates apply in their own directions.
func TestLinkRates(t *testing.T) {
	b, err := prepareText(twoHosts("", "", "network: {latency: 1ms}\nrates: [{link: [a, b], up: 8 kbit/s, down: 80 kbit/s}]"), Settings{})
	if err != nil {
		t.Fatal(err)
	}
	hosts := map[string][]netsim.HostID{}
	for _, m := range b.layout.hosts {
		hosts[m.group.Name] = append(hosts[m.group.Name], m.host)
	}
	arrival := func(from, to netsim.HostID) string {
		return b.config.Net.Depart(0, netsim.Packet{From: from, To: to, Size: 1000 - 48}, nil)[0].At.String()
	}
	a, others := hosts["a"][0], hosts["b"]
	got := []string{arrival(a, others[0]), arrival(a, others[1]), arrival(others[0], a), arrival(others[0], others[1])}
	if want := "1.001s 1.001s 101ms 1ms"; strings.Join(got, " ") != want {
		t.Errorf("want %s, got %v", want, got)
	}
}

// A plan keeps its rates and its congestion control. One that records no rates for a lognormal network, as those of v0.1 and
// v0.2, has none.
func TestPlansKeepTheirRates(t *testing.T) {
	s, err := Parse("s.yaml", []byte(twoHosts("up: 1.5 Mbit/s", "", "network: {kind: lognormal, bandwidth: true, congestion: true}\nrates: [{link: [a, b], down: 1M}]")))
	if err != nil {
		t.Fatal(err)
	}
	p, err := NewPlan(s, Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	text, err := p.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	p, err = ReadPlan("plan.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"1.5/50 20/50", "1.5/0 0/0"} {
		b, err := prepare(p.Scenario, p.Settings, &p.Plan, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := ratesOfGroups(b); got != want || b.config.Net.Congestion() != netsim.DCSCTP || len(b.scenario.Rates) != 1 {
			t.Errorf("want %s with dcSCTP, got %s from\n%s", want, got, text)
		}
		p.Scenario.Network.Up, p.Scenario.Network.Down = 0, 0
	}
}

// A new plan has downlinks that keep to their rates. A stored plan that names no model keeps the one with which it was made.
func TestPlansKeepTheirDownlinks(t *testing.T) {
	s, err := Parse("s.yaml", []byte(twoHosts("down: 200 kbit/s", "down: 200 kbit/s", "network: {latency: 10ms, congestion: true}")))
	if err != nil {
		t.Fatal(err)
	}
	p, err := NewPlan(s, Settings{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	text, err := p.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	stored := strings.Replace(string(text), "    downlinks: strict\n", "", 1)
	for plan, wantsQueue := range map[string]bool{string(text): true, stored: false} {
		p, err := ReadPlan("plan.yaml", []byte(plan))
		if err != nil {
			t.Fatal(err)
		}
		b, err := prepare(p.Scenario, p.Settings, &p.Plan, nil)
		if err != nil {
			t.Fatal(err)
		}
		b.config.Net.ArriveSince(time.Minute, time.Minute, 1, 25_000)
		second := b.config.Net.ArriveSince(time.Minute, time.Minute, 1, 25_000) - time.Minute
		if queues := second > time.Second/2; queues != wantsQueue {
			t.Errorf("the second of two messages of 25 kB is %v late in\n%s", second, plan)
		}
	}
}

// A stored plan that names no model of unreliable messages runs as it does with the former one, although --set is applied again.
func TestPlansKeepTheirUnreliableMessages(t *testing.T) {
	s, err := Parse("s.yaml", []byte("{nodes: 3, duration: 4s, node: {kernel: 2}, network: {latency: 50ms}, "+
		"groups: [{name: a, role: owner}], work: {kind: broadcasts, begin: 2s, operations: 3, bytes: 30000}}"))
	if err != nil {
		t.Fatal(err)
	}
	p, err := NewPlan(s, Settings{Seed: 1, Set: map[string]string{"congestion": "on"}})
	if err != nil {
		t.Fatal(err)
	}
	text, err := p.Bytes()
	if err != nil {
		t.Fatal(err)
	}
	digestWith := func(line string) string {
		p, err := ReadPlan("plan.yaml", []byte(strings.Replace(string(text), "    unreliable: shared\n", line, 1)))
		if err != nil {
			t.Fatal(err)
		}
		b, err := prepare(p.Scenario, p.Settings, &p.Plan, nil)
		if err != nil {
			t.Fatal(err)
		}
		w, err := sim.New(b.config)
		if err != nil {
			t.Fatal(err)
		}
		return fmt.Sprintf("%x", w.Run().Digest)
	}
	stored, former, fresh := digestWith(""), digestWith("    unreliable: bypass\n"), digestWith("    unreliable: shared\n")
	if stored != former || stored == fresh {
		t.Errorf("the digest is %s without a model, %s with the former and %s with the new one, for\n%s", stored, former, fresh, text)
	}
}
