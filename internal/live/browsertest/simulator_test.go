package browsertest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The workload that tabs and the simulator are compared on.
const (
	comparedTabs     = 5
	comparedMessages = 999 // with their channel, 1,000 operations
	messageInterval  = 100 * time.Millisecond
	settleTime       = 2 * time.Second // after the last request, in which bytes still count
	byteTolerance    = 0.25
	firstRequest     = 30 * time.Second // in a simulation
)

// BenchmarkFiveTabs has five tabs and a beacon converge on 1,000 operations. It then gives the simulator the same requests at
// the same times, over links with the measured latency, and prints both results. It fails if the bytes differ by more than
// byteTolerance. Latencies depend on the machine, which all browsers share.
func BenchmarkFiveTabs(b *testing.B) {
	for b.Loop() {
		folder, stdout := run(b, "five-tabs.mjs", fmt.Sprint(comparedTabs), fmt.Sprint(comparedMessages),
			fmt.Sprint(messageInterval.Milliseconds()), fmt.Sprint(settleTime.Milliseconds()))
		var measured struct {
			RoundTrips                   []float64 // seconds
			ChannelBytes, TransportBytes float64
		}
		if err := json.Unmarshal(stdout, &measured); err != nil {
			b.Fatalf("%v in %s", err, stdout)
		}
		slices.Sort(measured.RoundTrips)
		latency := time.Duration(measured.RoundTrips[len(measured.RoundTrips)/2] / 2 * float64(time.Second)).Round(time.Microsecond)
		recorded := meterRecordings(b, folder)
		simulated := simulate(b, recorded, latency)
		fmt.Printf("one-way latency %v; DTLS and SCTP add %.0f %% to what the tabs sent\n", latency,
			100*(measured.TransportBytes/measured.ChannelBytes-1))
		compare(b, recorded, simulated)
		mustVerify(b, folder)
	}
}

// meterRecordings replays the tabs and the beacon. A tab's number in the meter is that in its file's name.
func meterRecordings(t testing.TB, folder string) *meter {
	tabs, _ := filepath.Glob(filepath.Join(folder, "tab*"+recording.Extension))
	beacons, _ := filepath.Glob(filepath.Join(folder, "beacon*"+recording.Extension))
	if len(tabs) != comparedTabs || len(beacons) != 1 {
		t.Fatalf("the recordings are %q and %q", tabs, beacons)
	}
	m := new(meter)
	for host, path := range append(tabs, beacons...) {
		f, err := os.Open(path)
		if err != nil {
			t.Fatal(err)
		}
		result, err := recording.Replay(f, recording.Options{Each: func(e *recording.Entry, effects []step.Effect) error {
			m.input(host, e.Now, e.In)
			for _, effect := range effects {
				m.effect(host, e.Now, effect)
			}
			return nil
		}})
		if f.Close(); err != nil || result.Differs != nil {
			t.Fatalf("%s does not replay: %v", path, err)
		}
	}
	return m
}

// liveScenario returns a space as lgos-sim live has it: tabs whose invitation names only the beacon, the beacon, and a
// signaling service. All else is the simulator's default.
func liveScenario(t testing.TB, latency, duration time.Duration) scenarios.Scenario {
	return liveScenarioWith(t, fmt.Sprint("latency: ", latency), "", duration)
}

// liveScenarioWith is liveScenario with the keys of the network and further keys of the last tab, in YAML.
func liveScenarioWith(t testing.TB, network, lastTab string, duration time.Duration) scenarios.Scenario {
	var text strings.Builder
	fmt.Fprintf(&text, "name: live\nduration: %v\nspaces: [live]\nnetwork: {%s}\nnode: {contacts: beacon}\n", duration, network)
	text.WriteString("placements: [{space: live, kind: personal, on: [beacon]}]\ngroups:\n  - {name: tab0, count: 1, role: owner}\n")
	for i := 1; i < comparedTabs-1; i++ {
		fmt.Fprintf(&text, "  - {name: tab%d, count: 1, role: member}\n", i)
	}
	fmt.Fprintf(&text, "  - {name: tab%d, count: 1, role: member, %s}\n", comparedTabs-1, lastTab)
	text.WriteString("  - {name: beacon, count: 1, beacon: true}\n  - {name: service, count: 1, signaling: true}\nsteps:\n")
	text.WriteString("  - {at: 10s, by: tab0, do: create_channel, with: {name: general}, as: general}\n")
	s, err := scenarios.Parse("live.yaml", []byte(text.String()))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// simulate repeats the requests that a meter has seen, once the simulated tabs have found each other.
func simulate(t testing.TB, recorded *meter, latency time.Duration) *meter {
	first, last := recorded.span()
	return repeatRequests(t, liveScenario(t, latency, firstRequest+last-first+2*settleTime), recorded, 1)
}

// repeatRequests runs a scenario with the requests that a meter has seen, from firstRequest on.
func repeatRequests(t testing.TB, s scenarios.Scenario, recorded *meter, seed uint64) *meter {
	first, _ := recorded.span()
	s.Steps = slices.Clone(s.Steps)
	for _, m := range recorded.messages {
		with := map[string]any{"channel": "$general", "text": m.text}
		s.Steps = append(s.Steps, scenarios.Step{At: firstRequest + m.at - first, By: fmt.Sprint("tab", m.host), Do: "send_message", With: with})
	}
	slices.SortStableFunc(s.Steps, func(a, b scenarios.Step) int { return cmp.Compare(a.At, b.At) })
	simulated := observer{new(meter), map[sim.HostID]bool{}}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: seed, Observe: simulated, Seat: simulated.seat})
	if err != nil {
		t.Fatal(err)
	}
	if grade := o.Record.Grade(); grade.Outcome != results.Pass {
		t.Errorf("the simulation did not pass: %+v", grade)
	}
	return simulated.meter
}

func compare(b *testing.B, recorded, simulated *meter) {
	row := func(name string, real, model any) { fmt.Printf("%-24s %12v %12v\n", name, real, model) }
	row("", "Chromium", "simulator")
	for _, d := range []struct {
		name  string
		kind  step.NoteKind
		own   bool
		count int
	}{{"delivery", step.NoteApplied, false, comparedMessages * comparedTabs}, {"durable", step.NoteDurable, true, comparedMessages}} {
		real, model := recorded.delays(d.kind, d.own), simulated.delays(d.kind, d.own)
		if len(real) != d.count || len(model) != d.count {
			b.Fatalf("%s: %d recorded and %d simulated, want %d", d.name, len(real), len(model), d.count)
		}
		for _, percent := range []int{50, 90, 99} {
			i, unit := d.count*percent/100, 100*time.Microsecond
			row(fmt.Sprintf("%s, p%d", d.name, percent), real[i].Round(unit), model[i].Round(unit))
		}
	}
	real, realTotal := recorded.bytes(settleTime)
	model, modelTotal := simulated.bytes(settleTime)
	classes := maps.Clone(real)
	maps.Copy(classes, model)
	for _, class := range slices.Sorted(maps.Keys(classes)) {
		row("bytes, "+class, real[class], model[class])
	}
	row("bytes", realTotal, modelTotal)
	ratio := float64(realTotal) / float64(modelTotal)
	if b.ReportMetric(ratio, "real/simulated-bytes"); math.Abs(ratio-1) > byteTolerance {
		b.Errorf("the real nodes sent %.2f times the simulator's bytes, want 1 ± %v", ratio, byteTolerance)
	}
}
