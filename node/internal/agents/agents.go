package agents

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/compute"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Host is what the package needs from the node.
type Host interface {
	module.Host
	Now() time.Duration
	Compute() *compute.Compute
	Tasks() *tasks.Tasks
	Agents() *Agents
	// Serve handles a request as if a client had made it.
	Serve(*step.Request)
	// NamedAgent returns the hash of an agent that the release knows by name.
	NamedAgent(name string) (hash [32]byte, known bool)
	// IsModel reports whether a job is an inference.
	IsModel(name string) bool
	// ScopeOf returns the scope of an element that a private operation created, if the user can read it, or else zero.
	ScopeOf(*journal.Log, op.Element) op.Scope
}

// maxRuns limits a node's concurrent runs.
const maxRuns = limits.AgentRuns

// Agents holds a node's runs.
type Agents struct {
	host    Host // nil before the first run
	entropy uint64
	runs    []*run
	started uint64
}

// Boot prepares the ids of runs, which must differ from those of earlier boots.
func (a *Agents) Boot(entropy [32]byte) {
	sum := sha256.Sum256(append(entropy[:], "agents"...))
	*a = Agents{entropy: binary.BigEndian.Uint64(sum[:])}
}

// nextID returns the id of a new run, in the form that step.AgentStarted describes.
func (a *Agents) nextID() uint64 {
	a.started++
	return 'A'<<56 | (a.entropy<<20+a.started)<<16>>8
}

// run is one run of an agent. At any time it waits for one thing.
type run struct {
	*Agents
	options
	id       uint64
	request  uint64 // the client's
	log      *journal.Log
	user     op.Key
	deadline time.Duration

	step             agent.Step
	outcome          agent.Outcome // the latest
	calls, proposals int
	answered         int        // bytes
	signed           [][]byte   // the ids of its operations
	scopesRead       []op.Scope // of the private elements that its queries named or showed
	read             reading

	onJob   func(*step.JobDone)
	onReply func(*step.Reply)
	resume  func() // what it waited for has happened
}

// current returns the id of the run's job or request.
func (r *run) current() uint64 { return r.id + uint64(r.calls) }

// Makes reports whether a request is that of a run, and not of a client.
func (a *Agents) Makes(request uint64) bool { return a.find(request) != nil }

func (a *Agents) find(id uint64) *run {
	if i := slices.IndexFunc(a.runs, func(r *run) bool { return r.current() == id }); i >= 0 {
		return a.runs[i]
	}
	return nil
}

// JobDone takes the result of a job, if it is a run's.
func (a *Agents) JobDone(in *step.JobDone) {
	if r := a.find(in.ID); r != nil && r.onJob != nil {
		next, done := r.onJob, *in
		r.onJob, r.resume = nil, func() { next(&done) }
	}
}

// Flush advances the runs at the end of a step, and reports whether any did. Modules reply by appending to the step's
// effects, so that is where the replies to agents' requests are found.
func (a *Agents) Flush(out *step.Effects) (advanced bool) {
	for seen := 0; len(a.runs) > 0; advanced = true {
		for ; seen < len(out.List); seen++ {
			if reply, ok := out.List[seen].(*step.Reply); ok {
				a.replied(*reply)
			}
		}
		i := slices.IndexFunc(a.runs, func(r *run) bool { return r.resume != nil })
		if i < 0 {
			break
		}
		r := a.runs[i]
		next := r.resume
		r.resume = nil
		next()
	}
	return advanced
}

func (a *Agents) replied(reply step.Reply) {
	if r := a.find(reply.Request); r != nil && r.onReply != nil {
		next := r.onReply
		r.onReply, r.resume = nil, func() { next(&reply) }
	}
}

func (r *run) note(text string, n uint64, data []byte) *step.Note {
	note := r.host.Effects().Note(step.NoteAgent)
	note.Text, note.N, note.Data = text, int64(n), data
	return note
}
