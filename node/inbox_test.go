package node

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// inboxStage is a channel in which ann writes, and which bob watches on his laptop. He also has a phone.
type inboxStage struct {
	*stage
	ann, laptop, phone *peer
	channel            []byte
	requests           uint64
	signed             op.ID  // the last operation of any node
	shown              []byte // the last view on the laptop
}

func newInboxStage(t *testing.T) *inboxStage {
	c := newInboxStageOf(t, 4)
	c.do(c.laptop, "view_channel", map[string]any{"channel": c.channel, "subscribe": true})
	return c
}

// newInboxStageOf returns the stage on a node release, before bob watches anything.
func newInboxStageOf(t *testing.T, release uint8) *inboxStage {
	c := &inboxStage{stage: newStage(t, "ann:owner", "bob:member"), requests: 1}
	c.intercept = func(p *peer, e step.Effect) bool {
		if n, ok := e.(*step.Note); ok && n.Kind == step.NoteAuthored {
			c.signed = n.Op
		}
		if r, ok := e.(*step.Reply); ok && r.Status == step.Denied {
			t.Fatalf("%s was denied: %q", p.name, r.Body)
		} else if ok && r.Status == step.Shown && p == c.laptop {
			c.shown = r.Body
		}
		return false
	}
	c.ann, c.laptop, c.phone = c.add("ann", release), c.add("laptop", release, "ann"), c.add("phone", release, "ann")
	for i, user := range []string{"ann", "bob", "bob"} {
		c.peers[i].boot()
		c.peers[i].signIn(user)
	}
	c.tick(time.Second)
	c.channel = c.do(c.ann, "create_channel", map[string]any{"name": "hall"})
	return c
}

// do makes a request, and returns the element that it creates.
func (c *inboxStage) do(p *peer, do string, fields map[string]any) []byte {
	c.requests++
	p.ask(c.requests, do, fields)
	c.tick(100 * time.Millisecond)
	return slices.Concat(c.signed[:], []byte{0})
}

func (c *inboxStage) send(text string) []byte {
	return c.do(c.ann, "send_message", map[string]any{"channel": c.channel, "text": text})
}

// sign has a node sign mutations without a request's checks, and returns the first element that they create.
func (c *inboxStage) sign(p *peer, mutations ...op.Mutation) []byte {
	p.around = func(step func()) {
		step()
		p.node.out, p.around = &p.out, nil
		if err := p.node.author(c.space, &op.Draft{Kind: "add_link", Mutations: mutations}, c.requests); err != nil {
			c.t.Fatal(err)
		}
	}
	return c.do(p, "list_channels", nil)
}

// expect compares the watched view with a description, and with a view from an index that is built anew.
func (c *inboxStage) expect(want string) {
	c.t.Helper()
	c.tick(3 * time.Second)
	var v struct {
		Unread   int
		Project  struct{ Name string }
		Messages []struct {
			Text        string
			Unread      bool
			Attachments []any
		}
	}
	if err := cbor.Unmarshal(c.shown, &v); err != nil {
		c.t.Fatal(err)
	}
	got := fmt.Sprintf("%d unread in %q:", v.Unread, v.Project.Name)
	for _, m := range v.Messages {
		got += " " + m.Text + map[bool]string{true: "*"}[m.Unread] + "++"[:len(m.Attachments)]
	}
	if got != want {
		c.t.Errorf("got %s, want %s", got, want)
	}
	n, request := c.laptop.node, c.request(0, "view_channel", map[string]any{"channel": c.channel})
	if rebuilt := n.inspectView(nil, n.journal.Log(c.space), n.keys.Identity(), request.Body); !bytes.Equal(rebuilt[1:], c.shown) {
		c.t.Error("the watched view differs from a rebuilt one")
	}
}

func TestReadMarkersOfConcurrentDevices(t *testing.T) {
	c := newInboxStage(t)
	thread := c.do(c.ann, "create_thread", map[string]any{"channel": c.channel, "title": "aside"})
	a, b := c.send("a"), c.send("b")
	c.do(c.ann, "send_message", map[string]any{"channel": c.channel, "thread": thread, "text": "c"})
	c.send("d")
	c.do(c.laptop, "mark_chat_read", map[string]any{"channel": c.channel, "through": a})
	c.expect(`3 unread in "": a b* c* d*`)

	c.cut = true
	c.do(c.laptop, "mark_chat_read", map[string]any{"channel": c.channel, "through": b})
	c.do(c.phone, "mark_chat_read", map[string]any{"channel": c.channel, "thread": thread})
	c.do(c.phone, "mark_chat_unread", map[string]any{"message": a})
	c.expect(`2 unread in "": a b c* d*`)
	c.mend()
	c.expect(`2 unread in "": a* b c d*`)

	c.do(c.phone, "mark_chat_read", map[string]any{"channel": c.channel})
	c.expect(`0 unread in "": a b c d`)
}

func TestMovedMessageTakesTheMarkersOfItsChannel(t *testing.T) {
	c := newInboxStage(t)
	other := c.do(c.ann, "create_channel", map[string]any{"name": "other"})
	a := c.send("a")
	c.do(c.laptop, "mark_chat_read", map[string]any{"channel": c.channel})
	b := c.do(c.ann, "send_message", map[string]any{"channel": other, "text": "b"})
	move := func(message, to []byte) {
		relation := op.ElementOf(op.Element(message).Op(), 2)
		c.sign(c.ann, op.Mutation{Code: op.Move, Element: relation, From: op.Element(message), To: op.Element(to)})
	}
	move(a, other)
	move(b, c.channel)
	c.expect(`1 unread in "": b*`)
	move(a, c.channel)
	c.expect(`1 unread in "": a b*`)
}

func TestAttachmentOfAnotherUserIsNotShown(t *testing.T) {
	c := newInboxStage(t)
	attachment := []op.Mutation{
		{Code: op.CreateNode, Type: "Attachment"},
		{Code: op.CreateRelation, Type: "attached_to", From: op.Own(0), To: op.Element(c.send("a"))},
	}
	c.sign(c.phone, attachment...)
	c.expect(`1 unread in "": a*`)
	c.sign(c.ann, attachment...)
	c.expect(`1 unread in "": a*+`)
}

func TestLinkedGoalIsTheProjectWhileItLives(t *testing.T) {
	c := newInboxStage(t)
	goal := c.sign(c.ann,
		op.Mutation{Code: op.CreateNode, Type: "Goal"},
		op.Mutation{Code: op.Register, Element: op.Own(0), Prop: "title", Value: []byte("\x64moon")})
	c.do(c.ann, "add_link", map[string]any{"from": c.channel, "to": goal})
	c.do(c.ann, "set_channel_project", map[string]any{"channel": c.channel, "name": "launch"})
	c.expect(`0 unread in "moon":`)
	c.sign(c.ann, op.Mutation{Code: op.Delete, Element: op.Element(goal)})
	c.expect(`0 unread in "launch":`)
}

// TestInspectionsShareAnIndexUntilTheNextStep also shows that another user does not get it.
func TestInspectionsShareAnIndexUntilTheNextStep(t *testing.T) {
	c := newInboxStage(t)
	n, request := c.laptop.node, c.request(0, "view_channel", map[string]any{"channel": c.channel, "last": 1})
	inspect := func(user op.Key) []byte { return n.inspectView(nil, n.journal.Log(c.space), user, request.Body) }
	var allocations []float64
	for _, messages := range []int{4, 36} {
		for range messages {
			c.send("hello")
		}
		for _, user := range []op.Key{keyOf("bob"), keyOf("ann"), keyOf("bob")} {
			got := inspect(user)
			n.inspected = nil
			if !bytes.Equal(got, inspect(user)) {
				t.Fatalf("after %d more messages, the view differs from one with a new index", messages)
			}
		}
		allocations = append(allocations, testing.AllocsPerRun(3, func() { inspect(keyOf("bob")) }))
	}
	if allocations[1] > allocations[0]+5 {
		t.Errorf("an inspection allocates %v objects, and with ten times the messages %v", allocations[0], allocations[1])
	}
}
