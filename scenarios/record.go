package scenarios

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/internal/measure/requestlog"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// record converts the simulator's result into a run record.
func (b *builder) record(res *sim.Result, m meter) results.Record {
	s := &b.scenario
	r := results.Record{
		Schema: results.SchemaVersion, Scenario: s.Name, About: s.About, Seed: b.settings.Seed, Luck: b.settings.Luck, Nodes: len(b.config.Seats),
		Outcome: results.Outcome(res.Outcome.String()), Why: res.Why, Expect: s.Expect, Broke: res.Broke, Cut: res.Cut, Warnings: res.Ledger.Warnings,
		Digest: hex.EncodeToString(res.Digest[:]), Virtual: results.Seconds(res.End), Events: res.Events,
		Build: Build(), Builds: b.compiledBuilds(), Started: m.started.UTC().Format(time.RFC3339), Cost: m.cost(b.settings.Alone),
	}
	if res.Cut != "" && res.Problem.Code != sim.Hung {
		r.Cut += fmt.Sprintf("; busiest were host %d and packets of class %s", res.BusiestHost, res.BusiestKind)
		if max := b.settings.Limits.MaxEvents; res.Events == max {
			r.Bound = max
		}
	}
	for _, k := range Keys(*s) {
		v, set := b.settings.Set[k.Name]
		if !set {
			v = k.Default
		}
		r.Settings = append(r.Settings, results.Setting{Name: k.Name, Value: v, Default: !set})
	}
	for i, v := range res.Verdicts {
		if i < len(res.Verdicts)-1 || b.settings.Observe == nil {
			r.Verdicts = append(r.Verdicts, b.verdict(v))
		}
	}
	r.Outcome, r.Why, r.Problem = b.outcome(res, r.Verdicts)
	if r.Outcome == results.Unknown && r.Cut != "" {
		r.Why = r.Cut
	}
	if r.Why == "" {
		r.Why = explainOutcome(r.Verdicts)
		if recorded := res.Ledger.Counts[mergesRecorded]; recorded > 0 {
			r.Remark = b.concurrencySummary(res.Ledger)
			r.Why += "; " + r.Remark
		}
	}
	for i := range res.Ledger.Causes {
		c := &res.Ledger.Causes[i]
		f := results.Fault{Kind: c.Kind, Begin: results.Seconds(c.Begin), End: results.Seconds(c.End), Effects: counts(c.Counts)}
		for _, a := range b.config.Plan.Faults[c.Cause-1].Args {
			f.Args = append(f.Args, results.Setting{Name: a.Name, Value: a.Value})
		}
		if !c.Lasting.IsZero() {
			f.Args = append(f.Args, results.Setting{Name: results.LastingArg, Value: c.Lasting.String()})
		}
		trigger := b.config.Plan.Faults[c.Cause-1].Trigger
		if trigger != nil {
			f.Args = append(f.Args, results.Setting{Name: results.TriggerArg, Value: trigger.String()})
		}
		r.Faults = append(r.Faults, f)
	}
	r.Ledger, r.Traffic = ledger(res.Ledger), traffic(res.Ledger)
	r.Cast = b.participantCounts()
	for i, c := range res.Checkpoints {
		r.Checkpoints = append(r.Checkpoints, results.Checkpoint{At: results.Seconds(c.At), Digest: combineDigests(res.Checkpoints[i].Hosts)})
	}
	r.Warnings = append(append(r.Warnings, b.dataWarnings()...), b.knownPanic(res)...)
	r.Warnings = append(r.Warnings, b.coreWarnings()...)
	r.WaivedRules = slices.Clone(b.waivedRules)
	for _, v := range r.Verdicts {
		r.Warnings = append(r.Warnings, v.RuleWarnings()...)
	}
	if b.undeclared != nil && r.Outcome == results.Fail {
		r.Warnings = append(r.Warnings, b.undeclared.String())
	}
	for _, name := range b.data.names {
		r.Data = append(r.Data, results.File{Name: name, SHA256: b.data.hashes[name]})
	}
	r.Metrics = append(r.Metrics, results.Metric{Name: "deliveries", Value: float64(res.Deliveries)})
	comparePublished(s, &r)
	r.Distributions = distributions(b.config.Checkers)
	measures := b.measuredDelays()
	r.Delays, r.Requests = delayCounts(measures), requestlog.Of(measures, b.unissuedRequests())
	return r
}

// outcome returns the run's outcome. It is the simulator's, except that a run that did not exercise what it claims to test
// is invalid, and that a waived checker may be vacuous.
func (b *builder) outcome(res *sim.Result, verdicts []results.Verdict) (o results.Outcome, why string, p results.Problem) {
	if b.undeclared != nil && res.Outcome != sim.Fail {
		return results.Invalid, b.undeclared.String(), results.Problem{Code: undeclaredCode, Subject: b.undeclared.request, Host: int(b.undeclared.client.Host)}
	}
	if kinds := b.inactiveStrategies(res.Ledger); len(kinds) > 0 && res.Cut == "" && res.Outcome < sim.Invalid {
		return results.Invalid, inactiveReason(kinds[0]), results.Problem{Code: "idle-byzantine", Subject: kinds[0]}
	}
	if claim, _ := b.unmetClaim(res.Ledger); claim != "" && res.Cut == "" && (res.Outcome == sim.Pass || res.Outcome == sim.Vacuous) {
		return results.Invalid, unmetReason(claim), results.Problem{Code: "unmet-workload", Subject: claim}
	}
	if res.Cut == "" && (res.Outcome == sim.Pass || res.Outcome == sim.Vacuous) && b.tooSequential(res.Ledger) {
		return results.Invalid, b.concurrencySummary(res.Ledger), results.Problem{Code: "unmet-workload", Subject: "concurrent merges"}
	}
	if res.Outcome != sim.Vacuous {
		p = results.Problem{Code: string(res.Problem.Code), Subject: res.Problem.Subject, Host: int(res.Problem.Host), Event: res.Problem.Event}
		return results.Outcome(res.Outcome.String()), res.Why, p
	}
	worst := results.Pass
	for _, v := range verdicts {
		if v.Outcome != results.Vacuous || v.Waived == "" {
			worst = results.Worse(worst, v.Outcome)
		}
	}
	return worst, res.Why, p
}

// explainOutcome returns the reason of the first of the worst verdicts.
func explainOutcome(verdicts []results.Verdict) string {
	worst := results.Verdict{Outcome: results.Pass, Why: "every checker passed"}
	for _, v := range verdicts {
		if (v.Outcome != results.Vacuous || v.Waived == "") && results.Worse(worst.Outcome, v.Outcome) != worst.Outcome {
			worst = v
			worst.Why = results.Attribute(v.Checker, v.Why)
		}
	}
	return worst.Why
}

// participantCounts counts the hosts, spaces, clients and operations of the run.
func (b *builder) participantCounts() []results.Count {
	liars, kernels := b.layout.byzantineCounts(), map[string]int{}
	clients := map[sim.HostID]bool{}
	var out []results.Count
	add := func(name string, n int) { out = append(out, results.Count{Name: name, N: uint64(n)}) }
	for i := range b.layout.hosts {
		if b.layout.hosts[i].absent {
			kernels["hosts absent"]++
			continue
		}
		if g := b.layout.hosts[i].group; spec.Nodeless(g) {
			kernels[serverProcess(g).Liar]++
		} else if len(g.Command) > 0 {
			kernels["external nodes"]++
		} else if r := b.pathOf(&b.layout.hosts[i])[0]; r.Compiled {
			kernels["build "+r.Name]++
		} else {
			kernels["kernel "+r.Name]++
		}
	}
	for _, s := range b.config.Plan.Scripts {
		clients[s.Host] = true
	}
	total := 0
	for _, l := range slices.Sorted(maps.Keys(liars)) {
		add("liars: "+l, liars[l])
		total += liars[l]
	}
	add("liars", total)
	for _, k := range slices.Sorted(maps.Keys(kernels)) {
		add(k, kernels[k])
	}
	add("spaces", len(b.layout.spaces))
	add("people at work", len(clients))
	for _, c := range b.config.Checkers {
		if w, ok := c.(operationCounter); ok {
			kinds := w.Kinds()
			add("identities that wrote", w.Authors())
			add("operation kinds", len(kinds))
			for _, k := range slices.Sorted(maps.Keys(kinds)) {
				add("operations: "+k, kinds[k])
			}
		}
	}
	return out
}

// operationCounter is a checker that counts operations by kind, and their authors.
type operationCounter interface {
	Kinds() map[string]int
	Authors() int
}

func counts(m map[string]int64) []results.Count {
	var out []results.Count
	for _, k := range slices.Sorted(maps.Keys(m)) {
		out = append(out, results.Count{Name: k, N: uint64(max(0, m[k]))})
	}
	return out
}

func ledger(l *sim.Ledger) []results.Count {
	out := []results.Count{
		{Name: "boots", N: uint64(l.Boots)}, {Name: "tab crashes", N: uint64(l.TabCrashes)}, {Name: "power losses", N: uint64(l.PowerLosses)},
		{Name: "records lost by crashes", N: uint64(l.LostRecords)}, {Name: "bytes lost by crashes", N: uint64(l.LostBytes), Unit: "bytes"},
		{Name: "requests", N: uint64(l.Requests)}, {Name: "requests to a host that was down", N: uint64(l.Unissued)},
	}
	for _, c := range l.Lies {
		out = append(out, results.Count{Name: "lies told: " + c.Kind, N: uint64(c.Told)}, results.Count{Name: "lies delivered: " + c.Kind, N: uint64(c.Delivered)})
	}
	return append(out, counts(withAllTasksAnswered(l.Counts))...)
}

// withAllTasksAnswered makes the plain name cover both kinds of task. The ledger keeps them apart, since each is a workload's claim.
func withAllTasksAnswered(counts map[string]int64) map[string]int64 {
	private := counts["private tasks done"]
	if private == 0 {
		return counts
	}
	counts = maps.Clone(counts)
	counts["tasks answered"] += private
	return counts
}

func traffic(l *sim.Ledger) []results.Traffic {
	var out []results.Traffic
	for _, c := range l.Classes {
		t := results.Traffic{Kind: c.Name, Messages: uint64(c.Sent.Packets), Bytes: uint64(c.Sent.Bytes), Delivered: uint64(c.Delivered.Bytes)}
		for _, x := range c.Lost {
			t.Lost += uint64(x.Bytes)
		}
		if t.Messages > 0 {
			out = append(out, t)
		}
	}
	return out
}

// distributionSource is a checker that keeps whole distributions.
type distributionSource interface {
	Distributions() []Measured
}

// Measured holds the values of one distribution. Total is the number of values that there should have been.
type Measured = struct {
	Name, Unit string
	Values     []float64
	Total      int
}

func distributions(all []sim.Checker) []results.Distribution {
	var out []results.Distribution
	for _, c := range all {
		if m, ok := c.(distributionSource); ok {
			for _, d := range m.Distributions() {
				out = append(out, results.Summarize(d.Name, d.Unit, d.Values, d.Total))
			}
		}
	}
	return out
}

// combineDigests hashes the hosts' 64-bit checkpoint digests into one.
func combineDigests(hosts []uint64) string {
	var h hash.Hash = sha256.New()
	var b [8]byte
	for _, x := range hosts {
		binary.BigEndian.PutUint64(b[:], x)
		h.Write(b[:])
	}
	return hex.EncodeToString(h.Sum(nil)[:16])
}

// addDevice records the compute device, and warns of whatever the CPU computed in its place.
func addDevice(r *results.Record, asked string, i device.Info, stats runner.Stats) {
	var fallbacks []string
	if i.Excluded != "" {
		why, _, _ := strings.Cut(i.SelfTest, ";")
		fallbacks = append(fallbacks, fmt.Sprintf("the CPU computes %s in place of the GPU (self-test: %s)", i.Excluded, why))
	}
	if stats.FellBack > 0 {
		fallbacks = append(fallbacks, fmt.Sprintf("the CPU computed %d of %d jobs after the device failed on them: %s", stats.FellBack, stats.Computed, stats.Failure))
	}
	r.Device = results.Device{Asked: asked, Name: i.Kind, Adapter: i.Adapter, Driver: i.Driver, Test: i.SelfTest, Note: i.Note, Fallback: strings.Join(fallbacks, "; ")}
	if r.Device.Fallback != "" {
		r.Warnings = append(r.Warnings, r.Device.Fallback)
	}
}
