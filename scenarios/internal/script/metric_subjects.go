package script

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
)

// A bound needs a subject. A record has 0 for the wrong results of a run without tasks, and 100 % for the durable share of one
// without writes, but neither says anything about the node. So a metric has a value only if the run did what it is about.
//
// The table says what that is. A built-in metric that the table lacks counts its own subject, so no bound passes on its 0. That
// default is the safe one: a new metric cannot give a false pass, and needs an entry only if its 0 is a result.

// subject is something that a run may do, with the metrics that are about it. All are patterns of SOURCE/NAME.
type subject struct {
	absence  string   // says that the run never did it
	evidence []string // the run did it if one of these is not 0; without any, every run that has the metric did
	counts   []string // any value but 0 is evidence too
	ratios   []string // they have no meaning without the subject, whatever their value
}

// of puts a source before names.
func of(source string, names ...string) (metrics []string) {
	for _, name := range names {
		metrics = append(metrics, source+"/"+name)
	}
	return metrics
}

func subjects() []subject {
	return slices.Concat(
		[]subject{theRunItself(), writes()},
		subjectsOfRequests(), subjectsOfTasks(), subjectsOfHosts(),
	)
}

// theRunItself has the metrics that are about any run, and those that a record has only if their subject occurred.
func theRunItself() subject {
	return subject{counts: slices.Concat(
		of(participantsSource, "*"),
		of(trafficSource, "*"),
		of(runSource, "boots", "tab crashes", "power losses", "requests", "deliveries", "bytes stored"),
		of("availability", "space *", "greatest share of the graph at one host"),
		of("bounds", "most connections of a host", "most unconfirmed on a connection", "most timers of a host", "most dials to one peer",
			"most in overlay.*", "most in rights.*", "paged boots", "most operations in a step of a boot", "longest *"),
		of("conservation", "reliability*", "payload messages", "control messages", "relative message redundancy", "last delivery hop",
			"copies per node and operation"),
		of("convergence", "voice *", "audio *", "caption delay"),
		of("delivery", "connections closed by an honest end of two", "end of the last fault"),
		of("durability", "replacements beside another of the same placement", "beacons replaced that had not failed"),
		of("migration", "disks refused"),
		of("overlay", "*"),
		of("policy", "passes lapsed", "writes by passes", "* void by a quota", "operations that void revokes spared", "people out under *"),
		of("reconciliation", "bytes of reconciliation", "heal to first crossing", "first crossing to convergence",
			"reconciliation per missing operation"),
		of("rollout", "upgrades", "artefacts staged", "manifests refused", "links refused as outdated"),
	)}
}

func writes() subject {
	return subject{
		absence:  "nothing was written",
		evidence: []string{"delivery/operations", "durability/requests that write", "convergence/operations taken in after their causes", "policy/refusals"},
		counts: slices.Concat(
			of("agreement", "operations refused"),
			of("bounds", "most waiting operations of a peer", "fragments sent", "oversized messages of old protocols", "most in broadcast.*",
				"most in journal.*", "most in reconcile.*", "most in replica.*"),
			of("conservation", "operations overtaken by more urgent ones"),
			of("convergence", "own operations unaware of an earlier one"),
			of("delivery", "deliveries*", "operations away with their author", "answers to catch-ups and wishes", "catch-ups that went on",
				"operations in answers", "summaries after one without an answer", "chains in summaries", "operations asked for",
				"heads that told of something new", "* that were missed", "* sent again", "answers with *"),
			of("durability", "operations durable*", "receipts wished for", "operations written again", "packs written to disks"),
			of("evidence", "chains forked", "* behind forks"),
			of("finality", "checkpoints"),
			of("no-framing", "*"),
			of("policy", "refusals", "operations refused, each copy once"),
			of("reconciliation", "exact pulls by *", "operations supplied", "cells of sketches", "differences found by them"),
		),
	}
}

func subjectsOfRequests() []subject {
	list := []subject{
		{
			absence: "no client made a request", evidence: of(runSource, "requests"),
			counts: []string{"run/requests to a host that was down", "durability/requests unissued", "policy/requests denied", "rollout/requests denied as outdated"},
		},
		{absence: "no request was denied", evidence: of("policy", "requests denied"), counts: of("policy", "denials of which too little is known")},
		{
			absence: "no client's write was accepted", evidence: of("durability", "requests that write"),
			counts: of("durability", "requests that became durable"), ratios: of("durability", "durable share"),
		},
		{absence: "no receipt was requested", evidence: of("durability", "receipts wished for"), counts: of("durability", "receipts given to them")},
		{absence: "nothing was written under a scoped grant", evidence: of("policy", "writes by passes"), counts: of("policy", "writes by passes, void")},
		{
			absence: "no request went to beacons", evidence: []string{"availability/attempts *", "linearizability/quorum reads"},
			counts: []string{"availability/attempts cut off from a quorum", "bounds/most in quorum.*"},
		},
		{
			absence: "no quorum read was made", evidence: of("linearizability", "quorum reads"),
			counts: of("linearizability", "reads after a beacon died mid-write"),
			ratios: of("linearizability", "operations that overlap another on their element"),
		},
		{
			absence: "no priority subgraph was read", evidence: of("availability", "priority subgraphs up to date"),
			counts: of("availability", "priority subgraphs stale, with all that was in reach"),
		},
		{absence: "no space was imported", evidence: of(runSource, "files of a space read back"), counts: of(runSource, "operations that a file brought back")},
		{
			absence: "no editing trace was replayed", evidence: of(runSource, "transactions"),
			counts: of(runSource, "transactions denied", "writers done", "merges truly concurrent"),
		},
	}
	for _, when := range []string{"beside faults", "under a fault", "soon after a fault"} {
		list = append(list, subject{
			absence: "no write was made " + when, evidence: of("durability", "requests "+when), counts: of("durability", "durable in time "+when),
		})
	}
	return list
}

func subjectsOfTasks() []subject {
	return []subject{
		{
			absence: "no honest client submitted a task", evidence: of("compute", "tasks of honest requesters"),
			counts: of("compute", "tasks settled", "wrong acceptances", "wrong results accepted", "wrong results standing"),
		},
		{
			absence: "no task was submitted", evidence: []string{"compute/tasks of honest requesters", "compute/tasks taken", "participants/operations: compute.*task"},
			counts: of("compute", "tasks taken*", "results by honest workers"),
		},
		{
			absence: "no public task was submitted", evidence: []string{"compute/public tasks", "participants/operations: compute.*task"},
			counts: of("compute", "public tasks settled", "tasks judged without an answer", "acceptances of liars"),
		},
		{
			absence: "no private task was submitted", evidence: of("compute", "private tasks"),
			counts: of("compute", "private tasks *", "wrong results returned", "wrong results upheld", "workers convicted", "tasks revisited", "rounding *"),
		},
		{absence: "no private task settled", evidence: of("compute", "private tasks settled"), ratios: of("compute", "redundancy", "requester share", "bytes per private task")},
		{absence: "no task settled", evidence: of("compute", "tasks settled"), ratios: of("compute", "worker time per task")},
		{absence: "no worker fetched an operand", evidence: of("compute", "operand bytes fetched"), counts: of("compute", "operand *")},
		{absence: "no dispute was bisected", evidence: of("compute", "bisection rounds"), counts: of("compute", "bisection rounds", "referee share")},
		{
			absence: "no task that needs a device settled", evidence: of("compute", "time to compute locally count"),
			counts: of("compute", "tasks faster locally", "tasks without a local device", "tasks between measured devices"),
		},
		{absence: "no agent ran", evidence: of("agents", "*"), counts: of("agents", "*")},
	}
}

func subjectsOfHosts() []subject {
	return []subject{
		{absence: "no host crashed", evidence: of(runSource, "tab crashes", "power losses"), counts: of(runSource, "* lost by crashes")},
		{
			absence: "no disk was full", evidence: of("full-disk", "*"),
			counts: of("durability", "records that gave way on full disks", "writes and receipts withheld by storage budgets"),
		},
		{absence: "no boot read more than one page", evidence: of("bounds", "paged boots"), counts: of("bounds", "crashes between pages")},
		{
			absence: "no disk was migrated", evidence: of("migration", "records migrated", "migration count", "migrations cut by *"),
			counts: of("migration", "migrations cut by *", "rollback*"),
		},
		{absence: "no launcher started a newer release", evidence: of("rollout", "upgrades"), counts: of("rollout", "rollbacks")},
		{
			absence: "no launcher downloaded an artefact", evidence: of("rollout", "artefacts *"),
			counts: of("rollout", "artefacts from peers", "artefacts refused"),
		},
		{
			absence: "no honest host was up in a settled network", evidence: of("eclipse", "hosts on trial"),
			counts: of("eclipse", "hosts eclipsed", "active views captured"), ratios: of("eclipse", "bound"),
		},
		{
			absence: "no connection was set up through signaling", evidence: of("signaling", "connection set-up count"),
			counts: of("signaling", "answers brought by neighbours"),
		},
	}
}

func matchesAny(patterns []string, metric string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool { return matches(pattern, metric) })
}

func (s subject) has(metric string) bool {
	return matchesAny(s.counts, metric) || matchesAny(s.ratios, metric)
}

func (s subject) occurred(all []results.Metric) bool {
	isEvidence := func(m results.Metric) bool { return m.Value != 0 && matchesAny(s.evidence, m.Name) }
	return len(s.evidence) == 0 || slices.ContainsFunc(all, isEvidence)
}

// noSubject is the error for a metric of something that the run never did.
type noSubject struct{ error }

func lacksSubject(absence, metric string) error {
	return noSubject{fmt.Errorf("%s, so %s has no value; add that to the scenario, or remove the bound", absence, metric)}
}

// checkSubject finds out whether the run did what a metric of its record is about. For a metric that counts its own subject, a 0 is
// no error, since it rightly fails a lower bound; it only sets neverOccurred.
func (v *metricValue) checkSubject(all []results.Metric) error {
	source, name, _ := strings.Cut(v.Name, "/")
	table := subjects()
	i := slices.IndexFunc(table, func(s subject) bool { return s.has(v.Name) })
	switch {
	case i < 0: // the effects of a fault are about its windows, and a user's checker decides for itself
		v.neverOccurred = v.Value == 0 && slices.Contains(builtInSources(), source)
	case v.Value != 0 && !matchesAny(table[i].ratios, v.Name):
	case !table[i].occurred(all):
		return lacksSubject(table[i].absence, name)
	}
	return nil
}
