package chat

import (
	"errors"
	"math"

	"github.com/lifegraph-os/lgos-sim/node/app/chat"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The types of node/app/chat.
const (
	channelType = chat.Channel
	threadType  = chat.Thread
	messageType = chat.Message
	mentionType = chat.Mention
	inChannel   = chat.InChannel
	inThread    = chat.InThread
	mentions    = chat.Mentions
)

// The types of schema 4.
const (
	attachmentType = "Attachment"
	markerType     = "ChatReadMarker"
	unreadType     = "ChatUnreadMark"
	projectType    = "ChatProject"
	attachedTo     = "attached_to"
	marksUnread    = "marks_unread"
	projectOf      = "project_of"
)

// Limits on the fields of requests.
const (
	maxName      = 256
	maxMediaType = 255
	maxSize      = 1 << 50
	maxListed    = 1000
)

// InboxModule returns the module for attachments, read and unread, projects, and the views that answer from indexes.
func InboxModule() module.Module {
	channel, thread, message := kit.Element(channelType), kit.Element(threadType).Optional(), kit.Element(messageType)
	length := kit.Int(1, maxListed).Optional()
	return kit.App{
		Name:  "chat",
		Types: types(),
		Writes: map[string]kit.Write{
			"add_attachment":      {Draft: addAttachment, Fields: attachmentFields()},
			"remove_attachment":   kit.Deletion("attachment", attachmentType),
			"mark_chat_read":      {Draft: markRead, Fields: kit.Fields{"channel": channel, "thread": thread, "through": message.Optional()}},
			"mark_chat_unread":    {Draft: markUnread, Fields: kit.Fields{"message": message}},
			"set_channel_project": {Draft: setProject, Fields: kit.Fields{"channel": channel, "name": kit.Text(0, maxName)}},
		},
		Views: map[string]kit.View{
			"view_inbox": {Render: viewInbox, Fields: kit.Fields{"limit": length}},
			"view_channel": {Render: viewChannel, Fields: kit.Fields{
				"channel": channel, "thread": thread, "last": length, "skip": kit.Int(0, math.MaxInt32).Optional(),
			}},
			"view_chat_participant": {Render: viewParticipant, Fields: kit.Fields{"who": kit.Identity().Optional(), "last": length}},
			"view_chat_project": {Render: viewProject, Fields: kit.Fields{
				"goal": kit.Element().Optional(), "name": kit.Text(1, maxName).Optional(), "last": length,
			}},
		},
	}.Module()
}

func types() []kit.Type {
	to := func(relation, target string) []kit.Relation {
		return []kit.Relation{{Name: relation, To: target, Create: kit.AtCreation()}}
	}
	return []kit.Type{
		{
			Name: attachmentType, Create: kit.Anyone(), Delete: kit.CreatorOrAdmin(), Relations: to(attachedTo, messageType),
			Registers: kit.Registers(kit.AtCreation(), "name", "media_type", "size", "hash"),
		},
		// A marker names its channel in a register. As relations, a channel's many markers and its messages would share one
		// sorted list in the graph, where each insertion among the first type moves all of the second.
		{Name: markerType, Create: kit.Anyone(), Registers: kit.Registers(kit.AtCreation(), "channel", "thread", "clock", "through")},
		{Name: unreadType, Create: kit.Anyone(), Relations: to(marksUnread, messageType)},
		{
			Name: projectType, Create: kit.Anyone(), Delete: kit.CreatorOrAdmin(), Relations: to(projectOf, channelType),
			Registers: kit.Registers(kit.AtCreation(), "name"),
		},
	}
}

func markRead(s *kit.Space, a kit.Args, d *kit.Draft) error {
	x, at := indexOf(s), place{a.Element("channel"), a.Element("thread")}
	if a.Has("thread") && x.threads[at.thread].channel != at.channel {
		return errors.New("thread is in another channel")
	}
	st := x.stream(at)
	through := st.messages.latest()
	if a.Has("through") {
		if through = x.messages[a.Element("through")]; through == nil || !at.contains(through) {
			return errors.New("through must be a message of that channel or thread")
		}
	}
	if len(st.unread) == 0 || st.unread[0].compare(through.position) > 0 {
		return step.DenyNoChange.Errorf("there is no unread message to mark")
	}
	// If the log has more heads than an operation has parents, those that lead to these messages are preferred.
	for _, m := range st.unread.upTo(through.position).last(op.MaxDeps) {
		d.About = append(d.About, m.id.Op())
	}
	marker := d.Create(markerType)
	d.SetGiven(marker, a, "channel", "thread")
	markThrough(s, d, marker, through.position)
	return nil
}

func markUnread(s *kit.Space, a kit.Args, d *kit.Draft) error {
	m := indexOf(s).messages[a.Element("message")]
	if m == nil {
		return step.DenyNotFound.Errorf("message is in no channel")
	}
	if m.isUnread() {
		return step.DenyNoChange.Errorf("message is already unread")
	}
	d.Relate(d.Create(unreadType), marksUnread, m.id)
	return nil
}

func setProject(s *kit.Space, a kit.Args, d *kit.Draft) error {
	if projectName(s, a.Element("channel")) == a.Text("name") {
		return step.DenyNoChange.Errorf("the channel's project already has that name")
	}
	project := d.Create(projectType)
	d.SetGiven(project, a, "name")
	d.Relate(project, projectOf, a.Element("channel"))
	return nil
}
