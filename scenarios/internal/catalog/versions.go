package catalog

import (
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

func versionsTopic() Topic {
	return Topic{"Version skew", []Entry{
		portable(mixedKernels()), portable(schemaChange()),
		newestOnly(concurrentEdits()), newestOnly(contestedEdits()), newestOnly(sealedEdits()),
		newestOnly(largeFrames()), newestOnly(fragmenters()), newestOnly(downgraders()),
		newestOnly(browserQuota()),
		newestOnly(rollingUpgrade()), newestOnly(stuckAtHalf()), newestOnly(withdrawnRelease()), newestOnly(poisonedArtefact()),
		newestOnly(rotatedKey()), newestOnly(offlineKey()), newestOnly(minimumVersion()),
		newestOnly(updateFromPeers()), newestOnly(lateRollback()), newestOnly(expiredManifest()),
		newestOnly(pagedBoot()),
		newestOnly(migrationCrash()), newestOnly(rollback()), newestOnly(twoReleasesBehind()), newestOnly(windowCloses()), newestOnly(newerDisk()),
		newestOnly(oldRelays()), newestOnly(oldBeacon()), newestOnly(upgradePartition()),
		newestOnly(oldRelease()), newestOnly(allReleases()),
	}}
}

// mixedKernels runs all node releases side by side.
// It covers VER-4, I26.
func mixedKernels() Scenario {
	s := base("mixed-kernels", "Three node releases run side by side. The older ones cannot decode newer frames, and the oldest does not know chat reactions.")
	s.Groups = append(s.Groups, Group{Name: "old", Share: 0.4, Kernel: 1, Role: "member"}, Group{Name: "former", Share: 0.2, Kernel: 2, Role: "member"})
	s.Work = append(s.Work, Work{Spec: &workload.Chat{Groups: []string{"old", "former"}, Operations: 60}})
	return s
}

// schemaChange restarts tabs with a different node release from the one that wrote their disks.
// It covers NODE-4, VER-2, VER-4.
func schemaChange() Scenario {
	s := withCaches("schema-change", "Tabs restart on the same disk with a newer or an older node release. Each release must show the data that it understands.")
	s.Groups[2].Kernel, s.Groups[2].Then = 1, wire.Newest
	s.Groups = append(s.Groups, Group{Name: "recalled", Count: 2, Then: 1, Role: "member", Index: true})
	s.Work[1] = Work{Spec: &workload.Typing{Groups: []string{"owners", "regulars", "recalled"}, Edits: 320}}
	s.Work = append(s.Work, Work{Spec: &workload.Outline{Groups: []string{"owners", "people"}, Authors: 4, Operations: 40}})
	s.Faults = []Fault{repeatedCrashes("regulars", "recalled")}
	return s
}
