package delivery

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the delivery checker verifies (VM-6, VM-7, VM-9, SEC-1, SEC-5, VER-4, REP-3; I2).
type properties struct {
	eventualDelivery, timelyDelivery, requestsAnswered, localReplies *report.Property
	noStragglers, spaceIsolation, readableOperations, catchUpCost    *report.Property
	backlogDrains, boundedRepeats, leafCatchesUp                     *report.Property
	connectionLimit, connectionsPerPeer, handshakeTimeout            *report.Property

	summaryResponse, wantResponse, reliableResponses               *report.Property
	noRedundantOps, gaplessResponses, emptyResponses               *report.Property
	onlyRequestedOps, noEcho, responsesProcessed                   *report.Property
	completeSummaries, soundSummaries                              *report.Property
	requestsAdvertised, wantsOnlyMissing, singleWant, nonEmptyWant *report.Property
	catchUpContinues, singleCatchUp, catchUpFailover               *report.Property
	receiptsRequested, headsRoundRobin, wantsRoundRobin            *report.Property

	linksUsed, redial, acceptsConnections, keepsConnections, reservedDialSlots *report.Property

	excuses excuses
}

func declareProperties(t *report.Table) properties {
	x := declareExcuses(t)
	return properties{
		excuses: x,
		eventualDelivery: t.Liveness("eventual-delivery",
			"At the end, every honest replica has each honest operation whose deadline has passed.",
			x.outsideCore, x.authorOutsideCore, x.onlyAuthor, x.stranded),
		timelyDelivery: t.Liveness("timely-delivery",
			"An honest operation that reaches an honest replica does so by its deadline.", x.outsideCore, x.authorOutsideCore),
		noStragglers: t.Liveness("no-stragglers",
			"A node does not lack for minutes an operation that a reachable current or recent neighbour has, "+
				"whatever faults other hosts have.", x.needsSignaling, x.otherNeighbours),
		leafCatchesUp: t.Liveness("leaf-catches-up",
			"A leaf gets an operation that a reachable contact of its invitation has within a minute for each peer that it may try first, "+
				"even if its bridges lack it.", x.needsSignaling),
		requestsAnswered: t.Liveness("requests-answered",
			"A node that stays up answers every local request."),
		localReplies: t.Liveness("local-replies",
			"The first reply to a local request waits only for the node's own disk and CPU, never for the network."),
		spaceIsolation: t.Safety("space-isolation",
			"A node sends a space's sync frames to no honest peer that does not replicate the space."),
		readableOperations: t.Safety("readable-operations",
			"An honest node can decode every operation that another sends it, whatever their releases.", x.corrupted),
		catchUpCost: t.Safety("catch-up-cost",
			"The old operations that a node is sent again are bounded by what it missed and what it requested."),
		backlogDrains: t.Liveness("backlog-drains",
			"On a link of up to 1 Mbit/s, what a node has missed arrives within twice the time that its bytes need, and what it has "+
				"written is durable within w+2 times, plus 10 s. Reconnecting and other traffic do not count.", x.byzantinePeers, x.lastingFault),
		boundedRepeats: t.Safety("bounded-repeats",
			"A connection never carries more than two copies of one request for a receipt, or of one chunk of a file."),
		connectionLimit: t.Safety("connection-limit",
			"A node of release 1 or 2 has no more connections than its limit."),
		connectionsPerPeer: t.Safety("connections-per-peer",
			"A node of release 1 or 2 accepts only a limited number of connections from one peer."),
		handshakeTimeout: t.Liveness("handshake-timeout",
			"A node of release 1 or 2 closes a connection on which nothing arrives in time.", x.paused),

		summaryResponse: t.Conformance("summary-response",
			"A node answers the first summary of a space on a connection in the step that receives it.", x.noCredit),
		wantResponse: t.Conformance("want-response",
			"A node sends the requested operations that it has in the step that receives the request.", x.noCredit),
		reliableResponses: t.Conformance("reliable-responses",
			"A node answers sync requests on the reliable channel."),
		noRedundantOps: t.Conformance("no-redundant-operations",
			"A response to a summary contains no operation that the summary covers."),
		gaplessResponses: t.Conformance("gapless-responses",
			"A response to a summary continues each chain from the summary's tip without a gap."),
		emptyResponses: t.Conformance("empty-only-if-current",
			"A response to a summary is empty only if the node has nothing beyond the summary."),
		onlyRequestedOps: t.Conformance("only-requested-operations",
			"A response to a want request contains only the requested operations, each once."),
		noEcho: t.Conformance("no-echo",
			"A node does not answer a push by pushing operations back to its sender."),
		responsesProcessed: t.Conformance("responses-processed",
			"A node applies, buffers or refuses each new operation in a response."),
		completeSummaries: t.Conformance("complete-summaries",
			"A summary covers all that the node has of each honest chain."),
		soundSummaries: t.Conformance("sound-summaries",
			"A summary claims no operation of an honest chain that the node lacks."),
		requestsAdvertised: t.Conformance("requests-advertised",
			"A node that lacks an operation in a neighbour's heads requests it in the same step.",
			x.noCredit, x.noHandshake, x.corrupted, x.catchingUp),
		wantsOnlyMissing: t.Conformance("wants-only-missing",
			"A node does not request an operation that it has with all its payloads."),
		singleWant: t.Conformance("one-want-per-step",
			"A node of release 1 or 2 sends at most one want request for a space in a step."),
		nonEmptyWant: t.Conformance("non-empty-wants",
			"A want request names at least one operation."),
		catchUpContinues: t.Conformance("catch-up-continues",
			"A node whose summary was answered with new operations sends that peer the next summary in the same step.", x.noCredit),
		singleCatchUp: t.Conformance("one-catch-up-at-a-time",
			"A node waits for the response to a summary, or for its timeout, before it sends one to another neighbour.", x.catchingUp),
		catchUpFailover: t.Conformance("catch-up-failover",
			"A node avoids a neighbour that left a summary unanswered for two timeouts, if it has another."),
		receiptsRequested: t.Conformance("receipts-requested",
			"An author of release 3 requests a receipt in the step that saves its operation, unless an earlier one lacks its receipts."),
		headsRoundRobin: t.Conformance("heads-round-robin",
			"A node of release 1 or 2 sends its heads to all honest neighbours in turn."),
		wantsRoundRobin: t.Conformance("wants-round-robin",
			"A node of release 1 or 2 requests missing causal parents from all honest neighbours in turn."),

		linksUsed: t.Conformance("links-used",
			"Once faults have ended, a node of release 1 or 2 sends something to each honest neighbour.", x.outsideCore),
		redial: t.Conformance("redial",
			"A node of release 1 or 2 that has lost an outgoing connection and has too few dials again within its back-off.", x.paused),
		acceptsConnections: t.Conformance("accepts-connections",
			"A node of release 1 or 2 refuses no incoming connection while it has room for it."),
		keepsConnections: t.Conformance("keeps-connections",
			"A node of release 1 or 2 does not close an open connection to an honest replica before the handshake timeout.", x.corrupted, x.outsideCore),
		reservedDialSlots: t.Conformance("reserved-dial-slots",
			"A node of release 1 or 2 keeps some of its connection slots for its own dials."),
	}
}

// Reasons for which several properties leave a case unevaluated.
const (
	skipHostDown = "host down"
	skipCutShort = "run cut short"
	skipNoCredit = "no send credit"
)
