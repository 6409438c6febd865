package tests_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestCallAfterReadmission removes a participant from the room for longer than its lease.
func TestCallAfterReadmission(t *testing.T) {
	passStory(t, `
duration: 6m
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: rest, count: 1, role: member}
steps:
  - {by: ann, do: create_channel, with: {name: talk}, as: channel}
  - {by: ann, do: create_room, with: {title: Talk, kind: team, channel: $channel}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {by: bob, do: register_device, with: {name: phone}}
  - {by: ann, do: start_call, with: {room: $room, title: Daily}, as: call}
  - {by: bob, do: join_call, with: {call: $call}}
  - {at: 20s, by: ann, do: remove_room_member, with: {room: $room, user: $bob}}
  - {at: 200s, by: ann, do: add_room_member, with: {room: $room, user: $bob}}
  - {at: 205s, by: bob, do: view_call, with: {call: $call}}
assert:
  - {at: 265s, groups: [ann, bob], view: view_call, with: {call: $call}, field: participants.device, equals: [phone]}
`, scenarios.Settings{})
}
