package signaling

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the signaling checker verifies (NET-2, SEC-4).
type properties struct {
	faithfulForwarding, onlySignaling, statelessService, validIntroductions *report.Property
	receivedDescriptions, authenticDescriptions                             *report.Property
	oneConnection, noOverflow, freshAnswers                                 *report.Property
	registration, redialBackoff, clientLease, peersKeptAtLimit              *report.Property
}

func declareProperties(t *report.Table) properties {
	return properties{
		faithfulForwarding: t.Safety("faithful-forwarding",
			"A service or a neighbour forwards a session description unchanged, to its addressee and in its sender's name."),
		onlySignaling: t.Safety("only-signaling",
			"A connection to a signaling service carries nothing but signaling."),
		statelessService: t.Safety("stateless-service",
			"A signaling service neither writes to disk nor computes."),
		validIntroductions: t.Safety("valid-introductions",
			"A service introduces a node only to other current clients that registered for the same space."),
		receivedDescriptions: t.Safety("received-descriptions",
			"A node gives its browser only a session description that it has received, and from release 4 on with all of its SDP."),
		authenticDescriptions: t.Safety("authentic-descriptions",
			"A node never accepts a forged session description in the name of an honest peer."),
		freshAnswers: t.Safety("fresh-answers",
			"A node never accepts an honest peer's answer that is older than its own offer."),
		oneConnection: t.Safety("one-connection-per-client",
			"A service closes a client's connection when the client opens another."),
		noOverflow: t.Safety("no-overflow",
			"A service never loses a client by queueing more for it than a connection holds."),
		registration: t.Liveness("registration",
			"Once faults have ended, every node keeps renewing its registration with each honest service."),
		redialBackoff: t.Conformance("redial-backoff",
			"A node redials a lost service after half to all of a back-off that doubles with each failure. It may leave for longer if its peers have been answering late."),
		peersKeptAtLimit: t.Conformance("peers-kept-at-limit",
			"A node keeps a peer in its passive view if a dial fails because its own browser can open no more connections."),
		clientLease: t.Conformance("client-lease",
			"A service does not disconnect an honest client before its lease has expired."),
	}
}
