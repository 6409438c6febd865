package scenarios

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner"
	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// useRunner gives the hosts' jobs to r, and the checkers their reference outputs. The run ends early once r lacks a model,
// or a compute kernel of the extensions shows a fault.
func (b *builder) useRunner(r *runner.Runner) *references {
	r.Infer = b.infer
	r.Manifests = namedManifests(&b.scenario)
	b.config.Devices = b.devices(r)
	b.truth.JobTime = func(h sim.HostID, kernel string, work uint64) time.Duration {
		return b.config.Devices[b.config.Seats[h-1].Device].JobTime(kernel, work)
	}
	b.truth.IsJobTimeMeasured = b.isMeasured
	stop := b.config.Stop
	b.config.Stop = func() string {
		if r.Err() != nil {
			return "a model is missing"
		}
		if r.Kernels.Err() != nil {
			return "a compute kernel is faulty"
		}
		return stop()
	}
	refs := &references{runner: r, stored: map[referenceKey]sim.JobResult{}, used: map[referenceKey]sim.JobResult{}}
	for _, j := range b.config.Jobs {
		if j.Device == referenceDevice {
			refs.stored[referenceKey{j.Kernel, j.Input}] = j
		}
	}
	b.truth.Reference = refs.output
	return refs
}

// infer runs a text job. The simulator does not poll Settings.Stop meanwhile, so infer does, to end a download.
func (b *builder) infer(job string, input []byte) ([]byte, error) {
	ctx, cancel := context.WithCancelCause(context.Background())
	var poller sync.WaitGroup
	defer poller.Wait()
	defer cancel(nil)
	poller.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(100 * time.Millisecond):
				if err := checkStop(&b.settings); err != nil {
					cancel(err)
				}
			}
		}
	})
	say := b.settings.Downloading
	observer := modelstore.Observer{Notice: say, Transfer: b.settings.Transfer}
	if say != nil {
		observer.Downloading = func(m modelstore.Model, f modelstore.File) {
			say(fmt.Sprintf("downloading %s of %s (%s)", f.Path, m.Name, results.Bytes(uint64(f.Size))))
		}
	}
	return models.Do(ctx, models.Options{Observer: observer, Embedding: namedEmbedding(&b.scenario)}, job, input)
}

// referenceDevice marks the jobs of a plan file that the checkers asked for. No device profile has this name.
const referenceDevice = "reference"

// references gives the checkers the right output of a job. That of a pretrained model is recorded with the plan, like the
// hosts' results, so that a replay reaches the same verdicts without the model. The hosts' results would not suffice: a
// Byzantine worker may answer a job that no host has run.
type references struct {
	runner *runner.Runner
	stored map[referenceKey]sim.JobResult // from the plan

	lock sync.Mutex // a hung checker may outlive the run
	used map[referenceKey]sim.JobResult
}

type referenceKey struct {
	kernel string
	input  [16]byte // the start of its SHA-256
}

func (r *references) output(kernel string, input []byte) ([]byte, error) {
	if k, ok := r.runner.Kernels.Find(kernel); ok {
		out, _, err := k.Reference(input)
		return out, err
	}
	if kernel == agent.StepJob { // the sandbox is the definition of a step
		out, _, err := r.runner.Hosting.Step(input)
		return out, err
	}
	if !slices.Contains(gpu.ModelJobs(), kernel) {
		return nil, errors.New("there is no such kernel")
	}
	manifest := r.runner.Manifest(kernel)
	sum := sha256.Sum256(slices.Concat(input, manifest))
	key := referenceKey{kernel, [16]byte(sum[:])}
	j, ok := r.stored[key]
	if !ok {
		out, work, _, err := r.runner.Do(&step.Run{Kernel: kernel, Input: input, Model: manifest})
		if err != nil {
			return nil, err
		}
		j = sim.JobResult{Device: referenceDevice, Kernel: kernel, Input: key.input, Out: out, Work: work}
	}
	r.lock.Lock()
	defer r.lock.Unlock()
	r.used[key] = j
	return j.Out, nil
}

// recorded returns the reference outputs to store with the plan.
func (r *references) recorded() []sim.JobResult {
	r.lock.Lock()
	defer r.lock.Unlock()
	return slices.SortedFunc(maps.Values(r.used), func(a, b sim.JobResult) int {
		return cmp.Or(cmp.Compare(a.Kernel, b.Kernel), bytes.Compare(a.Input[:], b.Input[:]))
	})
}
