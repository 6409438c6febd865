package appuser

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

const (
	chatUnreadSeen      = "chat channels seen with unread messages"
	chatMentionsSeen    = "chat channels seen with unread mentions"
	chatLateSeen        = "unread chat messages seen before read ones"
	chatAttachmentsSeen = "chat attachments seen"
	chatAttachmentsRead = "chat attachments fetched"
	chatHintsSeen       = "chat summaries seen"
	chatTriaged         = "chat channels triaged"
)

// chatPage is how many messages a user looks at.
const chatPage = 12

// chatRoutine opens the inbox, goes where something is unread, reads, answers, attaches files and tidies up.
func chatRoutine() Routine {
	return Routine{
		App:    "chat",
		Claims: []string{chatUnreadSeen, chatMentionsSeen, chatLateSeen, chatAttachmentsSeen}, AgentClaims: []string{chatTriaged},
		New: func() func(*Session) { return new(chatUser).move },
	}
}

type chatUser struct{ triaged bool }

func (u *chatUser) move(s *Session) {
	s.Watch("view_inbox", Fields{"limit": 8}, func(inbox View) {
		channels := inbox.Maps("channels")
		if len(channels) == 0 && (s.First || s.Rand().IntN(4) == 0) || s.First && len(channels) < 3 {
			chatFound(s)
			return
		}
		// Users follow the three most active channels, and a mention draws them to any.
		card, ok := Pick(s, channels[:min(len(channels), 3)])
		if i := slices.IndexFunc(channels, func(c View) bool { return c.Int("unread_mentions") > 0 }); i >= 0 {
			s.Count(chatMentionsSeen)
			card = channels[i]
		}
		if ok {
			s.Watch("view_channel", Fields{"channel": card.Bytes("channel"), "last": chatPage}, func(v View) { u.visit(s, v) })
		}
	})
}

// chatFound creates a channel with a project, a thread and a first message.
func chatFound(s *Session) {
	s.Write("create_channel", Fields{"name": fmt.Sprint("room ", s.Rand().IntN(100), s.Canary())}, func(channel []byte) {
		chatSetProject(s, channel)
		s.Write("create_thread", Fields{"channel": channel, "title": "plans" + s.Canary()}, func(thread []byte) {
			chatSend(s, Fields{"channel": channel, "thread": thread}, nil, true)
		})
	})
}

func chatSetProject(s *Session, channel []byte) {
	s.Write("set_channel_project", Fields{"channel": channel, "name": []string{"launch", "launch", "garden", ""}[s.Rand().IntN(4)]}, nil)
}

// chatSend sends a message to a place, mentions a user unless that is nil, and may attach a file.
func chatSend(s *Session, place Fields, mention []byte, attach bool) {
	thing, _ := Pick(s, []string{"report", "build", "budget", "server", "agenda"})
	phrase, _ := Pick(s, []string{
		"when is the %s ready?", "please review the %s today", "the %s is broken", "thank you for the %s", "we shipped the %s yesterday",
	})
	if place["text"] = fmt.Sprintf(phrase, thing) + s.Canary(); mention != nil {
		place["mentions"] = [][]byte{mention}
	}
	s.Write("send_message", place, func(message []byte) {
		if attach {
			chatAttach(s, message)
		}
	})
}

// chatAttach attaches a file with its data or, as a client of release 4 does, only by its hash.
func chatAttach(s *Session, message []byte) {
	fields := Fields{"message": message, "name": "notes.pdf" + s.Canary(), "media_type": "application/pdf"}
	byHash := func() {
		size := s.Rand().IntN(1 << 20)
		hash := sha256.Sum256(fmt.Append(nil, size))
		fields["size"] = size
		fields["hash"] = hash[:]
		s.Write("add_attachment", fields, nil)
	}
	if s.Rand().IntN(4) == 0 {
		byHash()
		return
	}
	fields["data"] = fileData(s, 40_000)
	s.Request("add_attachment", fields, func(r *step.Reply) bool {
		if r.Status == step.Denied {
			delete(fields, "data")
			byHash()
		}
		return true
	})
}

// chatOpenAttachment fetches one of the attachments of some messages, if they have any.
func chatOpenAttachment(s *Session, messages []View) {
	var all []View
	for _, m := range messages {
		all = append(all, m.Maps("attachments")...)
	}
	file, ok := Pick(s, all)
	if ok {
		fetchContent(s, "fetch_attachment", Fields{"attachment": file.Bytes("attachment")}, func() { s.Count(chatAttachmentsRead) })
	}
}

// visit reads a channel, writes in it, and does one more thing.
func (u *chatUser) visit(s *Session, v View) {
	if !v.Bool("found") {
		return
	}
	messages := v.Maps("messages")
	chatNotice(s, v)
	if !u.triaged && s.Agents && len(messages) >= 6 {
		u.triaged = true
		s.RunAgent("triage", Fields{"channel": v.Bytes("channel")}, func(View) { s.Count(chatTriaged) })
	}
	place := func() Fields {
		f := Fields{"channel": v.Bytes("channel")}
		if thread, ok := Pick(s, v.Maps("threads")); ok && s.Rand().IntN(3) == 0 {
			f["thread"] = thread.Bytes("thread")
		}
		return f
	}
	m, ok := Pick(s, messages)
	if read := place(); v.Int("unread") > 0 && s.Rand().IntN(3) > 0 {
		if ok && s.Rand().IntN(3) == 0 {
			read["through"] = m.Bytes("message") // it may be outside the thread, or leave nothing to mark
		}
		s.Write("mark_chat_read", read, nil)
	}
	if !ok || s.Byzantine || s.Rand().IntN(3) > 0 {
		var mention []byte
		if ok && s.Rand().IntN(2) == 0 {
			mention = m.Bytes("author")
		}
		chatSend(s, place(), mention, s.Byzantine || s.Rand().IntN(3) == 0)
	}
	if ok {
		chatActOn(s, v, m)
	}
	if s.Rand().IntN(2) == 0 {
		chatOpenAttachment(s, messages)
	}
	if s.Rand().IntN(2) == 0 {
		chatBrowse(s, v, m, place())
	}
}

// chatNotice counts the cases that the view of a channel has.
func chatNotice(s *Session, v View) {
	if v.Int("unread") > 0 {
		s.Count(chatUnreadSeen)
	}
	if slices.ContainsFunc(v.Maps("hints"), func(h View) bool { return h.Text("kind") == "summary" }) {
		s.Count(chatHintsSeen)
	}
	gap := false
	for _, m := range v.Maps("messages") {
		if len(m.Maps("attachments")) > 0 {
			s.Count(chatAttachmentsSeen)
		}
		if gap && !m.Bool("unread") && !bytes.Equal(m.Bytes("author"), s.Me) {
			s.Count(chatLateSeen)
			gap = false
		}
		gap = gap || m.Bool("unread")
	}
}

// chatActOn does something with a message or its channel. It ignores whose message that is, so some requests are denied.
func chatActOn(s *Session, v, m View) {
	channel, message := v.Bytes("channel"), m.Bytes("message")
	switch choice := s.Rand().IntN(16); {
	case choice < 3:
		s.Write("mark_chat_unread", Fields{"message": message}, nil)
	case choice < 5:
		do := "add_reaction"
		if slices.ContainsFunc(m.Maps("reactions"), func(r View) bool { return r.Bool("mine") && r.Text("emoji") == "+1" }) {
			do = "remove_reaction"
		}
		s.Write(do, Fields{"message": message, "emoji": "+1"}, nil)
	case choice < 7:
		if file, ok := Pick(s, m.Maps("attachments")); ok {
			s.Write("remove_attachment", Fields{"attachment": file.Bytes("attachment")}, nil)
		} else {
			chatAttach(s, message)
		}
	case choice < 9:
		s.Link(message, "about", "Task", "Document", "Event", "Message")
	case choice == 9:
		s.Write("edit_message", Fields{"message": message, "text": "never mind" + s.Canary()}, nil)
	case choice == 10: // denied before release 5
		participant, _ := Pick(s, v.Maps("participants"))
		mentions := [][]byte{}
		if participant.Bytes("who") != nil && s.Rand().IntN(4) > 0 {
			mentions = append(mentions, participant.Bytes("who"))
		}
		s.Write("edit_message", Fields{"message": message, "text": "I meant you" + s.Canary(), "mentions": mentions}, nil)
	case choice < 12:
		s.Write("delete_message", Fields{"message": message}, nil)
	case choice == 12:
		chatSetProject(s, channel)
	case choice == 13:
		s.Link(channel, "project", "Goal")
	case choice == 14 && len(v.Maps("threads")) < 4:
		s.Write("create_thread", Fields{"channel": channel, "title": "aside" + s.Canary()}, nil)
	}
}

// chatBrowse looks at the other indexes. m may be nil.
func chatBrowse(s *Session, v, m View, place Fields) {
	ignore := func(View) {}
	switch project, choice := v.Map("project"), s.Rand().IntN(5); {
	case choice == 0:
		place["skip"], place["last"] = s.Rand().IntN(chatPage), chatPage
		s.Read("view_channel", place, ignore)
		chatLookAround(s, m)
	case choice == 1 && m != nil:
		s.Read("view_chat_participant", Fields{"who": m.Bytes("author"), "last": 4}, ignore)
	case choice < 3:
		s.Watch("view_chat_participant", Fields{"last": 4}, func(mine View) {
			if sent, ok := Pick(s, mine.Maps("sent")); ok {
				chatActOn(s, v, sent)
			}
		})
	case project.Bytes("goal") != nil:
		s.Watch("view_chat_project", Fields{"goal": project.Bytes("goal"), "last": 6}, ignore)
	case project != nil:
		s.Watch("view_chat_project", Fields{"name": project.Text("name"), "last": 6}, ignore)
	default:
		s.Read("view_chat_project", Fields{"last": 6}, ignore)
	}
}

// chatLookAround opens a message as the hit of a search does, in its thread if it has one. Older releases deny it. m may be nil.
func chatLookAround(s *Session, m View) {
	if m == nil {
		return
	}
	fields := Fields{"message": m.Bytes("message"), "before": 2, "after": 1}
	if m.Bytes("thread") != nil {
		fields["thread"] = m.Bytes("thread")
	}
	s.Read("view_message", fields, func(View) {})
}
