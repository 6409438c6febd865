// Package traceevent writes the events of a run in the JSON Trace Event format, which Perfetto and Chromium's tracing page
// open. Each host has a track. A step is a slice that lasts for its CPU time, an effect is a slice without duration at the
// step's end, and a flow leads from each send to its arrival. Faults and violations have tracks of their own, and links have
// counters.
//
// Viewers stack slices that begin at the same time, which would make a track dozens of rows high. So the events of one
// instant at a host are written a nanosecond apart. The line in a slice's arguments has the exact time of its step.
package traceevent

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/linkload"
	"github.com/lifegraph-os/lgos-sim/internal/run/packetmatch"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Writer streams a trace. Show it every event with Observe, then pass those that the trace should have to Write.
type Writer struct {
	Timers bool // whether Write adds the setting and firing of timers, which are most of the events of a quiet run

	// Origins, if not nil, observes the run's links and links each arrival to its send. Otherwise packets are matched by their bytes.
	Origins *linkload.Origins

	out      io.Writer
	hostName func(sim.HostID) string
	err      error
	records  int

	hosts   map[sim.HostID]*hostState
	packets *packetmatch.Matcher[*flow]
	written map[sendID]*flow // with Origins: the sends that the trace has
	flows   int
	current *flow // of the event that was observed last; nil unless that is a send or its arrival
}

type hostState struct {
	boot  time.Duration
	next  microseconds // the earliest start of its next slice
	named bool
	input *record // of the latest step, held until the step's first effect gives its duration
	step  sim.Key
}

// flow is a sent packet. Its id is 0 if the trace leaves the send out.
type flow struct{ id int }

type sendID struct {
	host   sim.HostID
	serial uint32
}

// record is an element of traceEvents.
type record struct {
	Name     string        `json:"name"`
	Category string        `json:"cat,omitempty"`
	Phase    string        `json:"ph"`
	At       microseconds  `json:"ts"`
	Duration *microseconds `json:"dur,omitempty"`
	Process  int           `json:"pid"`
	Thread   int           `json:"tid"`
	Flow     string        `json:"bind_id,omitempty"`
	FlowOut  bool          `json:"flow_out,omitempty"`
	FlowIn   bool          `json:"flow_in,omitempty"`
	Scope    string        `json:"s,omitempty"`
	Args     any           `json:"args"` // arguments, or a counter's value by its unit
}

type arguments struct {
	Event     string `json:"event,omitempty"` // the line of the text trace
	Text      string `json:"text,omitempty"`  // of a fault or a violation
	Name      string `json:"name,omitempty"`
	SortIndex int    `json:"sort_index,omitempty"`
}

// microseconds is a virtual time, written in the format's unit with all its nanoseconds.
type microseconds time.Duration

func (t microseconds) MarshalJSON() ([]byte, error) {
	return fmt.Appendf(nil, "%d.%03d", t/1000, t%1000), nil
}

// All tracks are threads of one process. Thread 0 is the idle task to Perfetto, and a thread with the process's own number is
// its main thread, so the tracks that are no host's have the numbers from there on, which no host reaches.
const (
	process         = 1 << 24
	violationsTrack = process
	firstFaultTrack = process + 1
)

// The order of the tracks. Host h has the rank faultsRank+h.
const (
	violationsRank = iota + 1
	faultsRank
)

// New returns a writer. hostName gives the name of a host's track.
func New(out io.Writer, hostName func(sim.HostID) string) *Writer {
	return &Writer{out: out, hostName: hostName, hosts: map[sim.HostID]*hostState{}, packets: packetmatch.New[*flow](), written: map[sendID]*flow{}}
}

// Observe follows an event, whether or not it is written.
func (w *Writer) Observe(e *sim.Event) {
	h := w.host(e.Host)
	if e.Kind == sim.OnBoot {
		h.boot = e.Key.At - e.SinceBoot()
	}
	w.current = w.flowOf(e)
	if h.input != nil && e.Effect != nil && e.Key == h.step {
		*h.input.Duration = max(0, microseconds(h.timeOf(e))-h.input.At)
		w.flush(h)
	}
}

// flowOf returns the flow of a send or of its arrival, or nil.
func (w *Writer) flowOf(e *sim.Event) (f *flow) {
	w.packets.Track(e)
	switch {
	case e.Kind == sim.OnSend:
		f = &flow{}
		if w.Origins == nil {
			w.packets.Sent(e, f)
		}
	case e.Kind == sim.OnPacket && w.Origins != nil:
		f = w.written[sendID{e.Key.Src, w.Origins.Take(e)}]
	case e.Kind == sim.OnPacket:
		f, _ = w.packets.Arrived(e)
	}
	return f
}

func (w *Writer) host(id sim.HostID) *hostState {
	if w.hosts[id] == nil {
		w.hosts[id] = &hostState{}
	}
	return w.hosts[id]
}

// timeOf returns the time of an event. An effect happens when its step has used its CPU time.
func (h *hostState) timeOf(e *sim.Event) time.Duration {
	if e.Effect == nil {
		return e.Key.At
	}
	return max(e.Key.At, h.boot+e.SinceBoot())
}

// Write adds the event that was observed last, with its line of the text trace. It leaves faults to WriteFaults.
func (w *Writer) Write(e *sim.Event, line string) {
	isTimer := e.Kind&(sim.OnTimer|sim.OnSetTimer) != 0
	if e.Kind == sim.OnFault || isTimer && !w.Timers {
		return
	}
	h := w.host(e.Host)
	w.flush(h)
	r := &record{Phase: "X", At: max(microseconds(h.timeOf(e)), h.next), Duration: new(microseconds), Thread: int(e.Host), Args: arguments{Event: line}}
	h.next = r.At + 1
	r.Name, r.Category = describe(e, line)
	if !h.named {
		h.named = true
		w.nameTrack(int(e.Host), w.hostName(e.Host), faultsRank+int(e.Host))
	}
	w.addFlow(r, e.Kind)
	if r.Category == inputCategory {
		h.input, h.step = r, e.Key
		return
	}
	w.put(r)
}

func (w *Writer) nameTrack(thread int, name string, rank int) {
	w.put(&record{Name: "thread_name", Phase: "M", Thread: thread, Args: arguments{Name: name}})
	w.put(&record{Name: "thread_sort_index", Phase: "M", Thread: thread, Args: arguments{SortIndex: rank}})
}

// addFlow begins a flow at a send, and ends it at the arrival if the trace has the send.
func (w *Writer) addFlow(r *record, kind sim.Kinds) {
	if kind == sim.OnSend {
		w.flows++
		w.current.id = w.flows
	}
	if from := sim.HostID(r.Thread); kind == sim.OnSend && w.Origins != nil {
		w.written[sendID{from, w.Origins.Sends(from) + 1}] = w.current
	}
	if w.current == nil || w.current.id == 0 {
		return
	}
	r.Flow = fmt.Sprintf("%#x", w.current.id)
	r.FlowOut = kind == sim.OnSend
	r.FlowIn = kind == sim.OnPacket
}

func (w *Writer) flush(h *hostState) {
	if h.input != nil {
		w.put(h.input)
		h.input = nil
	}
}

func (w *Writer) put(r *record) {
	if w.err != nil {
		return
	}
	separator := ",\n"
	if w.records == 0 {
		separator = `{"displayTimeUnit":"ns","traceEvents":[` + "\n"
	}
	w.records++
	r.Process = process
	text, err := json.Marshal(r)
	if err == nil {
		_, err = fmt.Fprintf(w.out, "%s%s", separator, text)
	}
	w.err = err
}

// Err returns the first error in writing.
func (w *Writer) Err() error { return w.err }

// Close completes the JSON. run names the group of all tracks.
func (w *Writer) Close(run string) error {
	for _, id := range slices.Sorted(maps.Keys(w.hosts)) {
		w.flush(w.hosts[id])
	}
	w.put(&record{Name: "process_name", Phase: "M", Thread: process, Args: arguments{Name: run}})
	if w.err == nil {
		_, w.err = io.WriteString(w.out, "\n]}\n")
	}
	return w.err
}
