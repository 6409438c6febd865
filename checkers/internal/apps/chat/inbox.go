package chat

import (
	"fmt"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Inbox describes what schema 4 adds to chat: attachments, read and unread, projects, and the views by channel,
// participant and project.
func Inbox() apps.App {
	const responsible = model.ItsCreator | model.AdminsAndUp
	immutable := func(deletion []model.Permit, registers ...string) model.Permissions {
		return model.Permissions{Create: apps.By(model.AnyWriter), Delete: deletion, Props: apps.Registers(nil, model.CreatingOp, registers...)}
	}
	leads := func(relation, target string) map[string]model.RelationRules {
		return map[string]model.RelationRules{relation: {Target: target, Permissions: model.Permissions{Create: apps.By(model.CreatingOp)}}}
	}
	file, length := []string{"name", "media_type", "size", "hash"}, apps.IntRange(1, 1000)
	return apps.Projection{
		Name:     "chat",
		Meanings: apps.Meanings{"channel": "the channel", "message": "the message"},
		Types: map[string]model.VertexRules{
			"Attachment":      {Permissions: immutable(apps.By(responsible), file...), Relations: leads("attached_to", "Message")},
			"ChatReadMarker":  {Permissions: immutable(nil, "channel", "thread", "clock", "through")},
			"ChatUnreadMark":  {Permissions: immutable(nil), Relations: leads("marks_unread", "Message")},
			"ChannelArchival": archivalRules(),
			"ChatProject":     {Permissions: immutable(apps.By(responsible), "name"), Relations: leads("project_of", "Channel")},
		},
		Writes: map[string]apps.WriteSpec{
			"add_attachment":  addAttachment(),
			"archive_channel": archiveChannel(),
			"remove_attachment": apps.Deletion("attachment", responsible, "Attachment").Described(
				"Removes an attachment. Its creator and admins may.", apps.Meanings{"attachment": "the attachment"}),
			"mark_chat_read": {
				About: "Marks the messages that the node has in a channel as read by the user. " +
					"Those that arrive later stay unread. Needs release 4.",
				Meanings: apps.Meanings{
					"thread":  "mark only this thread",
					"through": "the last message to mark; by default the latest",
				},
				Required: apps.Fields{"channel": apps.ElementID}, Optional: apps.Fields{"thread": apps.ElementID, "through": apps.ElementID},
				Names:  map[string][]string{"channel": {"Channel"}, "thread": {"Thread"}, "through": {"Message"}},
				Denial: denyMarkRead, Effect: markedRead,
			},
			"mark_chat_unread": {
				About:    "Makes a message unread for the user again. Needs release 4.",
				Required: apps.Fields{"message": apps.ElementID}, Names: map[string][]string{"message": {"Message"}},
				Denial: denyMarkUnread,
				Says:   apps.Creates("ChatUnreadMark", nil, apps.Mutation{model.CreateRelation, "marks_unread", 0, apps.Field("message")}),
			},
			"set_channel_project": {
				About:    "Names a channel's project. A link from the channel to a goal takes precedence. Needs release 4.",
				Meanings: apps.Meanings{"name": "the project's name; empty for none"},
				Required: apps.Fields{"channel": apps.ElementID, "name": apps.TextOf(0, maxName)},
				Names:    map[string][]string{"channel": {"Channel"}}, Denial: denySetProject,
				Says: apps.Creates("ChatProject", []string{"name"}, apps.Mutation{model.CreateRelation, "project_of", 0, apps.Field("channel")}),
			},
		},
		Views: map[string]apps.ViewSpec{
			"view_archive": viewArchive(),
			"view_inbox": {
				About: "Shows the channels by latest message, and the projects, with the user's unread counts. " +
					"Needs release 4.",
				Meanings:  apps.Meanings{"limit": "how many channels; 50 by default"},
				ForAgents: true,
				Optional:  apps.Fields{"limit": length}, Render: viewInbox,
			},
			"view_channel": {
				About: "Shows a channel's threads, participants and latest messages, with attachments, links, hints " +
					"and what is unread. Needs release 4.",
				Meanings: apps.Meanings{
					"last":   "how many messages; 50 by default",
					"skip":   "how many of the latest messages to leave out",
					"thread": "list only the messages of this thread",
				},
				ForAgents: true,
				Required:  apps.Fields{"channel": apps.ElementID}, Render: viewChannel,
				Optional: apps.Fields{"thread": apps.ElementID, "last": length, "skip": apps.IntRange(0, math.MaxInt32)},
			},
			"view_message": {
				About: "Shows a message with its neighbours, and counts the `earlier` and `later` ones. Needs release 5.",
				Meanings: apps.Meanings{
					"after":  "how many later messages; none by default",
					"before": "how many earlier messages; none by default",
					"thread": "the message's thread, to list only the neighbours in it",
				},
				Since:    contextSchema,
				Required: apps.Fields{"message": apps.ElementID}, Render: viewMessage,
				Optional: apps.Fields{"thread": apps.ElementID, "before": apps.IntRange(0, 500), "after": apps.IntRange(0, 500)},
			},
			"view_chat_participant": {
				About: "Shows the latest messages by a user and those that mention the user, across channels. " +
					"Needs release 4.",
				Meanings: apps.Meanings{
					"last": "how many of each; 50 by default",
					"who":  "the user; by default the one who is signed in",
				},
				ForAgents: true,
				Optional:  apps.Fields{"who": apps.Identity, "last": length}, Render: viewParticipant,
			},
			"view_chat_project": {
				About: "Shows a project's channels and their latest messages; without goal and name, those in no " +
					"project. Needs release 4.",
				Meanings: apps.Meanings{
					"goal": "the goal that the channels link to",
					"last": "how many messages; 50 by default",
					"name": "the project's name, if goal is left out",
				},
				ForAgents: true,
				Optional:  apps.Fields{"goal": apps.ElementID, "name": apps.TextOf(1, maxName), "last": length}, Render: viewProject,
			},
		},
		Invariants: inboxInvariants(),
	}.App()
}

// toMark returns the unread messages that a mark_chat_read request is about. found is false if its through is elsewhere.
func toMark(all []post, f apps.Values) (unread []post, found bool) {
	for _, p := range within(all, f.Element("channel"), f.Element("thread")) {
		if p.unread {
			unread = append(unread, p)
		}
		if p.id == f.Element("through") {
			return unread, true
		}
	}
	return unread, !f.Has("through")
}

func denyMarkRead(s *apps.Scene, f apps.Values) string {
	switch unread, found := toMark(scan(s), f); {
	case f.Has("thread") && filedUnder(s, f.Element("thread"), "in_channel") != f.Element("channel"):
		return "the thread is in another channel"
	case !found:
		return "its message is elsewhere"
	case len(unread) == 0:
		return "nothing there is unread"
	}
	return ""
}

// markedRead checks that the requested messages became read, and that no other changed.
func markedRead(before, after *apps.Scene, f apps.Values, o *model.Operation) string {
	was, is := scan(before), scan(after)
	if !after.Is(model.ElementOf(o, 0), "ChatReadMarker") || len(was) != len(is) {
		return "that does not just add a marker"
	}
	requested, _ := toMark(was, f)
	for i, p := range is {
		marked := slices.ContainsFunc(requested, func(q post) bool { return q.id == p.id })
		if marked && len(o.Parents) >= model.MaxDeps {
			continue // its head may not have fitted among the parents
		}
		if want := was[i].unread && !marked; p.unread != want {
			return fmt.Sprintf("that leaves message %.6x with unread=%t", p.id, p.unread)
		}
	}
	return ""
}

func denyMarkUnread(s *apps.Scene, f apps.Values) string {
	if !slices.ContainsFunc(scan(s), func(p post) bool { return p.id == f.Element("message") && !p.unread }) {
		return "the message is unread, or in no channel"
	}
	return ""
}

func denySetProject(s *apps.Scene, f apps.Values) string {
	if givenProject(s, f.Element("channel")) == f.Text("name") {
		return "the project has that name"
	}
	return ""
}
