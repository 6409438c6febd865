package idname

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestLine(t *testing.T) {
	for _, c := range []struct {
		event sim.Event
		want  string
	}{
		{sim.Event{Input: &step.Timer{ID: 5404319552844595202}}, "<- timer flush-disk"},
		{sim.Event{Input: &step.Timer{ID: 'S'<<56 | 1}}, "<- timer signaling-service#2"},
		{sim.Event{Input: &step.Timer{ID: 'S'<<56 | 1<<32}}, "<- timer signaling-offer"},
		{sim.Event{Input: &step.Timer{ID: 'Z' << 56}}, "<- timer byzantine-action"},
		{sim.Event{Input: &step.Timer{ID: 'K'<<56 | 31}}, "<- timer 5404319552844595231"},
		{sim.Event{Input: &step.Timer{ID: 7}}, "<- timer 7"},
		{sim.Event{Input: &step.Committed{ID: 'J'<<56 | 12}}, "<- committed journal#12"},
		{sim.Event{Input: &step.Committed{ID: 'K' << 56, Err: 1}}, "<- commit device-key failed"},
		{sim.Event{Input: &step.JobDone{ID: 'C'<<56 | 3}}, "<- job compute#3 done"},
		{sim.Event{Input: &step.Request{ID: 7<<32 | 2}}, "<- request client7#2 "},
		{sim.Event{Input: &step.Timer{ID: 1}, Effect: &step.SetTimer{ID: 'C'<<56 | 1}}, "-> timer compute-deadline in"},
		{sim.Event{Effect: &step.Commit{ID: 'R' << 56}}, "-> commit compute-consent relaxed"},
		{sim.Event{Effect: &step.Run{ID: 'C'<<56 | 3}}, "-> run compute#3 "},
		{sim.Event{Effect: &step.Reply{Request: 1<<32 | 9}}, "-> reply client1#9 "},
		{sim.Event{Effect: &step.Note{Kind: step.NoteAuthored, N: 'P' << 56}}, " n replication"},
		{sim.Event{Effect: &step.Note{Kind: step.NoteDropped, N: 1 << 32}}, " n 4294967296"},
	} {
		if got := Line(&c.event, sim.FormatEvent(&c.event)); !strings.Contains(got, c.want) {
			t.Errorf("got %q, want it to contain %q", got, c.want)
		}
	}
}

// TestSchedulerJobsMatchTheNode fails when a job is added to the node, or moved, and its name is not.
func TestSchedulerJobsMatchTheNode(t *testing.T) {
	source, err := os.ReadFile("../../../node/jobs.go")
	if err != nil {
		t.Fatal(err)
	}
	block := regexp.MustCompile(`(?s)\t\w+ kernel\.Job = iota.*?\n\)`).Find(source)
	var inNode, named []string
	for _, m := range regexp.MustCompile(`(?m)^\t(\w+)`).FindAllSubmatch(block, -1) {
		inNode = append(inNode, string(m[1]))
	}
	for _, job := range schedulerJobs {
		named = append(named, job.constant)
	}
	if !slices.Equal(inNode, named) {
		t.Errorf("node/jobs.go declares the jobs\n%v\nbut schedulerJobs names\n%v", inNode, named)
	}
}

// nextCall is a view of hosts that have a call scheduled.
type nextCall struct{ sim.View }

func (nextCall) Inspect(sim.HostID, string) []byte { return []byte("\x01content-transfer") }

func TestATimerIsComparableWithThatOfAnyBuild(t *testing.T) {
	e := &sim.Event{Input: &step.Timer{ID: 5404319552844595216}}
	numbered := sim.FormatEvent(e)
	named := TimerLine(e, numbered, nextCall{})
	if !strings.HasSuffix(named, "<- timer module:content-transfer") {
		t.Errorf("the call has no name in %q", named)
	}
	if a, b := Comparable(named), Comparable(numbered); a != b || !strings.HasSuffix(a, "<- timer module-timers") {
		t.Errorf("%q and %q should both name the shared timer", a, b)
	}
}
