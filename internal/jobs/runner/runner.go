// Package runner executes a simulation's compute jobs on one device. Identical jobs are computed once per run. Work is
// derived from the input, never measured. A result is either independent of the device or marked as inexact.
package runner

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"hash/maphash"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/node/agent"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// MaxRemembered is the size limit of a runner's result cache, in estimated bytes. Beyond it the oldest
// results are evicted, and recomputed if requested again.
const MaxRemembered = 256 << 20

// Runner is a sim.Runner for the kernels of package gpu. It is safe for concurrent use by the workers of one
// simulation.
type Runner struct {
	// Infer runs the jobs of pretrained models, whatever the device. It may be replaced before the first job.
	Infer func(job string, input []byte) ([]byte, error)
	// Manifests replaces the manifests of pretrained models, by job, for an Infer that runs other models.
	Manifests map[string][]byte
	// Hosting has the modules of agents, and computes their steps whatever the device.
	Hosting AgentHosting
	// Kernels has the Custom kernels, which the device must know too. It may be set before the first job.
	Kernels *gpu.Set
	// Operands keeps the operands of jobs. Runners that follow each other may share it.
	Operands *Operands

	device   device.Device
	fallback device.Device // runs the jobs on which device fails
	limit    int

	lock        sync.Mutex
	cache       map[jobKey]*result
	order       []jobKey // keys of cache, oldest first
	cachedBytes int      // estimated size of cache
	stats       Stats
	setupErr    error // see Err
}

// jobKey stands for a job without a copy of its input, which would take longer than a GPU needs for most jobs. The seeds of
// the two hashes are secret, so no input can be made to collide, and two collide by chance at odds of about 2^-128.
type jobKey struct {
	kernel  string
	length  int
	hashes  [2]uint64
	operand uint64 // see keptOperand; 0 if it has none
}

var keySeeds = [2]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}

func keyOf(job *step.Run) jobKey {
	return jobKey{job.Kernel, len(job.Input), [2]uint64{maphash.Bytes(keySeeds[0], job.Input), maphash.Bytes(keySeeds[1], job.Input)}, 0}
}

// result is a cache entry. The first caller of once computes it.
type result struct {
	once sync.Once
	out  []byte
	err  error
}

// Stats counts what a runner did. It goes into the run record, but not into the digest.
type Stats struct {
	Asked     uint64 // jobs requested, including invalid ones
	Computed  uint64 // jobs sent to a device
	Refused   uint64 // jobs with invalid input
	FellBack  uint64 // jobs that failed on the device and ran on the CPU
	Forgotten uint64 // results evicted from the cache
	Failure   string // the device's first failure
}

// New returns a runner that uses d. The caller remains responsible for closing d.
func New(d device.Device) *Runner {
	return &Runner{Infer: infer, Operands: new(Operands), device: d, fallback: device.NewCPU(), limit: MaxRemembered, cache: map[jobKey]*result{}}
}

// Do computes a job. An error means invalid input, is the same on every device, and comes with zero work, unless Err
// reports it too. The output is shared and must not be modified.
func (r *Runner) Do(job *step.Run) (out []byte, work uint64, exact bool, err error) {
	if job.Large {
		return r.doLarge(job)
	}
	if job.Kernel == step.Fetch {
		out, work, err = r.fetch(job.Input)
		return out, work, true, err
	}
	if slices.Contains(gpu.ModelJobs(), job.Kernel) {
		return r.doText(job)
	}
	if job.Kernel == agent.StepJob {
		out, work, err = r.Hosting.Step(job.Input)
		return out, work, true, err
	}
	if job.Kernel == ingest.Job {
		result := sandboxResults.get(ingest.Job, job.Input, func() sandboxResult {
			parsed := Ingest(job.Input)
			return sandboxResult{parsed.Encode(), parsed.Fuel}
		})
		return result.out, result.fuel, true, nil
	}
	if k, ok := r.Kernels.FindCustom(job.Kernel); ok {
		return r.doCustom(k, job)
	}
	k, ok := gpu.Find(job.Kernel)
	if !ok {
		r.count(func(s *Stats) { s.Asked++; s.Refused++ })
		return nil, 0, true, &gpu.InputError{Kernel: job.Kernel, What: "there is no such kernel"}
	}
	in, err := k.Parse(job.Input) // the device checks the elements
	// The job's copy of the model is only checked: the device loaded the model once for all hosts.
	if err == nil && !bytes.Equal(job.Model, k.Model) {
		_, invalid := k.Work(job.Input)
		err = cmp.Or[error](invalid, &gpu.InputError{Kernel: job.Kernel, What: "the job does not bring its model"})
	}
	if err != nil {
		r.count(func(s *Stats) { s.Asked++; s.Refused++ })
		return nil, 0, true, err
	}
	res := r.entry(keyOf(job))
	rounds := k.Floats && r.device.Info().IsInexact(k.Name)
	isRounded := rounds && MayRound(k, job.Input)
	res.once.Do(func() { res.out, res.err = r.compute(k, job.Input, nil, rounds && !isRounded) })
	if _, isInvalid := errors.AsType[*gpu.InputError](res.err); isInvalid {
		r.count(func(s *Stats) { s.Refused++ })
		return nil, 0, true, res.err
	}
	return res.out, in.Work, !isRounded, res.err
}

// entry returns a job's cache entry, creating it if necessary.
func (r *Runner) entry(key jobKey) *result {
	r.lock.Lock()
	defer r.lock.Unlock()
	r.stats.Asked++
	if res := r.cache[key]; res != nil {
		return res
	}
	res := &result{}
	r.stats.Computed++
	r.cache[key] = res
	r.order = append(r.order, key)
	r.cachedBytes += entrySize(key)
	for r.cachedBytes > r.limit && len(r.order) > 1 {
		r.cachedBytes -= entrySize(r.order[0])
		delete(r.cache, r.order[0])
		r.order = r.order[1:]
		r.stats.Forgotten++
	}
	return res
}

// entrySize estimates the memory of a cache entry, generously: an output is seldom much longer than its input.
func entrySize(key jobKey) int { return 2*key.length + 200 }

// compute runs a job on the device and falls back to the CPU, so that a GPU failure cannot change the simulation. It also
// falls back if the device's rounding is unfit for the job. The operand may be nil; a job with one must be valid.
func (r *Runner) compute(k gpu.Kernel, input []byte, operand *device.Operand, unfit bool) ([]byte, error) {
	kernel := k.Name
	var deviceErr error
	switch {
	case !r.device.Has(kernel):
		deviceErr = fmt.Errorf("%s does not run %s", r.device.Info(), kernel)
	case unfit:
		deviceErr = fmt.Errorf("%s rounds differently, and this job of %s must be exact", r.device.Info(), kernel)
	default:
		out, err := doOn(r.device, kernel, input, operand)
		if err == nil {
			return out, nil
		}
		deviceErr = err
	}
	if _, invalid := k.Work(input); invalid != nil && operand == nil { // its text enters the digest, so no device has a say in it
		return nil, invalid
	}
	r.countFallback(deviceErr)
	return doOn(r.fallback, kernel, input, operand)
}

func (r *Runner) countFallback(deviceErr error) {
	r.count(func(s *Stats) {
		s.FellBack++
		s.Failure = cmp.Or(s.Failure, deviceErr.Error())
	})
}

func (r *Runner) count(f func(*Stats)) {
	r.lock.Lock()
	defer r.lock.Unlock()
	f(&r.stats)
}

// Stats returns the counts so far.
func (r *Runner) Stats() Stats {
	r.lock.Lock()
	defer r.lock.Unlock()
	return r.stats
}

// Device describes the device, for the run record.
func (r *Runner) Device() device.Info { return r.device.Info() }
