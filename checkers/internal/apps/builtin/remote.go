package builtin

import (
	"math"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// Remote describes the requests that other hosts answer: quorum reads, placement and views across spaces.
func Remote() apps.App {
	nonEmpty := apps.TextOf(1, model.MaxOperationBytes)
	return apps.App{
		Name: "remote",
		Kinds: map[string]model.Kind{
			"replica.place": {Schema: 2},
		},
		Requests: map[string]apps.Request{
			"view_quorum": {
				About:         "Reads the operations on an element from a quorum of beacons. Needs release 3.",
				Meanings:      apps.Meanings{"element": "the element, as $name of the step that created it"},
				RequestTraits: model.RequestTraits{ReadOnly: true, Remote: true},
				Schema:        apps.Schema{Required: apps.Fields{"element": apps.ElementID}},
				Precondition:  hasBeacons,
			},
			"view_across": {
				About: "Evaluates a view on several spaces, and fetches those that the node does not replicate. " +
					"Needs release 3.",
				Meanings: apps.Meanings{
					"spaces":   "names of the spaces",
					"view":     "name of a request that reads the graph, whose fields stand beside this one",
					"priority": "read the beacons' copy of a priority subgraph, where a space has one",
				},
				RequestTraits: model.RequestTraits{ReadOnly: true, Remote: true},
				Schema: apps.Schema{
					Required: apps.Fields{"spaces": apps.KeyList(1, math.MaxInt), "view": nonEmpty},
					Optional: apps.Fields{"priority": apps.Boolean},
				},
				Precondition: undecided,
			},
			"place_space": {
				About:         "Moves the space to other beacons. Needs release 3.",
				Meanings:      apps.Meanings{"acks": "write quorum", "beacons": "the beacons, as groups or addresses"},
				RequestTraits: model.RequestTraits{Remote: true},
				Schema: apps.Schema{
					Required: apps.Fields{"beacons": apps.ListOf(apps.IntRange(1, math.MaxUint32)),
						"acks": apps.IntRange(1, math.MaxInt32)},
				},
				Precondition: undecided,
				Writes:       apps.Arguments("beacons", "acks"),
			},
		},
	}
}

// hasBeacons allows a quorum read if the space has beacons and the host speaks their protocol.
func hasBeacons(f *apps.Facts, r *model.Request, args *model.RequestArgs) (string, bool) {
	if r.Kind == "view_quorum" && f.History.SpaceByID[r.Space].Sealed() {
		return "beacons cannot read the elements of a sealed space", false
	}
	if f.History.IsPrivateElement(args.Element) || f.History.HasPrivateTitle(args.Element) {
		return "", false // it may be denied; an answer must still be linearizable
	}
	return "", f.History.Truth.Spaces[f.History.SpaceByID[r.Space].Number].Acks > 0 && truth.Speaks(f.History.Truth.Host(r.Host), 3, r.Life)
}

// undecided leaves a request to the replication checkers, because it does not depend on the host's state.
func undecided(*apps.Facts, *model.Request, *model.RequestArgs) (string, bool) { return "", false }
