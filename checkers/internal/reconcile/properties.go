package reconcile

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the reconciliation checker verifies (VM-6, VM-7; I11).
type properties struct {
	completeSupply, minimalSupply, spaceIsolation, pullsAnswered *report.Property
	sketchSize, fingerprintCount, cellRequests, rangeQueries     *report.Property
	supplyRate, pullRate                                         *report.Property
	pullStarted, solicitedReplies, singlePull, servesHonestPulls *report.Property
	noRepeatedWants, headsRoundRobin                             *report.Property
}

func declareProperties(t *report.Table) properties {
	return properties{
		completeSupply: t.Safety("complete-supply",
			"A supplier reports a pull as done only after it has sent every requested operation that the puller lacked."),
		minimalSupply: t.Safety("minimal-supply",
			"A pull supplies only requested operations that the puller lacked, each once."),
		spaceIsolation: t.Safety("space-isolation",
			"A node reconciles a space with no honest peer that does not replicate it."),
		sketchSize: t.Safety("sketch-size",
			"A puller sends a bounded number of sketch cells and frames in one pull, whatever the supplier requests."),
		fingerprintCount: t.Safety("fingerprint-count",
			"The range fingerprints that a puller sends in one pull are bounded by its number of operations."),
		cellRequests: t.Safety("cell-requests",
			"A supplier requests no more sketch cells than the limit allows and the size of the difference justifies."),
		rangeQueries: t.Safety("range-queries",
			"The ranges that a supplier queries in one pull are bounded by its number of operations."),
		supplyRate: t.Safety("supply-rate",
			"One peer's pulls draw at most one copy of a node's operations per catch-up timeout."),
		pullRate: t.Safety("pull-rate",
			"A node serves a limited number of one peer's pulls per catch-up timeout."),
		pullsAnswered: t.Liveness("pulls-answered",
			"A supplier answers an honest peer's pull in time on a link that no fault disturbs."),
		pullStarted: t.Conformance("pull-started",
			"A puller sends frames only for the last pull that it started on the connection."),
		solicitedReplies: t.Conformance("solicited-replies",
			"A supplier replies only to a pull that is open."),
		singlePull: t.Conformance("one-pull-at-a-time",
			"A node waits for its first pull from a peer, or for the timeout, before it starts another pull in that space."),
		servesHonestPulls: t.Conformance("serves-honest-pulls",
			"A supplier refuses an honest peer's pull only above its rate limit for one catch-up timeout."),
		noRepeatedWants: t.Conformance("no-repeated-wants",
			"A node does not request a missing causal parent twice in a row on the same connection."),
		headsRoundRobin: t.Conformance("heads-round-robin",
			"Once faults have ended, a node sends its heads to each neighbour in turn."),
	}
}

// Reasons for which several checks skip a case.
const (
	skipCutShort    = "run cut short"
	skipNotDue      = "not yet due"
	skipUnknownDiff = "difference unknown"
)
