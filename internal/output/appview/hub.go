package appview

import (
	"cmp"
	"fmt"
	"strings"
	"unicode"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

func hubApp() app {
	return app{name: "hub", title: "Hub", overview: "view_hub", page: hubPage, views: map[string]string{"view_feed": "feed"}}
}

// hubPage shows the activity of a feed, or else of the whole space.
func hubPage(r *Replica, p *Page, e element) {
	const items = 40
	hub, events := r.view("view_hub", "limit", items), 0
	for _, key := range hub.get("totals").keys() {
		events += hub.get("totals").count(key)
	}
	p.Summary = fmt.Sprintf("%s, %s, %s", plural.Count(events, "event"), counted(hub, "feeds", "feed"), counted(hub, "unread", "unread notification"))
	p.View, p.Title = hub, "All activity"
	p.Nav = []Block{
		{Style: asMenu, Cards: []Card{{To: Place{App: "hub"}, Title: "All activity", Current: e.kind != "Feed"}}},
		list("Feeds", asMenu, "No feeds yet.", hub.list("feeds"), func(v Value) Card {
			c := entry("hub", v.get("feed").id("element"), v.get("feed").text("title"), e.id)
			c.Text = joined(v.text("scope"), r.person(v.id("creator")).Name)
			return c
		}),
	}
	if e.kind == "Feed" {
		p.View = r.view("view_feed", "feed", raw(e.id), "limit", items)
		p.Title = target(p.View.get("feed")).Text
		if !p.View.is("visible") {
			p.Main = []Block{{Empty: "This feed is not shown to the user."}}
			return
		}
		p.Facts = tags(Span{Text: p.View.text("scope"), Tone: active}, plain(r.names(p.View.ids("members"))))
		for _, followed := range first(p.View.list("follows")) {
			p.Facts = append(p.Facts, tags(prefixed("follows ", target(followed)))...)
		}
	}
	v := p.View
	ranked := func(heading, key, subject, amount, unit string) Block {
		return list(heading, asMenu, "", v.list(key), func(x Value) Card {
			to := target(x.get(subject))
			return Card{To: to.To, Title: clip(to.Text, 48), Text: joined(x.get(subject).text("type"), counted(x, amount, unit))}
		})
	}
	p.Nav = append(p.Nav, ranked("Projects", "by_project", "project", "count", "event"))
	p.Main = []Block{r.annotations(v), list("Newest first", asRows, "Nothing has happened yet.", v.list("items"), r.activity)}
	notifications := hub.list("notifications")
	p.Side = []Block{
		list(fmt.Sprintf("Notifications, %d unread", hub.int("unread")), asRows, "None.", notifications[:min(len(notifications), 8)], func(x Value) Card {
			c := r.activity(x)
			c.Tags = tags(when(!x.is("read"), active, "unread"), plain(x.text("reason")))
			return c
		}),
		ranked("Priorities", "priorities", "subject", "score", "point"),
		list("Digests", asRows, "", v.list("digests"), func(x Value) Card {
			return Card{By: r.person(x.id("author")), Note: counted(x, "events", "event"), Tags: tags(when(!x.is("exact"), warning, "not exact"))}
		}),
	}
}

func prefixed(prefix string, s Span) Span {
	s.Text = prefix + s.Text
	return s
}

// typeInWords turns a type such as CallSession into "call session".
func typeInWords(name string) string {
	var b strings.Builder
	for i, c := range name {
		if i > 0 && unicode.IsUpper(c) {
			b.WriteByte(' ')
		}
		b.WriteRune(unicode.ToLower(c))
	}
	return b.String()
}

// activity says what an author did, and leads to the subject in its own application.
func (r *Replica) activity(item Value) Card {
	kind, detail := typeInWords(item.text("type")), item.text("detail")
	var action string
	switch event := item.text("event"); {
	case event == "node_created" && item.int("count") > 1:
		action = "created " + counted(item, "count", kind)
	case event == "node_created":
		action = "created " + kind
	case event == "agent_event":
		action = fmt.Sprintf("hinted %s on %s", detail, kind)
	case event == "relation_created":
		action = fmt.Sprintf("added %s to %s", detail, kind)
	case detail == "deleted":
		action = "deleted " + kind
	default:
		action = fmt.Sprintf("changed %s of %s", cmp.Or(detail, "a part"), kind)
	}
	subject := target(item.get("subject"))
	c := Card{By: r.person(item.id("author")), Action: clip(action, maxTitle), Title: subject.Text, To: subject.To, Tags: tags(plain(item.text("app")))}
	if subject.To == (Place{}) {
		c.Title, c.Note = "", "no longer shown"
	} else if subject.Text == item.text("type") { // it has no title, so show its type once, as the link
		c.Action, c.Title = strings.TrimSuffix(c.Action, " "+kind), kind
	}
	if project := target(item.get("project")); project.To != subject.To && project.To != (Place{}) {
		c.Tags = append(c.Tags, tags(prefixed("in ", project))...)
	}
	if other := item.get("target"); !other.isNull() {
		c.Links = []Link{link(other)}
	}
	return c
}
