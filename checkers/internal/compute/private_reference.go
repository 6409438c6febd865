package compute

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"math"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// errNoReference says that the checker cannot compute a job, as opposed to the job having no output.
var errNoReference = errors.New("no reference")

// kernelInfo describes a job. One that the ground truth does not list is compared exactly.
func (v *privateTasks) kernelInfo(name string) step.KernelInfo {
	if info, ok := v.History.Truth.Kernels[name]; ok {
		return info
	}
	return step.KernelInfo{Kind: step.KindKernel, Compare: step.CompareExact}
}

// expected returns the right output of a job. It must be called after the final snapshot, which graph jobs need.
func (v *privateTasks) expected(s *model.Space, job jobID) reference {
	r, done := v.outputs[job]
	if done {
		return r
	}
	state, known := v.inputs[job.input]
	switch {
	case !known:
	case job.isLarge:
		r.out, r.err = v.largeReference(job)
	case model.IsGraphKind(v.kernelInfo(job.name).Kind):
		r.out, known = v.graphReference(s, job.name, state)
	default:
		r.out = state
		for i := 0; i < job.steps && r.err == nil; i++ {
			r.out, r.err = v.referenceStep(job.name, r.out)
		}
	}
	if !known {
		r.err = errNoReference
	}
	v.outputs[job] = r
	return r
}

func (v *privateTasks) referenceStep(name string, input []byte) ([]byte, error) {
	if v.History.Truth.Reference != nil {
		return v.History.Truth.Reference(name, input)
	}
	k, found := gpu.Find(name)
	if !found {
		return nil, errNoReference
	}
	out, _, err := k.Reference(input)
	return out, err
}

// comparator decides whether two outputs are equivalent.
type comparator struct {
	name      string
	tolerance float64
}

// comparator returns how a task compares outputs.
func (t *task) comparator() comparator {
	if t.spec == nil {
		return comparator{t.info.Compare, t.info.Tolerance}
	}
	name, tolerance := t.spec.Comparator(t.info)
	return comparator{name, tolerance}
}

// doubled allows for two differences in a row: a result may be at the edge of the tolerance from an honest output, which
// may itself be at that edge from the reference.
func (c comparator) doubled() comparator { return comparator{c.name, 2 * c.tolerance} }

func (c comparator) same(a, b []byte) bool {
	switch {
	case bytes.Equal(a, b):
		return true
	case len(a) != len(b):
		return false
	case c.name == step.CompareTolerance && len(a)%4 == 0:
		for i := 0; i < len(a); i += 4 {
			if !c.near(a[i:], b[i:]) {
				return false
			}
		}
		return true
	case c.name == step.CompareTopK && len(a)%8 == 0:
		return c.ranksWithin(a, b) && c.ranksWithin(b, a)
	}
	return false
}

// near compares the numbers at the start of a and b. NaN is near only to the same bits.
func (c comparator) near(a, b []byte) bool {
	return bytes.Equal(a[:4], b[:4]) || math.Abs(f32(a)-f32(b)) <= c.tolerance
}

func f32(b []byte) float64 { return float64(math.Float32frombits(binary.LittleEndian.Uint32(b))) }

// ranksWithin reports whether each entry of list a has about the score of its rank in b, and is in b with about that score
// or ties with b's last place.
func (c comparator) ranksWithin(a, b []byte) bool {
	scores, last := map[uint32][]byte{}, b[len(b)-4:]
	for i := 0; i < len(b); i += 8 {
		scores[binary.LittleEndian.Uint32(b[i:])] = b[i+4:]
	}
	for i := 0; i < len(a); i += 8 {
		score, listed := scores[binary.LittleEndian.Uint32(a[i:])]
		if !listed {
			score = last
		}
		if !c.near(a[i+4:], score) || !c.near(a[i+4:], b[i+4:]) {
			return false
		}
	}
	return len(scores) == len(b)/8
}

// differs reports whether a result certainly differs from an output. An output that travelled in chunks is known only
// by its size and its hash, which decides only under the exact comparator.
func (c comparator) differs(r *result, output []byte) bool {
	if r.hasData {
		return !c.same(r.data, output)
	}
	hash := sha256.Sum256(output)
	return r.Size != uint64(len(output)) || c.name == step.CompareExact && !bytes.Equal(hash[:], r.Output)
}
