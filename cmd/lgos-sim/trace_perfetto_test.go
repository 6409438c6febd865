package main

import (
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
)

// traceSlice is an element of traceEvents.
type traceSlice struct {
	Name, Ph, Cat string
	Ts, Dur       float64
	Tid           int
	Flow          string `json:"bind_id"`
	Out           bool   `json:"flow_out"`
	In            bool   `json:"flow_in"`
	Args          struct {
		Event, Name, Text string
		Bits              float64 `json:"bit/s"`
		Bytes             float64
	}
}

// perfettoRecords returns all that a trace for Perfetto holds.
func perfettoRecords(t *testing.T, args ...string) []traceSlice {
	t.Helper()
	var file struct{ TraceEvents []traceSlice }
	if err := json.Unmarshal([]byte(must(t, append(args, "--format", "perfetto")...)), &file); err != nil {
		t.Fatal(err)
	}
	return file.TraceEvents
}

// perfettoTrace returns the slices of a trace and the names of its tracks. It checks that they are the text trace's events
// at the hosts.
func perfettoTrace(t *testing.T, filters ...string) (all []traceSlice, tracks map[int]string) {
	t.Helper()
	args := append([]string{"trace", "faults.yaml@1", "--to", "4s"}, filters...)
	tracks = map[int]string{}
	var lines []string
	for _, s := range perfettoRecords(t, append(args, "--timers")...) {
		if s.Name == "thread_name" {
			tracks[s.Tid] = s.Args.Name
		}
		if s.Ph == "X" && s.Cat != "fault" {
			all = append(all, s)
			lines = append(lines, s.Args.Event+"\n")
		}
	}
	isFault := func(line string) bool { return !strings.Contains(line, " host ") }
	want := slices.DeleteFunc(slices.Sorted(strings.Lines(must(t, args...))), isFault)
	if !slices.Equal(slices.Sorted(slices.Values(lines)), want) {
		t.Errorf("%v: the %d slices are not the %d lines of the text", filters, len(lines), len(want))
	}
	return all, tracks
}

func TestTracePerfetto(t *testing.T) {
	enterFolder(t, map[string]string{"faults.yaml": `
duration: 5s
groups: [{name: ann, count: 1, role: owner}, {name: rest, count: 3, role: member}]
work: [{kind: chat, groups: [rest], operations: 8}]
faults: [{kind: partition, share: 0.5, begin: 2s, end: 2500ms}, {kind: tab-crash, groups: [ann], begin: 2600ms, end: 3700ms}]`})
	all, tracks := perfettoTrace(t)
	sends, free := map[string]traceSlice{}, map[int]float64{}
	var names []string
	for _, s := range all {
		names = append(names, s.Name)
		if s.Out {
			sends[s.Flow] = s
		}
		if math.Round(1000*s.Ts) < math.Round(1000*free[s.Tid]) {
			t.Errorf("%s overlaps the slice before it", s.Args.Event)
		}
		free[s.Tid] = s.Ts + max(s.Dur, 0.001)
		if !strings.Contains(s.Args.Event, fmt.Sprintf(" host %d.", s.Tid)) {
			t.Errorf("%s is on the track %q", s.Args.Event, tracks[s.Tid])
		}
	}
	for _, s := range all {
		if !strings.HasPrefix(s.Name, "packet ") {
			continue
		}
		send := sends[s.Flow]
		_, frame, _ := strings.Cut(s.Args.Event, " B ") // the hash, the kind and the peer
		frame, isFromSender := strings.CutSuffix(frame, fmt.Sprintf("(from host %d)", send.Tid))
		if !s.In || !isFromSender || send.Ts >= s.Ts || !strings.HasSuffix(send.Args.Event, fmt.Sprintf("%s(to host %d)", frame, s.Tid)) {
			t.Errorf("the flow to %q comes from %q", s.Args.Event, send.Args.Event)
		}
	}
	for _, name := range []string{"send push", "packet push", "applied", "crash", "timer", "request send_message"} {
		if !slices.Contains(names, name) {
			t.Errorf("no slice is called %q", name)
		}
	}
	if len(tracks) != 6 || !strings.HasPrefix(tracks[1], "host 1 (") || !slices.ContainsFunc(all, func(s traceSlice) bool { return s.Dur > 0 }) {
		t.Errorf("want steps that take time, on a track for each host and each kind of fault; got the tracks %v", tracks)
	}

	arrivals, _ := perfettoTrace(t, "--kind", "packet")
	if slices.ContainsFunc(arrivals, func(s traceSlice) bool { return s.In }) {
		t.Error("a flow ends whose send was filtered out")
	}
	perfettoTrace(t, "--kind", "panic") // an empty trace
	if code, _, errs := command(t, "trace", "faults.yaml@1", "--format", "xml"); code != exitUsage || !strings.Contains(errs, "give text or perfetto") {
		t.Errorf("--format xml: exit %d, %s", code, errs)
	}
}

// The filters of events hide no fault, violation or counter of the period.
func TestTracePerfettoShowsThePeriod(t *testing.T) {
	enterFolder(t, map[string]string{"cut.yaml": `
duration: 20s
network: {kind: fixed, latency: 20ms}
groups: [{name: ann, count: 1, role: owner}, {name: bob, count: 1, role: member}, {name: rest, count: 2, role: member}]
faults:
  - {kind: partition, groups: [bob], begin: 3s, end: 15s}
  - {kind: slow, groups: [ann], bandwidth: 64kbit, begin: 5500ms, end: 7s}
  - {kind: tab-crash, groups: [rest], begin: 16s, end: 18s}
steps: [{at: 6s, by: ann, do: graph_create, with: {type: note}}]
assert: [{name: reaches-bob, at: 8s, groups: [bob], query: 'note | count', equals: 1}]`})
	var faults, violations, rates []string
	var queued float64
	for _, s := range perfettoRecords(t, "trace", "cut.yaml@1", "--from", "5s", "--to", "10s", "--host", "ann") {
		switch {
		case s.Cat == "fault":
			faults = append(faults, fmt.Sprintf("%s at %v for %v", s.Name, s.Ts/1e6, s.Dur/1e6))
		case s.Cat == "violation":
			violations = append(violations, fmt.Sprintf("%s at %v", s.Name, s.Ts/1e6))
		case strings.HasSuffix(s.Name, "uplink rate"):
			rates = append(rates, fmt.Sprintf("%v at %v", s.Args.Bits, s.Ts/1e6))
		case strings.HasSuffix(s.Name, "uplink queue"):
			queued = max(queued, s.Args.Bytes)
		case strings.Contains(s.Name, "timer"):
			t.Fatalf("a timer was not asked for: %s", s.Args.Event)
		}
	}
	got := strings.Join(slices.Concat(faults, violations, rates), "; ")
	const want = "partition from=3 to=1-2,4 at 5 for 5; slow hosts=4 at 5.5 for 1.5; assertions/reaches-bob at 8; 0 at 5; 64000 at 5.5; 0 at 7"
	if got != want || queued == 0 {
		t.Errorf("got  %s\nwant %s\nand a queue, which has %v B", got, want, queued)
	}
}
