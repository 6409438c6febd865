package external

import (
	"bytes"
	"fmt"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// LogName is the file in a run's folder that holds its nodes' standard error.
const LogName = "nodes.log"

// OnLog is the kind of an event that is a line of standard error. It is no part of the run, or of its digest.
const OnLog sim.Kinds = 1 << 63

// maxLog is how many bytes of a run's log are kept: the last ones.
const maxLog = 16 << 20

// Log gives each line of the programs' standard error the host and the virtual time of the step that wrote it. A process
// knows only its host's clocks, so the log also observes the run, as a sim.Checker.
type Log struct {
	Line func(*sim.Event) // receives each line, after its step's input and before the effects; may be nil

	mu      sync.Mutex
	waiting map[sim.HostID][]stepOutput // the parallel engine shows events some time after their steps
	input   sim.Event                   // the latest that was observed
	text    []byte
}

// stepOutput is what one step wrote.
type stepOutput struct {
	life  uint32
	mono  time.Duration
	lines []string
}

// add takes the lines of a host's step or, for host 0, those that a process wrote as it started or ended. l may be nil.
func (l *Log) add(host sim.HostID, out stepOutput) {
	if l == nil || len(out.lines) == 0 {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if host == 0 {
		l.write(sim.Event{Key: sim.Key{At: l.input.Key.At}}, out.lines)
		return
	}
	if l.waiting == nil {
		l.waiting = map[sim.HostID][]stepOutput{}
	}
	l.waiting[host] = append(l.waiting[host], out)
}

// Name implements sim.Checker.
func (*Log) Name() string { return LogName }

// Wants implements sim.Checker. Any event shows that the step before it is over.
func (*Log) Wants() sim.Kinds { return sim.OnDescribe - 1 }

// Sample implements sim.Checker.
func (*Log) Sample(time.Duration, sim.View) {}

// Observe implements sim.Checker.
func (l *Log) Observe(e *sim.Event) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.flush()
	if isInput := e.Kind <= sim.OnJobDone; isInput {
		l.input = sim.Event{Key: e.Key, Host: e.Host, Life: e.Life, Now: e.Now}
	}
}

// Verdict implements sim.Checker. A log checks nothing.
func (l *Log) Verdict(sim.End) sim.Verdict {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.flush()
	return sim.Verdict{}
}

// flush writes the lines of the latest input's step.
func (l *Log) flush() {
	e := &l.input
	for _, out := range l.waiting[e.Host] {
		isLater := out.life > e.Life || out.life == e.Life && out.mono > e.Now.Mono
		if isLater {
			return
		}
		l.write(*e, out.lines)
		l.waiting[e.Host] = l.waiting[e.Host][1:]
	}
}

func (l *Log) write(e sim.Event, lines []string) {
	e.Kind, e.Index = OnLog, -1
	for _, line := range lines {
		e.What = "log " + line
		l.text = fmt.Appendln(l.text, sim.FormatEvent(&e))
		if l.Line != nil {
			l.Line(&e)
		}
	}
	if len(l.text) > 2*maxLog {
		l.text = LogTail(l.text, maxLog)
	}
}

// Text returns the log, with the lines that a trace has.
func (l *Log) Text() []byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	return LogTail(l.text, maxLog)
}

// LogTail returns the lines in the last bytes of a log, after one that says so if there were more.
func LogTail(log []byte, most int) []byte {
	if len(log) <= most {
		return log
	}
	_, tail, _ := bytes.Cut(log[len(log)-most:], []byte("\n"))
	return append([]byte("… earlier lines are left out; lgos-sim trace --kind log prints all\n"), tail...)
}
