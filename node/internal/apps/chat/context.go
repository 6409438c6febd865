package chat

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// timeSchema is the schema from which views show when a message was written.
const timeSchema = 5

// maxContext is the most messages that view_message lists on either side.
const maxContext = 500

// ContextModule returns the module that shows a message among its neighbours. Unlike a page of view_channel, which counts
// from the latest message, that page stays in place while messages arrive.
func ContextModule() module.Module {
	side := kit.Int(0, maxContext).Optional()
	fields := kit.Fields{
		"message": kit.Element(messageType), "thread": kit.Element(threadType).Optional(), "before": side, "after": side,
	}
	return kit.App{
		Name: "chat", Since: wire.V5,
		Views: map[string]kit.View{"view_message": {Render: viewMessage, Fields: fields}},
	}.Module()
}

func viewMessage(s *kit.Space, a kit.Args) kit.Object {
	x := indexOf(s)
	id := a.Element("message")
	absent := kit.Object{"message": id, "found": false}
	s.Use(id)
	m := x.messages[id]
	if m == nil {
		return absent
	}
	s.Use(m.channel)
	at := place{m.channel, a.Element("thread")}
	if s.TypeOf(m.channel) != channelType || !at.contains(m) || a.Has("thread") && x.threads[at.thread].channel != m.channel {
		return absent
	}
	all := x.stream(at).messages
	index := len(all.upTo(m.position)) - 1
	from := max(index-int(a.Int("before")), 0)
	to := min(index+1+int(a.Int("after")), len(all))
	return kit.Object{
		"message": id, "found": true, "messages": messageCards(s, x, all[from:to]), "earlier": from, "later": len(all) - to,
	}
}
