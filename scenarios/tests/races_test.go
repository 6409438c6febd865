package tests_test

import (
	"bytes"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func mutantScenario(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("../checkers/mutants/scenarios/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestRacesAreCountedAndDeterministic(t *testing.T) {
	text := mutantScenario(t, "races-in-rooms")
	sequential := passStory(t, text, scenarios.Settings{})
	parallel := passStory(t, text, scenarios.Settings{Workers: 3})
	if sequential.Record.Digest != parallel.Record.Digest {
		t.Errorf("the engines give the digests %s and %s", sequential.Record.Digest, parallel.Record.Digest)
	}
	for _, what := range []string{
		"from the same host", "from a second user", "from a second device", "that repeat a write", "on a neighbouring element",
	} {
		if sequential.Result.Ledger.Counts["racing requests "+what] == 0 {
			t.Errorf("no racing requests %s", what)
		}
	}
}

// roomDeletions measures how long after the last message each delete_room arrives.
type roomDeletions struct {
	lastMessage time.Duration
	gaps        []time.Duration
}

func (*roomDeletions) Name() string                   { return "room deletions" }
func (*roomDeletions) Wants() sim.Kinds               { return sim.OnRequest }
func (*roomDeletions) Sample(time.Duration, sim.View) {}
func (d *roomDeletions) Verdict(sim.End) sim.Verdict  { return sim.Verdict{Checked: len(d.gaps)} }

func (d *roomDeletions) Observe(e *sim.Event) {
	switch body := e.Input.(*step.Request).Body; {
	case bytes.Contains(body, []byte("send_message")):
		d.lastMessage = e.Key.At
	case bytes.Contains(body, []byte("delete_room")):
		d.gaps = append(d.gaps, e.Key.At-d.lastMessage)
	}
}

// TestRaceDeletesTheRoomOfAChannel has a disk so slow that a request within 10 ms, which is two gaps, cannot have waited for a reply.
func TestRaceDeletesTheRoomOfAChannel(t *testing.T) {
	text := `
duration: 50s
disk: {strict: 50ms}
groups: [{name: ann, count: 1, role: owner}, {name: rest, count: 2, role: member}]
work: [{kind: races, groups: [ann], operations: 100}]
steps:
  - {at: 1s, by: ann, do: create_channel, with: {name: talk}, as: channel}
  - {at: 1500ms, by: ann, do: create_room, with: {title: Talk, kind: guild, channel: $channel}, as: room}
` + strings.Repeat("  - {by: ann, do: send_message, with: {channel: $channel, text: hi}}\n", 40)
	deletions := &roomDeletions{}
	runStory(t, text, scenarios.Settings{Observe: deletions})
	if len(deletions.gaps) == 0 {
		t.Error("no race deleted the room")
	}
	for _, gap := range deletions.gaps {
		if gap > 10*time.Millisecond {
			t.Errorf("delete_room came %v after the message, want at most 10ms", gap)
		}
	}
}

func TestBadRaces(t *testing.T) {
	for fields, want := range map[string]string{
		"within: 2m":                "within: 2m0s is not in",
		"devices: [phones]":         "phones",
		"devices: [owners, people]": "name another honest group",
	} {
		s, err := scenarios.Parse("races.yaml", []byte("work: [{kind: chat}, {kind: races, "+fields+"}]"))
		if err == nil {
			_, err = scenarios.NewPlan(s, scenarios.Settings{})
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", fields, err, want)
		}
	}
}

func TestQuorumReadRacesWithPrivateCreation(t *testing.T) {
	text := strings.Replace(mutantScenario(t, "private-quorum-read-ahead"), "reply: any", "reply: denied", 1)
	passStory(t, text, scenarios.Settings{})
}

func TestSpeechRacesWithRetirement(t *testing.T) {
	passStory(t, mutantScenario(t, "retired-speaker"), scenarios.Settings{})
}
