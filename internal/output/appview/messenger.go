package appview

import (
	"cmp"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

func messengerApp() app {
	return app{
		name: "messenger", title: "Messenger", overview: "view_rooms", page: messengerPage,
		views: map[string]string{"view_room": "room", "view_call": "call"}, types: []string{"SharedFile"},
	}
}

func messengerPage(r *Replica, p *Page, e element) {
	all := r.view("view_rooms")
	own, calls := 0, 0
	for _, room := range all.list("rooms") {
		if calls += room.count("active_calls"); room.is("member") {
			own++
		}
	}
	p.View = all
	p.Summary = fmt.Sprintf("%s, a member of %d, %s", counted(all, "total", "room"), own, plural.Count(calls, "active call"))
	room := r.nearest(e, "->*:2", "Room", firstID(all.list("rooms"), "room"))
	search := all.get("search")
	p.Nav = []Block{
		list("Rooms", asMenu, "No rooms yet.", all.list("rooms"), func(v Value) Card {
			c := entry("messenger", v.id("room"), v.text("title"), room)
			c.Text = joined(v.text("kind"), when(v.is("member"), "", "%s", counted(v, "member_count", "member")).Text,
				when(!v.is("member"), "", "not a member").Text)
			c.Tags = tags(when(v.int("active_calls") > 0, good, "%s", counted(v, "active_calls", "active call")))
			return c
		}),
		list("Your devices", asMenu, "", all.list("devices"), func(v Value) Card { return Card{Title: title(v.text("name"))} }),
	}
	if room != "" {
		r.room(p, e, room)
	}
	heading := fmt.Sprintf("Last search (%s): %s", search.text("ranking"), title(search.text("phrase")))
	p.Side = append(p.Side, list(heading, asRows, "", search.list("hits"), func(hit Value) Card {
		return Card{By: r.person(hit.id("author")), Text: hit.text("text"), Tags: tags(prefixed("in ", target(r.summary(hit.id("room")))))}
	}))
}

func (r *Replica) room(p *Page, e element, id string) {
	v := r.view("view_room", "room", raw(id))
	if e.id != "" {
		p.View = v
	}
	if !v.is("found") {
		p.Main = []Block{{Empty: "The user may not read this room."}}
		return
	}
	p.Title = title(v.text("title"))
	p.Facts = tags(Span{Text: v.text("kind"), Tone: active}, plain(counted(v, "member_count", "member")))
	p.Main = []Block{list("Latest messages", asMessages, "No messages yet.", v.list("messages"), r.message)}
	p.Side = []Block{
		r.annotations(v),
		list("Calls", asCards, "No calls.", v.list("calls"), func(call Value) Card {
			if call.id("call") == e.id {
				call = r.view("view_call", "call", raw(e.id))
				p.View = call
			}
			return r.call(call)
		}),
		list("Files", asRows, "", v.list("files"), func(f Value) Card {
			return Card{
				ID: f.id("file"), Title: title(f.text("name")),
				Text: joined(size(f.int("size")), "from "+r.person(f.id("author")).Name, counted(f, "holders", "holder")),
			}
		}),
		list("Members", asRows, "", v.list("members"), func(who Value) Card { return Card{By: r.person(who.asID())} }),
	}
}

// call shows who is in a call and, if the view has it, who joined and left.
func (r *Replica) call(v Value) Card {
	c := entry("messenger", v.id("call"), v.text("title"), "")
	c.Tone = cmp.Or(map[string]Tone{"active": good, "ringing": warning}[v.text("status")], neutral)
	c.Note, c.Tags = "started by "+r.person(v.id("starter")).Name, tags(Span{Text: v.text("status"), Tone: c.Tone})
	c.Children = cards(v.list("participants"), func(x Value) Card {
		return Card{By: r.person(x.id("user")), Note: "on " + title(x.text("device"))}
	})
	for _, x := range first(v.list("history")) {
		c.Text = joined(c.Text, r.person(x.id("user")).Name+map[string]string{"join": " joined", "leave": " left"}[x.text("event")])
	}
	return r.annotated(c, v)
}
