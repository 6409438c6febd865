package authz

import "github.com/lifegraph-os/lgos-sim/checkers/internal/report"

// policyExcuses are the circumstances in which a correct node may violate a property of the policy checker.
type policyExcuses struct {
	misdirected, earlierVersion               *report.Excuse
	firstCharter, lateRenewal, overQuota      *report.Excuse
	strandedGrant, noTimekeepers, wrongClocks *report.Excuse
	forgottenByBeacons, deviceKeyLost         *report.Excuse
}

func declarePolicyExcuses(t *report.Table) policyExcuses {
	return policyExcuses{
		misdirected:        t.Excuse("misdirected", "a Byzantine host may have sent it under another space's id"),
		earlierVersion:     t.Excuse("earlier-version", "it edits an earlier version, whose rights may forbid it"),
		firstCharter:       t.Excuse("charter-version-1", "a charter of version 1 keeps no write through a renewal or a demotion"),
		lateRenewal:        t.Excuse("late-renewal", "its checkpoint does not cover the renewal"),
		overQuota:          t.Excuse("over-quota", "its author's writes exceed the quota"),
		strandedGrant:      t.Excuse("stranded-grant", "only hosts outside the core have the grant"),
		noTimekeepers:      t.Excuse("no-timekeepers", "no majority of the timekeepers is honest and in the core"),
		wrongClocks:        t.Excuse("wrong-clock", "a fault made a timekeeper's clock wrong"),
		forgottenByBeacons: t.Excuse("forgotten-by-beacons", "a beacon was Byzantine, lost its disk or was replaced by force"),
		deviceKeyLost:      t.Excuse("device-key-lost", "its disk was damaged, or restored from a backup that may lack the key"),
	}
}
