// Package chat is the chat application, with channels, threads and messages. It validates requests, drafts their
// operations and renders the view of a channel. It has no storage of its own: a view is a function of the graph.
//
// The element types are Channel{name}, Thread{title}, Message{text, edited, reactions} and Mention{who}. The relations
// are in_channel from a thread or a message to its channel, in_thread from a message to its thread, and mentions from a
// message to a mention.
package chat

import (
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/mention"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Names of element types, relation types and properties.
const (
	Channel   = "Channel"
	Thread    = "Thread"
	Message   = "Message"
	Mention   = "Mention"
	InChannel = "in_channel"
	InThread  = "in_thread"
	Mentions  = "mentions"

	propName      = "name"
	propTitle     = "title"
	propText      = "text"
	propEdited    = "edited"
	propReactions = "reactions"
	propWho       = "who"
)

// Authors finds the identity that authored an operation.
type Authors interface {
	AuthorOf(o *op.Operation) op.Key
}

// Scene is the context of a request: this node's replica of the space, and the requesting user.
type Scene struct {
	Graph   *graph.Graph
	Pending []*op.Operation // own uncommitted operations: the graph lacks them, but the next one depends on them
	Authors Authors
	Me      op.Key
	Role    op.Role

	// ByDelegate reports whether the user answers for an operation, because its delegate wrote it. It may be nil.
	ByDelegate func(*op.Operation) bool
	// WatchedElsewhere counts towards the limit of subscriptions: those that another Chat serves for the same node.
	WatchedElsewhere int
}

// Chat holds the views of the channels that one node's clients subscribe to or have read recently.
type Chat struct {
	views  []*channelView
	recent []*recentChannel // most recently read first
}

// New returns a Chat without subscriptions.
func New() *Chat { return &Chat{} }

// Draft returns the operation that carries out a request. An error denies the request, and is shown to the user.
func (c *Chat) Draft(s *Scene, do string, body []byte) (op.Draft, error) {
	r, err := decode(do, body)
	if err != nil {
		return op.Draft{}, err
	}
	d := op.Draft{Kind: do}
	switch do {
	case op.CreateChannel:
		e := d.Add(op.Mutation{Code: op.CreateNode, Type: Channel})
		c.set(&d, e, propName, *r.Name)
		return d, nil
	case op.CreateThread:
		channel, err := s.live(Channel, r.Channel)
		if err != nil {
			return d, err
		}
		e := d.Add(op.Mutation{Code: op.CreateNode, Type: Thread})
		c.set(&d, e, propTitle, *r.Title)
		d.Add(op.Mutation{Code: op.CreateRelation, Type: InChannel, From: e, To: channel})
		return d, nil
	case op.SendMessage:
		return d, c.send(s, &d, r)
	case op.EditMessage, op.DeleteMessage:
		return d, c.editOrDelete(s, &d, r)
	case op.AddReaction, op.RemoveReaction:
		return d, c.react(s, &d, r)
	}
	return d, errors.New(do + " changes nothing")
}

func (c *Chat) send(s *Scene, d *op.Draft, r *request) error {
	channel, err := s.live(Channel, r.Channel)
	if err != nil {
		return err
	}
	e := d.Add(op.Mutation{Code: op.CreateNode, Type: Message})
	c.set(d, e, propText, *r.Text)
	d.Add(op.Mutation{Code: op.CreateRelation, Type: InChannel, From: e, To: channel})
	if r.Thread != nil {
		thread, err := s.live(Thread, r.Thread)
		if err != nil {
			return err
		}
		if s.target(thread, InChannel) != channel {
			return errors.New("the thread is in another channel")
		}
		d.Add(op.Mutation{Code: op.CreateRelation, Type: InThread, From: e, To: thread})
	}
	for _, who := range r.Mentions {
		m := d.Add(op.Mutation{Code: op.CreateNode, Type: Mention})
		c.set(d, m, propWho, who)
		d.Add(op.Mutation{Code: op.CreateRelation, Type: Mentions, From: e, To: m})
	}
	return nil
}

// editOrDelete edits or deletes a message. Only its author or an admin may do so.
func (c *Chat) editOrDelete(s *Scene, d *op.Draft, r *request) error {
	e, err := s.live(Message, r.Message)
	if err != nil {
		return err
	}
	v, _ := s.Graph.Get(e)
	byDelegate := s.ByDelegate != nil && s.ByDelegate(v.Created)
	if s.Role < op.Admin && s.Authors.AuthorOf(v.Created) != s.Me && !byDelegate {
		return step.DenyAppRule.Errorf("only the author of a message or an admin can change it")
	}
	if d.Kind == op.DeleteMessage {
		d.Add(op.Mutation{Code: op.Delete, Element: e})
		return nil
	}
	c.set(d, e, propText, *r.Text)
	c.set(d, e, propEdited, true)
	if r.Mentions == nil {
		return nil
	}
	if s.Graph.Schema() < mention.Schema {
		return fmt.Errorf("edit_message takes no mentions before node release %d", mention.Schema)
	}
	d.Args = mention.Args(r.Mentions)
	return nil
}

func (c *Chat) set(d *op.Draft, e op.Element, prop string, value any) {
	d.Add(op.Mutation{Code: op.Register, Element: e, Prop: prop, Value: codec.Encode(value)})
}

// live returns the element with the given id, or an error unless it has the given type and is not deleted.
func (s *Scene) live(kind string, id []byte) (op.Element, error) {
	e := op.Element(id)
	if v, ok := s.Graph.Get(e); !ok || v.Type != kind || v.Relation {
		return e, step.DenyNotFound.Errorf("there is no such %s", kind)
	} else if v.Deleted {
		return e, step.DenyNotFound.Errorf("the %s was deleted", kind)
	} else if v.Placeholder { // it may have been a closed room's, and what is written now would not be private
		return e, step.DenyNotFound.Errorf("the %s's creation was undone, so it takes no new messages", kind)
	}
	return e, nil
}

// target returns the target of an element's first outgoing relation of a type, or zero if there is none.
func (s *Scene) target(e op.Element, relation string) op.Element {
	for _, r := range s.Graph.Outgoing(e, relation) {
		v, _ := s.Graph.Get(r)
		return v.To
	}
	return op.Element{}
}
