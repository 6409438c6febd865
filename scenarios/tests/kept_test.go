package tests_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// removedAdmin is a story in which an admin, who was removed a minute ago, uses a stale tab to remove the other one.
const removedAdmin = `duration: 150s
spaces: [club]
placements: [{space: club, on: [servers]}]
charters: [{space: club, version: 2, delegation: true, sealed: shared, timekeepers: [servers]}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: admin}
  - {name: eve, count: 1, role: admin}
  - {name: new, count: 1}
  - {name: servers, count: 3, beacon: true}
steps:
  - {at: 5s, by: eve, do: cut}
  - {at: 10s, by: bob, do: create_document, with: {title: Handbook}, reply: durable}
  - {by: bob, do: grant, with: {who: new, role: member}, reply: durable}
  - {at: 25s, by: new, do: create_document, with: {title: Minutes}, reply: durable}
  - {at: 70s, by: bob, do: revoke, with: {who: eve}, reply: durable}
  - {at: 135s, by: eve, do: revoke, with: {who: bob}, reply: any}
  - {do: heal}
`

// keptStory returns a story of an owner and three members, with two more hosts for receipts.
func keptStory(version int, duration string, steps ...string) string {
	text := fmt.Sprintf(`duration: %s
spaces: [club]
charters: [{space: club, version: %d}]
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
  - {name: cat, count: 1, role: member}
  - {name: dan, count: 1, role: member}
  - {name: rest, count: 2, role: member}
steps:
`, duration, version)
	for _, step := range steps {
		text += "  - {" + step + "}\n"
	}
	return text
}

// TestKept runs stories in which texts are lost or removed, and compares how the checker kept accounts for each text.
func TestKept(t *testing.T) {
	const final, durable, removed = "kept/final-text-shown", "kept/durable-text-recoverable", "an entitled user asked to remove it"
	staleRemoval := func(at string) []string {
		return []string{
			"at: 4s, by: ann, do: cut",
			"by: bob, do: create_goal, with: {title: Launch}, reply: durable",
			"at: " + at + ", by: ann, do: revoke, with: {who: bob}",
			"do: heal",
		}
	}
	deletion := func(by string) []string {
		return []string{
			"by: bob, do: create_document, with: {title: Handbook}, as: d",
			"at: 4s, by: cat, do: apply_block_op, with: {document: $d, block: $d.2, op: type, text: a year of work}, reply: durable",
			"at: 6s, by: " + by + ", do: delete_document, with: {document: $d}",
		}
	}
	staleRoomRemoval := []string{
		"by: ann, do: create_channel, with: {name: plans}, as: c",
		"by: ann, do: create_room, with: {title: Plans, kind: team, channel: $c}, as: r",
		"by: ann, do: add_room_member, with: {room: $r, user: bob}",
		"at: 6s, by: ann, do: cut",
		"by: bob, do: view_room, with: {room: $r}",
		"by: bob, do: create_goal, with: {title: Launch}",
		"by: bob, do: send_message, with: {channel: $c, text: my plan}, reply: durable",
		"at: 12s, by: ann, do: remove_room_member, with: {room: $r, user: bob}",
		"do: heal",
	}
	type counts = map[string]int // checked texts by property, skipped ones by reason, and violations by known defect
	for _, c := range []struct {
		name, story string
		want        counts
	}{
		{"a removed admin answers after a minute", removedAdmin, counts{final: 2, "nothing-is-final": 2}},
		{"checkpoints keep what was final", strings.NewReplacer("version: 2", "version: 3", "}, reply: durable", "}, reply: final").Replace(removedAdmin), counts{final: 2}},
		{"a removal within a minute", keptStory(2, "90s", staleRemoval("50s")...), counts{durable: 1}},
		{"a removal after a minute", keptStory(1, "90s", staleRemoval("80s")...), counts{final: 1, "nothing-is-final": 1}},
		{"version 3 has no stand-in", keptStory(3, "90s", staleRemoval("80s")...), counts{durable: 1}},
		{"the creator deletes", keptStory(2, "70s", deletion("bob")...), counts{final: 1, removed: 1, "creators-delete-others-work": 1}},
		{"the creator deletes what it has not seen", keptStory(3, "10s",
			"by: bob, do: create_document, with: {title: Handbook}, as: d",
			"at: 4s, by: bob, do: cut",
			"by: cat, do: save_version, with: {document: $d, title: First draft}, reply: durable",
			"by: bob, do: delete_document, with: {document: $d}",
			"do: heal",
		), counts{durable: 1, removed: 1}},
		{"a restored text is followed again", keptStory(3, "10s",
			append(deletion("ann"), "by: ann, do: restore_element, with: {element: $d}")...), counts{durable: 2}},
		{"an owner deletes", keptStory(2, "10s", deletion("ann")...), counts{removed: 2}},
		{"an orphan's orphan", keptStory(2, "80s",
			"at: 4s, by: ann, do: cut",
			"by: bob, do: create_document, with: {title: Offer}, as: d",
			"at: 6s, by: cat, do: create_branch, with: {document: $d, title: cheaper}, as: b",
			"at: 8s, by: dan, do: review_branch, with: {branch: $b, verdict: approve, text: well done}, reply: durable",
			"at: 12s, by: ann, do: revoke, with: {who: bob}",
			"do: heal",
		), counts{durable: 2, final: 1, "orphans-are-hidden": 1}},
		{"a stale removal from a room hides a message", keptStory(2, "30s", staleRoomRemoval...), counts{final: 4, "rooms-hide-former-members": 1}},
		{"version 3 tells its author", keptStory(3, "30s", staleRoomRemoval...), counts{durable: 4}},
		{"an invalidated replacement leaves the first text", keptStory(3, "20s",
			"by: cat, do: create_task, with: {title: Paint}, as: t",
			"at: 4s, by: ann, do: cut",
			"by: bob, do: update_task, with: {task: $t, title: Varnish}, reply: durable",
			"at: 10s, by: ann, do: revoke, with: {who: bob}",
			"do: heal",
		), counts{durable: 2}},
	} {
		t.Run(c.name, func(t *testing.T) {
			verdict, _ := passStory(t, c.story, scenarios.Settings{}).Record.Verdict("kept")
			if got := keptCounts(verdict); !maps.Equal(got, c.want) {
				t.Errorf("want %v, got %v", c.want, got)
			}
		})
	}
}

func keptCounts(v results.Verdict) map[string]int {
	counts := map[string]int{}
	for _, p := range v.Properties {
		if p.Checked > 0 {
			counts[p.ID] = p.Checked
		}
		for _, s := range p.Skipped {
			counts[s.Reason] += s.Count
		}
	}
	for _, k := range v.Known {
		counts[k.Defect] += k.Count
	}
	return counts
}
