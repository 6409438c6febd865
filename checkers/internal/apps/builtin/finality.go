package builtin

import (
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// Finality describes the requests about checkpoints, whose replies the finality checker verifies.
func Finality() apps.App {
	return apps.App{
		Name: "finality",
		Requests: map[string]apps.Request{
			"view_finality": {
				About: "Shows whether the space has `checkpoints`, and the `height`, `time`, `voters` and `quorum` of the latest. " +
					"`pending` counts the user's operations that none covers, `stalled` says that work has waited 15 s for one, " +
					"and `conflict` that the latest has two successors. " +
					"`removal` has the `reason` why the requester lost its role (`left`, `removed` or `unlinked`), and whether that is `final`.",
				RequestTraits: model.RequestTraits{ReadOnly: true},
				Schema:        apps.Schema{Strict: true},
				MinSchema:     model.CheckpointSchema,
			},
			"view_charter": {
				About: "Shows the `version` of the space's charter, the one with which it was `founded`, the `newest` that the node knows, " +
					"the `retention_ms`, and as `older_peers` the addresses of the connected peers that do not know version 3.",
				RequestTraits: model.RequestTraits{ReadOnly: true},
				Schema:        apps.Schema{Strict: true},
				MinSchema:     model.CheckpointSchema,
			},
			"upgrade_space": {
				About: "Lets an owner move a space of charter version 1 or 2 to version 3. " +
					"Unless all its beacons answer, the reply is `unknown`, and lists the `silent` ones.",
				Meanings:      apps.Meanings{"retention_ms": "for how long what is deleted can be restored; 30 days by default"},
				RequestTraits: model.RequestTraits{Remote: true},
				MinSchema:     model.CheckpointSchema,
				Schema: apps.Schema{
					Strict:   true,
					Optional: apps.Fields{"retention_ms": apps.IntRange(1000, model.MaxRetention.Milliseconds())},
				},
				Precondition: mayUpgrade,
				Writes:       upgrade,
			},
			"force_checkpoint": {
				About: "Lets an owner name the beacons anew, after too many were lost or a conflict. " +
					"It changes nothing if they have gone on meanwhile.",
				Meanings: apps.Meanings{
					"beacons": "the new beacons, as groups or addresses; by default the space's beacons",
					"acks":    "their quorum; by default the space's write quorum, or a majority of beacons",
				},
				RequestTraits: model.RequestTraits{Remote: true},
				MinSchema:     model.CheckpointSchema,
				Schema: apps.Schema{
					Strict:   true,
					Optional: apps.Fields{"beacons": apps.ListOf(apps.IntRange(1, math.MaxUint32)), "acks": apps.IntRange(1, math.MaxInt32)},
				},
				Precondition: undecided,
				Writes:       forcedCheckpoint,
			},
		},
	}
}

// mayUpgrade requires an owner and an old charter. Whether another upgrade had reached the host, it leaves open.
func mayUpgrade(f *apps.Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
	space := f.History.SpaceByID[r.Space]
	switch {
	case space.FoundedVersion() >= truth.CharterWithCheckpoints:
		return "the space was founded with charter version 3", false
	case space.HasRole(r.Identity, model.RoleOwner, r.At) == model.No:
		return "its user is no owner", false
	}
	return undecided(f, r, nil)
}

func upgrade(w *apps.Write) (why, skip string) {
	if !w.Op.IsUpgrade() {
		return "it is no upgrade", ""
	}
	o := w.Op
	if o.Proves == nil || len(o.Proves.Heads) >= model.MaxDeps-2 {
		return "", "the upgrade is inadmissible, or has the most heads"
	}
	isLeftOut := func(i int) bool { return !o.Proves.Cut.Has(i) && o.Space.Ops[i].Chain != o.Chain } // its own may be uncommitted
	if slices.ContainsFunc(o.Space.PastOf(o).Members(), isLeftOut) {
		return "its heads leave out a part of its causal past, whose verdicts it so does not fix", ""
	}
	return "", ""
}

func forcedCheckpoint(w *apps.Write) (why, skip string) {
	if w.Op.Certificate == nil || w.Op.Certificate.Value.Term == 0 {
		return "it is no forced checkpoint", ""
	}
	return "", ""
}
