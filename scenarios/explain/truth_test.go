package explain

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
	"github.com/lifegraph-os/lgos-sim/internal/output/charts/chartstest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// packetLog holds the hashes of what each host sent and received, by the time as a story prints it. It shares nothing with
// the trace.
type packetLog struct {
	booted         map[sim.HostID]time.Duration
	sent, received map[string][]uint64 // by "host 3 at 1.000000s"
}

func (*packetLog) Name() string                   { return "packets" }
func (*packetLog) Wants() sim.Kinds               { return sim.OnBoot | sim.OnSend | sim.OnPacket }
func (*packetLog) Sample(time.Duration, sim.View) {}
func (*packetLog) Verdict(sim.End) sim.Verdict    { return sim.Verdict{} }

func (l *packetLog) Observe(e *sim.Event) {
	switch e.Kind {
	case sim.OnBoot:
		l.booted[e.Host] = e.Key.At
	case sim.OnSend:
		place := hostName(e.Host) + " at " + clock(l.booted[e.Host]+e.Now.Mono)
		l.sent[place] = append(l.sent[place], e.MessageHash)
	case sim.OnPacket:
		place := hostName(e.Host) + " at " + clock(e.Key.At)
		l.received[place] = append(l.received[place], e.MessageHash)
	}
}

// drawnArrow is an arrow as a reader sees it: by the lanes and the times in the margin at its ends.
type drawnArrow struct {
	from, to string
	dashed   bool
}

func drawnArrows(svg string) (arrows []drawnArrow) {
	lanes, times := map[string]string{}, map[string]string{}
	for _, m := range regexp.MustCompile(`<text x="(\d+)"[^>]*"middle"[^>]*>(host \d+)<`).FindAllStringSubmatch(svg, -1) {
		lanes[m[1]] = m[2]
	}
	for _, m := range regexp.MustCompile(`<text x="100" y="(\d+)"[^>]*>([^<]*)<`).FindAllStringSubmatch(svg, -1) {
		var baseline int
		_, _ = fmt.Sscan(m[1], &baseline) // the pattern has only digits
		times[fmt.Sprint(baseline-5)] = m[2]
	}
	for _, m := range regexp.MustCompile(`<line x1="(\d+)" y1="(\d+)" x2="(\d+)" y2="(\d+)"[^>]*dasharray="([^"]*)" marker-end`).FindAllStringSubmatch(svg, -1) {
		arrows = append(arrows, drawnArrow{lanes[m[1]] + " at " + times[m[2]], lanes[m[3]] + " at " + times[m[4]], m[5] != "none"})
	}
	return arrows
}

func smallCanary(set scenarios.Settings) (*scenarios.Outcome, error) {
	canary, _ := scenarios.Find("canary")
	set.Seed, set.Nodes, set.Device, set.Set = 1, 12, "cpu", map[string]string{"duration": "8s"}
	return scenarios.Run(canary, set)
}

// TestArrowsAreTheRunsPackets checks each arrow, and each "sent at", against the events of another execution of the run.
func TestArrowsAreTheRunsPackets(t *testing.T) {
	for name, c := range map[string]struct {
		run func(scenarios.Settings) (*scenarios.Outcome, error)
		set scenarios.Settings
	}{
		"canary":  {smallCanary, scenarios.Settings{Device: "cpu"}},
		"deaf":    {small(t), plant("deaf")},
		"fragile": {small(t), plant("fragile")},
		"mute":    {small(t), plant("mute")},
	} {
		t.Run(name, func(t *testing.T) {
			r, err := Run(c.run, Options{Set: c.set})
			if err != nil {
				t.Fatal(err)
			}
			log := &packetLog{map[sim.HostID]time.Duration{}, map[string][]uint64{}, map[string][]uint64{}}
			c.set.Observe = log
			if _, err := c.run(c.set); err != nil {
				t.Fatal(err)
			}
			arrows := drawnArrows(r.Lanes())
			if len(arrows) == 0 {
				t.Error("the diagram has no arrow")
			}
			for _, a := range arrows {
				sent, received := log.sent[a.from], log.received[a.to]
				isOnePacket := slices.ContainsFunc(sent, func(hash uint64) bool { return slices.Contains(received, hash) })
				if len(sent) == 0 || len(received) == 0 || !a.dashed && !isOnePacket {
					t.Errorf("the run has no packet from %s to %s", a.from, a.to)
				}
			}
			for _, l := range r.Story {
				m := regexp.MustCompile(`sent at ([\d.]+s)`).FindStringSubmatch(l.Text)
				if m != nil && len(log.sent[hostName(l.From[0])+" at "+m[1]]) == 0 {
					t.Errorf("host %d sent nothing at that time: %s", l.From[0], l.Text)
				}
			}
			if !slices.IsSortedFunc(r.Story, func(a, b Line) int { return int((a.At - b.At).Microseconds()) }) || t.Failed() {
				t.Errorf("want a true story in the order of time, got\n%s", r.Text())
			}
		})
	}
}

// linkedStory returns a builder for host 1, which lacks an operation that host 2 has held since 1 s.
func linkedStory(marks ...mark) *storyBuilder {
	s := &subject{watch: 1, at: 10 * time.Second, ops: []subjectOp{{}}}
	w := &storyBuilder{x: &explainer{}, s: s, t: newTrace(s)}
	w.t.authored[op.ID{}] = authoredOp{host: 2, at: time.Second}
	for _, m := range marks {
		m.host, m.op, m.at = 1, -1, m.at*time.Second
		w.t.marks = append(w.t.marks, m)
	}
	return w
}

func TestNeighboursAndConnections(t *testing.T) {
	on := func(what string, second time.Duration, peer sim.HostID, conn int64) mark {
		return mark{what: what, at: second, peer: peer, n: conn}
	}
	other := []mark{on(markConnUp, 0, 3, 9), on(markViewAdd, 0, 3, 9)}
	for name, c := range map[string]struct {
		marks []mark
		want  string
	}{
		"connected, but no neighbour": {append(other, on(markConnUp, 2, 2, 1)),
			`^has had no honest neighbour that holds it; host 2 held it and was connected from 2\.0+s to 10\.0+s, but was no neighbour; ` +
				`at that time it has host 3 in its active view, and is also connected to host 2$`},
		"parted before it held it": {append(other, on(markConnUp, 0, 2, 1), on(markConnDown, 1, 2, 1)),
			`^has had no connection to an honest host that holds it; at that time it has host 3 in its active view$`},
		"a neighbour": {[]mark{on(markConnUp, 2, 2, 1), on(markViewAdd, 3, 2, 1), on(markViewRemove, 5, 2, 1)},
			`^got the operation at 1\.0+s; host 1 has it as a neighbour until 5\.0+s$`},
		"one of two connections closes": {[]mark{on(markConnUp, 2, 2, 1), on(markConnUp, 3, 2, 2), on(markConnDown, 4, 2, 1), on(markCrash, 6, 0, 0)},
			`^got the operation at 1\.0+s; host 1 has a connection to it until 6\.0+s$`},
	} {
		t.Run(name, func(t *testing.T) {
			w := linkedStory(c.marks...)
			w.explainCatchUp()
			requireMatch(t, w.lines[0].Text, c.want)
		})
	}
}

// TestLateAcrossAPartition explains a run in which the host that lacks an operation is connected to its author.
func TestLateAcrossAPartition(t *testing.T) {
	text := explanation(t, planOf(t, `
duration: 20s
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}, {name: members, count: 6, role: member}]
work: [{kind: chat, groups: [members], operations: 30}]
faults: [{kind: partition, groups: [bob], begin: 5s, end: 15s}]
steps:
  - {at: 2s, by: ann, do: create_channel, with: {name: hall}, as: hall}
  - {at: 8s, by: bob, do: send_message, with: {channel: $hall, text: anybody there}}
assert: [{at: 15200ms, query: 'Message[text~"anybody"] | count', equals: 1}]`), Options{})
	requireMatch(t, text, `has had no honest neighbour that holds it; host \d held it and was connected from \S+ to 15\.20+s, but was no neighbour`)
}

// TestParentIsNotCarried checks that a packet which only names an operation does not count as its arrival.
func TestParentIsNotCarried(t *testing.T) {
	parent := subjectOp{id: op.ID{1, 2, 3, 4}, bytes: []byte(strings.Repeat("signed", 20))}
	tr := newTrace(&subject{ops: []subjectOp{parent}})
	push := []byte{wire.V2, wire.ClassPush}
	tr.markPacket(mark{what: markReceived}, slices.Concat(push, parent.id[:]))
	tr.markPacket(mark{what: markReceived}, slices.Concat(push, parent.bytes))
	if len(tr.marks) != 2 || tr.marks[0].carriesOp || !tr.marks[1].carriesOp {
		t.Errorf("want a mark that names it and one that carries it, got %+v", tr.marks)
	}
}

// TestViolationKeepsItsTime checks that a line about something later does not postpone the violation.
func TestViolationKeepsItsTime(t *testing.T) {
	w := linkedStory()
	w.wrong = -1
	w.lines = []Line{{At: 9 * time.Second, step: -1}, {At: 30 * time.Second, step: -1}}
	if story := w.finish(nil); !story[1].End || story[1].At != w.s.at {
		t.Errorf("want the violation second, at %v, got %+v", w.s.at, story)
	}
}

func TestOnsetChart(t *testing.T) {
	l := &Likelihood{At: []time.Duration{0, 2 * time.Second, 4 * time.Second}, Failed: []int{1, 1, 4}, Tries: 5, Rise: 2, Violated: 4 * time.Second}
	c := chartstest.Read(t, string(l.chart()), "onset")
	if got := c.Dots(charts.Hue(0)); !c.Match(got, []chartstest.Point{{X: 0, Y: 20}, {X: 2, Y: 20}, {X: 4, Y: 80}}) {
		t.Errorf("the dots are %v", got)
	}
	if rise := c.Boxes(charts.Shade)[0]; !c.Near(chartstest.Point{X: rise.X0}, chartstest.Point{X: 2}) {
		t.Errorf("the steepest rise is shaded from %v s", rise.X0)
	}
}

func TestPageInBrowser(t *testing.T) {
	slow.Skip(t)
	pagetest.Require(t)
	r, err := Run(small(t), Options{Set: plant("deaf"), Moments: 2, Tries: 1, Without: "partition"})
	if err != nil {
		t.Fatal(err)
	}
	page, err := r.Page("<script>alert(1)</script>")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "explain.html")
	if err := os.WriteFile(file, page, 0o644); err != nil {
		t.Fatal(err)
	}
	pagetest.Run(t, "../../internal/testkit/pagetest/testdata/static.mjs", file)
}
