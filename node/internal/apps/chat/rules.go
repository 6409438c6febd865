package chat

import (
	"github.com/lifegraph-os/lgos-sim/node/app/chat"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// rules returns the domain rules of chat. Its elements belong to their creators, and admins moderate them.
func rules() []module.Rule {
	var (
		anyone     = module.Who{Anyone: true}
		atCreation = module.Who{AtCreation: true}
		moderated  = module.Who{Creator: true, Role: op.Admin}
		answerable = module.Who{Creator: true, Principal: true, Role: op.Admin}

		create   = []op.Code{op.CreateNode}
		relate   = []op.Code{op.CreateRelation}
		move     = []op.Code{op.Move}
		remove   = []op.Code{op.Delete}
		register = []op.Code{op.Register}

		send     = []string{op.SendMessage}
		edit     = []string{op.EditMessage}
		cborTrue = []byte{0xf5}
	)
	return []module.Rule{
		{Type: chat.Channel, Codes: create, By: anyone, Kinds: []string{op.CreateChannel}},
		{Type: chat.Channel, Codes: register, Prop: "name", By: moderated},
		{Type: chat.Channel, Codes: remove, By: moderated},

		{Type: chat.Thread, Codes: create, By: anyone, Kinds: []string{op.CreateThread}},
		{Type: chat.Thread, Codes: register, Prop: "title", By: moderated},
		{Type: chat.Thread, Codes: remove, By: moderated},
		{Type: chat.InChannel, From: chat.Thread, To: chat.Channel, Codes: relate, By: atCreation},
		{Type: chat.InChannel, From: chat.Thread, To: chat.Channel, Codes: move, By: moderated},
		{Type: chat.InChannel, From: chat.Thread, Codes: remove, By: moderated},

		{Type: chat.Message, Codes: create, By: anyone, Kinds: send},
		{Type: chat.Message, Codes: register, Prop: "text", By: atCreation},
		{Type: chat.Message, Codes: register, Prop: "text", By: answerable, Kinds: edit, With: "edited"},
		{Type: chat.Message, Codes: register, Prop: "edited", By: answerable, Kinds: edit, Value: cborTrue},
		{Type: chat.Message, Codes: []op.Code{op.SetAdd}, Prop: "reactions", By: anyone, Kinds: []string{op.AddReaction}, NamesAuthor: true},
		{Type: chat.Message, Codes: []op.Code{op.SetRemove}, Prop: "reactions", By: anyone, Kinds: []string{op.RemoveReaction}, OwnAdditions: true},
		{Type: chat.Message, Codes: remove, By: answerable},
		{Type: chat.InChannel, From: chat.Message, To: chat.Channel, Codes: relate, By: atCreation},
		{Type: chat.InChannel, From: chat.Message, To: chat.Channel, Codes: move, By: moderated},
		{Type: chat.InChannel, From: chat.Message, Codes: remove, By: moderated},
		{Type: chat.InThread, From: chat.Message, To: chat.Thread, Codes: relate, By: atCreation},
		{Type: chat.InThread, From: chat.Message, To: chat.Thread, Codes: move, By: moderated},
		{Type: chat.InThread, From: chat.Message, Codes: remove, By: moderated},

		{Type: chat.Mention, Codes: create, By: anyone, Kinds: send},
		{Type: chat.Mention, Codes: register, Prop: "who", By: atCreation},
		{Type: chat.Mentions, From: chat.Message, To: chat.Mention, Codes: relate, By: atCreation},
	}
}
