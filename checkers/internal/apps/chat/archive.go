package chat

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func archivalRules() model.VertexRules {
	registers := apps.Registers(apps.Registers(nil, model.CreatingOp, "archived"), model.AdminsAndUp, "by_admin")
	return model.VertexRules{
		FromSchema:  feature.ChannelArchive.Release(),
		Permissions: model.Permissions{Create: apps.By(model.AnyWriter), Props: registers},
		Relations: map[string]model.RelationRules{
			"archival_of": {Target: "Channel", Permissions: model.Permissions{Create: apps.By(model.CreatingOp)}},
		},
	}
}

func archiveChannel() apps.WriteSpec {
	return apps.WriteSpec{
		About:    "Puts a channel into the archive, or takes it out. Its creator and admins may. Needs release 6 and charter version 3.",
		Meanings: apps.Meanings{"archived": "whether it is in the archive"},
		Since:    feature.ChannelArchive.Release(),
		Required: apps.Fields{"channel": apps.ElementID, "archived": apps.Boolean},
		Names:    map[string][]string{"channel": {"Channel"}},
		Denial:   denyArchival,
		Effect: func(_, after *apps.Scene, f apps.Values, _ *model.Operation) string {
			if archived(after, f.Element("channel")) != f.Bool("archived") {
				return "that leaves the channel as it was"
			}
			return ""
		},
	}
}

func denyArchival(s *apps.Scene, f apps.Values) string {
	switch channel := f.Element("channel"); {
	case !feature.ChannelArchive.InCharter(s.Graph.Set.CharterVersion()):
		return "the space's charter has no archive"
	case archived(s, channel) == f.Bool("archived"):
		return "the channel is in that state"
	default:
		return s.Forbids(model.ItsCreator|model.AdminsAndUp, channel)
	}
}

// archived reports what the channel's creator or an admin has decided last.
func archived(s *apps.Scene, channel apps.ID) (is bool) {
	for _, e := range s.Graph.ByTime(s.Sources(channel, "archival_of", "ChannelArchival")) {
		if apps.As[bool](s.Graph.Register(e, "by_admin")) || s.Creator(e) == s.Creator(channel) {
			is = apps.As[bool](s.Graph.Register(e, "archived"))
		}
	}
	return is
}

func viewArchive() apps.ViewSpec {
	return apps.ViewSpec{
		About: "Lists the channels with their creators, and says which are archived. Needs release 6.",
		Since: feature.ChannelArchive.Release(),
		Render: func(s *apps.Scene, _ apps.Values) apps.Object {
			enabled := feature.ChannelArchive.InCharter(s.Graph.Set.CharterVersion())
			var rows []apps.Object
			for _, e := range s.All("Channel") {
				rows = append(rows, apps.Object{"channel": e, "creator": s.Creator(e), "archived": enabled && archived(s, e)})
			}
			return apps.Object{"enabled": enabled, "channels": rows}
		},
	}
}
