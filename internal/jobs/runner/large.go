package runner

import (
	"bytes"
	"errors"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// A job has the limits of a device only if it is step.Run.Large. Releases up to v0.7 share the runner and never set that, so they
// are refused what their own runner refused, in the same words.

// Limits of Operands.
const (
	maxOperands     = 64
	maxOperandBytes = 2 * gpu.MaxBuffer
)

// Operands keeps the operands of recent jobs, so that each is validated once and a GPU uploads it once. The zero value is empty.
type Operands struct {
	lock   sync.Mutex
	kept   []keptOperand // least recently used first
	serial uint64
}

type keptOperand struct {
	*device.Operand
	kernel string
	data   []byte
	serial uint64 // stands for it in a jobKey
}

// get returns the operand of a job, or an error if that is invalid. It compares bytes and does not trust the job's hash. That costs
// nothing if they are the same memory.
func (c *Operands) get(job *step.Run) (keptOperand, error) {
	c.lock.Lock()
	defer c.lock.Unlock()
	i := slices.IndexFunc(c.kept, func(o keptOperand) bool { return o.kernel == job.Kernel && bytes.Equal(o.data, job.Operand) })
	if i >= 0 {
		o := c.kept[i]
		c.kept = append(slices.Delete(c.kept, i, i+1), o)
		return o, nil
	}
	operand, err := device.NewOperand(job.Kernel, job.Operand)
	if err != nil {
		return keptOperand{}, err
	}
	c.serial++
	o := keptOperand{operand, job.Kernel, job.Operand, c.serial}
	c.kept = append(c.kept, o)
	for len(c.kept) > maxOperands || c.bytes() > maxOperandBytes {
		c.kept = slices.Delete(c.kept, 0, 1)
	}
	return o, nil
}

func (c *Operands) bytes() (total int) {
	for _, o := range c.kept {
		total += len(o.data)
	}
	return total
}

// doLarge is Do for a Large job.
func (r *Runner) doLarge(job *step.Run) (out []byte, work uint64, exact bool, err error) {
	k, in, operand, err := r.parseLarge(job)
	if err != nil {
		r.count(func(s *Stats) { s.Asked++; s.Refused++ })
		return nil, 0, true, err
	}
	key := keyOf(job)
	key.operand = operand.serial
	res := r.entry(key)
	rounds := k.Floats && r.device.Info().IsInexact(k.Name)
	isRounded := rounds && describe(k).Tolerance > 0 // no public task is large
	res.once.Do(func() { res.out, res.err = r.compute(k, job.Input, operand.Operand, rounds && !isRounded) })
	if _, isInvalid := errors.AsType[*gpu.InputError](res.err); isInvalid {
		r.count(func(s *Stats) { s.Refused++ })
		return nil, 0, true, res.err
	}
	return res.out, in.Work, !isRounded, res.err
}

// parseLarge validates a Large job. The operand is zero if it has none.
func (r *Runner) parseLarge(job *step.Run) (k gpu.Kernel, in gpu.Input, operand keptOperand, err error) {
	k, in, err = gpu.ParseLargeTask(job.Kernel, job.Input, job.Operand)
	if err == nil && len(job.Operand) > 0 {
		operand, err = r.Operands.get(job)
	}
	return k, in, operand, err
}

// doOn runs a job, with an operand unless that is nil.
func doOn(d device.Device, kernel string, input []byte, operand *device.Operand) ([]byte, error) {
	if operand == nil {
		return d.Do(kernel, input)
	}
	return device.DoWith(d, input, operand)
}
