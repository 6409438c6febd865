package tests_test

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const fetchedSigned = "assert:\n  - {step: got, field: data, equals: signed}\n"

// TestFilesOutliveLostDisks runs stories in which every first copy of an attachment is lost, in a plain and in a sealed space.
func TestFilesOutliveLostDisks(t *testing.T) {
	for name, sealed := range map[string]string{
		"disks-lost-in-turn":     "spaces: [main]\ncharters: [{space: main, sealed: shared}]\n",
		"keepers-without-author": "spaces: [main]\ncharters: [{space: main, sealed: shared}]\n",
		"beacon-and-author-lost": "charters: [{space: club, sealed: shared}]\n",
	} {
		t.Run(name, func(t *testing.T) {
			story := mutantScenario(t, name) + fetchedSigned
			passStory(t, story, scenarios.Settings{})
			passStory(t, story+sealed, scenarios.Settings{})
		})
	}
}

// TestFilesAreRepairedAmongStrangers has so many hosts that one which returns has no link to the other holders.
func TestFilesAreRepairedAmongStrangers(t *testing.T) {
	passStory(t, `
duration: 500s
sample: 250s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: left, count: 14, role: member}
  - {name: right, count: 14, role: member}
faults:
  - {kind: lost-disk, groups: [ann], begin: 20s, end: 25s}
  - {kind: lost-disk, groups: [left], at_once: 14, begin: 160s, end: 165s}
  - {kind: lost-disk, groups: [right], at_once: 14, begin: 320s, end: 325s}
  - {kind: lost-disk, groups: [ann], begin: 480s, end: 485s}
steps:
  - {at: 5s, by: ann, do: create_channel, with: {name: hall}, as: channel}
  - {by: ann, do: send_message, with: {channel: $channel, text: the contract}, as: message}
  - {by: ann, do: add_attachment, with: {message: $message, name: contract, media_type: text/plain, data: 7369676e6564}, as: file, reply: durable}
  - {at: 495s, by: ann, do: fetch_attachment, with: {attachment: $file}, as: got}
`+fetchedSigned, scenarios.Settings{})
}
