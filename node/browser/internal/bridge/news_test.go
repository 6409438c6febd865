package bridge

import (
	"crypto/ed25519"
	"encoding/json"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

func TestQuietKindsExist(t *testing.T) {
	for _, kind := range quietKinds {
		if !op.Sealable(kind) {
			t.Errorf("%s is no kind that changes the graph", kind)
		}
	}
}

// changeOf returns a list with one plain operation.
func changeOf(kind string, envelope []byte) []byte {
	device := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	schema, _ := op.SchemaOf(kind)
	header := op.Header{Format: 1, Device: op.KeyOf(device), Seq: 2, Prev: op.ID{1}, Clock: 2, Schema: schema}
	draft := op.Draft{Kind: kind, Mutations: []op.Mutation{{Code: op.CreateNode, Type: "note"}}}
	list, _ := json.Marshal([]setup.Change{{Operation: op.Sign(header, draft.Body(), device), Envelope: envelope}})
	return list
}

func TestReadingIsNoNews(t *testing.T) {
	for kind, want := range map[string]bool{op.SendMessage: true, "create_document": true, "mark_chat_read": false, "mark_notifications_read": false} {
		got, err := HasNews(make([]byte, ed25519.SeedSize), changeOf(kind, nil))
		if got != want || err != nil {
			t.Errorf("%s: got %t and %v, want %t", kind, got, err, want)
		}
	}
}

func FuzzHasNews(f *testing.F) {
	f.Add(changeOf(op.SendMessage, nil))
	f.Add(changeOf(op.SendMessage, []byte("short")))
	f.Add([]byte(`[{"operation": "AAAA"}, null]`))
	f.Fuzz(func(t *testing.T, changes []byte) {
		isNews, err := HasNews(make([]byte, ed25519.SeedSize), changes)
		if isNews && err != nil {
			t.Errorf("invalid changes are news: %v", err)
		}
	})
}
