package builtin

import (
	"math"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Finality describes the requests about checkpoints, whose replies the finality checker verifies.
func Finality() apps.App {
	return apps.App{
		Name: "finality",
		Requests: map[string]apps.Request{
			"view_finality": {
				About: "Shows whether the space has `checkpoints`, and the `height`, `time`, `voters` and `quorum` of the latest. " +
					"`pending` counts the user's operations that none covers, `stalled` says that work has waited 15 s for one, " +
					"and `conflict` that the latest has two successors.",
				RequestTraits: model.RequestTraits{ReadOnly: true},
				Schema:        apps.Schema{Strict: true},
				MinSchema:     model.CheckpointSchema,
			},
			"force_checkpoint": {
				About: "Lets an owner name the voters anew, after too many were lost or a conflict. " +
					"Checkpoints that the node has not seen no longer count.",
				Meanings: apps.Meanings{
					"beacons": "the new voters, as groups or addresses; by default the space's beacons",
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

func forcedCheckpoint(w *apps.Write) (why, skip string) {
	if w.Op.Certificate == nil || w.Op.Certificate.Value.Term == 0 {
		return "it is no forced checkpoint", ""
	}
	return "", ""
}
