package node

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// linkingDesk is a desk with a second space, in which ann has a role and bob has none.
type linkingDesk struct {
	desk
	far     op.SpaceID
	channel op.Element // in the first space
}

func newLinkingDesk(t *testing.T, release uint8) linkingDesk {
	d := linkingDesk{desk: desk{newStage(t, "ann:owner", "bob:member").add("desk", release)}}
	far := newStage(t, "ann:owner")
	d.far = far.space
	d.cfg.Spaces = append(d.cfg.Spaces, Space{Genesis: far.genesis})
	d.boot()
	d.channel = d.do("ann", "create_channel", deskFields{"name": "hall"})
	return d
}

// doFar makes a write of ann in the second space, and returns the element that it creates.
func (d linkingDesk) doFar(do string, fields deskFields) op.Element {
	d.signIn("ann")
	fields["do"], fields["space"] = do, d.far[:]
	d.step(&step.Request{ID: 2, Body: codec.Encode(fields)})
	d.g.settle()
	log := d.node.journal.Log(d.far)
	return op.ElementOf(log.Op(uint32(log.Count()-1)).ID, 0)
}

type shownLinks struct {
	Links []struct {
		Space, Element      []byte
		State, Title, Label string
	}
}

func (v shownLinks) String() (text string) {
	for _, link := range v.Links {
		text += fmt.Sprintf("[%s %q %q]", link.State, link.Title, link.Label)
	}
	return text
}

// links returns the links of the channel, as a request shows them.
func (d linkingDesk) links() (v shownLinks) {
	view := answered(d.g.t, d.peer, step.Shown, "view_links", deskFields{"element": d.channel[:]})
	if err := cbor.Unmarshal(codec.Encode(view), &v); err != nil {
		d.g.t.Fatal(err)
	}
	return v
}

func TestLinkFollowsItsTargetInAnotherSpace(t *testing.T) {
	d := newLinkingDesk(t, wire.V6)
	goal := d.doFar("create_goal", deskFields{"title": "merger"})
	d.do("ann", "add_link", deskFields{"from": d.channel[:], "to": goal[:], "to_space": d.far[:], "label": "see"})
	if link := d.links().Links[0]; !bytes.Equal(link.Space, d.far[:]) || !bytes.Equal(link.Element, goal[:]) {
		t.Errorf("the link names %x in %x, want %x in %x", link.Element, link.Space, goal, d.far)
	}
	d.ask(7, "view_links", deskFields{"element": d.channel[:], "subscribe": true}) // from here on, views come from memos
	for _, c := range []struct {
		act  func()
		want string
	}{
		{func() {}, `[live "merger" "see"]`},
		{func() { d.doFar("update_goal", deskFields{"goal": goal[:], "title": "takeover"}) }, `[live "takeover" "see"]`},
		{func() { d.signIn("bob") }, `[elsewhere "" "see"]`},
		{func() { d.signIn("ann") }, `[live "takeover" "see"]`},
		{func() { d.doFar("delete_goal", deskFields{"goal": goal[:]}) }, `[deleted "" "see"]`},
	} {
		c.act()
		d.g.tick(time.Second)
		if got := d.links().String(); got != c.want {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
	for _, e := range d.log().Entries {
		if bytes.Contains(e.Op.Bytes, []byte("merger")) {
			t.Errorf("the linking space's %s has the target's title", e.Op.Kind)
		}
	}
}

func TestLinkRequestsWithASpace(t *testing.T) {
	var absent op.Element
	for _, c := range []struct {
		name    string
		release uint8
		space   func(linkingDesk) []byte
		denial  step.DenialCode
		want    string
	}{
		{"a space that the node lacks", wire.V6, func(linkingDesk) []byte { return make([]byte, 32) }, "", `[elsewhere "" ""]`},
		{"an element that has not arrived", wire.V6, func(d linkingDesk) []byte { return d.far[:] }, "", `[missing "" ""]`},
		{"the linking space", wire.V6, func(d linkingDesk) []byte { return d.g.space[:] }, step.DenyNotFound, ""},
		{"a short id", wire.V6, func(d linkingDesk) []byte { return d.far[1:] }, step.DenyInvalid, ""},
		{"an older release", wire.V5, func(d linkingDesk) []byte { return d.far[:] }, step.DenyInvalid, ""},
	} {
		d := newLinkingDesk(t, c.release)
		_, denial := d.try("ann", "add_link", deskFields{"from": d.channel[:], "to": absent[:], "to_space": c.space(d)})
		if got := d.links().String(); denial != c.denial || got != c.want {
			t.Errorf("%s: got the denial %q and %s, want %q and %s", c.name, denial, got, c.denial, c.want)
		}
	}
}

// Any member can write any value into a label. Only one of the exact form names a target.
func TestMalformedLinksIntoAnotherSpace(t *testing.T) {
	d := newLinkingDesk(t, wire.V6)
	goal := d.doFar("create_goal", deskFields{"title": "merger"})
	want := ""
	for _, c := range []struct {
		label []any
		want  string
	}{
		{[]any{"see", d.far[:], goal[:]}, `[live "merger" "see"]`},
		{[]any{"see", d.far[:], goal[:32]}, `[missing "" ""]`},
		{[]any{"see", append(d.far[:], 0), goal[:]}, `[missing "" ""]`},
		{[]any{nil, d.far[:], goal[:]}, `[missing "" ""]`},
		{[]any{"see", d.far[:], goal[:], 1}, `[missing "" ""]`},
	} {
		d.forgeAs("add_link", "bob",
			op.Mutation{Code: op.CreateNode, Type: "Reference"},
			op.Mutation{Code: op.Register, Element: op.Own(0), Prop: "label", Value: codec.Encode(c.label)},
			op.Mutation{Code: op.CreateRelation, Type: "link_from", From: op.Own(0), To: d.channel})
		want += c.want
	}
	if got := d.links().String(); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
