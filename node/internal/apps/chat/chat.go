package chat

import (
	"math"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/app/chat"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/api/graphapi"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// app is the chat of one node.
type app struct {
	host     module.Host
	chat     *chat.Chat
	watching bool // chat.Flush is registered with the host
}

// Module returns the module for channels, threads and messages.
func Module() module.Module {
	newApp := func(h module.Host) *app { return &app{host: h, chat: chat.New()} }
	m := module.Stateful("chat", newApp, module.Handlers[*app]{
		"create_channel":  (*app).write,
		"create_thread":   (*app).write,
		"send_message":    (*app).write,
		"edit_message":    (*app).write,
		"delete_message":  (*app).write,
		"add_reaction":    (*app).write,
		"remove_reaction": (*app).write,
		"view_chat":       (*app).view,
		"list_channels":   (*app).listChannels,
	}).WithRules(rules()...).WithLenses(lenses()...).WithViews(module.Views{
		"view_chat":     renderChannel,
		"list_channels": renderChannelList,
	})
	m.Lenient = map[string][]string{"list_channels": {}}
	return m.Showing("view_chat", "list_channels").WithWrites(module.OnDeletions,
		"create_channel", "create_thread", "send_message", "edit_message", "delete_message", "add_reaction", "remove_reaction")
}

func (a *app) write(r module.Request) error {
	d, err := a.chat.Draft(a.scene(r.Log), r.Name, r.Body)
	if err != nil {
		return err
	}
	err = checkOpen(kit.Read(a.host, r.Log), &d)
	if err != nil {
		return err
	}
	return a.host.Author(r, d)
}

func (a *app) view(r module.Request) error {
	if !a.watching {
		a.watching = true
		a.host.OnChange(a.chat.Flush)
	}
	scene := a.scene(r.Log)
	scene.WatchedElsewhere = a.host.ManagedElsewhere()
	err := a.chat.View(scene, r.Body, r.ID, a.host.Effects())
	if a.chat.Subscribed(r.ID) {
		a.host.OnEnd(r.ID, func() { a.chat.End(r.ID) })
	}
	return err
}

func (a *app) listChannels(r module.Request) error {
	return graphapi.ListType(chat.Channel).Serve(a.host, r)
}

// renderChannel returns the reply to view_chat for any state. It takes no subscription.
func renderChannel(r module.Request, g *graph.Graph) (any, error) {
	var f struct {
		Channel []byte `cbor:"channel"`
		Last    uint32 `cbor:"last"`
	}
	if err := r.Decode(&f); err != nil {
		return nil, err
	}
	channel, err := module.Element("channel", f.Channel)
	if err != nil {
		return nil, r.Wrap(err)
	}
	return cbor.RawMessage(chat.Render(g, authors{r.Log}, channel, int(min(f.Last, math.MaxInt32)))), nil
}

// renderChannelList returns the reply to list_channels for any state.
func renderChannelList(r module.Request, g *graph.Graph) (any, error) {
	if err := r.Decode(&struct{}{}); err != nil {
		return nil, err
	}
	return graphapi.ListType(chat.Channel).Eval(r, g)
}

// scene returns a space as the signed-in user sees it.
func (a *app) scene(log *journal.Log) *chat.Scene {
	h := a.host
	me := kit.UserOf(h, log)
	byDelegate := func(o *op.Operation) bool {
		e, stored := log.Get(o.ID)
		return stored && feature.Principals.InCharter(log.Charter().Version) && log.Principal(e) != nil && *log.Principal(e) == me
	}
	return &chat.Scene{Graph: h.Graph(log), Pending: h.Pending(log), Authors: authors{log}, Me: me, Role: h.Role(log), ByDelegate: byDelegate}
}

// authors implements chat.Authors with a log.
type authors struct{ log *journal.Log }

func (a authors) AuthorOf(o *op.Operation) op.Key {
	e, ok := a.log.Get(o.ID)
	if !ok {
		return op.Key{}
	}
	return *a.log.User(e)
}
