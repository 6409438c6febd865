// Package chat describes the chat application (APP-CHAT): its kinds and requests, and the oracle for its channel views.
package chat

import (
	"bytes"
	"fmt"
	"math"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
)

// Limits on the fields of requests. They are in bytes, except for mentions.
const (
	maxName     = 256
	maxText     = 4000
	maxEmoji    = 32
	maxMentions = 32
)

// App describes the chat application.
func App() apps.App {
	return apps.App{
		Name: "chat",
		Meanings: apps.Meanings{
			"channel": "the channel, as $name of the step that created it",
			"message": "the message, as $name of the step that sent it",
			"text":    "text of the message",
			"emoji":   "the reaction",
		},
		Kinds: map[string]model.Kind{
			"create_channel":  {Schema: 1, Sealable: true},
			"create_thread":   {Schema: 1, Sealable: true},
			"send_message":    {Schema: 1, Sealable: true},
			"edit_message":    {Schema: 1, Sealable: true},
			"delete_message":  {Schema: 1, Sealable: true},
			"add_reaction":    {Schema: 2, Sealable: true},
			"remove_reaction": {Schema: 2, Sealable: true},
		},
		Requests: map[string]apps.Request{
			"create_channel": {
				About:     "Creates a channel.",
				Meanings:  apps.Meanings{"name": "name of the channel"},
				ForAgents: true,
				Schema:    apps.Schema{Required: apps.Fields{"name": apps.TextOf(1, maxName)}, Strict: true},
				Writes: apps.Mutations(
					apps.Mutation{model.CreateNode, "Channel"},
					apps.Mutation{model.SetRegister, 0, "name", apps.Field("name")},
				),
			},
			"create_thread": {
				About:     "Creates a thread in a channel.",
				Meanings:  apps.Meanings{"title": "title of the thread"},
				ForAgents: true,
				Schema: apps.Schema{
					Required: apps.Fields{"channel": apps.ElementID, "title": apps.TextOf(1, maxName)},
					Strict:   true,
				},
				Precondition: liveAnd(isOpen),
				Writes: apps.Mutations(
					apps.Mutation{model.CreateNode, "Thread"},
					apps.Mutation{model.SetRegister, 0, "title", apps.Field("title")},
					apps.Mutation{model.CreateRelation, "in_channel", 0, apps.Field("channel")},
				),
			},
			"send_message": {
				About: "Sends a message to a channel.",
				Meanings: apps.Meanings{
					"mentions": "the users that it mentions, as groups or host numbers",
					"thread":   "a thread of that channel",
				},
				ForAgents: true,
				Schema: apps.Schema{
					Required: apps.Fields{"channel": apps.ElementID, "text": apps.TextOf(1, maxText)},
					Optional: apps.Fields{"thread": apps.ElementID, "mentions": apps.KeyList(0, maxMentions)},
					Strict:   true,
				},
				Precondition: liveAnd(maySend),
				Writes:       sentMessage,
			},
			"edit_message": {
				About: "Changes the text of a message. Only its author or an admin may. " +
					"From node release 4 on, concurrent edits are merged.",
				Meanings:  apps.Meanings{"mentions": "the users that it mentions from now on; by default the same as before. Needs release 5"},
				ForAgents: true,
				Schema: apps.Schema{
					Required: apps.Fields{"message": apps.ElementID, "text": apps.TextOf(1, maxText)},
					Optional: apps.Fields{"mentions": apps.KeyList(0, maxMentions)},
					Strict:   true,
				},
				Precondition: liveAnd(mayEditMessage),
				Writes:       saysEdit,
			},
			"delete_message": {
				About:        "Deletes a message. Only its author or an admin may.",
				ForAgents:    true,
				Schema:       apps.Schema{Required: apps.Fields{"message": apps.ElementID}, Strict: true},
				Precondition: liveAnd(mayChangeMessage),
				Writes:       apps.Mutations(apps.Mutation{model.DeleteElement, apps.Field("message")}),
			},
			"add_reaction": {
				About:     "Adds the user's reaction to a message. Needs release 2.",
				ForAgents: true,
				Schema: apps.Schema{
					Required: apps.Fields{"message": apps.ElementID, "emoji": apps.TextOf(1, maxEmoji)},
					Strict:   true,
				},
				MinSchema:    2,
				Precondition: liveAnd(reactionPrecondition),
				Writes: apps.Mutations(
					apps.Mutation{model.AddValue, apps.Field("message"), "reactions",
						[]any{apps.Field("emoji"), apps.AuthorID{}}},
				),
			},
			"remove_reaction": {
				About:     "Removes the user's own reaction from a message. Needs release 2.",
				ForAgents: true,
				Schema: apps.Schema{
					Required: apps.Fields{"message": apps.ElementID, "emoji": apps.TextOf(1, maxEmoji)},
					Strict:   true,
				},
				MinSchema:    2,
				Precondition: liveAnd(reactionPrecondition),
				Writes:       saysReactionRemoval,
			},
			"view_chat": {
				About: "Shows the `name`, `threads` and `messages` of a channel.",
				Meanings: apps.Meanings{
					"last":      "show only this many of the latest messages; 0 means all",
					"subscribe": "show the channel again after every change",
				},
				ForAgents:     true,
				RequestTraits: model.RequestTraits{ReadOnly: true, Subscribes: subscribes},
				Schema: apps.Schema{
					Required: apps.Fields{"channel": apps.ElementID},
					Optional: apps.Fields{"subscribe": apps.Boolean, "last": apps.IntRange(0, math.MaxUint32)},
					Strict:   true,
				},
				Precondition: viewPrecondition,
				Render: func(g *views.Graph, mode cbor.DecMode, fields []byte) any {
					return renderChannel(g, queryOf(mode, fields))
				},
			},
			"list_channels": {
				About:         "Shows the channels of the space, as `elements`.",
				ForAgents:     true,
				RequestTraits: model.RequestTraits{ReadOnly: true},
				Check:         apps.CheckListing,
				Render: func(g *views.Graph, _ cbor.DecMode, _ []byte) any {
					return map[string]any{"elements": append([]decode.ElementID{}, g.ByType("Channel")...)}
				},
			},
		},
		Rules:     rules(),
		Lenses:    lenses(),
		NewOracle: newOracle,
	}
}

// sentMessage expects a message in its channel, and in its thread and with its mentions if the request has them.
func sentMessage(w *apps.Write) (why, skip string) {
	expected := []apps.Mutation{
		{model.CreateNode, "Message"},
		{model.SetRegister, 0, "text", apps.Field("text")},
		{model.CreateRelation, "in_channel", 0, apps.Field("channel")},
	}
	return apps.Mutations(append(expected, threadAndMentions(w.History, len(expected), w.Fields)...)...)(w)
}

// saysEdit expects the new text, and the request's mentions in the arguments.
func saysEdit(w *apps.Write) (why, skip string) {
	want, got := apps.As[[][]byte](w.Fields["mentions"]), apps.As[[][]byte](w.Body.Args[uint64(0)])
	if (want == nil) != (got == nil) || !slices.EqualFunc(want, got, bytes.Equal) {
		return fmt.Sprintf("it mentions %.6x, not %.6x", got, want), ""
	}
	return apps.Mutations(
		apps.Mutation{model.SetRegister, apps.Field("message"), "text", apps.Field("text")},
		apps.Mutation{model.SetRegister, apps.Field("message"), "edited", true},
	)(w)
}

// threadAndMentions returns the mutations that put a message into a thread and mention users. first is the index of
// the first of them.
func threadAndMentions(h *model.History, first int, fields map[string]cbor.RawMessage) (expected [][]any) {
	if fields["thread"] != nil {
		expected = append(expected, []any{model.CreateRelation, "in_thread", 0, apps.Field("thread")})
	}
	var mentions []cbor.RawMessage
	if h.CBOR.Unmarshal(fields["mentions"], &mentions) != nil {
		return expected
	}
	for _, w := range mentions {
		mention := first + len(expected)
		expected = append(expected,
			[]any{model.CreateNode, "Mention"},
			[]any{model.SetRegister, mention, "who", w},
			[]any{model.CreateRelation, "mentions", 0, mention})
	}
	return expected
}
