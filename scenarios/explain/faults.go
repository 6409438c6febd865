package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// addCrashes adds the crashes and restarts of the story's hosts during the story.
func (w *storyBuilder) addCrashes() {
	begin, n := w.begin(), 0
	for _, m := range w.t.marks {
		if (m.what != markCrash && m.what != markBoot) || m.at < begin || m.at > w.until() || !slices.Contains(w.hosts, m.host) {
			continue
		}
		if n++; n > 4 {
			return
		}
		if m.what == markBoot && slices.ContainsFunc(w.lines, func(l Line) bool { return l.step == m.step && strings.HasPrefix(l.Text, "restarts") }) {
			continue
		}
		text := "goes down: " + m.text
		if m.what == markBoot {
			text = fmt.Sprintf("restarts (boot %d)", m.n)
		}
		w.add(Line{At: m.at, Host: m.host, Text: text, step: m.step, rank: 1, isCrash: m.what == markCrash})
	}
}

// addLeaves adds the last time before the violation at which each of the story's hosts became a leaf, if it still is one.
func (w *storyBuilder) addLeaves() {
	seen := map[sim.HostID]bool{}
	for _, m := range slices.Backward(w.t.marks) {
		if m.what != markLeaf || m.at > w.until() || seen[m.host] {
			continue
		}
		seen[m.host] = true
		if m.n == 1 && slices.Contains(w.hosts, m.host) {
			w.addCause(Line{At: m.at, Host: m.host, Text: "leaves the mesh, and becomes a leaf", step: m.step, context: true})
		}
	}
}

// until returns the end of the story. For a slow write that is its deadline, and for the slowest work its end.
func (w *storyBuilder) until() time.Duration {
	if w.s.slowest != nil {
		return time.Duration(w.s.slowest.End)
	}
	if w.s.slowWrite != nil {
		return w.s.slowWrite.deadline
	}
	return w.s.at
}

func (w *storyBuilder) begin() time.Duration {
	begin := w.s.at
	for i := range w.lines {
		begin = min(begin, w.lines[i].At)
	}
	return begin
}

// faults returns up to four fault windows that had an effect, overlap the story and concern its hosts. A triggered
// fault was aimed at something, so it counts even if it ended earlier. Of a shrunk plan it returns all, since each is needed.
func (w *storyBuilder) faults(r *Report) (out []faultWindow) {
	begin := w.begin()
	needed := w.x.shrunkFor != ""
	wholeRun := isScripted(w.s.checker) && len(w.hosts) == 0                  // a threshold on a metric
	if isScripted(w.s.checker) && len(w.s.steps) == 0 && w.s.slowest == nil { // the story has no beginning
		begin = 0
	}
	for i := range w.x.rec.Faults {
		f := &w.x.rec.Faults[i]
		a, b := time.Duration(f.Begin), time.Duration(f.End)
		did := slices.ContainsFunc(f.Effects, func(c results.Count) bool { return c.N > 0 })
		triggered := slices.ContainsFunc(f.Args, func(arg results.Setting) bool { return arg.Name == results.TriggerArg })
		overlaps := (b >= begin || triggered) && a <= w.until()
		if !needed && (!did || !overlaps || len(out) == 4) {
			continue
		}
		concerns, all := false, true
		var args []string
		var trigger string
		for _, arg := range f.Args {
			if arg.Name == results.TriggerArg {
				trigger = "; triggered " + arg.Value
				continue
			}
			set, err := netsim.ParseHosts(arg.Value)
			if err != nil || arg.Name != "hosts" && arg.Name != "from" && arg.Name != "to" {
				args = append(args, arg.Name+" "+clip(arg.Value, 40))
				continue
			}
			args = append(args, arg.Name+" "+w.x.hosts.describe(set))
			all = false
			concerns = concerns || slices.ContainsFunc(w.hosts, set.Has)
		}
		if concerns || all || wholeRun || needed {
			out = append(out, faultWindow{f.Kind, a, b, strings.Join(args, ", ") + trigger})
		}
	}
	return out
}

func clip(s string, n int) string {
	if r := []rune(s); len(r) > n {
		return string(r[:n-1]) + "…"
	}
	return s
}
