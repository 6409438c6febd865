package tests_test

import (
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func TestRestoredFileIsServedAgain(t *testing.T) {
	sealed := mutantScenario(t, "files-in-the-trash") + fetchedSigned
	passStory(t, sealed, scenarios.Settings{})
	passStory(t, strings.Replace(sealed, "sealed: shared, ", "", 1), scenarios.Settings{})
}

// TestRetentionCountsAcrossRestarts restarts the author in an idle space twice within its retention of a minute.
// The write at 90 s empties the trash. A retention that began again at the last restart would end after 120 s.
func TestRetentionCountsAcrossRestarts(t *testing.T) {
	passStory(t, mutantScenario(t, "retention-ends")+`  - {at: 40s, by: ann, do: crash}
  - {by: ann, do: restart}
  - {at: 60s, by: ann, do: crash}
  - {by: ann, do: restart}
  - {at: 72s, by: ann, do: view_storage, as: before}
  - {at: 115s, by: ann, do: view_storage, as: after}
assert:
  - {step: before, field: content.released, equals: 5}
  - {step: after, field: content.released, equals: 0}
`, scenarios.Settings{})
}

// adminDeletes has Eve delete Bob's attachment while one of the two admins is cut off, and Ann revoke her meanwhile.
const adminDeletes = `
duration: 440s
sample: 220s
spaces: [club]
charters: [{space: club, sealed: shared}]
placements: [{space: club, on: [servers]}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: eve, count: 1, role: admin}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 3s, by: bob, do: create_channel, with: {name: hall}, as: channel}
  - {by: bob, do: send_message, with: {channel: $channel, text: the contract}, as: message}
  - {by: bob, do: add_attachment, with: {message: $message, name: contract, media_type: text/plain, data: 7369676e6564}, as: file, reply: durable}
`

func TestLateRevocationLeavesNoFileWithoutContent(t *testing.T) {
	const meanwhile = `  - {by: ann, do: revoke, with: {who: eve}}
  - {at: 20s, by: eve, do: delete_message, with: {message: $message}}
  - {at: 340s, do: heal}
  - {at: 430s, by: ann, do: fetch_attachment, with: {attachment: $file}, as: got`
	t.Run("the deletion is final", func(t *testing.T) {
		passStory(t, adminDeletes+"  - {at: 15s, by: ann, do: cut}\n"+meanwhile+", reply: not-found}\n", scenarios.Settings{})
	})
	t.Run("the deletion is invalidated", func(t *testing.T) {
		passStory(t, adminDeletes+"  - {at: 15s, by: eve, do: cut}\n"+meanwhile+"}\n"+
			fetchedSigned, scenarios.Settings{})
	})
}

// TestOutsidersLearnOfARestorationWithoutBeacons has only outsiders keep an attachment of a private room. Its author has left
// when another member of the room restores it.
func TestOutsidersLearnOfARestorationWithoutBeacons(t *testing.T) {
	passStory(t, `
duration: 420s
sample: 210s
groups:
  - {name: ann, count: 1, role: member}
  - {name: bob, count: 1, role: owner}
  - {name: outsiders, count: 2, role: member}
steps:
  - {at: 3s, by: ann, do: create_channel, with: {name: pay}, as: channel}
  - {by: ann, do: create_room, with: {title: Pay, kind: private, channel: $channel}, as: room}
  - {by: ann, do: add_room_member, with: {room: $room, user: bob}}
  - {at: 10s, by: bob, do: crash}
  - {at: 15s, by: ann, do: send_message, with: {channel: $channel, text: the contract}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: contract, media_type: text/plain, data: 7369676e6564}, as: file, reply: durable}
  - {at: 40s, by: ann, do: delete_message, with: {message: $message}}
  - {at: 50s, by: bob, do: restart}
  - {at: 60s, by: ann, do: crash}
  - {at: 90s, by: bob, do: restore_element, with: {element: $message}}
  - {at: 400s, by: bob, do: fetch_attachment, with: {attachment: $file}, as: got}
`+fetchedSigned, scenarios.Settings{})
}

// TestFileThatNoSampleHasSeen loses a file and a deletion before any sample, so the checkers never learn their place in the space.
func TestFileThatNoSampleHasSeen(t *testing.T) {
	passStory(t, adminDeletes+`  - {at: 15s, by: bob, do: cut}
  - {by: bob, do: add_attachment, with: {message: $message, name: draft, media_type: text/plain, data: 6472616674}}
  - {by: bob, do: delete_message, with: {message: $message}}
  - {at: 40s, do: heal}
faults: [{kind: lost-disk, groups: [bob], begin: 25s, end: 30s}]
`, scenarios.Settings{})
}
