package tests

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	. "github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const rolloutGroups = `
nodes: 6
duration: 10s
groups:
  - {name: old, count: 2, kernel: 3, role: owner}
  - {name: cut-off, count: 2, kernel: 3, role: member}
  - {name: fixed, kernel: 3, then: 4, role: member}
work:
  - {kind: chat, operations: 60}
`

func TestRolloutMistakes(t *testing.T) {
	for text, want := range map[string]string{
		"rollout: {groups: [olt], publish: []}":                                      `rollout.groups[0]: `,
		"rollout: {groups: [fixed], publish: []}":                                    "has then or later",
		"rollout: {check: 1ms, publish: []}":                                         "rollout.check: ",
		"rollout: {publish: [{at: 1s}]}":                                             "rollout.publish[0]: the entry changes nothing",
		"rollout: {publish: [{at: 1s, percent: 5}]}":                                 "rollout.publish[0].percent: no rollout",
		"rollout: {publish: [{at: 1s, release: 4, percent: 101}]}":                   "rollout.publish[0].percent: 101",
		"rollout: {publish: [{at: 1s, release: 4}, {at: 2s, percent: 50}]}":          "rollout.publish[1].percent: a cohort can only grow",
		"rollout: {publish: [{at: 2s, release: 4}, {at: 1s, halt: true}]}":           "rollout.publish[1].at: ",
		"rollout: {publish: [{at: 1s, rollback: 3}, {at: 2s, halt: true}]}":          "rollout.publish[1].halt: no rollout",
		"rollout: {publish: [{at: 1s, withdraw: 3}, {at: 2s, rollback: 3}]}":         "rollout.publish[1].rollback: 3 is withdrawn",
		"rollout: {publish: [{at: 1s, withdraw: 4}]}":                                "rollout.publish[0].withdraw: 4 was never published",
		"rollout: {publish: [{at: 1s, release: 9}]}":                                 "rollout.publish[0].release: there is no node release 9",
		"rollout: {publish: [{at: 1s, release: 2}]}":                                 "rollout.publish[0].release: a launcher runs release 3",
		"rollout: {publish: [{at: 1s, minimum: 4}]}":                                 "rollout.publish[0].minimum: no host could meet it",
		"rollout: {publish: [{at: 1s, release: 4, grace: 1s}]}":                      "rollout.publish[0].grace: ",
		"faults: [{kind: bad-hosting, share: 1}]":                                    "add the key rollout",
		"rollout: {publish: []}\nfaults: [{kind: bad-hosting, share: 1, serves: x}]": `serves: "x" is not one of`,
	} {
		s, err := Parse("mistake.yaml", []byte(rolloutGroups+text))
		if err == nil {
			_, err = NewPlan(s, Settings{Seed: 1})
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}

// TestRolloutReplays checks that the release of a boot follows from the host's inputs alone: in a plan, with the parallel
// engine, and for each host without the others. The small pages make the launcher read its records in steps of their own.
func TestRolloutReplays(t *testing.T) {
	s, err := Parse("replayed.yaml", []byte(rolloutGroups+`
node: {page: 16}
rollout: {check: 1s, publish: [{at: 1s, release: 4}]}
faults:
  - {kind: bad-hosting, groups: [cut-off]}
  - {kind: tab-crash, groups: [old, cut-off], begin: 4s, times: 2, restart: {least: 200ms}}`))
	if err != nil {
		t.Fatal(err)
	}
	first, err := Run(s, Settings{Seed: 1, Record: []sim.HostID{1, 2, 3, 4, 5, 6}})
	if err != nil {
		t.Fatal(err)
	}
	if ok, why := Expected(first); !ok || metric(first, "upgrades") != 4 || metric(first, "artefacts from peers") != 2 {
		t.Fatalf("%v upgrades, %v artefacts from peers: %s", metric(first, "upgrades"), metric(first, "artefacts from peers"), why)
	}
	if metric(first, "paged boots") == 0 {
		t.Error("no boot was paged")
	}
	plan, err := ReadPlan("plan.yaml", first.Plan)
	if err != nil {
		t.Fatal(err)
	}
	again, err := plan.Run(Settings{Workers: 3})
	if err != nil {
		t.Fatal(err)
	}
	if ok, why := Expected(again); !ok || again.Result.Digest != first.Result.Digest {
		t.Errorf("the plan gave digest %v, want %v: %s", again.Result.Digest, first.Result.Digest, why)
	}
	for h := range sim.HostID(6) {
		recording := first.Result.Recordings[h+1]
		if digest, differs, err := plan.ReplayHost(recording); err != nil || digest != recording.Digest {
			t.Errorf("host %d alone differs at %s: %v", h+1, differs, err)
		}
	}
}

// TestRolloutScenariosAreNotVacuous checks that what each scenario describes does happen in it.
func TestRolloutScenariosAreNotVacuous(t *testing.T) {
	want := map[string]map[string][2]float64{
		"rolling-upgrade":   {"upgrades": {28, 30}},
		"stuck-at-half":     {"upgrades": {3, 13}, "artefacts staged": {16, 16}},
		"withdrawn-release": {"rollbacks": {16, 16}, "manifests refused": {1, 1e3}},
		"late-rollback":     {"upgrades": {12, 12}, "rollbacks": {6, 6}},
		"expired-manifest":  {"upgrades": {6, 12}},
		"poisoned-artefact": {"artefacts refused": {13, 1e3}, "artefacts from peers": {1, 13}, "manifests refused": {13, 1e3}},
		"rotated-key":       {"upgrades": {14, 16}, "manifests refused": {16, 1e3}},
		"offline-key":       {"upgrades": {12, 12}, "manifests refused": {12, 1e3}, "artefacts staged": {24, 24}},
		"minimum-version":   {"requests denied as outdated": {2, 1e3}, "links refused as outdated": {1, 1e4}, "upgrades": {15, 15}},
		"update-from-peers": {"artefacts from peers": {12, 12}, "upgrades": {14, 14}},
	}
	for _, name := range slow.Cases(t, 4, slices.Sorted(maps.Keys(want))) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o, err := Run(builtin(name), Settings{Seed: 1})
			if err != nil {
				t.Fatal(err)
			}
			for what, r := range want[name] {
				if got := metric(o, what); got < r[0] || got > r[1] {
					t.Errorf("%s: got %v, want %v to %v", what, got, r[0], r[1])
				}
			}
		})
	}
}
