package bridge

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights/secrets"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// quietKinds are the changes that are no news to others: those that come of reading, and those that keep their author's own state.
var quietKinds = []string{
	"mark_chat_read", "mark_chat_unread", "mark_notifications_read", "dismiss_hint", "keep_file", "save_room_search",
	"create_feed", "configure_feed", "delete_feed", "follow_element", "unfollow_element", "publish_digest",
	"register_device", "remove_device", "stay_in_call",
}

// HasNews reports whether a list of setup.Change in JSON has one that the user can read, and would see in the space.
func HasNews(identitySeed, changesJSON []byte) (bool, error) {
	identity, err := privateKey(identitySeed)
	if err != nil {
		return false, err
	}
	var changes []setup.Change
	err = json.Unmarshal(changesJSON, &changes)
	if err != nil {
		return false, fmt.Errorf("the server's changes are invalid: %w", err)
	}
	store, reader := op.NewStore(2*op.MaxBytes), secrets.NewReader(identity)
	for i, change := range changes {
		o, err := store.Open(change.Operation)
		if err != nil {
			return false, fmt.Errorf("the server's change %d is invalid: %w", i, err)
		}
		if len(change.Envelope) > 0 {
			o = reader.Read(o, change.Envelope)
		}
		if o != nil && op.Sealable(o.Kind) && !slices.Contains(quietKinds, o.Kind) {
			return true, nil
		}
	}
	return false, nil
}

// Heads returns the ids of the node's operations that are no parent of another, 32 bytes each.
func (b *Boot) Heads() []byte {
	heads := b.node.Inspect(fmt.Sprintf("%s %x", step.InspectHeads, b.setup.Space))
	return heads[min(1, len(heads)):]
}
