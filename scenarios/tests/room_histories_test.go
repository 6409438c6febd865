package tests_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestRoomHistories runs random stories in which five users, often offline, change the members of three rooms and of the space.
// The checkers compare every replica and view with the model's rooms, with and without beacons, sealing and an upgrade.
func TestRoomHistories(t *testing.T) {
	slow.Skip(t)
	for seed := range uint64(40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { passStory(t, roomHistory(seed), scenarios.Settings{}) })
	}
}

// roomStory is a story that is being generated.
type roomStory struct {
	strings.Builder
	*rand.Rand
	at      time.Duration
	users   []string // the first is the owner, and the second an admin
	offline map[string]bool
}

func roomHistory(seed uint64) string {
	const moves = 150
	s := &roomStory{
		Rand: rand.New(rand.NewPCG(seed, 0)), at: 2 * time.Second, users: []string{"ann", "bob", "cat", "dan", "eve"}, offline: map[string]bool{},
	}
	hasBeacons, isUpgraded := seed%2 == 1, seed%5 == 0
	s.begin(hasBeacons, isUpgraded)
	for room, kind := range []string{"private", "team", "guild"} {
		creator := s.users[1+room]
		s.step("by: %s, do: create_channel, with: {name: c%d}, as: c%[2]d", creator, room)
		s.step("by: %s, do: create_room, with: {title: T%d, kind: %s, channel: $c%[2]d}, as: r%[2]d", creator, room, kind)
		s.step("by: %s, do: add_room_member, with: {room: $r%d, user: %s}", creator, room, s.users[2+room])
	}
	for move := range moves {
		if isUpgraded && move == moves/3 {
			s.step("by: ann, do: upgrade_space, reply: any")
		}
		s.move(move)
	}
	return s.String()
}

func (s *roomStory) begin(hasBeacons, isUpgraded bool) {
	version, others := 3, "{name: rest, count: 2, role: member}"
	if isUpgraded {
		version = 2
	}
	secrecy := []string{"", "", ", sealed: shared", ", sealed: joined"}[s.IntN(4)]
	fmt.Fprintf(s, "duration: 55s\nspaces: [club]\ncharters: [{space: club, delegation: true, version: %d%s}]\n", version, secrecy)
	if hasBeacons {
		others = "{name: servers, count: 3, beacon: true}"
		s.WriteString("placements: [{space: club, on: [servers]}]\nwaive: [{checker: linearizability, why: the story makes no quorum read}]\n")
	}
	s.WriteString("groups:\n")
	for i, role := range []string{"owner", "admin", "member", "member", "member"} {
		fmt.Fprintf(s, "  - {name: %s, count: 1, role: %s}\n", s.users[i], role)
	}
	fmt.Fprintf(s, "  - %s\nsteps:\n", others)
}

func (s *roomStory) step(format string, args ...any) {
	s.at += 300 * time.Millisecond
	fmt.Fprintf(s, "  - {at: %v, %s}\n", s.at, fmt.Sprintf(format, args...))
}

// move adds one step, which its node may deny.
func (s *roomStory) move(number int) {
	user, other, room := s.users[s.IntN(5)], s.users[1+s.IntN(4)], s.IntN(3)
	ask := func(by, request, fields string, args ...any) {
		s.step("by: %s, do: %s, with: {%s}, reply: any", by, request, fmt.Sprintf(fields, args...))
	}
	switch choice := s.IntN(100); {
	case choice < 12:
		action := "cut"
		if s.offline[user] {
			action = "heal"
		}
		s.offline[user] = !s.offline[user]
		s.step("by: %s, do: %s", user, action)
	case choice < 38:
		ask(user, "add_room_member", "room: $r%d, user: %s", room, s.users[s.IntN(5)])
	case choice < 53:
		ask(user, "remove_room_member", "room: $r%d, user: %s", room, other)
	case choice < 55:
		ask([]string{"ann", "bob", other}[s.IntN(3)], "revoke", "who: %s", other)
	case choice < 56:
		ask("ann", "demote", "who: %s, role: guest", other)
	case choice < 62:
		ask("ann", "grant", "who: %s, role: member", other)
	case choice < 66:
		ask(user, "rename_room", "room: $r%d, title: Title %d.", room, number)
	case choice < 67:
		ask(user, "delete_room", "room: $r%d", room)
	case choice < 70:
		ask(user, "start_call", "room: $r%d, title: Call %d.", room, number)
	case choice < 77:
		ask(user, "view_room", "room: $r%d, subscribe: true", room)
	case choice < 80:
		ask(user, []string{"view_rooms", "view_invalidated", "view_hub"}[s.IntN(3)], "subscribe: true")
	default:
		ask(user, "send_message", "channel: $c%d, text: Message %d.", room, number)
	}
}
