package appuser

import (
	"bytes"
	"fmt"
)

// What users of Hub count.
const (
	hubNotified     = "hub notifications read"
	hubExactDigests = "hub views with an exact digest"
	hubFalseDigests = "hub views with a digest that is not exact"
	hubAgentDigests = "hub digests written by the agent"
)

// hubRoutine keeps feeds, reads notifications, and responds to what they show, which makes activity for the others.
func hubRoutine() Routine {
	return Routine{
		App: "hub", Claims: []string{hubNotified, hubExactDigests}, AgentClaims: []string{hubAgentDigests},
		New: func() func(*Session) { return new(hubUser).move },
	}
}

type hubUser struct{ ranAgent bool }

func (u *hubUser) move(s *Session) {
	s.Watch("view_hub", Fields{"limit": 6}, func(hub View) {
		var own []View
		for _, f := range hub.Maps("feeds") {
			if bytes.Equal(f.Bytes("creator"), s.Me) {
				own = append(own, f)
			}
		}
		if d, ok := Pick(s, hub.Maps("digests")); ok {
			s.Count(map[bool]string{true: hubExactDigests, false: hubFalseDigests}[d.Bool("exact")])
		}
		feed, _ := Pick(s, hub.Maps("feeds"))
		if len(own) == 0 {
			u.createFeed(s)
		} else if s.Rand().IntN(3) > 0 {
			feed, _ = Pick(s, own)
		}
		if id := feed.Map("feed").Bytes("element"); id != nil {
			u.tendFeed(s, hub, id)
		}
		u.readNotifications(s, hub)
		u.respond(s, hub)
	})
}

func (u *hubUser) createFeed(s *Session) {
	scope, _ := Pick(s, []string{"personal", "personal", "team", "team", "guild"})
	fields := Fields{"name": fmt.Sprint("Feed ", s.Rand().IntN(100), s.Canary()), "scope": scope}
	if s.First {
		fields["scope"] = "guild"
	}
	if fields["scope"] == "guild" {
		fields["digest_seconds"] = 2 + s.Rand().IntN(2)
	} else if scope == "team" && len(s.Others) > 0 {
		fields["members"] = s.Others[:1+s.Rand().IntN(len(s.Others))]
	}
	s.Write("create_feed", fields, func(feed []byte) {
		s.Find(func(e []byte) { s.Write("follow_element", Fields{"feed": feed, "element": e}, nil) }, "Channel", "Message")
	})
}

// tendFeed looks at a feed and changes it, which must be denied to most users if it is another's.
func (u *hubUser) tendFeed(s *Session, hub View, feed []byte) {
	look := s.Read
	if s.Rand().IntN(4) == 0 {
		look = s.Watch
	}
	look("view_feed", Fields{"feed": feed, "limit": 5}, func(v View) {
		items := v.Maps("items")
		if s.Agents && !u.ranAgent && len(items) > 0 {
			u.ranAgent = true
			s.RunAgent("digest", Fields{"feed": feed}, func(View) { s.Count(hubAgentDigests) })
		}
		followed, follows := Pick(s, v.Maps("follows"))
		item, active := Pick(s, hub.Maps("items"))
		switch choice := s.Rand().IntN(16); {
		case choice < 4 && active:
			s.Write("follow_element", Fields{"feed": feed, "element": item.Map([]string{"subject", "project"}[choice%2]).Bytes("element")}, nil)
		case choice < 6 && follows:
			s.Write("unfollow_element", Fields{"feed": feed, "element": followed.Bytes("element")}, nil)
		case choice < 8:
			events := []string{"node_created", "node_updated", "relation_created", "agent_event"}
			s.Write("configure_feed", Fields{"feed": feed, "events": events[s.Rand().IntN(2) : 2+s.Rand().IntN(3)]}, nil)
		case choice == 8 && v.Int("digest_seconds") == 0:
			s.Write("delete_feed", Fields{"feed": feed}, nil)
		case choice == 9:
			s.Link(feed, "about", "Channel", "Goal", "Document")
		case choice == 10:
			s.Write("publish_digest", Fields{}, nil)
		case v.Bool("more"):
			s.Read("view_feed", Fields{"feed": feed, "before": items[len(items)-1].Bytes("item")}, func(View) {})
		}
	})
}

func (u *hubUser) readNotifications(s *Session, hub View) {
	n, notified := Pick(s, hub.Maps("notifications"))
	fields := Fields{}
	if !notified || s.Rand().IntN(3) > 0 {
		return
	} else if s.Rand().IntN(3) > 0 {
		fields["items"] = [][]byte{n.Bytes("item")}
	}
	s.Write("mark_notifications_read", fields, func([]byte) { s.Count(hubNotified) })
}

// respond follows an item into its application, and acts there.
func (u *hubUser) respond(s *Session, hub View) {
	item, active := Pick(s, append(hub.Maps("notifications"), hub.Maps("items")...))
	if !active {
		return
	}
	subject, project := item.Map("subject"), item.Map("project")
	e := subject.Bytes("element")
	switch choice := s.Rand().IntN(8); {
	case choice == 0:
		s.Write("post_hint", Fields{"about": e, "kind": "rating", "value": s.Rand().IntN(5)}, nil)
	case choice == 1:
		s.Link(e, "see also", "Message", "Channel", "Task", "Document")
	case choice == 2 && subject.Text("type") == "Message":
		s.Write("add_reaction", Fields{"message": e, "emoji": "+1"}, nil)
	case project.Text("type") == "Channel" && project.Text("state") == "live" && choice < 6:
		text, _ := Pick(s, []string{"The release plan needs a review", "Who owns the beacon upgrade?", "The review of the budget is done"})
		message := Fields{"channel": project.Bytes("element"), "text": text + s.Canary()}
		if choice == 3 {
			message["mentions"] = [][]byte{item.Bytes("author")}
		}
		s.Write("send_message", message, nil)
	}
}
