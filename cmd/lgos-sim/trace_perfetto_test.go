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
	Name, Ph string
	Ts, Dur  float64
	Tid      int
	Flow     string `json:"bind_id"`
	Out      bool   `json:"flow_out"`
	In       bool   `json:"flow_in"`
	Args     struct{ Event, Name string }
}

// perfettoTrace returns the slices of a trace and the names of its tracks. It checks that they are the text trace's events.
func perfettoTrace(t *testing.T, filters ...string) (all []traceSlice, tracks map[int]string) {
	t.Helper()
	args := append([]string{"trace", "faults.yaml@1", "--to", "4s"}, filters...)
	var file struct{ TraceEvents []traceSlice }
	if err := json.Unmarshal([]byte(must(t, append(args, "--format", "perfetto")...)), &file); err != nil {
		t.Fatal(err)
	}
	tracks = map[int]string{}
	var lines []string
	for _, s := range file.TraceEvents {
		if s.Name == "thread_name" {
			tracks[s.Tid] = s.Args.Name
		}
		if s.Ph == "X" {
			all = append(all, s)
			lines = append(lines, s.Args.Event+"\n")
		}
	}
	if want := slices.Sorted(strings.Lines(must(t, args...))); !slices.Equal(slices.Sorted(slices.Values(lines)), want) {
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
		if !strings.Contains(s.Args.Event, " host ") == (tracks[s.Tid] != "faults") {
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
	for _, name := range []string{"send push", "packet push", "applied", "crash", "partition begins", "request send_message"} {
		if !slices.Contains(names, name) {
			t.Errorf("no slice is called %q", name)
		}
	}
	if len(tracks) != 5 || !strings.HasPrefix(tracks[1], "host 1 (") || !slices.ContainsFunc(all, func(s traceSlice) bool { return s.Dur > 0 }) {
		t.Errorf("want steps that take time, on a track for each host and the faults; got the tracks %v", tracks)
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
