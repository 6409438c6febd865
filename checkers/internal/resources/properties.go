package resources

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the bounds checker verifies (SEC-2, I16).
type properties struct {
	connections, connectionsPerPeer, handshakeTimeout *report.Property
	sendBuffer, walkRate, timers, causalBuffer        *report.Property
	frameRate, wantRate, rebuildRate, relayRate       *report.Property
	directFrames                                      *report.Property
	receiptsPerPush, damagedRecords                   *report.Property
	commonProtocol, evictionRate                      *report.Property
	messageSize, highestProtocol                      *report.Property
	responseCredit, responseSize, responseRepeats     *report.Property
	pageSize, bootReads, bootStep, bootTime           *report.Property
	declaredLimits                                    *report.Property
	queueLengths, knownQueues, declaredTiming         *report.Property
}

func declareProperties(t *report.Table) properties {
	return properties{
		connections: t.Safety("connections",
			"A node has no more connections than its overlay and its signaling services need."),
		connectionsPerPeer: t.Safety("connections-per-peer",
			"A node accepts only a limited number of connections from one peer."),
		handshakeTimeout: t.Liveness("handshake-timeout",
			"A node closes an incoming connection on which no handshake arrives in time."),
		sendBuffer: t.Safety("send-buffer",
			"A node never has more unsent bytes on a connection than a browser buffers."),
		messageSize: t.Safety("message-size",
			"No message is above 64 KiB. Larger ones on links of protocols 1 to 3 are a known defect, which is counted and fails nothing."),
		walkRate: t.Safety("walk-rate",
			"A node forwards the random walks of one peer only at a limited rate, even if the peer reconnects."),
		frameRate: t.Safety("frame-rate",
			"A node closes a connection on which frames arrive faster than a limited rate."),
		wantRate: t.Safety("want-rate",
			"A node sends the operations that a peer requests by id only at a limited rate."),
		rebuildRate: t.Safety("rebuild-rate",
			"A node forwards rebuilds of the broadcast tree only at a limited rate."),
		relayRate: t.Safety("relay-rate",
			"A node relays session descriptions to a neighbour only at a limited rate."),
		directFrames: t.Safety("direct-frames",
			"A node sends a module's direct frames only on links of protocol 4 that have send credit, and within a size and a rate."),
		receiptsPerPush: t.Safety("receipts-per-push",
			"A node answers one push with only a limited number of receipts."),
		damagedRecords: t.Safety("damaged-records",
			"A node keeps only a limited number of damaged records on its disk."),
		pageSize: t.Safety("page-size",
			"From release 4 on, no input carries more than one page of the disk."),
		bootReads: t.Safety("boot-reads",
			"A paged boot reads every record of the disk exactly once."),
		bootStep: t.Safety("boot-step",
			"A step of a paged boot verifies at most its own page, and admits a limited number of operations."),
		bootTime: t.Liveness("boot-time",
			"A paged boot ends within the time that its reads and the declared CPU time for each operation add up to."),
		commonProtocol: t.Safety("common-protocol",
			"A node completes a handshake only with a protocol that the peer has offered."),
		highestProtocol: t.Safety("highest-protocol",
			"Two honest nodes always offer, and agree on, the highest protocol that both speak."),
		evictionRate: t.Safety("eviction-rate",
			"A node evicts neighbours for peers that demand a slot only at a limited rate."),
		responseCredit: t.Conformance("response-credit",
			"A node answers a summary only while the connection has send credit."),
		responseSize: t.Safety("response-size",
			"A node's response to a summary is limited in bytes."),
		responseRepeats: t.Safety("response-repeats",
			"A node does not repeat a response to a summary on a connection before the catch-up timeout."),
		timers: t.Safety("timers",
			"A node has a limited number of timers set, however many peers it has."),
		causalBuffer: t.Safety("causal-buffer",
			"A node buffers only a limited number of one peer's operations that lack their causal parents."),
		queueLengths: t.Safety("queue-lengths",
			"At every sample, each capped internal queue of a node is within its cap."),
		knownQueues: t.Safety("known-queues",
			"A node reports a length for each internal queue, and caps only queues whose cap the scenario knows."),
		declaredTiming: t.Safety("declared-timing",
			"The timeouts and delays that the node release declares, from which deadlines are derived, are below fixed ceilings."),
		declaredLimits: t.Safety("declared-limits",
			"The queue sizes, rates and page sizes that each build declares, by which it is checked, are between fixed floors and ceilings."),
	}
}
