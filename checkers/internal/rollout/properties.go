package rollout

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// properties are what the rollout checker verifies (VER-2).
type properties struct {
	publishedCode, withdrawal, cohort, halt, rollback, stagedRuns, readableDisk, offlineStart *report.Property
	signedManifest, manifestOrder, retiredKey, expiry                                         *report.Property
	gracePeriod, minimumDenies, minimumLinks, dataAccess                                      *report.Property
	manifestDeadline, stagingDeadline, peerSupply                                             *report.Property
	peerLimits, poisonerAvoided                                                               *report.Property
}

func declareProperties(t *report.Table) properties {
	return properties{
		publishedCode: t.Safety("published-code",
			"The bytes that a host stages and starts are an artefact that the developer has published."),
		withdrawal: t.Safety("withdrawal",
			"A host never starts an artefact that its stored manifest withdraws."),
		cohort: t.Safety("cohort",
			"A host starts a release only once its cohort has been reached, and its place in the cohorts never changes."),
		halt: t.Safety("halt",
			"A host that has stored a halt does not start the halted release, unless it already runs it."),
		rollback: t.Safety("rollback",
			"A host outside the cohort, or after a rollback, starts the stable release if it holds it."),
		stagedRuns: t.Safety("staged-release-runs",
			"A host of the cohort that has staged the release runs it after its next restart."),
		readableDisk: t.Safety("readable-disk",
			"A host never starts a release that can no longer read its disk."),
		offlineStart: t.Safety("offline-start",
			"A host that holds a usable artefact starts one at boot, without the network."),
		signedManifest: t.Safety("signed-manifest",
			"A host stores only manifests whose signatures lead back to the developer's root key."),
		manifestOrder: t.Safety("manifest-order",
			"A stored manifest is never replaced by an older one, and survives a crash."),
		retiredKey: t.Safety("retired-key",
			"A host that has stored a key rotation refuses what the retired key signs, including other rotations."),
		expiry: t.Safety("expiry",
			"A host downloads no artefact for an expired manifest, unless that rules out the running release."),
		gracePeriod: t.Safety("grace-period",
			"No request is denied and no link refused for a minimum version before its grace period has ended, whatever the clocks show."),
		minimumDenies: t.Safety("minimum-denies",
			"After the grace period, a host below the minimum version denies requests, and gives the reason."),
		minimumLinks: t.Safety("minimum-links",
			"A node that starts after its host has stored a minimum version keeps no link to a release below it."),
		dataAccess: t.Safety("data-access",
			"A user whose node is below the minimum version can still sign in and export a space."),
		manifestDeadline: t.Liveness("manifest-deadline",
			"A host that can reach the static host stores a manifest within one check interval and a download."),
		stagingDeadline: t.Liveness("staging-deadline",
			"A host that can reach the static host stages the release that it should run within the same time."),
		peerSupply: t.Liveness("peer-supply",
			"A host gets a newer manifest and its artefact from a connected peer that has them, whatever the static host does."),
		peerLimits: t.Conformance("peer-limits",
			"A launcher sends frames only to nodes, none above 64 KiB, and serves no faster than the rate that it declares."),
		poisonerAvoided: t.Conformance("poisoner-avoided",
			"A launcher asks nothing more of a peer that has served a false artefact, and blames no honest peer."),
	}
}
