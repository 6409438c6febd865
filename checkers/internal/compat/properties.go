package compat

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the compatibility checker verifies (VER-4, I26).
type properties struct {
	commonProtocol, decodableFrames, sameFrameMeaning *report.Property

	sameAdmission, sameInvalidation, sameRights, sameState *report.Property

	unknownKept, unknownForwarded, unknownUnchanged, unknownRecovered *report.Property
}

func declareProperties(t *report.Table) properties {
	return properties{
		commonProtocol: t.Safety("common-protocol",
			"Honest nodes of two releases that meet have a protocol version in common."),
		decodableFrames: t.Safety("decodable-frames",
			"After the handshake, a node decodes every frame that an honest node of another release sends it."),
		sameFrameMeaning: t.Safety("same-frame-meaning",
			"The receiver's release reads from a frame the same class, field values and operations as the sender's release."),

		sameAdmission: t.Safety("same-admission",
			"No release refuses an operation that another release admits."),
		sameInvalidation: t.Safety("same-invalidation",
			"Two releases that have the same operations invalidate the same ones."),
		sameRights: t.Safety("same-rights",
			"Two releases that have the same operations derive the same roles."),
		sameState: t.Safety("same-state",
			"Two releases that have the same operations derive the same value for everything that both schemas define alike."),

		unknownKept: t.Liveness("unknown-kept",
			"A release admits the operations whose kind or fields it does not know."),
		unknownForwarded: t.Liveness("unknown-forwarded",
			"A release passes such operations on to the replicas that lack them."),
		unknownUnchanged: t.Safety("unknown-unchanged",
			"A release passes such operations on byte for byte, singly or in packs."),
		unknownRecovered: t.Safety("unknown-recovered",
			"A node reads such operations back from its disk, whichever release wrote them there."),
	}
}

// Reasons for skipping a case that several properties share.
const (
	skipCorruption = "packet may be corrupted"
	skipRunCut     = "run cut short"
	skipNoAnswer   = "replica did not answer"
)
