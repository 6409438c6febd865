package tests_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// goneStory returns a story of an owner and two members, with some beacons and further keys of the charter.
func goneStory(beacons int, charter string, steps ...string) string {
	text := fmt.Sprintf("duration: 16s\nsample: 8s\ntail: 100s\nspaces: [club]\ncharters: [{space: club, %s}]\n", charter)
	text += "groups:\n  - {name: ann, count: 1, role: owner}\n  - {name: bob, count: 1, role: member}\n  - {name: cat, count: 1, role: member}\n"
	if beacons > 0 {
		text += fmt.Sprintf("  - {name: servers, count: %d, beacon: true}\nplacements: [{space: club, on: [servers], beacons: %[1]d}]\n", beacons)
	}
	text += "steps:\n"
	for _, step := range steps {
		text += "  - {" + step + "}\n"
	}
	return text
}

// TestGone compares how the checker gone accounts for each deleted text. Each excuse has a case just outside it.
func TestGone(t *testing.T) {
	const (
		short   = "retention: 15s"
		checked = "checked"

		channel  = "by: ann, do: create_channel, with: {name: hall}, as: c"
		send     = "by: bob, do: send_message, with: {channel: $c, text: my password is hunter2}, as: m"
		remove   = "by: bob, do: delete_message, with: {message: $m}"
		restore  = "by: bob, do: restore_element, with: {element: $m}"
		upgrade  = "by: ann, do: upgrade_space, with: {retention_ms: 15000}"
		document = `by: bob, do: create_document, with: {title: Pay, content: "Welcome\nshe would have taken less #QWERTYUIOP"}, as: d`
		view     = "by: bob, do: view_document, with: {document: $d}, as: v"
		cutBlock = "by: bob, do: apply_block_op, with: {document: $d, block: $v.blocks.1.block, op: delete}"
		version  = "by: bob, do: save_version, with: {document: $d, title: Offer}"
	)
	typeOver := func(at int) string {
		return fmt.Sprintf("by: bob, do: apply_block_op, with: {document: $d, block: $v.blocks.1.block, op: type, at: %d, length: %d, text: x}", at, 37-at)
	}
	inTwoSpaces := strings.NewReplacer("spaces: [club]", "spaces: [club, office]", "role:", "all: true, role:")
	elsewhere := "by: bob, space: office, do: create_goal, with: {title: my password is hunter2}"
	for _, c := range []struct{ name, story, want string }{
		{"without checkpoints", goneStory(0, short, channel, send, remove), "gone/no-checkpoints"},
		{"with one beacon", goneStory(1, short+", sealed: shared", channel, send, remove), checked},
		{"before the upgrade", goneStory(1, "version: 2", channel, send, upgrade, remove), "gone/before-upgrade"},
		{"after the upgrade", goneStory(1, "version: 2", channel, upgrade, send, remove), checked},
		{"a version shows it", goneStory(1, short, document, version, view, cutBlock), "gone/saved-version"},
		{"a version follows its deletion", goneStory(1, short, document, view, cutBlock, version), checked},
		{"a character is left", goneStory(1, short, document, view, typeOver(1)), "gone/partly-deleted"},
		{"none is left", goneStory(1, short, document, view, typeOver(0)), checked},
		{"restored", goneStory(1, short, channel, send, remove, restore), "somebody asked to restore it"},
		{"deleted again", goneStory(1, short, channel, send, remove, restore, remove), checked},
		{"a long retention", goneStory(1, "retention: 1h", channel, send, remove), "not yet due"},
		{"erased on request", goneStory(1, "retention: 1h", channel, send, remove, "by: bob, do: erase_text, with: {element: $m}"), checked},
		{"copied", goneStory(1, short, channel, send, "by: cat, do: create_goal, with: {title: my password is hunter2}", remove), "a user has copied it"},
		{"copied to another space", inTwoSpaces.Replace(goneStory(1, short, channel, send, elsewhere, remove)), checked},
		{"with its channel", goneStory(1, short, channel, send, "by: ann, do: graph_delete, with: {element: $c}"), checked},
	} {
		t.Run(c.name, func(t *testing.T) {
			verdict, _ := passStory(t, c.story, scenarios.Settings{}).Record.Verdict("gone")
			got := goneCounts(verdict)
			delete(got, "it is too common to search for") // the channel's name
			if want := map[string]int{c.want: 1}; !maps.Equal(got, want) {
				t.Errorf("want %v, got %v", want, got)
			}
		})
	}
}

// goneCounts returns the cases of gone/not-stored: the checked ones, the excused ones by excuse, and the others by reason.
func goneCounts(v results.Verdict) map[string]int {
	counts := map[string]int{}
	p, _ := v.Property("gone/not-stored")
	if p.Held > 0 {
		counts["checked"] = p.Held
	}
	for _, x := range p.Excused {
		counts[x.Excuse] = x.Count
	}
	for _, s := range p.NotEvaluated {
		counts[s.Reason] = s.Count
	}
	return counts
}
