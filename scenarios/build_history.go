package scenarios

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func keepsHistory(s sim.Script) bool { return s.Kind == "history" }

// quiescence returns the least length of a plan's quiescent period: the liveness deadline, and the time for probes and final reads.
func (b *builder) quiescence(p *sim.Plan) time.Duration {
	return max(b.scenario.Tail, b.settlingTime(p))
}

// settlingTime returns the part of the quiescent period that the liveness checks need.
func (b *builder) settlingTime(p *sim.Plan) time.Duration {
	length := max(minLiveness, b.truth.Liveness()) + max(b.findOverload(p).end-p.Calm, 0)
	if slices.ContainsFunc(p.Scripts, isProbe) {
		length += b.probeTime()
	}
	if slices.ContainsFunc(p.Scripts, keepsHistory) {
		length += workload.FinalReads
	}
	return length
}

// addHistoryTruth gives the checkers the scenario's promises and the clients' logs.
func (b *builder) addHistoryTruth(p *sim.Plan) {
	b.truth.External = spec.External(&b.scenario)
	b.truth.Promises = spec.PromisesOf(&b.scenario)
	if b.truth.External || slices.ContainsFunc(p.Scripts, keepsHistory) {
		b.truth.ClientLogs = func() []*clientlog.Log { return b.clientLogs }
	}
}

// keepHistory collects the log of a client that keeps one. A plan that ends too early gets no final reads. A tenth of the
// deadline is forgiven, since tools add jitter to a plan without moving its end.
func (b *builder) keepHistory(client sim.Person) {
	plan, finalAt := &b.config.Plan, time.Duration(0)
	if b.truth.ClientLogs != nil && plan.End >= plan.Calm+b.settlingTime(plan)/10*9 {
		finalAt = plan.End - workload.FinalReads
	}
	log := workload.KeepHistory(client, finalAt)
	if log != nil {
		b.clientLogs = append(b.clientLogs, log)
	}
}
