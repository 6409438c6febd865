package view

import (
	"errors"
	"runtime/debug"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Viewer holds a finished run for inspection. Its methods are safe for concurrent use.
type Viewer struct {
	index          *index
	stage          *scenarios.Stage
	newProcess     func(sim.HostID) func(life uint32) sim.Process
	builds         [][]string // of each host, by boot
	digests        []sim.HostDigest
	hostByIdentity map[[32]byte]int // host by its user's identity
	end            time.Duration
	run            runResponse
	explanations   *explanations // nil if there is no failure to explain

	mu      sync.Mutex // guards the fields below
	replays replayCache
	ops     *op.Store // decodes operations for display
}

// ErrInterrupted is returned by Open if the settings' Stop ended the run.
var ErrInterrupted = errors.New("interrupted: the run did not finish")

// Open executes a run with the given function and indexes it. The name identifies the run in replay commands.
func Open(name string, run func(scenarios.Settings) (*scenarios.Outcome, error), set scenarios.Settings) (*Viewer, error) {
	x, err := newIndex()
	if err != nil {
		return nil, err
	}
	ready, stop, stopped := set.Ready, set.Stop, false
	set.Observe, set.Tape, set.Links = x, x, x.links
	set.Ready = func(nodes int) {
		x.begin(nodes)
		if ready != nil {
			ready(nodes)
		}
	}
	set.Stop = func() string {
		if err := x.tape.err; err != nil {
			return err.Error()
		}
		if stop == nil {
			return ""
		}
		why := stop()
		stopped = stopped || why != ""
		return why
	}
	v, err := open(name, run, set, x)
	if err == nil && stopped {
		err = ErrInterrupted
	}
	if err != nil {
		x.close()
		return nil, err
	}
	return v, nil
}

func open(name string, run func(scenarios.Settings) (*scenarios.Outcome, error), set scenarios.Settings, x *index) (*Viewer, error) {
	o, err := run(set)
	if err != nil {
		return nil, err
	}
	defer debug.FreeOSMemory() // the world may have been large, and is no longer needed
	if err := x.finish(); err != nil {
		return nil, err
	}
	plan, err := o.PlanFile()
	if err != nil {
		return nil, err
	}
	v := newViewer(x, o.Result.Hosts, o.Result.End)
	if v.stage, err = plan.Stage(); err != nil {
		return nil, err
	}
	if explain.HasFailure(&o.Record) {
		v.explanations = newExplanations(plan, set)
	}
	v.newProcess = v.stage.New
	v.replays.onePerHost = v.stage.External
	for i := range v.stage.Hosts {
		v.hostByIdentity[v.stage.Hosts[i].Identity] = i + 1
		v.builds = append(v.builds, o.Builds(sim.HostID(i+1)))
	}
	return v, v.describe(name, &o.Record, plan)
}

func newViewer(x *index, digests []sim.HostDigest, end time.Duration) *Viewer {
	x.end = end
	return &Viewer{index: x, digests: digests, end: end, ops: op.NewStore(64 << 20), hostByIdentity: map[[32]byte]int{}}
}

// Close ends the reruns for an explanation, and releases the file of recorded inputs.
func (v *Viewer) Close() {
	if v.explanations != nil {
		v.explanations.close()
	}
	v.index.close()
}

// Inputs returns how many inputs hosts handled in the run, and Tape the size of their recording in bytes.
func (v *Viewer) Inputs() uint64 { return v.index.tape.inputs }
func (v *Viewer) Tape() int64    { return v.index.tape.size }

// replay returns a host right after its n-th input.
func (v *Viewer) replay(h sim.HostID, n uint32) (*hostReplay, error) {
	return v.replays.get(v.index, h, n, v.newProcess(h))
}
