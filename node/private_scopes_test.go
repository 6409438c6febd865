package node

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights/secrets"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// closedRoom is a private room of Ann and Bob, on a device that they share with Cat.
type closedRoom struct {
	desk
	channel, room op.Element
}

func newClosedRoom(t *testing.T) closedRoom {
	r := closedRoom{desk: desk{newStage(t, "ann:owner", "bob:member", "cat:member").add("desk", wire.Newest)}}
	r.cfg.Index = true
	r.boot()
	r.channel = r.do("ann", "create_channel", deskFields{"name": "pay"})
	r.room = r.do("ann", "create_room", deskFields{"title": "Pay", "kind": "private", "channel": r.channel})
	r.do("ann", "add_room_member", deskFields{"room": r.room, "user": keyOf("bob")})
	return r
}

func (r closedRoom) say(user, text string) op.Element {
	return r.do(user, "send_message", deskFields{"channel": r.channel, "text": text})
}

// expectTexts checks the messages that Chat shows to a user.
func (r closedRoom) expectTexts(user string, want ...string) {
	r.g.t.Helper()
	r.signIn(user)
	var got []string
	for _, m := range answered(r.g.t, r.peer, step.Shown, "view_channel", deskFields{"channel": r.channel})["messages"].([]any) {
		got = append(got, m.(map[any]any)["text"].(string))
	}
	if !slices.Equal(got, want) {
		r.g.t.Errorf("%s reads %q, want %q", user, got, want)
	}
}

// forgeDraft imports an operation that follows all others.
func (r closedRoom) forgeDraft(user string, d op.Draft) {
	n := r.log().Count()
	o := r.g.signedBy(user, uint64(n), d, r.log().Op(uint32(n-1)))
	r.node.out = &r.out
	if r.node.asHost().Import(r.log(), [][]byte{o.Bytes}) != 1 {
		r.g.t.Fatal("the forged operation was not admitted")
	}
}

// forgeIn imports what a member of the room encrypts for it, whatever that is.
func (r closedRoom) forgeIn(user string, d op.Draft) {
	r.signIn(user)
	r.node.out = &r.out
	shares, box, err := r.node.keyring(r.log()).SealOn(secrets.Track{Scope: op.Scope(r.room)}, &d, keyOf(user), nil, &r.out)
	if err != nil {
		r.g.t.Fatal(err)
	}
	for _, draft := range append(shares, box) {
		r.forgeDraft(user, draft)
	}
}

func TestRoomOnASharedDevice(t *testing.T) {
	r := newClosedRoom(t)
	r.say("bob", "no raise for Cat")
	r.expectTexts("cat")
	r.expectTexts("ann", "no raise for Cat")
	for range minGrowth { // so that a snapshot with the index of words is due
		r.do("ann", "create_channel", deskFields{"name": "other"})
	}
	r.g.tick(2 * cacheDelay)
	for key, value := range r.disk {
		if bytes.Contains(value, []byte("raise")) {
			t.Errorf("the disk record %q has a word of the message", key)
		}
	}
	r.boot()
	r.expectTexts("cat")
	r.expectTexts("bob", "no raise for Cat")
	if found := answered(t, r.peer, step.Shown, "query", deskFields{"query": `Message[text @ "raise"]`})["elements"].([]any); len(found) != 1 {
		t.Errorf("after a restart Bob finds %d messages, want 1", len(found))
	}
}

func TestPendingChangesOfARoomCount(t *testing.T) {
	r := newClosedRoom(t)
	r.say("ann", "before")
	r.held = true
	r.ask(2, "remove_room_member", deskFields{"room": r.room, "user": keyOf("bob")})
	r.ask(3, "send_message", deskFields{"channel": r.channel, "text": "after"})
	r.held = false
	r.g.settle()
	r.expectTexts("ann", "before", "after")
	r.expectTexts("bob", "before")

	r.channel = r.do("ann", "create_channel", deskFields{"name": "second"})
	r.held = true
	r.ask(2, "create_room", deskFields{"title": "Second", "kind": "team", "channel": r.channel})
	r.ask(3, "send_message", deskFields{"channel": r.channel, "text": "at once"})
	r.held = false
	r.g.settle()
	r.expectTexts("ann", "at once")
	r.expectTexts("cat")
}

func TestPrivateOperationsCannotChangeWhatIsShared(t *testing.T) {
	r := newClosedRoom(t)
	task := r.do("ann", "create_task", deskFields{"title": "pay"})
	retitle := op.Draft{Kind: "update_task"}
	retitle.Add(op.Mutation{Code: op.Register, Element: task, Prop: "title", Value: codec.Encode("do not pay")})
	another := op.Draft{Kind: "create_task"}
	another.Add(op.Mutation{Code: op.CreateNode, Type: "Task"})
	message := op.Draft{Kind: op.SendMessage}
	made := message.Add(op.Mutation{Code: op.CreateNode, Type: "Message"})
	message.Add(op.Mutation{Code: op.Register, Element: made, Prop: "text", Value: codec.Encode("permitted")})
	message.Add(op.Mutation{Code: op.CreateRelation, Type: "in_channel", From: made, To: r.channel})
	for _, d := range []op.Draft{retitle, another, message} {
		r.forgeIn("bob", d)
	}
	r.expectTexts("ann", "permitted")
	g := r.node.graphs[r.log()]
	title, _ := g.Register(task, "title")
	if tasks := g.ByType("Task"); len(tasks) != 1 || !bytes.Equal(title, codec.Encode("pay")) {
		t.Errorf("Ann sees %d tasks and the title %q, want 1 and the title that Cat sees", len(tasks), title)
	}
}

func TestOutsidersCannotPlantOrStealTheKeyOfARoom(t *testing.T) {
	r := newClosedRoom(t)
	first, _ := r.log().Get(r.say("ann", "first").Op())
	used, _ := op.BoxOf(first.Op)

	// Cat puts Ann into a room of her own, and claims that the key of Ann's room is one of that room's.
	hall := r.do("cat", "create_channel", deskFields{"name": "trap"})
	trap := r.do("cat", "create_room", deskFields{"title": "Trap", "kind": "team", "channel": hall})
	r.do("cat", "add_room_member", deskFields{"room": trap, "user": keyOf("ann")})
	for _, e := range slices.Clone(r.log().Entries) {
		share, ok := op.ShareOf(e.Op)
		if ok && share.Epoch == used.Epoch {
			share.Scope = op.Scope(trap)
			r.forgeDraft("cat", op.Draft{Kind: share.Kind(), Args: share.Args()})
		}
	}
	r.signIn("ann")
	r.g.tick(10 * time.Second)
	r.expectTexts("cat")

	// Cat begins an epoch of Ann's room for exactly its members.
	members := slices.SortedFunc(slices.Values([]op.Key{keyOf("ann"), keyOf("bob")}), op.Key.Compare)
	planted := secrets.SharesIn(r.g.space, op.Scope(r.room), [32]byte{7}, members, true, rand.NewChaCha8([32]byte{}))[0]
	r.forgeDraft("cat", planted)
	second, _ := r.log().Get(r.say("ann", "second").Op())
	if box, _ := op.BoxOf(second.Op); box.Epoch != used.Epoch {
		t.Error("Ann wrote under another key than before, which can only be Cat's")
	}
}

func TestAgentsKeepWhatTheyReadInItsRoom(t *testing.T) {
	r := newClosedRoom(t)
	r.say("bob", "no raise for Cat")
	hall := r.do("ann", "create_channel", deskFields{"name": "hall"})
	s := &agentStage{peer: r.peer}
	r.g.intercept = func(_ *peer, e step.Effect) bool {
		if job, ok := e.(*step.Run); ok {
			s.job = *job
		}
		return false
	}
	propose := func(fields deskFields) step.DenialCode {
		s.call(agent.Propose, fields)
		r.g.settle()
		next, err := agent.DecodeStep(s.job.Input)
		if err != nil {
			t.Fatal(err)
		}
		var denial step.Denial
		_ = cbor.Unmarshal(next.Answers[len(next.Answers)-1][1:], &denial)
		return denial.Code
	}
	answered(t, r.peer, step.Shown, "run_agent", deskFields{"agent": someAgent})
	if code := propose(deskFields{"do": "send_message", "channel": hall, "text": "hello"}); code != "" {
		t.Errorf("a message before it has read the room: denied as %s", code)
	}
	s.call(agent.Query, deskFields{"do": "view_inbox"})
	for _, c := range []struct {
		proposal deskFields
		want     step.DenialCode
	}{
		{deskFields{"do": "send_message", "channel": hall, "text": "no raise"}, step.DenyPrivate},
		{deskFields{"do": "create_channel", "name": "no raise"}, step.DenyPrivate},
		{deskFields{"do": "send_message", "channel": r.channel, "text": "summary"}, ""},
		{deskFields{"do": "post_hint", "about": hall, "kind": "note", "value": "no raise"}, ""},
	} {
		if got := propose(c.proposal); got != c.want {
			t.Errorf("%v: denied as %q, want %q", c.proposal, got, c.want)
		}
	}
	r.expectTexts("bob", "no raise for Cat", "summary")
	for user, want := range map[string]bool{"ann": true, "bob": false, "cat": false} {
		r.signIn(user)
		view := codec.Encode(answered(t, r.peer, step.Shown, "view_links", deskFields{"element": hall}))
		if got := strings.Contains(string(view), "no raise"); got != want {
			t.Errorf("%s sees the hint: %v, want %v", user, got, want)
		}
	}
}
