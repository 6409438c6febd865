package explain

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/transcript"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// planted is a node with a bug. After 1.2 s it ignores operations (deaf) or panics on them (fragile); or it never sends
// receipts (mute).
type planted struct {
	sim.Process
	bug string
}

func (p *planted) Step(now step.Now, in step.Input, out *step.Effects) {
	if m, ok := in.(*step.Packet); ok && (wire.Class(m.Bytes) == wire.ClassPush || wire.Class(m.Bytes) == wire.ClassGossip) && now.Mono > 1200*time.Millisecond {
		switch p.bug {
		case "deaf":
			return
		case "fragile":
			panic("it holds an operation upside down")
		}
	}
	p.Process.Step(now, in, out)
	if p.bug == "mute" {
		out.List = slices.DeleteFunc(out.List, func(e step.Effect) bool {
			s, ok := e.(*step.Send)
			return ok && wire.Class(s.Bytes) == wire.ClassReceipt
		})
	}
}

// small runs the small scenario.
func small(t *testing.T) func(scenarios.Settings) (*scenarios.Outcome, error) {
	t.Helper()
	b, err := os.ReadFile("testdata/small.yaml")
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse("small.yaml", b)
	if err != nil {
		t.Fatal(err)
	}
	return func(set scenarios.Settings) (*scenarios.Outcome, error) {
		set.Seed = 1
		return scenarios.Run(s, set)
	}
}

// plant returns settings that put the bug on host 3, or on all hosts if it is mute.
func plant(bug string) scenarios.Settings {
	return scenarios.Settings{Seat: func(h sim.HostID, s sim.Seat) sim.Seat {
		if h == 3 && bug != "" || bug == "mute" {
			honest := s.New
			s.New = func(life uint32) sim.Process { return &planted{honest(life), bug} }
		}
		return s
	}}
}

// mask hides the details that change with the encoding of frames and operations.
func mask(text string) string {
	text = regexp.MustCompile(`\b[0-9a-f]{12}\b`).ReplaceAllString(text, "ID")
	text = regexp.MustCompile(`trace\s+size:[^)]*`).ReplaceAllString(text, "trace size: SIZE")
	text = regexp.MustCompile(`\d+ of \d+ steps`).ReplaceAllString(text, "N of N steps")
	text = regexp.MustCompile(`\d+\.\d+s/\d+/\d+`).ReplaceAllString(text, "EVENT")
	text = regexp.MustCompile(`\b[\d,]{3,} (with|without)\b`).ReplaceAllString(text, "N $1")
	return regexp.MustCompile(`(\d\.\d\d)\d{4}s\b`).ReplaceAllString(text, "${1}s")
}

// TestTranscripts compares the explanations of planted bugs with testdata/story.
func TestTranscripts(t *testing.T) {
	transcript.Run(t, "testdata/story", func(t *testing.T, d *datadriven.TestData) string {
		opts := Options{Tries: 2}
		bug := ""
		for _, a := range d.CmdArgs {
			switch a.Key {
			case "bug":
				bug = a.Vals[0]
			case "checker":
				opts.Checker = a.Vals[0]
			case "without":
				opts.Without = a.Vals[0]
			case "moments":
				a.Scan(t, 0, &opts.Moments)
			}
		}
		opts.Set = plant(bug)
		r, err := Run(small(t), opts)
		if err != nil {
			return err.Error() + "\n"
		}
		return mask(r.Text())
	})
}

// TestTwice checks that the text and the page do not depend on the number of jobs.
func TestTwice(t *testing.T) {
	tell := func(jobs int) (string, string) {
		r, err := Run(small(t), Options{Set: plant("deaf"), Moments: 3, Tries: 2, Jobs: jobs, Without: "partition#1"})
		if err != nil {
			t.Fatal(err)
		}
		page, err := r.Page("small@1")
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range []string{"<svg", "host 3", "Failing reruns", "var(--band)", "Without partition#1"} {
			if !strings.Contains(string(page), want) {
				t.Errorf("the page does not show %q", want)
			}
		}
		if out := regexp.MustCompile(`(src|href)="[^#]|url\([^#]`).FindString(string(page)); out != "" {
			t.Errorf("the page loads something: %s", out)
		}
		return r.Text(), string(page)
	}
	text, page := tell(1)
	if text2, page2 := tell(2); text2 != text || page2 != page {
		t.Errorf("two tellings differ:\n%s\n%s", text, text2)
	}
}

// TestPick checks which request illustrates a shortfall: never durable, unaffected by faults, slowest, earliest.
func TestPick(t *testing.T) {
	const s = time.Second
	cut := results.Fault{Begin: results.Seconds(20 * s), End: results.Seconds(30 * s), Args: []results.Setting{{Name: "hosts", Value: "2"}}}
	late := clientRequest{host: 1, id: 2, accepted: 3 * s, durable: 9 * s}
	for _, c := range []struct {
		name      string
		within    time.Duration
		faultFree bool
		asks      []clientRequest
		want      uint64
	}{
		{"in time or not accepted", 2 * s, true, []clientRequest{{host: 1, id: 1, accepted: s, durable: 2 * s}, {host: 1, id: 7}}, 0},
		{"the slowest", 2 * s, true, []clientRequest{{host: 1, id: 1, accepted: s, durable: 4 * s}, late}, 2},
		{"never before late", 2 * s, true, []clientRequest{late, {host: 1, id: 3, accepted: 8 * s}, {host: 1, id: 4, accepted: 9 * s}}, 3},
		{"beside faults", 2 * s, true, []clientRequest{{host: 1, id: 5, accepted: 19 * s}, late}, 2},
		{"untouched", 2 * s, false, []clientRequest{{host: 2, id: 5, accepted: 21 * s}, {host: 1, id: 6, accepted: 22 * s}}, 6},
		{"due after the end", 2 * s, false, []clientRequest{{host: 1, id: 5, accepted: 59 * s}}, 0},
		{"without a time", 0, false, []clientRequest{{host: 1, id: 5, accepted: 59 * s}}, 5},
	} {
		x := &explainer{rec: &results.Record{Faults: []results.Fault{cut}}, view: honest{}}
		u := &subject{checker: "durability", within: c.within, faultFree: c.faultFree, at: 60 * s}
		if u.pickSlowWrite(&trace{requests: c.asks}, x); u.request != c.want || (u.slowWrite != nil) != (c.want != 0) {
			t.Errorf("%s: request %d, want %d", c.name, u.request, c.want)
		}
	}
}

// honest is a view without hosts.
type honest struct{ sim.View }

func (honest) Liar(sim.HostID) bool { return false }
func (honest) Hosts() int           { return 0 }

// TestBlame checks that the unexcused host that got furthest is blamed, with the stage for which it waited longest.
func TestBlame(t *testing.T) {
	at := func(excuse string, ms ...time.Duration) (f receiptRequest) {
		f.excuse = excuse
		for i := range f.at {
			if f.at[i] = never; i < len(ms) {
				f.at[i] = ms[i] * time.Millisecond
			}
		}
		return f
	}
	for _, c := range []struct {
		name           string
		list           []receiptRequest
		culprit, stage int
	}{
		{"all came", []receiptRequest{at("", 1, 2, 3, 4, 5, 6)}, -1, 0},
		{"never given", []receiptRequest{at("", 1, 2, 3), at("", 1, 2, 3, 400), at("", 1, 2)}, 1, stageSent},
		{"given late", []receiptRequest{at("", 1, 20, 30, 40, 5000, 5010)}, 0, stageSent},
		{"a cause that was long on its way", []receiptRequest{at("", 1, 2, 950, 960, 1100, 1110)}, 0, stageApplied},
		{"excused", []receiptRequest{at("is a liar", 1, 2, 3, 4), at("", 1, 2)}, 1, stageApplied},
		{"asked too late", []receiptRequest{at("", 2000, 2010)}, -1, 0},
	} {
		if culprit, stage := blame(c.list, time.Second); culprit != c.culprit || culprit >= 0 && stage != c.stage {
			t.Errorf("%s: host %d, stage %d", c.name, culprit, stage)
		}
	}
}

func TestNothing(t *testing.T) {
	if _, err := Run(small(t), Options{}); !errors.Is(err, ErrNothing) {
		t.Errorf("a run that passes: %v", err)
	}
}

// TestRead checks that the subject comes from a violation's fields and never from its message.
func TestRead(t *testing.T) {
	const why = "operation 7a92b943fe9a never reached host 7; it was due by 1m; host 7 answered request 9 (grant)"
	x := results.Violation{Hosts: []int{1, 9}, Ops: []string{"ab"}, Space: "cd", Request: 5, Symptom: results.Late, Deadline: 3}
	s := subjectOf(&results.Verdict{Why: why, Event: "1.5s/3/44.2", Violations: []results.Violation{x}})
	if !slices.Equal(s.hosts, []sim.HostID{1, 9}) || !slices.Equal(s.opIDs, x.Ops) || s.space != "cd" || s.requestHost != 1 || s.request != 5 ||
		!s.isLate() || s.isMissing() || s.deadline != 3 || s.event == nil || s.event.N != 44 {
		t.Errorf("%+v", s)
	}
	for _, event := range []string{"", "not an event"} {
		if s := subjectOf(&results.Verdict{Why: why, Event: event}); s.known() || s.hosts != nil || s.opIDs != nil || s.isMissing() {
			t.Errorf("without fields: %+v", s)
		}
	}
}

// TestCheckerWithoutProperties checks that a user's checker is explained by its name and event alone.
func TestCheckerWithoutProperties(t *testing.T) {
	run := small(t)
	r, err := Run(func(set scenarios.Settings) (*scenarios.Outcome, error) {
		o, err := run(set)
		if err == nil {
			v := results.Verdict{Checker: "mine", Outcome: results.Fail, Why: "bad", At: o.Record.Virtual, Event: o.Record.Problem.Event}
			o.Record.Verdicts, o.Record.Problem = []results.Verdict{v}, results.Problem{}
		}
		return o, err
	}, Options{Set: plant("fragile")})
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"fails   mine: bad", `host 3 \(\w+\) +fails the mine check`, `host 3 \(\w+\) +goes wrong while handling a packet from host 4`} {
		if !regexp.MustCompile(want).MatchString(r.Text()) {
			t.Errorf("no %q in\n%s", want, r.Text())
		}
	}
}

func TestSteepestRise(t *testing.T) {
	for _, c := range []struct {
		failed []int
		want   int
		says   string
	}{
		{[]int{0, 1, 4, 5}, 2, "likely to fail from 2.000000s on: 80 % of the reruns fail if the timing changes at 2.000000s, but 20 % if it changes at 1.000000s"},
		{[]int{0, 0, 1, 1}, 2, "fails at some timings (2 of 20 reruns, with other network seeds from 4 points in time); the steepest rise is small: 20 %"},
		{[]int{5, 5, 5, 5}, 0, "fails at any timing (20 of 20 reruns"},
		{[]int{2, 1, 1, 0}, 0, "fails at some timings (4 of 20 reruns"},
		{[]int{0, 0, 0, 0}, 0, "fails at no other timing (0 of 20 reruns"},
	} {
		l := &Likelihood{At: []time.Duration{0, time.Second, 2 * time.Second, 3 * time.Second}, Failed: c.failed, Tries: 5, Violated: 3 * time.Second}
		if l.Rise = steepest(c.failed); l.Rise != c.want || !strings.Contains(l.String(), c.says) {
			t.Errorf("%v: %d, %s", c.failed, l.Rise, l)
		}
	}
}
