package chat

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

func inboxInvariants() []apps.Invariant {
	withMessages := []string{"view_channel", "view_message", "view_chat_participant", "view_chat_project"}
	return []apps.Invariant{
		{
			Name: "chat-unread-exact", Views: append([]string{"view_inbox"}, withMessages...), Check: checkUnread,
			Statement: "A chat view shows as unread exactly the messages that none of the user's own markers had in its causal past and range.",
		},
		{
			Name: "chat-attachment-author", Views: withMessages, Check: checkAttachments,
			Statement: "A message shows exactly the attachments that its author added.",
		},
		{
			Name: "chat-indexes", Views: withMessages, Check: checkListed,
			Statement: "The views by channel, participant and project list the messages that a scan of the whole state finds, in order.",
		},
		{
			Name: "chat-edited-mentions", Views: withMessages, Check: checkEditedMentions, AddedLater: true,
			Statement: "A message mentions the users that the last request to edit its mentions named.",
		},
	}
}

// shownMessages returns the messages of a reply.
func shownMessages(got apps.Values) []apps.Values {
	return slices.Concat(got.Maps("messages"), got.Maps("sent"), got.Maps("mentioned"))
}

func checkUnread(s *apps.Scene, view string, f, got apps.Values) (why string) {
	all := scan(s)
	compare := func(part apps.Values, subject string, of []post) {
		unread, mentions := unreadCounts(s, of)
		if why == "" && (part.Int("unread") != int64(unread) || part.Int("unread_mentions") != int64(mentions)) {
			why = fmt.Sprintf("counted %d unread messages and %d mentions in %s, not %d and %d",
				part.Int("unread"), part.Int("unread_mentions"), subject, unread, mentions)
		}
	}
	channels := got.Maps("channels")
	switch view {
	case "view_inbox":
		compare(got, "the space", inAny(all, s.All("Channel")))
	case "view_chat_project":
		compare(got, "the project", inAny(all, projectChannels(s, f)))
	case "view_chat_participant":
		channels = nil // they have other counts
	case "view_channel":
		if got.Bool("found") {
			channels = []apps.Values{got}
		}
	}
	for _, c := range channels {
		channel := c.Element("channel")
		compare(c, fmt.Sprintf("channel %.6x", channel), within(all, channel, apps.ID{}))
		for _, t := range c.Maps("threads") {
			compare(t, fmt.Sprintf("thread %.6x", t.Element("thread")), within(all, channel, t.Element("thread")))
		}
	}
	for _, m := range shownMessages(got) {
		id, unread := m.Element("message"), m.Bool("unread")
		if slices.ContainsFunc(all, func(p post) bool { return p.id == id && p.unread != unread }) {
			return fmt.Sprintf("showed message %.6x with unread=%t", id, unread)
		}
	}
	return why
}

func checkAttachments(s *apps.Scene, _ string, _, got apps.Values) string {
	for _, m := range shownMessages(got) {
		id, shown := m.Element("message"), idsOf(m.Maps("attachments"), "attachment")
		if !s.Is(id, "Message") {
			continue // checkListed reports it
		}
		if want := ownAttachments(s, id); !slices.Equal(shown, want) {
			return fmt.Sprintf("showed attachments %.6x on message %.6x, whose author added %.6x", shown, id, want)
		}
	}
	return ""
}

func checkEditedMentions(s *apps.Scene, _ string, _, got apps.Values) string {
	for _, m := range shownMessages(got) {
		var last *model.Request // nil if a Byzantine author wrote last
		for _, edit := range apps.MentionEdits(s.Graph, m.Element("message")) {
			last = s.History.RequestOf(edit.Op)
		}
		if last == nil {
			continue
		}
		want := apps.DistinctUsers(apps.As[arguments](last.Body).Mentions)
		shown := apps.As[[]decode.Key](m["mentions"])
		if !slices.Equal(shown, want) {
			return fmt.Sprintf("showed message %.6x as mentioning %.6x, but its edit named %.6x", m.Element("message"), shown, want)
		}
	}
	return ""
}

func checkListed(s *apps.Scene, view string, f, got apps.Values) string {
	var want []post
	switch last := s.PageLength(f, "last"); view {
	case "view_channel":
		want, _ = page(s, f)
	case "view_message":
		want, _, _ = around(s, f)
	case "view_chat_project":
		want = tail(inAny(scan(s), projectChannels(s, f)), last)
	case "view_chat_participant":
		_, sent, mentioned := involving(s, f)
		want = slices.Concat(tail(sent, last), tail(mentioned, last))
	}
	shown := idsOf(shownMessages(got), "message")
	for i := range max(len(want), len(shown)) {
		if i >= len(shown) || i < len(want) && !slices.Contains(shown, want[i].id) {
			return fmt.Sprintf("left out message %.6x", want[i].id)
		} else if i >= len(want) || shown[i] != want[i].id {
			return fmt.Sprintf("listed message %.6x where it does not belong", shown[i])
		}
	}
	return ""
}

func idsOf(list []apps.Values, key string) (ids []apps.ID) {
	for _, item := range list {
		ids = append(ids, item.Element(key))
	}
	return ids
}
