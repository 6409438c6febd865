package graphtask

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/internal/tasks"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Names of the jobs.
const (
	Query = "graph.query"
	Index = "graph.index"
	View  = "graph.view"
)

// Limits of a job.
const (
	maxHeads  = 4096
	maxOps    = 1 << 17 // in the causal past of a version
	maxArgs   = 1 << 10 // bytes of a query, of a view's arguments, or of a name
	maxOutput = tasks.MaxBytes
	maxWork   = 1 << 22 // elements, relations, values and words examined by a query or for an index
)

// Virtual CPU costs, estimated with BenchmarkReplay and BenchmarkJobs.
const (
	costReplay   = 2 * time.Microsecond // admitting one verified operation again, with its rights and rules
	costMutation = time.Microsecond     // applying one of its mutations
	costWork     = 250 * time.Nanosecond
	costViewKB   = 30 * time.Microsecond // of a rendered view
)

// Config is what a Worker needs from its node.
type Config struct {
	Store  *op.Store
	Router *module.Router // for the applications' domain rules and views
	Schema uint64         // of the node's release
	Salt   [32]byte       // secret; it keys hash tables and does not affect outputs

	Current func(*journal.Log) *graph.Graph // the state of all operations of a log
	Charge  func(time.Duration)             // adds to the virtual CPU time of the current step

	Erasures func(*journal.Log) *rights.Erasures // called from op.CharterV3 on

	// For sealed spaces.
	Held func(*journal.Log) tasks.Epochs                  // the key epochs of the signed-in user
	Read func(*journal.Log, *journal.Entry) *op.Operation // decrypts an operation for that user, or returns nil
}

// Worker implements tasks.Local for one node. It keeps the last past version that it built.
type Worker struct {
	cfg     Config
	limits  limits
	kernels map[string]step.KernelInfo // nil until used: most nodes never take part in a task
	last    *pastState
}

// limits holds the limits that tests lower.
type limits struct {
	heads, ops, output int
	work               int64
}

// New returns a worker.
func New(cfg Config) *Worker {
	return &Worker{cfg: cfg, limits: limits{maxHeads, maxOps, maxOutput, maxWork}}
}

// Kernels describes the jobs.
func (w *Worker) Kernels() map[string]step.KernelInfo {
	if w.kernels == nil {
		w.kernels = map[string]step.KernelInfo{
			Query: {Kind: step.KindQuery, Compare: step.CompareExact},
			Index: {Kind: step.KindIndex, Compare: step.CompareExact},
			View:  {Kind: step.KindView, Compare: step.CompareExact},
		}
	}
	return w.kernels
}

// Prepare validates a client's input on the requester, and returns the input for workers. Unless the client named a
// version, it pins the log's current heads.
func (w *Worker) Prepare(log *journal.Log, name string, input []byte) ([]byte, error) {
	j, err := w.decodeJob(log, name, input)
	if err != nil {
		return nil, err
	}
	version := slices.Clone(log.Heads())
	switch {
	case j.Schema != 0:
		return nil, fmt.Errorf("%s: leave out schema, which the node sets", name)
	case j.Epochs != nil:
		return nil, fmt.Errorf("%s: leave out epochs, which the node sets", name)
	case j.Version != nil:
		version = j.heads
	}
	if err := w.checkVersion(log, name, version); errors.Is(err, tasks.ErrNotYet) {
		return nil, step.DenyNotFound.Errorf("%s: this node does not have all operations of the version", name)
	} else if err != nil {
		return nil, err
	}
	j.Schema, j.Version = w.cfg.Schema, make([][]byte, len(version))
	for i := range version {
		j.Version[i] = version[i][:]
	}
	if module.Sealed(log) {
		j.Epochs = w.cfg.Held(log)
	}
	return codec.Encode(&j.input), nil
}

// NamesVersion reports whether a client's input has a version.
func (w *Worker) NamesVersion(body []byte) bool {
	var in input
	return codec.Strict.Decode(body, &in) == nil && in.Version != nil
}

// Repin prepares the result of Prepare again, at the log's current heads.
func (w *Worker) Repin(log *journal.Log, name string, pinned []byte) ([]byte, error) {
	var in input
	if err := codec.Strict.Decode(pinned, &in); err != nil {
		return nil, err
	}
	in.Version, in.Schema, in.Epochs = nil, 0, nil
	return w.Prepare(log, name, codec.Encode(&in))
}

// Do computes a job from the result of Prepare, or from whatever a Byzantine requester sends instead. The output is a
// CBOR map: the version, and the result under "elements" or "total" for a query, "index" or "view". If that would exceed
// the size limit, the map has "too_large" instead, with the size in bytes, so that the requester can verify this too.
func (w *Worker) Do(log *journal.Log, name string, input []byte) ([]byte, error) {
	j, err := w.decodeJob(log, name, input)
	switch {
	case err != nil:
		return nil, err
	case j.Version == nil || j.Schema == 0:
		return nil, fmt.Errorf("%s: the input lacks its version or schema", name)
	case j.Schema > w.cfg.Schema:
		return nil, step.DenyUnsupported.Errorf("%s: this release does not know schema %d", name, j.Schema)
	}
	if err := w.checkVersion(log, name, j.heads); err != nil {
		return nil, err
	}
	epochs, wellFormed := j.Epochs.Split()
	if !wellFormed || len(epochs) > 0 && !module.Sealed(log) {
		return nil, fmt.Errorf("%s: epochs must list at most %d key epochs of a sealed space", name, tasks.MaxEpochs)
	}
	state, err := w.completeStateAt(log, j.heads, j.Schema, epochs)
	if err != nil {
		return nil, err
	}
	result, err := j.compute(state)
	if err != nil {
		return nil, err
	}
	result["version"] = j.Version
	output := codec.Encode(result)
	if w.cfg.Charge(op.HashCost(len(output))); len(output) > w.limits.output {
		return codec.Encode(map[string]any{"version": j.Version, "too_large": len(output)}), nil
	}
	return output, nil
}

// checkVersion returns an error unless a version is within the limits and the log has all of it.
func (w *Worker) checkVersion(log *journal.Log, name string, version []op.ID) error {
	if len(version) > w.limits.heads {
		return step.DenyLimit.Errorf("%s: the version has %d heads; the limit is %d", name, len(version), w.limits.heads)
	}
	if w.cfg.Charge(op.CostLookup * time.Duration(len(version))); !log.Holds(version) {
		return tasks.ErrNotYet
	}
	if log.Count() <= w.limits.ops {
		return nil
	}
	ops := 0
	for range log.Past(version) {
		ops++
	}
	if w.cfg.Charge(op.CostLookup * time.Duration(log.Count())); ops > w.limits.ops {
		return step.DenyLimit.Errorf("%s: the version has %d operations; the limit is %d", name, ops, w.limits.ops)
	}
	return nil
}
