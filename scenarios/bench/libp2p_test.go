package bench

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"testing"
	"time"

	"gonum.org/v1/gonum/stat"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

var libp2pNodes = flag.Int("libp2p-nodes", 100, "number of nodes in the comparisons with go-libp2p-pubsub")

const (
	targetSpeedup   = 20              // of deliveries per CPU-second
	copiesTolerance = 0.15            // of copies per delivery, relative to go-libp2p-pubsub
	replayDrain     = 2 * time.Second // after the workload; enough for a round of gossip

	rateMetric      = "deliveries per CPU-second"
	wholeRateMetric = "the same, counting set-up"
	copiesMetric    = "copies per delivery"
)

// BenchmarkGossipSubBesideLibp2p runs steady-gossip with GossipSub, and has go-libp2p-pubsub repeat it with the same
// links, latencies and messages. Each iteration has a new seed. It fails if a message is lost or the copies per delivery
// disagree; the speed is only reported.
//
// Both sides get one thread and the same GOGC, because idle threads and collections count as CPU time.
func BenchmarkGossipSubBesideLibp2p(b *testing.B) {
	peer := buildLibp2pPeer(b)
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	defer debug.SetGCPercent(debug.SetGCPercent(scenarios.GCPercent))
	var rows [4][]GossipRow
	for seed := uint64(1); b.Loop(); seed++ {
		w, shared := runWholeNodes(b, seed, "store=shared", "bandwidth=off")
		matched := peer.replay(b, w, true)
		_, private := runWholeNodes(b, seed, "store=private", "bandwidth=off")
		defaults := peer.replay(b, w, false)
		for i, r := range []GossipRow{shared, private, matched, defaults} {
			rows[i] = append(rows[i], r)
		}
	}
	shared, private, matched, defaults := summarise(rows[0]), summarise(rows[1]), summarise(rows[2]), summarise(rows[3])
	fmt.Print("\n", GossipTable{Cases: []GossipSummary{shared, private, matched, defaults}}, "\n")

	ratio := func(ours, theirs GossipSummary, metric string) float64 {
		return ours.Figure(metric).Mean / theirs.Figure(metric).Mean
	}
	verdict := map[bool]string{true: "met", false: "MISSED"}
	for _, ours := range []GossipSummary{shared, private} {
		same, usual := ratio(ours, matched, rateMetric), ratio(ours, defaults, rateMetric)
		fmt.Printf("speed, %s: %.1f times libp2p with our parameters, %.1f with its defaults (target %d: %s)\n",
			ours.Set[0], same, usual, targetSpeedup, verdict[min(same, usual) >= targetSpeedup])
	}
	for _, metric := range []string{copiesMetric, "delivery p50", "delivery p99"} {
		fmt.Printf("%s: %+.1f %% against libp2p with our parameters, %+.1f %% with its defaults\n",
			metric, 100*(ratio(shared, matched, metric)-1), 100*(ratio(shared, defaults, metric)-1))
	}
	if r := ratio(shared, matched, copiesMetric); !(math.Abs(r-1) <= copiesTolerance) {
		b.Errorf("%s: ours differ from libp2p's with the same parameters (want within %g %%, got %+.1f %%)", copiesMetric, 100*copiesTolerance, 100*(r-1))
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(ratio(shared, matched, rateMetric), "times-libp2p")
}

// BenchmarkFiniteRatesAgainstLibp2p makes the same comparison at 20 Mbit/s up and 50 down, with one large operation a
// second. QUIC starts with a window of 32 packets and keeps it while idle, so our nodes run with each kind of congestion
// control. It fails only if a message is lost.
func BenchmarkFiniteRatesAgainstLibp2p(b *testing.B) {
	peer := buildLibp2pPeer(b)
	sizes, controls := []string{"16000", "60000"}, []string{"transport=webrtc", "transport=rfc4960", "congestion=keep-window", "congestion=off"}
	rows := make([][]GossipRow, len(sizes)*(len(controls)+1))
	for seed := uint64(1); b.Loop(); seed++ {
		var runs []GossipRow
		for _, size := range sizes {
			var recorded *replayWorkload
			for _, control := range controls {
				w, row := runWholeNodes(b, seed, control, "bytes="+size, "every=1s", "broadcasts=24")
				row.Set = row.Set[:2]
				runs, recorded = append(runs, row), cmp.Or(recorded, w)
			}
			row := peer.replay(b, recorded, true)
			row.Set = append(row.Set, "bytes="+size)
			runs = append(runs, row)
		}
		for i, r := range runs {
			rows[i] = append(rows[i], r)
		}
	}
	var table GossipTable
	for _, runs := range rows {
		table.Cases = append(table.Cases, summarise(runs))
	}
	fmt.Print("\n", table, "\n")
	b.ReportMetric(0, "ns/op")
}

// runWholeNodes measures one run with all checkers, and returns it as a workload too. The network has neither loss nor
// jitter, which would compare SCTP with QUIC instead of the two routers.
func runWholeNodes(b *testing.B, seed uint64, settings ...string) (*replayWorkload, GossipRow) {
	c := GossipCase{Strategy: "gossipsub", Nodes: *libp2pNodes, Set: settings}
	s, set, err := new(GossipOptions).run(c, seed)
	if err != nil {
		b.Fatal(err)
	}
	s.Network.Loss, s.Network.Jitter = 0, 0
	recorder := newWorkloadRecorder(c.Nodes)
	set.Observe, set.Until = recorder, &sim.Key{At: s.Duration + replayDrain}
	runtime.GC()
	began := cpuTime()
	out, err := scenarios.Run(s, set)
	if err != nil {
		b.Fatal(err)
	}
	r := replayResult{SetUpCPU: recorder.ready - began, BroadcastCPU: cpuTime() - recorder.ready}
	if g := out.Record.Grade(); g.Outcome == results.Fail || g.Outcome == results.Invalid {
		b.Fatalf("seed %d: %s: %s: %s", seed, g.Outcome, g.Name, g.Why)
	}
	w := &replayWorkload{
		Seed: seed, Hosts: recorder.hosts, Links: recorder.links(out.World.Net(), set.Until.At), Messages: recorder.messages(),
		Heartbeat: spec.GossipPeriod(s.Node), End: set.Until.At,
	}
	up, down := rates(&s.Network)
	w.Up, w.Down = int(up), int(down)
	for i, sent := range recorder.broadcasts {
		var afterSaving waits // the library has no disk
		afterSaving.add(sent.took, 0, (sent.saved - sent.asked).Seconds())
		r.Delays, r.Bytes = append(r.Delays, afterSaving.all), append(r.Bytes, w.Messages[i].Bytes)
	}
	// This metric includes the copies that receipt requests and anti-entropy send.
	v, _ := out.Record.Verdict("conservation")
	i := slices.IndexFunc(v.Metrics, func(m results.Metric) bool { return m.Name == "copies per node and operation" })
	if i < 0 {
		b.Fatal("the checker conservation reported no copies")
	}
	c.Strategy = "lgos-sim"
	c.Set = slices.DeleteFunc(c.Set, func(pair string) bool { return pair == "bandwidth=off" })
	return w, r.row(b, c, seed, v.Metrics[i].Value)
}

// libp2pPeer is the path of the test binary of sim/bench/gossipsub.
type libp2pPeer string

// buildLibp2pPeer builds the peer, and runs its own tests.
func buildLibp2pPeer(b *testing.B) libp2pPeer {
	binary := filepath.Join(b.TempDir(), "gossipsub.test")
	cmd := exec.CommandContext(b.Context(), "go", "test", "-C", "../../sim/bench", "-tags", "libp2p", "-o", binary, "./gossipsub")
	if out, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("%v: %v\n%s", cmd, err, out)
	}
	return libp2pPeer(binary)
}

// replay measures a workload in a new process, with the parameters of our GossipSub or the library's defaults.
func (p libp2pPeer) replay(b *testing.B, w *replayWorkload, matched bool) GossipRow {
	dir := b.TempDir()
	in, out := filepath.Join(dir, "workload.json"), filepath.Join(dir, "result.json")
	text, err := json.Marshal(w)
	if err != nil {
		b.Fatal(err)
	}
	if err := os.WriteFile(in, text, 0o644); err != nil {
		b.Fatal(err)
	}
	cmd := exec.CommandContext(b.Context(), string(p), "-test.run", "^TestReplay$", "-workload", in, "-result", out, fmt.Sprint("-matched=", matched))
	cmd.Env = append(os.Environ(), "GOMAXPROCS=1", fmt.Sprint("GOGC=", scenarios.GCPercent))
	if log, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("seed %d: %v: %v\n%s", w.Seed, cmd, err, log)
	}
	if text, err = os.ReadFile(out); err != nil {
		b.Fatal(err)
	}
	var r replayResult
	if err := json.Unmarshal(text, &r); err != nil {
		b.Fatal(err)
	}
	c := GossipCase{Strategy: "go-libp2p-pubsub", Nodes: len(w.Hosts), Set: []string{"its defaults"}}
	if matched {
		c.Set = []string{"our parameters"}
	}
	return r.row(b, c, w.Seed, laterMean(r.Copies)/float64(c.Nodes-1))
}

// row returns the metrics of a result, in which every message must have reached every other host once. The rates cover
// all messages, and the other metrics the later half.
func (r replayResult) row(b *testing.B, c GossipCase, seed uint64, copies float64) GossipRow {
	row := GossipRow{GossipCase: c, Seed: seed}
	for i, delays := range r.Delays {
		if len(delays) != c.Nodes-1 {
			b.Fatalf("%s: deliveries of message %d (want %d, got %d)", row.Name(), i, c.Nodes-1, len(delays))
		}
	}
	deliveries := float64(len(r.Delays) * (c.Nodes - 1))
	row.Figures = []results.Metric{
		{Name: rateMetric, Value: deliveries / r.BroadcastCPU.Seconds()},
		{Name: wholeRateMetric, Value: deliveries / (r.SetUpCPU + r.BroadcastCPU).Seconds()},
		{Name: copiesMetric, Value: copies},
		{Name: "signed message", Value: laterMean(r.Bytes), Unit: "B"},
	}
	delays := slices.Concat(r.Delays[len(r.Delays)/2:]...)
	slices.Sort(delays)
	for _, p := range []float64{50, 90, 99} {
		row.Figures = append(row.Figures, results.Metric{Name: fmt.Sprintf("delivery p%g", p), Value: 1000 * stat.Quantile(p/100, stat.Empirical, delays, nil), Unit: "ms"})
	}
	return row
}

// laterMean returns the mean of the later half of the values.
func laterMean(values []int) float64 {
	later, sum := values[len(values)/2:], 0
	for _, v := range later {
		sum += v
	}
	return float64(sum) / float64(len(later))
}
