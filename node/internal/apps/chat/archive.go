package chat

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/app/chat"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An archival puts a channel into the archive, or takes it out. Rules cannot read who created the target of a relation, so anyone
// may create one. It counts if the channel's creator did, or if it has the register by_admin, which only admins can write.
const (
	archivalType = "ChannelArchival"
	archivalOf   = "archival_of"
)

// ArchiveModule returns the module that archives channels. An archived channel keeps its messages, also concurrent ones.
func ArchiveModule() module.Module {
	return kit.App{
		Name: "channel archive", Extends: "chat", Since: feature.ChannelArchive.Release(),
		Types: []kit.Type{{
			Name: archivalType, Create: kit.Anyone(),
			Registers: append(kit.Registers(kit.AtCreation(), "archived"), kit.Registers(kit.Admins(), "by_admin")...),
			Relations: []kit.Relation{{Name: archivalOf, To: channelType, Create: kit.AtCreation()}},
		}},
		Writes: map[string]kit.Write{
			"archive_channel": {Fields: kit.Fields{"channel": kit.Element(channelType), "archived": kit.Bool()}, Draft: archiveChannel},
		},
		Views: map[string]kit.View{"view_archive": {Render: viewArchive}},
	}.Module()
}

func hasArchive(s *kit.Space) bool { return feature.ChannelArchive.InCharter(s.CharterVersion()) }

func isArchived(s *kit.Space, channel op.Element) bool {
	for _, e := range slices.Backward(s.ByTime(s.Sources(channel, archivalOf, archivalType))) {
		if s.Creator(e) == s.Creator(channel) || kit.Decode[bool](s, e, "by_admin") {
			return kit.Decode[bool](s, e, "archived")
		}
	}
	return false
}

// checkOpen denies a draft that puts a message or a thread into an archived channel.
func checkOpen(s *kit.Space, d *op.Draft) error {
	entersArchive := func(m op.Mutation) bool {
		return m.Code == op.CreateRelation && m.Type == chat.InChannel && isArchived(s, m.To)
	}
	if hasArchive(s) && slices.ContainsFunc(d.Mutations, entersArchive) {
		return step.DenyAppRule.Errorf("the channel is archived; its creator or an admin can reopen it")
	}
	return nil
}

func archiveChannel(s *kit.Space, a kit.Args, d *kit.Draft) error {
	channel := a.Element("channel")
	isCreator := s.Creator(channel) == s.Me
	switch {
	case !hasArchive(s):
		return step.DenyUnsupported.Errorf("only a space with charter version 3 can archive channels")
	case !isCreator && s.Role < op.Admin:
		return step.DenyAppRule.Errorf("only the channel's creator and admins may do that")
	case isArchived(s, channel) == a.Bool("archived"):
		return step.DenyNoChange.Errorf("the channel is already in that state")
	}
	archival := d.Create(archivalType)
	d.SetGiven(archival, a, "archived")
	if !isCreator {
		d.Set(archival, "by_admin", true)
	}
	d.Relate(archival, archivalOf, channel)
	return nil
}

// archiveRow is a channel in view_archive.
type archiveRow struct {
	Channel  op.Element `cbor:"channel"`
	Creator  op.Key     `cbor:"creator"`
	Archived bool       `cbor:"archived"`
}

func viewArchive(s *kit.Space, _ kit.Args) kit.Object {
	enabled := hasArchive(s)
	rows := kit.Each(s.All(channelType), func(e op.Element) archiveRow { return archiveRow{e, s.Creator(e), enabled && isArchived(s, e)} })
	return kit.Object{"enabled": enabled, "channels": rows}
}
