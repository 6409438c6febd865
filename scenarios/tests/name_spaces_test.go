package tests_test

import (
	"bytes"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// twoSpaces has 10 lines.
const twoSpaces = `duration: 6s
spaces: [project, board]
groups:
  - {name: ann, count: 1, role: owner, all: true}
  - {name: bob, count: 1, role: member, all: true}
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: lobby}, as: lobby}
  - {at: 2s, by: ann, space: board, do: create_channel, with: {name: hall}, as: hall}
  - {at: 3s, by: ann, do: send_message, with: {channel: $lobby, text: hello}}
  - {at: 3s, by: ann, do: send_message, with: {channel: $hall, text: a secret word}}
`

func TestNothingHoldsByLookingInAnotherSpace(t *testing.T) {
	o := runStory(t, twoSpaces+`  - {at: 4s, by: bob, do: send_message, with: {channel: $hall, text: may I}, reply: denied}
  - {at: 4s, by: ann, do: add_link, with: {from: $lobby, to: $hall}}
  - {at: 4s, by: bob, space: project, do: send_message, with: {channel: $hall, text: astray}, reply: denied, unchecked: true}
assert:
  - {never: true, groups: [bob], view: view_chat, with: {channel: $hall}, contains_text: secret}
  - {groups: [bob], view: view_chat, with: {channel: $hall, subscribe: true}, lacks_text: secret}
  - {groups: [bob], query: '$hall <-in_channel Message | count', equals: 0}
  - {groups: [bob], query: Channel, lacks: $hall}
  - {view: view_links, with: {element: $lobby}, field: links.0, contains: [$hall, hall]}
`, scenarios.Settings{})
	const want = "steps/line-11 assertions/line-15 assertions/line-16 assertions/line-17 assertions/line-18"
	if got := violatedClaims(&o.Record); got != want {
		t.Errorf("want the failures %s, got %s", want, got)
	}
}

func violatedClaims(r *results.Record) string {
	var ids []string
	for _, checker := range []string{"steps", "assertions"} {
		v, _ := r.Verdict(checker)
		for _, p := range v.Properties {
			if p.Violated > 0 || p.Checked == 0 {
				ids = append(ids, p.ID)
			}
		}
	}
	return strings.Join(ids, " ")
}

func TestAConflictOfSpacesIsRefusedWithItsLine(t *testing.T) {
	for _, line := range []string{
		"  - {at: 4s, by: bob, space: project, do: send_message, with: {channel: $hall, text: x}, reply: denied}",
		"assert: [{view: view_chat, with: {channel: $lobby}, lacks: $hall}]",
	} {
		s, err := scenarios.Load(writeStory(t, twoSpaces+line))
		if err == nil {
			err = scenarios.Check(s, scenarios.Settings{})
		}
		if err == nil || !strings.Contains(err.Error(), "story.yaml:11: ") || !strings.Contains(err.Error(), "$hall is of the space board") {
			t.Errorf("%s: got %v", line, err)
		}
	}
}

// TestAnEarlierPlanWithoutSpacesReplays edits a plan into what v0.7 wrote: a step in its host's first space, and an assertion without one.
func TestAnEarlierPlanWithoutSpacesReplays(t *testing.T) {
	o := runStory(t, twoSpaces+`  - {at: 4s, by: bob, space: project, do: send_message, with: {channel: $hall, text: x}, reply: denied, unchecked: true}
assert:
  - {groups: [bob], view: view_chat, with: {channel: $hall}, lacks_text: secret}
`, scenarios.Settings{})
	text := o.Plan
	for _, later := range []string{" unchecked=yes", ", unchecked: true", "space: board, view"} {
		if !bytes.Contains(text, []byte(later)) {
			t.Fatalf("the plan lacks %q:\n%s", later, text)
		}
	}
	text = []byte(strings.NewReplacer(" unchecked=yes", "", ", unchecked: true", "", "space: board, view", "view").Replace(string(text)))
	plan, err := scenarios.ReadPlan("plan.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	replayed, err := plan.Run(scenarios.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	if got := violatedClaims(&replayed.Record); replayed.Record.Digest != o.Record.Digest || got != "assertions/line-13" {
		t.Errorf("want the same digest and a failed assertion, got the failures %q", got)
	}
}
