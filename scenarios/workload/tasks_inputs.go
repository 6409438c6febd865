package workload

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// inputGenerator returns a valid input of a job, of about the given size. It may use no randomness but r.
type inputGenerator func(r *rand.Rand, size int) []byte

// inputGenerators lists, by name, the generators of the jobs that are not in gpu.All.
func inputGenerators() map[string]inputGenerator {
	all := map[string]inputGenerator{
		graphQuery: randomQueryInput, graphIndex: randomIndexInput, graphView: randomViewInput,
		gpu.TextEmbed: randomEmbedInput, gpu.TextGenerate: randomGenerateInput,
		gpu.TextEmbedMultilingual: randomEmbedInput, gpu.TextInstruct: randomGenerateInput,
	}
	for _, name := range Analyses() {
		all[name] = analysisGenerator(name)
	}
	return all
}

// IsOtherJob reports whether Tasks.Kernels takes a name for a job or an analysis that is no compute kernel.
func IsOtherJob(name string) bool { return inputGenerators()[name] != nil }

// taskSource generates the tasks of one requester. A task depends only on the seed and on its time, so a plan holds no
// inputs, and shrinking can remove a task without changing the others.
type taskSource struct {
	seed       uint64
	size       int
	shape      string // if it is not empty, it replaces size
	operands   operandSource
	names      []string
	generators []inputGenerator // parallel to names
}

func newTaskSource(kernels *gpu.Set, seed uint64, names []string, size int, shape string, operands operandSource) (_ taskSource, err error) {
	s := taskSource{seed: seed, size: size, shape: shape, operands: operands, names: names}
	if len(names) == 0 {
		return s, fmt.Errorf("kernels: name at least one")
	}
	table := inputGenerators()
	for _, name := range names {
		generate := table[name]
		if shape != "" {
			if generate, err = shapedGenerator(name, shape, operands.count > 0); err != nil {
				return s, err
			}
		}
		if generate == nil {
			k, ok := kernels.Find(name)
			if !ok {
				return s, fmt.Errorf("kernels: there is no compute kernel %q", name)
			}
			generate = k.Random
		}
		s.generators = append(s.generators, generate)
	}
	return s, nil
}

// taskAt returns the job of the task that is scheduled at a time, and a random stream for the task's other choices.
func (s *taskSource) taskAt(at time.Duration) (name string, input []byte, r *rand.Rand) {
	r = sim.Seed(s.seed).Stream(at.String())
	i := r.IntN(len(s.names))
	return s.names[i], s.generators[i](r, s.size), r
}

func (s *taskSource) args() []sim.Arg {
	list := argList{
		{Name: "seed", Value: strconv.FormatUint(s.seed, 16)},
		{Name: "kernels", Value: strings.Join(s.names, " ")},
		{Name: "size", Value: strconv.Itoa(s.size)},
	}
	list.addWords("shape", s.shape)
	s.operands.addTo(&list)
	return list
}

func parseTaskSource(a args) (taskSource, error) {
	seed, err := strconv.ParseUint(a.text("seed"), 16, 64)
	if err != nil {
		return taskSource{}, fmt.Errorf("seed: %q is not 64 bits in hexadecimal", a.text("seed"))
	}
	size, err := a.number("size")
	if err == nil {
		err = checkRange("size", size, maxInputSize)
	}
	if err != nil {
		return taskSource{}, err
	}
	operands, err := parseOperandSource(a)
	if err != nil {
		return taskSource{}, err
	}
	return newTaskSource(a.kernels, seed, strings.Fields(a.text("kernels")), size, a.text("shape"), operands)
}

// kernels returns the names of the workload's jobs.
func (t *Tasks) kernels() []string {
	if len(t.Kernels) > 0 {
		return t.Kernels
	}
	if slices.Contains(t.Verify, freivalds) {
		return []string{gpu.MatMulInt8}
	}
	if t.Shape != "" {
		return []string{gpu.MatMul}
	}
	var names []string
	for _, k := range gpu.All() {
		if t.Steps < 2 || iterable(k.Name) {
			names = append(names, k.Name)
		}
	}
	return names
}

// iterable reports whether a job's output is a valid input.
func iterable(name string) bool {
	return name == gpu.PageRankStep
}
