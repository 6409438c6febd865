package tests_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// promiseStory returns a story of the mutants, which asserts the right results.
func promiseStory(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("../checkers/mutants/scenarios/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// TestPromisesOfApplications runs each story on this build, in a plain and in a sealed space. With Ann on v0.2 it must show
// the known defects, and with Ann on release 4 none.
func TestPromisesOfApplications(t *testing.T) {
	for name, defects := range map[string][]string{
		"deletions":     {"access-offers-stay", "goals-tasks-stay", "hints-stay-replaced", "learn-lessons-stay"},
		"notifications": {"chat-edited-mentions", "hub-edits-condensed", "hub-mentions"},
		"long-call":     {"call-no-ghosts"},
	} {
		t.Run(name, func(t *testing.T) {
			story := promiseStory(t, name)
			passStory(t, story, scenarios.Settings{})

			steps, _, _ := strings.Cut(story, "\nassert:")
			passStory(t, steps+"\nspaces: [main]\ncharters: [{space: main, sealed: shared}]", scenarios.Settings{})
			passStory(t, strings.Replace(steps, "role: owner", "role: owner, kernel: 4", 1), scenarios.Settings{})

			old := passStory(t, strings.Replace(steps, "role: owner", "role: owner, build: v0.2", 1), scenarios.Settings{})
			verdict, _ := old.Record.Verdict("convergence")
			var got []string
			for _, known := range verdict.Known {
				got = append(got, strings.TrimPrefix(known.First.Property, "convergence/"))
			}
			slices.Sort(got)
			if !slices.Equal(got, defects) {
				t.Errorf("known defects of v0.2: %v, want %v", got, defects)
			}
		})
	}
}

// TestPrivateRooms runs stories in which outsiders look for a room's messages.
func TestPrivateRooms(t *testing.T) {
	story := promiseStory(t, "private-room")
	passStory(t, story, scenarios.Settings{})
	passStory(t, story, scenarios.Settings{Set: map[string]string{"sealed": "shared"}})
	passStory(t, promiseStory(t, "private-room-task"), scenarios.Settings{})

	steps, _, _ := strings.Cut(story, "\nassert:")
	old := passStory(t, strings.Replace(steps, "role: owner", "role: owner, build: v0.2", 1), scenarios.Settings{})
	verdict, _ := old.Record.Verdict("confidentiality")
	var violated []string
	for _, k := range verdict.Known {
		violated = append(violated, k.First.Property)
	}
	slices.Sort(violated)
	if !slices.Equal(violated, []string{"confidentiality/room-secrets", "confidentiality/room-writes-encrypted"}) {
		t.Errorf("known defects of v0.2: %v, want its plaintext writes, which outsiders read", verdict.Known)
	}
}

// TestNewcomerTakesPart also has the other members, and then the newcomer, on v0.2. Those must keep earlier messages secret.
func TestNewcomerTakesPart(t *testing.T) {
	story := promiseStory(t, "newcomer")
	passStory(t, story, scenarios.Settings{})

	withOld := strings.Replace(story, "count: 2, role: member", "count: 1, role: member, build: v0.2", 1)
	withOld = strings.Replace(withOld, "  - {by: ann, do: grant", "  - {by: rest, do: send_message, with: {channel: $hall, text: old}}\n  - {by: ann, do: grant", 1)
	passStory(t, withOld, scenarios.Settings{})

	var kept []string
	for _, line := range strings.Split(strings.Replace(story, "name: new, count: 1", "name: new, count: 1, build: v0.2", 1), "\n") {
		if !strings.Contains(line, "view_room") { // v0.2 cannot read a closed room
			kept = append(kept, line)
		}
	}
	passStory(t, strings.Join(kept, "\n"), scenarios.Settings{})
}

func TestTypingDoesNotEmptyTheHub(t *testing.T) {
	story := `duration: 12s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: bob, count: 1, role: member}
assert:
  - {groups: [ann], view: view_hub, field: items.type, contains: Channel}
  - {groups: [ann], view: view_hub, field: notifications.reason, equals: [created, mention]}
steps:
  - {by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {by: ann, do: create_document, with: {title: Notes}, as: notes}
  - {by: bob, do: send_message, with: {channel: $hall, text: "@ann look", mentions: [$ann]}}
  - {by: bob, do: view_document, with: {document: $notes}, as: seen}
`
	const keystroke = "  - {at: %dms, by: bob, do: apply_block_op, with: {document: $notes, block: $seen.blocks.0.block, op: type, text: x}}\n"
	for i := range 135 {
		story += fmt.Sprintf(keystroke, 6000+30*i)
	}
	passStory(t, story, scenarios.Settings{})
}

// TestRightsInPrivateRooms runs stories in which a room's messages are invalidated, and in which they meet a quota.
func TestRightsInPrivateRooms(t *testing.T) {
	for _, name := range []string{"room-message-recovered", "room-quota"} {
		story := promiseStory(t, name)
		passStory(t, story, scenarios.Settings{})
		passStory(t, story, scenarios.Settings{Set: map[string]string{"sealed": "shared"}})
	}
}
