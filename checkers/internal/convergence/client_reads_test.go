package convergence_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/optest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestWrongReplies has host 3 give one wrong reply about a space that contains the text "one ".
func TestWrongReplies(t *testing.T) {
	type fields = map[string]any
	for property, play := range map[string]func(doc []byte) (request, reply fields){
		"property-reads": func(doc []byte) (fields, fields) {
			return fields{"do": "view_text", "element": doc, "prop": "body"}, fields{"text": "two "}
		},
		"cursor-positions": func(doc []byte) (fields, fields) {
			return fields{"do": "view_cursors", "element": doc, "prop": "body", "positions": []int{2}},
				fields{"cursors": [][]byte{make([]byte, 36)}}
		},
		"operation-count": func([]byte) (fields, fields) {
			return fields{"do": "view_storage"}, fields{"operations": 99}
		},
		"causal-stability": func([]byte) (fields, fields) {
			return fields{"do": "view_storage"}, fields{"operations": 2, "stable": 99}
		},
		"complete-export": func([]byte) (fields, fields) {
			return fields{"do": "export_space"}, fields{"bundle": []byte("lgos-space-1\n\x00")}
		},
	} {
		t.Run(property, func(t *testing.T) {
			s := checktest.New(t, checkers.All, nil)
			doc, _ := s.Document()
			request, reply := play(doc)
			id := s.Ask(3, request)
			s.Reply(3, id, step.Shown, reply)
			if v := expect(t, s, property, "").Violations[0]; v.Request != id || !slices.Equal(v.Hosts, []sim.HostID{3}) {
				t.Errorf("got request %d at hosts %v, want request %d at host 3", v.Request, v.Hosts, id)
			}
		})
	}
}

// TestReadYourWrites shows a client an empty channel after it has sent a message there.
func TestReadYourWrites(t *testing.T) {
	play := func(t *testing.T) (*checktest.Fixture, *optest.Op) {
		s := checktest.New(t, checkers.All, nil)
		channel := append(s.Channel(1).ID[:], 0)
		request := s.Ask(3, map[string]any{"do": "send_message", "channel": channel, "text": "hello"})
		mutations := []any{[]any{0, "Message"}, []any{3, 0, "text", "hello"}, []any{1, "in_channel", 0, channel}}
		message := s.Publish(3, request, s.Signers[2].Write(s.Space, "send_message", nil, mutations, s.Heads...))
		s.Now += time.Millisecond
		s.Reply(3, s.Ask(3, map[string]any{"do": "view_chat", "channel": channel}), step.Shown, map[string]any{"channel": channel})
		return s, message
	}
	t.Run("violated", func(t *testing.T) {
		s, message := play(t)
		if v := expect(t, s, "read-your-writes", "").Violations[0]; len(v.Ops) != 1 || v.Ops[0] != message.ID {
			t.Errorf("got operations %x, want %x", v.Ops, message.ID)
		}
	})
	t.Run("skipped after a revocation", func(t *testing.T) {
		s, _ := play(t)
		s.Say(1, "revoke", "rights.revoke", optest.Revoke(s.Signers[3]))
		got, want := resultOf(t, expect(t, s, "", ""), "read-your-writes"), sim.Skip{Reason: "revocation, quota or fork", Count: 1}
		if got.Checked != 0 || !slices.Equal(got.Skipped, []sim.Skip{want}) {
			t.Errorf("got %d checked and %v skipped, want none and %v", got.Checked, got.Skipped, want)
		}
	})
}
