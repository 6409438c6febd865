package chat

import (
	"github.com/lifegraph-os/lgos-sim/node/app/chat"
	"github.com/lifegraph-os/lgos-sim/node/internal/lens"
)

// lenses returns the changes of chat's graph format. From schema 4 on, the text of a message is collaborative.
func lenses() []lens.Lens {
	return []lens.Lens{
		{Type: chat.Message, Prop: "text", Schema: 4, Get: lens.MergedText(chat.MaxText)},
	}
}
