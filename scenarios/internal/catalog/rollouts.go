package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

type publication = spec.Publication

// In the scenarios of this file, launchers install what the developer publishes. They cover VER-2.

// rolloutBase returns a chat among launchers. The group "deployed" begins with the real release. The group "people", which
// grows with the run, begins with this build's release 3, which costs a tenth.
func rolloutBase(name, about string, publish ...publication) Scenario {
	s := base(name, about)
	s.Nodes = 16
	s.Groups = []Group{owners(), {Name: "deployed", Count: 4, Build: firstRelease, Role: "member"}, {Name: "people", Kernel: 3, Role: "member"}}
	s.Groups[0].Kernel = 3
	s.Work = []Work{{Spec: &workload.Chat{Groups: []string{"owners", "deployed", "people"}, Operations: 80, Channels: 2}}}
	s.Rollout = &spec.Rollout{Publish: publish}
	return s
}

// restarts reloads the tab of each host of some groups, or of all hosts, a number of times.
func restarts(from, to time.Duration, times int, groups ...string) Fault {
	return Fault{Spec: &fault.TabCrashSpec{Who: everyoneOr(groups), When: between(from, to), Times: times, Restart: restart(200*time.Millisecond, time.Second)}}
}

func badHosting(serves string, from, to time.Duration, groups ...string) Fault {
	return Fault{Spec: &fault.BadHostingSpec{Who: everyoneOr(groups), When: between(from, to), Serves: serves}}
}

func everyoneOr(groups []string) fault.Who {
	if len(groups) == 0 {
		return fault.Who{Share: 1}
	}
	return fault.Who{Groups: groups}
}

func rollingUpgrade() Scenario {
	s := rolloutBase("rolling-upgrade", "This build is rolled out in three stages while tabs crash and lose power. Each host must upgrade with its cohort, and lose nothing.",
		publication{At: 2 * time.Second, Release: thisBuild, Percent: 20}, publication{At: 9 * time.Second, Percent: 50}, publication{At: 16 * time.Second, Percent: 100})
	s.Nodes, s.Groups[1].Count = 30, 8
	s.Faults = []Fault{
		restarts(3*time.Second, 21*time.Second, 1),
		{Spec: &fault.PowerLossSpec{Who: fault.Who{Share: 0.2}, When: between(2*time.Second, 21*time.Second), Times: 3, Restart: restart(500*time.Millisecond, 2*time.Second)}},
		restarts(21*time.Second, 30*time.Second, 1),
	}
	return s
}

func stuckAtHalf() Scenario {
	s := rolloutBase("stuck-at-half", "A rollout is halted half-way. Hosts that run the new release keep it, those that have only staged it do not start it, and both work together.",
		publication{At: 2 * time.Second, Release: thisBuild, Percent: 50}, publication{At: 12 * time.Second, Percent: 100}, publication{At: 17 * time.Second, Halt: true})
	s.Faults = []Fault{restarts(6*time.Second, 12*time.Second, 1), restarts(21*time.Second, 30*time.Second, 1)}
	return s
}

func withdrawnRelease() Scenario {
	s := rolloutBase("withdrawn-release", "The developer withdraws this build after hosts have run it. The static host replays the old manifest to some. All must return to the deployed release.",
		publication{At: time.Second, Release: thisBuild}, publication{At: 12 * time.Second, Withdraw: thisBuild})
	s.Faults = []Fault{
		restarts(5*time.Second, 11*time.Second, 1),
		badHosting(fault.ServesStaleManifest, 11*time.Second, 28*time.Second, "deployed"),
		restarts(17*time.Second, 30*time.Second, 1),
	}
	return s
}

func poisonedArtefact() Scenario {
	s := rolloutBase("poisoned-artefact", "The static host serves a poisoned artefact and forged manifests. Byzantine peers do the same. Some disks damage the staged artefact. No host may start any of it.",
		publication{At: 2 * time.Second, Release: thisBuild})
	s.Groups = append(s.Groups,
		Group{Name: "poisoners", Count: 2, Role: "member", Liar: &Liar{Spec: &byzantine.Poisoner{}}},
		Group{Name: "forgers", Count: 1, Role: "member", Liar: &Liar{Spec: &byzantine.Poisoner{Manifests: true}}})
	honest := []string{"owners", "deployed", "people"}
	s.Faults = []Fault{
		badHosting(fault.ServesPoisonedArtefact, 0, 8*time.Second, "owners"),
		badHosting(fault.ServesPoisonedArtefact, 0, 22*time.Second, "deployed", "people"),
		badHosting(fault.ServesWrongKey, 6*time.Second, 12*time.Second, honest...),
		badHosting(fault.ServesForgedRotation, 12*time.Second, 18*time.Second, honest...),
		restarts(5*time.Second, 30*time.Second, 2, honest...),
		{Spec: &fault.BadDiskSpec{Who: fault.Who{Groups: []string{"owners"}}, When: between(22*time.Second, 26*time.Second), Records: 1, Prefix: step.UpdateArtefactKey, Restart: restart(time.Second, 0)}},
	}
	return s
}

func rotatedKey() Scenario {
	s := rolloutBase("rotated-key", "The signing key is rotated twice, and a thief then signs with the retired one. Hosts that slept through both rotations must catch up, and all must refuse the thief.",
		publication{At: 3 * time.Second, RotateKey: true}, publication{At: 6 * time.Second, RotateKey: true}, publication{At: 12 * time.Second, Release: thisBuild})
	s.Groups = append(s.Groups, Group{Name: "sleepers", Count: 2, Kernel: 3, Role: "member"})
	s.Faults = []Fault{
		{Spec: &fault.TabCrashSpec{Who: fault.Who{Groups: []string{"sleepers"}}, When: between(time.Second, 10*time.Second), Restart: restart(8*time.Second, 0)}},
		badHosting(fault.ServesRetiredKey, 11*time.Second, 16*time.Second, "deployed", "people", "sleepers"),
		badHosting(fault.ServesHijackedRotation, 16*time.Second, 22*time.Second),
		restarts(18*time.Second, 30*time.Second, 1),
	}
	return s
}

func offlineKey() Scenario {
	s := withoutRealBuild(rolloutBase("offline-key", "A thief has the signing key and the static host, and hides the key's rotation. No host may follow his own rotation, and the offline root key must displace him on all.",
		publication{At: 3 * time.Second, RotateKey: true}, publication{At: 4 * time.Second, Release: thisBuild}))
	s.Rollout.OfflineKey = true
	s.Faults = []Fault{
		badHosting(fault.ServesHijackedRotation, 2*time.Second, 10*time.Second),
		badHosting(fault.ServesRetiredKey, 9*time.Second, 15*time.Second),
		restarts(22*time.Second, 30*time.Second, 1),
	}
	return s
}

func minimumVersion() Scenario {
	s := rolloutBase("minimum-version", "This build becomes the minimum after a grace period, with wrong clocks. Hosts that have not restarted by then must tell their users why, and lose nothing. A host without a launcher is refused for good.",
		publication{At: time.Second, Release: thisBuild}, publication{At: 4 * time.Second, Minimum: wire.Newest, Grace: 8 * time.Second})
	s.Groups = append(s.Groups, Group{Name: "straggler", Count: 1, Build: firstRelease, Role: "member"}, Group{Name: "abandoned", Count: 1, Kernel: 3, Role: "member"})
	s.Rollout.Groups = []string{"owners", "deployed", "people", "straggler"}
	note := map[string]any{"type": "Note"}
	s.Steps = []script.Step{
		{At: 11 * time.Second, By: "straggler", Do: "graph_create", With: note},
		{At: 17 * time.Second, By: "straggler", Do: "graph_create", With: note, Reply: []string{string(step.DenyOutdated)}},
		{At: 18 * time.Second, By: "straggler", Do: "export_space"},
	}
	s.Faults = []Fault{
		{Spec: &fault.ClockSkewSpec{Who: fault.Who{Share: 0.5}, When: between(0, 20*time.Second), Most: time.Hour}},
		restarts(5*time.Second, 11*time.Second, 1, "owners", "people"),
		restarts(15*time.Second, 21*time.Second, 1, "owners", "people"),
		restarts(25*time.Second, 30*time.Second, 1, "deployed", "straggler"),
	}
	return s
}

func updateFromPeers() Scenario {
	s := rolloutBase("update-from-peers", "The static host is down for all but two hosts. The others must get the manifest and the artefact from their peers, some of which have no launcher.",
		publication{At: 2 * time.Second, Release: thisBuild})
	s.Duration = 40 * time.Second
	s.Groups = append(s.Groups, Group{Name: "fixed", Count: 2, Build: firstRelease, Role: "member"})
	s.Rollout.Groups, s.Rollout.Size = []string{"owners", "deployed", "people"}, 100<<10
	s.Faults = []Fault{badHosting(fault.ServesNothing, 0, 40*time.Second, "deployed", "people"), restarts(33*time.Second, 40*time.Second, 1, s.Rollout.Groups...)}
	return s
}

// withoutRealBuild makes a rollout cheaper, where the old release's code does not matter.
func withoutRealBuild(s Scenario) Scenario {
	s.Nodes, s.Groups[1].Build, s.Groups[1].Kernel = 12, "", 3
	return s
}

func lateRollback() Scenario {
	s := withoutRealBuild(rolloutBase("late-rollback", "A rollback comes after some hosts have closed their rollback windows. Those must keep this build, since release 3 cannot read their disks.",
		publication{At: time.Second, Release: thisBuild}, publication{At: 21 * time.Second, Rollback: "3"}))
	s.Node.RollbackWindow = 14 * time.Second
	s.Faults = []Fault{
		restarts(5*time.Second, 7*time.Second, 1, "owners", "deployed"),
		restarts(18*time.Second, 21*time.Second, 1, "people"),
		restarts(25*time.Second, 30*time.Second, 1),
	}
	return s
}

func expiredManifest() Scenario {
	s := withoutRealBuild(rolloutBase("expired-manifest", "After an outage the static host serves a manifest that has expired. No host may download its release until a fresh manifest arrives.",
		publication{At: time.Second, Release: thisBuild}))
	s.Rollout.Expiry = 8 * time.Second
	s.Faults = []Fault{
		badHosting(fault.ServesNothing, 0, 11*time.Second),
		badHosting(fault.ServesStaleManifest, 2*time.Second, 20*time.Second),
		restarts(14*time.Second, 30*time.Second, 2),
	}
	return s
}
