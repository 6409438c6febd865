package tests_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// overBudget returns a story in which ann fills the space beyond the quota of a phone, whose user joins only then. The phone
// reloads at 20 s, and is offline until 30 s.
func overBudget(sealed string, room int, before, after, assertions string) string {
	filler := "  - {by: ann, do: send_message, with: {channel: $old, text: " + strings.Repeat("x", 3000) + "}}\n"
	return fmt.Sprintf(`duration: 35s
sample: 8s
spaces: [club]
placements: [{space: club, on: [servers]}]
charters: [{space: club%s}]
waive: [{checker: linearizability, why: the story makes no quorum read}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: phone, count: 1}
  - {name: bob, count: 1, role: member}
  - {name: servers, count: 3, beacon: true}
faults: [{kind: full-disk, groups: [phone], begin: 0s, end: 35s, room: %d, reported: true}]
steps:
  - {at: 1s, by: ann, do: create_document, with: {title: Notes}, as: notes}
  - {by: ann, do: create_channel, with: {name: old}, as: old}
%s  - {at: 4s, by: ann, do: grant, with: {who: phone, role: member}}
%s  - {at: 20s, by: phone, do: cut}
  - {by: phone, do: crash}
  - {by: phone, do: restart}
%s  - {at: 30s, do: heal}
assert:
%s`, sealed, room, strings.Repeat(filler, 6), before, after, assertions)
}

func TestOverBudgetShowsOwnWork(t *testing.T) {
	const work = `  - {by: ann, do: create_channel, with: {name: plans}, as: c}
  - {by: ann, do: create_room, with: {title: Plans, kind: team, channel: $c}, as: r}
  - {by: ann, do: add_room_member, with: {room: $r, user: phone}}
  - {by: ann, do: apply_block_op, with: {document: $notes, block: $notes.2, op: type, text: "Agenda: "}}
  - {at: 14s, by: phone, do: create_document, with: {title: My ticket}, reply: durable}
  - {by: phone, do: send_message, with: {channel: $c, text: my plan}, reply: durable}
  - {by: phone, do: apply_block_op, with: {document: $notes, block: $notes.2, op: type, at: 8, text: my point}}
`
	const shown = `  - {at: 25s, groups: [phone], view: view_documents, contains_text: My ticket}
  - {at: 25s, groups: [phone], view: view_room, with: {room: $r}, contains_text: my plan}
  - {at: 25s, groups: [phone], view: view_document, with: {document: $notes}, contains_text: "Agenda: my point"}
  - {at: 25s, groups: [phone], query: 'Document | count', equals: 1}
  - {at: end, groups: [phone], query: 'Document | count', equals: 2}
`
	for name, sealed := range map[string]string{"plain": "", "shared": ", sealed: shared", "joined": ", sealed: joined"} {
		t.Run(name, func(t *testing.T) {
			verdict, _ := passStory(t, overBudget(sealed, 36_000, work, "", shown), scenarios.Settings{}).Record.Verdict("kept")
			if got := keptCounts(verdict)["kept/own-text-shown"]; got != 3 {
				t.Errorf("kept sought %d of the phone's texts, want 3", got)
			}
		})
	}
}
