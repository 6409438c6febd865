package explain

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestFold checks that plain relays share a line, and that a hop at which something happens keeps its own.
func TestFold(t *testing.T) {
	for name, c := range map[string]struct {
		change func(hops []hop)
		want   []int // hops in each leg
	}{
		"plain relays":     {func([]hop) {}, []int{5}},
		"buffered":         {func(h []hop) { h[1].outcome = "buffers it" }, []int{2, 3}},
		"Byzantine packet": {func(h []hop) { h[2].byzantine = "equivocation" }, []int{2, 1, 2}},
		"slow packet":      {func(h []hop) { h[4].at += 2 * delayed }, []int{4, 1}},
		"slow relay":       {func(h []hop) { h[4].sent += 2 * delayed; h[4].at += 2 * delayed }, []int{4, 1}},
	} {
		hops := make([]hop, 5)
		for i := range hops {
			sent := time.Duration(i+1) * 20 * time.Millisecond
			hops[i] = hop{mark: &mark{at: sent + 20*time.Millisecond}, sent: sent, outcome: appliedAtOnce}
		}
		c.change(hops)
		var got []int
		for _, leg := range fold(hops) {
			got = append(got, len(leg))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: legs of %v hops, want %v", name, got, c.want)
		}
	}
}

// TestByzantineStory explains how colluding workers get a wrong result accepted. Their two results are the only Byzantine
// actions, and each reaches the requester in one line.
func TestByzantineStory(t *testing.T) {
	canary, _ := scenarios.Find("canary")
	r, err := Run(func(set scenarios.Settings) (*scenarios.Outcome, error) {
		set.Seed, set.Nodes, set.Set = 1, 12, map[string]string{"duration": "8s"}
		return scenarios.Run(canary, set)
	}, Options{Set: scenarios.Settings{Device: "cpu"}})
	if err != nil {
		t.Fatal(err)
	}
	text := strings.Join(strings.Fields(r.Text()), " ")
	page, err := r.Page("canary@1")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		in, pattern string
		want        int
	}{
		{text, `note hosts [\d, ]+ and \d+ are Byzantine`, 1},
		{text, `signs result \w+, saved to disk at \S+ \[Byzantine action: colluded result\]`, 2},
		{text, `Byzantine action`, 2},
		{text, `receives result \w+ from Byzantine host`, 2},
		{text, `receives result`, 2},
		{string(page), `>Byzantine</text>`, 2},
		{string(page), `<path [^>]*fill="var\(--hue4\)"`, 2},
	} {
		if got := len(regexp.MustCompile(c.pattern).FindAllString(c.in, -1)); got != c.want {
			t.Errorf("%s occurs %d times, want %d", c.pattern, got, c.want)
		}
	}
	if !strings.Contains(text, " via host") || !strings.Contains(string(page), `stroke-dasharray="5 4"`) {
		t.Error("no relay is folded")
	}
	if t.Failed() {
		t.Log(r.Text())
	}
}

// TestLaterStepsLeftOut checks that a step after the wrong one is not part of the story, even at the same instant.
func TestLaterStepsLeftOut(t *testing.T) {
	w := &storyBuilder{x: &explainer{}, s: &subject{at: time.Second}, t: &trace{steps: []stepRecord{{at: int64(time.Second), host: 1}}}, lines: []Line{
		{At: time.Second, Text: "first receipt", step: 0, rank: 1, order: 1},
		{At: time.Second, Text: "durable", step: 0, order: 2, Wrong: true},
		{At: time.Second, Text: "second receipt", step: 1, rank: 1, order: 1},
	}}
	if story := w.finish(nil); len(story) != 3 || story[0].Text != "first receipt" || !story[1].Wrong {
		t.Errorf("got %+v", story)
	}
}
