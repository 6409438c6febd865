package authz

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// Reasons for which a case cannot be evaluated, and that are used in more than one place.
const (
	skipUnreadable  = "replica not readable"
	skipInvalidOps  = "replica has invalid operations"
	skipMisdirected = "sent under another space's id"
	skipNoParents   = "causal parents unknown"
	skipHostDown    = "host down"
	skipNotSampled  = "replica not sampled"
)

// policyProperties are what the policy checker verifies (SEC-1, SEC-2, APP-SUB, NODE-4; I12, I16, I18 to I21).
type policyProperties struct {
	authorizedAdmission, authenticAdmission, wellFormedAdmission, consistentAdmission *report.Property
	justifiedRefusal                                                                  *report.Property
	completeInvalidation, justifiedInvalidation, roles, canonicalReports              *report.Property
	permittedCreation, permittedChange, permittedDeletion                             *report.Property
	justifiedDenial, authorizedAcceptance, validOwnHeaders                            *report.Property
	grantExpiry, truthfulTime                                                         *report.Property
	allowedWorkKept, lossesReported, lossesWatched                                    *report.Property
	sealedPolicies                                                                    *report.Property
	devicesRevoked, departureKeepsWork                                                *report.Property
	signedInAuthor, stableDeviceKey                                                   *report.Property

	excuses policyExcuses
}

func declarePolicyProperties(t *report.Table) policyProperties {
	x := declarePolicyExcuses(t)
	return policyProperties{
		authorizedAdmission: t.Safety("authorized-admission",
			"A node admits an operation only if its author had the right and the quota for it in its causal past."),
		authenticAdmission: t.Safety("authentic-admission",
			"A node admits an operation only if its signature and its device's certificate verify."),
		wellFormedAdmission: t.Safety("well-formed-admission",
			"A node admits an operation only if it is canonical, within the limits and valid for its kind."),
		consistentAdmission: t.Safety("consistent-admission",
			"A node admits an operation only if its parents are admissible and its space, chain and clock follow from them."),
		justifiedRefusal: t.Safety("justified-refusal",
			"A node never refuses an operation that the rules admit.", x.misdirected),
		completeInvalidation: t.Safety("complete-invalidation",
			"A node invalidates every operation that a revocation, a fork, an ended grant or a quota leaves without effect."),
		justifiedInvalidation: t.Safety("justified-invalidation",
			"A node never invalidates an operation that takes effect under the rules."),
		roles: t.Safety("roles",
			"A node gives each identity exactly the role that follows from the operations that it has."),
		canonicalReports: t.Safety("canonical-reports",
			"A node reports its roles and its invalidated operations in canonical form."),
		permittedCreation: t.Safety("permitted-creation",
			"No replica has a vertex or a relation that an application's rules forbade its author to create."),
		permittedChange: t.Safety("permitted-change",
			"A write to a property, or a move of a relation, that an application's rules forbid has no effect on any replica."),
		permittedDeletion: t.Safety("permitted-deletion",
			"A deletion that an application's rules forbid has no effect on any replica."),
		justifiedDenial: t.Safety("justified-denial",
			"A node denies a request for lack of rights only if rights operations that it may have had forbid it.", x.earlierVersion),
		authorizedAcceptance: t.Safety("authorized-acceptance",
			"A node accepts a request only if rights operations that it may have had allow it."),
		sealedPolicies: t.Safety("sealed-policies",
			"Under charter version 3, a node signs an encrypted write only if a policy of its author permits the plaintext.", x.earlierVersion),
		validOwnHeaders: t.Safety("valid-own-headers",
			"A node never denies a request because the header or the signature that it made for it is invalid."),
		grantExpiry: t.Liveness("grant-expiry",
			"A time-limited grant expires on time if most timekeepers are honest and their clocks are right.", x.strandedGrant, x.noTimekeepers, x.wrongClocks),
		truthfulTime: t.Safety("truthful-time",
			"An honest timekeeper with a correct clock never attests a time more than a second ahead.", x.wrongClocks),
		allowedWorkKept: t.Safety("allowed-work-kept",
			"No node invalidates a write that the accepted grants, demotions and renewals permitted until the end of the run.",
			x.firstCharter, x.lateRenewal, x.overQuota),
		devicesRevoked: t.Safety("devices-revoked",
			"A revocation of other users also names their linked devices that its node knows."),
		departureKeepsWork: t.Safety("departure-keeps-work",
			"A departure from a space or room that asks for `final` follows its user's writes that were durable on beacons.", x.forgottenByBeacons),
		lossesReported: t.Safety("losses-reported",
			"At the end, a node shows its user exactly their writes that lost their effect, each with a true reason and its content."),
		lossesWatched: t.Liveness("losses-watched",
			"A subscription to a user's invalidated writes ends up showing what a new request would."),
		signedInAuthor: t.Safety("signed-in-author",
			"A node signs operations only in the name of the identity that is signed in."),
		stableDeviceKey: t.Safety("stable-device-key",
			"A node keeps signing with one device key for as long as it keeps its disk.", x.deviceKeyLost),
		excuses: x,
	}
}

// agreementProperties are what the agreement checker verifies (I13).
type agreementProperties struct{ sameAdmission, sameInvalidation *report.Property }

func declareAgreementProperties(t *report.Table) agreementProperties {
	return agreementProperties{
		sameAdmission: t.Safety("same-admission",
			"At the end, no honest node has an operation that an honest node of its release refused."),
		sameInvalidation: t.Safety("same-invalidation",
			"Honest nodes of one release that have the same operations invalidate the same ones."),
	}
}

// framingProperties are what the no-framing checker verifies (I15).
type framingProperties struct{ honestNotBlamed, provenBlame *report.Property }

func declareFramingProperties(t *report.Table) framingProperties {
	return framingProperties{
		honestNotBlamed: t.Safety("honest-not-blamed",
			"A node never blames a device of an honest identity."),
		provenBlame: t.Safety("proven-blame",
			"A node blames a device only if it signed two operations for one chain position."),
	}
}

// evidenceProperties are what the evidence checker verifies (I14).
type evidenceProperties struct{ forkDetection, forkInvalidation, proofDelivery *report.Property }

func declareEvidenceProperties(t *report.Table) evidenceProperties {
	return evidenceProperties{
		forkDetection: t.Safety("fork-detection",
			"A node that has both sides of a fork blames the device that signed them."),
		forkInvalidation: t.Safety("fork-invalidation",
			"A node that has both sides of a fork invalidates the chain's writes, grants and delegations from there on."),
		proofDelivery: t.Liveness("proof-delivery",
			"Once honest nodes have both sides of a fork, every replica of the space comes to blame the device."),
	}
}
