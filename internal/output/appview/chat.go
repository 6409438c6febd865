package appview

import (
	"fmt"

	"github.com/dustin/go-humanize"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

func chatApp() app {
	return app{
		name: "chat", title: "Chat", overview: "view_inbox", page: chatPage,
		views: map[string]string{"view_channel": "channel", "view_chat": "channel", "view_chat_project": "goal"},
	}
}

// counted returns a count in a view with its noun.
func counted(v Value, key, noun string) string { return plural.Count(v.count(key), noun) }

func chatPage(r *Replica, p *Page, e element) {
	inbox := r.view("view_inbox")
	p.View = inbox
	p.Summary = fmt.Sprintf("%s, %s, %s", counted(inbox, "channel_count", "channel"), counted(inbox, "unread", "unread message"),
		counted(inbox, "unread_mentions", "unread mention"))
	channel := r.nearest(e, "->*:2", "Channel", firstID(inbox.list("channels"), "channel"))
	channel = r.nearest(e, "->in_channel", "Channel", channel)
	p.Nav = []Block{
		list("Channels", asMenu, "No channels yet.", inbox.list("channels"), func(v Value) Card {
			c := entry("chat", v.id("channel"), "# "+v.text("name"), channel)
			c.Unread, c.Text, c.Tags = v.count("unread"), clip(v.get("latest").text("text"), 60), mentionTags(v)
			return c
		}),
		list("Projects", asMenu, "", inbox.list("projects"), func(v Value) Card {
			c := Card{Title: title(v.text("name")), Text: counted(v, "channels", "channel"), Unread: v.count("unread")}
			if goal := v.id("goal"); goal != "" {
				c.ID, c.To = goal, Place{"goals", goal}
			}
			return c
		}),
	}
	if channel != "" {
		r.channel(p, e, channel)
	}
}

func mentionTags(v Value) []Span {
	return tags(when(v.int("unread_mentions") > 0, warning, "@ %d", v.int("unread_mentions")))
}

// channel shows the latest messages of a channel, or of the thread that is selected.
func (r *Replica) channel(p *Page, e element, channel string) {
	request := []any{"channel", raw(channel), "last", maxItems}
	thread := ""
	if e.kind == "Thread" {
		thread, request = e.id, append(request, "thread", raw(e.id))
	}
	v := r.view("view_channel", request...)
	if !v.is("found") {
		return
	}
	if e.id != "" {
		p.View = v
	}
	p.Title = title("# " + v.text("name"))
	p.Facts = tags(plain(counted(v, "count", "message")), plain(counted(v, "participant_count", "participant")))
	if project := v.get("project"); !project.isNull() {
		p.Facts = append(p.Facts, Span{Text: title(project.text("name")), Tone: active})
	}
	threads := map[string]string{}
	for _, t := range v.list("threads") {
		threads[t.id("thread")] = title(t.text("title"))
	}
	heading := "Latest messages"
	if thread != "" {
		heading = "Thread: " + threads[thread]
	}
	p.Main = []Block{list(heading, asMessages, "No messages yet.", v.list("messages"), func(m Value) Card {
		c := r.message(m)
		if in := m.id("thread"); in != "" && thread == "" {
			c.Tags = append(tags(Span{Text: "in " + title(threads[in]), To: Place{"chat", in}}), c.Tags...)
		}
		return c
	})}
	p.Side = []Block{
		r.annotations(v),
		list("Threads", asRows, "No threads.", v.list("threads"), func(t Value) Card {
			c := entry("chat", t.id("thread"), t.text("title"), thread)
			c.Note, c.Unread, c.Tags = counted(t, "count", "message"), t.count("unread"), mentionTags(t)
			return r.annotated(c, t)
		}),
		list("Participants", asRows, "", v.list("participants"), func(who Value) Card {
			return Card{By: r.person(who.id("who")), Note: counted(who, "count", "message")}
		}),
	}
}

func (r *Replica) message(m Value) Card {
	c := Card{ID: m.id("message"), By: r.person(m.id("author")), Text: m.text("text")}
	if m.is("edited") {
		c.Note = "edited"
	}
	if m.is("unread") {
		c.Tone, c.Note = active, joined(c.Note, "unread")
	}
	for _, who := range first(m.ids("mentions")) {
		if person := r.person(who); person.Me {
			c.Tags = append(c.Tags, Span{Text: "@you", Tone: warning})
		} else if person.Name != "" {
			c.Tags = append(c.Tags, Span{Text: "@" + person.Name, Tone: neutral})
		}
	}
	for _, x := range first(m.list("reactions")) {
		reaction := Span{Text: fmt.Sprint(x.text("emoji"), " ", x.int("count"))}
		if x.is("mine") {
			reaction.Tone = active
		}
		c.Tags = append(c.Tags, tags(reaction)...)
	}
	for _, a := range first(m.list("attachments")) {
		c.Tags = append(c.Tags, tags(plain("file "+title(a.text("name"))+", "+size(a.int("size"))))...)
	}
	return r.annotated(c, m)
}

func size(bytes int64) string { return humanize.Bytes(uint64(max(bytes, 0))) }
