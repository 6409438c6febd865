package confidentiality_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/checktest"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestOnlyAnEarlierRemovalExcusesTheDenialOfAMember(t *testing.T) {
	for _, isRemovedFirst := range []bool{false, true} {
		s := checktest.New(t, checkers.All, func(ground *truth.Truth) { ground.UsesRooms = true })
		member := s.Signers[2].ID()
		s.Ask(3, map[string]any{"do": "sign_in", "seed": s.Signers[2].Identity.Seed()})
		channel := append(s.Channel(1).ID[:], 0)
		s.Signers[0].Schema = 4
		request := s.Ask(1, map[string]any{"do": "create_room", "channel": channel, "kind": "team"})
		created := s.Publish(1, request, s.Signers[0].Write(s.Space, "create_room", nil, []any{[]any{model.CreateNode, "Room"}}, s.Heads...))
		room := append(created.ID[:], 0)
		change := func(kind string, isMember bool) {
			s.Say(1, kind, kind, nil, []any{model.CreateNode, "Membership"}, []any{model.SetRegister, 0, "user", member[:]},
				[]any{model.SetRegister, 0, "member", isMember}, []any{model.CreateRelation, "in_room", 0, room})
		}
		change("add_room_member", true)
		s.Reply(3, s.Ask(3, map[string]any{"do": "view_room", "room": room}), step.Shown, map[string]any{"room": room, "member": true})
		if isRemovedFirst {
			change("remove_room_member", false)
		}
		request = s.Ask(3, map[string]any{"do": "send_message", "channel": channel, "text": "hello"})
		s.Event(3, sim.OnReply, nil, &step.Reply{Request: request, Status: step.Denied, Body: decode.Encode(step.Denial{Code: step.DenyPrivate})})
		s.Now += time.Second
		change("remove_room_member", false)

		results := s.Finish()["confidentiality"].Properties
		got := results[slices.IndexFunc(results, func(p sim.PropertyResult) bool { return p.ID == "confidentiality/room-members-write" })]
		if isRemovedFirst && (got.Checked != 0 || len(got.Skipped) != 1) {
			t.Errorf("a denial after the removal: want a skip, got %+v", got)
		}
		if !isRemovedFirst && got.Violated != 1 {
			t.Errorf("a denial before the removal: want a violation, got %+v", got)
		}
	}
}
