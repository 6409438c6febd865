package hub

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/mention"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// mentionsAtCreation reports whether an operation creates a mention of the user.
func (x *index) mentionsAtCreation(o *op.Operation) bool {
	who := append([]byte{0x58, byte(len(x.user))}, x.user[:]...) // as CBOR
	return slices.ContainsFunc(o.Mutations, func(m op.Mutation) bool {
		return m.Code == op.CreateNode && m.Type == "Mention" && bytes.Equal(initial(o, m.Element, "who"), who)
	})
}

// linksMention reports whether the event of a new link mentions the user: the link has the label "mentions", and leads from a
// comment by its own author to a profile of the user.
func (d *derivation) linksMention(link op.Element, e *event) bool {
	if e.subjectType != "Comment" || !feature.CommentMentions.InSchema(d.graph.Schema()) || string(initial(d.op, link, "label")) != "\x68mentions" {
		return false
	}
	comment, _ := d.origin(e.path[0])
	profile, made := d.origin(e.target)
	isProfile := made != nil && made.Code == op.CreateNode && made.Type == "UserIdentity"
	return isProfile && *d.authorOf(profile) == d.user && *d.authorOf(comment) == *e.author
}

// mayMention reports whether a type of vertex can mention users, so that its changes can end a mention.
func mayMention(vertexType string) bool { return vertexType == "Message" || vertexType == "Comment" }

// isMention reports whether an event tells the user of a mention. From schema 5 on its message must be live, and must have
// mentioned the user since that event and not just before. So an edit that keeps a mention does not repeat it.
func (x *index) isMention(e *event) bool {
	if !e.mentionsUser || x.graph.Schema() < mention.Schema {
		return e.mentionsUser
	}
	if e.mentionAt != x.messageChanged+1 {
		e.mention, e.mentionAt = x.stillMentions(e), x.messageChanged+1
	}
	return e.mention
}

func (x *index) stillMentions(e *event) bool {
	message, _ := x.graph.Get(e.path[0])
	if message.Deleted {
		return false
	}
	if e.kind == relationCreated { // a comment's text never changes, and the label of a removed link may be erased
		link, _ := x.graph.Get(e.id)
		return !link.Deleted
	}
	var since op.ID
	for edit := range mention.Edits(x.graph, message.ID) {
		if !slices.Contains(edit.Users, x.user) {
			return since == e.op.ID
		}
		since = edit.Op
	}
	if x.mentionsAtCreation(message.Created) {
		since = message.Created.ID
	}
	return since == e.op.ID
}

// doubtMentions has all mentions checked again, after a change that has no event but may have begun or ended one.
func (x *index) doubtMentions() {
	x.changes++
	x.messageChanged = x.changes
}

func (x *index) changesMessage(m op.Mutation) bool {
	v, _ := x.graph.Get(m.Element)
	return mayMention(v.Type)
}
