package byzantine

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const wrongOutput = "wrong output of a private task"

// Cheater signs a wrong output, by default well-formed and beyond any tolerance, for some of the private tasks that it runs. In a job
// of many steps it falsifies one step at random, and defends the outcome truthfully in a bisection (SEC-3, TASK-3).
type Cheater struct {
	Rate   float64 `yaml:"rate,omitempty"`   // fraction of jobs on which it cheats; 0 means all
	Clique bool    `yaml:"clique,omitempty"` // all hosts of the group cheat on the same jobs, with the same output
	After  int     `yaml:"after,omitempty"`  // jobs that it first does honestly in each boot, to earn trust
	Error  float64 `yaml:"error,omitempty"`  // size of its error in an output compared with a tolerance, as a multiple of that tolerance, above 1; 0 means a gross error

	Numbers   string  `yaml:"numbers,omitempty"`   // what it puts into numeric outputs instead: nan, infinity, negative-zero, denormal, shape (wrong length or order), inside or outside (the tolerance, barely), or all of these at random; index (another one for the last place of a top-k, with the right score); element (one flipped bit); or operand (the product with another right factor)
	Tolerance float64 `yaml:"tolerance,omitempty"` // the tolerance that numbers aims at; 0 means the compute kernel's own

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

func (*Cheater) Kind() string { return "cheater" }

func (*Cheater) Lies() []string { return []string{wrongOutput} }

// Check returns an error if a field is out of range.
func (s *Cheater) Check() error {
	if !(s.Rate >= 0 && s.Rate <= 1) {
		return fmt.Errorf("rate: %v is not a fraction in 0..1", s.Rate)
	}
	if s.Error != 0 && !(s.Error > 1 && s.Error <= 1e9) {
		return fmt.Errorf("error: %v is not above 1 and at most 1e9", s.Error)
	}
	if !slices.Contains(append(hostileNumbers(), "", allNumbers, wrongIndex, wrongElement, wrongOperand), s.Numbers) {
		return fmt.Errorf("numbers: %q is not %s, index, element, operand or all", s.Numbers, strings.Join(hostileNumbers(), ", "))
	}
	if s.Numbers != "" && s.Error != 0 {
		return errors.New("error: leave out either it or numbers")
	}
	if !(s.Tolerance >= 0 && s.Tolerance <= 1e9) {
		return fmt.Errorf("tolerance: %v is not in 0..1e9", s.Tolerance)
	}
	if s.Tolerance != 0 && s.Numbers == "" {
		return errors.New("tolerance: it needs numbers, as in numbers: outside")
	}
	if s.After < 0 {
		return fmt.Errorf("after: %d is negative", s.After)
	}
	return nil
}

func (s *Cheater) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return newCheater(*s, env) })
}

// cheater alters what the compute device returns, so that the node itself signs and serves the wrong output. Jobs that the
// node computes from its replica never reach the device; their results are altered and signed again as they are sent.
type cheater struct {
	Cheater
	variant  uint32 // selects the jobs and the wrong outputs: equal within a clique, and otherwise unique
	started  int    // jobs so far
	attempts map[attemptKey]*cheatedAttempt
	starting *cheatedAttempt       // the attempt of the next Run
	runs     map[uint64]cheatedRun // those to falsify
	altered  bool                  // in this step
}

type cheatedAttempt struct {
	job       taskJob
	steps     uint64 // started so far
	wrongStep uint64 // from 1; 0 if it is done honestly
}

type cheatedRun struct {
	name  string
	input []byte
}

func newCheater(s Cheater, env Env) *cheater {
	c := &cheater{Cheater: s, variant: uint32(env.Host), attempts: map[attemptKey]*cheatedAttempt{}, runs: map[uint64]cheatedRun{}}
	if s.Clique {
		c.variant = uint32(sim.HostOf(env.Gang[0].Addr))
	}
	return c
}

// wrongStepOf decides from the job alone whether and where to cheat, so that a clique agrees without communicating.
func (c *cheater) wrongStepOf(seed sim.Seed, job taskJob) uint64 {
	r := seed.Stream(fmt.Sprintf("cheater/%d/%s/%x", c.variant, job.Name, job.Input))
	if r.Float64() >= cmp.Or(c.Rate, 1) {
		return 0
	}
	return 1 + r.Uint64N(max(job.Steps, 1))
}

func (c *cheater) input(l *wrapper, in step.Input) step.Input {
	if m, key := l.receivedTask(in); m != nil {
		c.receive(m, key)
	}
	done, ok := in.(*step.JobDone)
	if !ok {
		return in
	}
	run, cheats := c.runs[done.ID]
	if delete(c.runs, done.ID); !cheats || done.Err != "" {
		return in
	}
	wrong := *done
	wrong.Out = c.alter(l, run, done.Out)
	c.altered = !bytes.Equal(wrong.Out, done.Out)
	return &wrong
}

// alter returns what the device is made to return in the place of an output.
func (c *cheater) alter(l *wrapper, run cheatedRun, output []byte) []byte {
	info := l.env.Kernels[run.name]
	isList := isNumeric(info) && !info.Iterable && len(output) >= entrySize(info) // a spoiled state would fail its next step
	random := func() *rand.Rand {
		return l.env.Seed.Stream(fmt.Sprintf("cheater/numbers/%d/%x", c.variant, sha256.Sum256(run.input)))
	}
	switch {
	case c.Numbers == wrongIndex:
		if isList && info.Compare == step.CompareTopK {
			return replaceLastIndex(run.input, output, random())
		}
	case c.Numbers == wrongElement && isList:
		return alterElement(output, random())
	case c.Numbers == wrongOperand && isList:
		return useWrongOperand(run, output, random())
	case c.Numbers != "" && isList:
		r := random()
		how := c.Numbers
		if how == allNumbers {
			how = hostileNumbers()[r.IntN(len(hostileNumbers()))]
		}
		info.Tolerance = cmp.Or(c.Tolerance, info.Tolerance)
		return spoil(how, info, output, r)
	case c.Error > 0 && info.Compare == step.CompareTolerance && len(output) >= 4:
		return nudge(output, c.Error*info.Tolerance, c.variant)
	}
	return falsify(info, run.input, output, c.variant)
}

func isNumeric(k step.KernelInfo) bool {
	return k.Kind == step.KindKernel || k.Kind == step.KindInference && !k.Unstable
}

// nudge adds delta to one f32 of an output. Different variants change different numbers.
func nudge(output []byte, delta float64, variant uint32) []byte {
	le, wrong := binary.LittleEndian, bytes.Clone(output)
	number := wrong[variant%uint32(len(wrong)/4)*4:]
	le.PutUint32(number, math.Float32bits(math.Float32frombits(le.Uint32(number))+float32(delta)))
	return wrong
}

func (c *cheater) receive(m *taskMessage, key attemptKey) {
	switch {
	case m.Type == "assign" && m.Job != nil && c.attempts[key] == nil:
		c.attempts[key] = &cheatedAttempt{job: *m.Job}
	case m.Type == "cancel":
		delete(c.attempts, key)
	}
}

func (c *cheater) effect(l *wrapper, e step.Effect, out *step.Effects) bool {
	switch e := e.(type) {
	case *step.Note:
		if e.Kind == step.NoteTask && e.Text == step.TaskStarted {
			c.starting = c.attempts[attemptKey{e.Peer, uint64(e.N)}]
		}
	case *step.Run:
		if a := c.starting; a != nil && e.Kernel == a.job.Name && c.cheatsOnNextStep(l, a) {
			c.runs[e.ID] = cheatedRun{e.Kernel, e.Input}
		}
		c.starting = nil
	case *step.Send:
		m, key, conn := l.sentTask(e)
		if m == nil || m.Type != "result" && m.Type != "decline" {
			return false
		}
		a := c.attempts[key]
		if delete(c.attempts, key); a == nil || !fromReplica(l.env.Kernels[a.job.Name]) || len(m.Data) == 0 || !c.cheatsOnNextStep(l, a) {
			return false
		}
		m.Data = falsify(l.env.Kernels[a.job.Name], nil, m.Data, c.variant)
		*m.Claim = m.Claim.withOutput(m.Data).signedBy(l.deviceKey(), m.space)
		m.send(conn, wrongOutput, out)
		return true
	}
	return false
}

// fromReplica reports whether a node computes a job itself, so that it never reaches the device.
func fromReplica(k step.KernelInfo) bool {
	return k.Kind == step.KindQuery || k.Kind == step.KindIndex || k.Kind == step.KindView
}

// cheatsOnNextStep counts a step of an attempt, and reports whether to falsify it.
func (c *cheater) cheatsOnNextStep(l *wrapper, a *cheatedAttempt) bool {
	if a.steps++; a.steps == 1 {
		if c.started++; c.started > c.After {
			a.wrongStep = c.wrongStepOf(l.env.Seed, a.job)
		}
	}
	return a.steps == a.wrongStep
}

func (c *cheater) after(_ *wrapper, _ step.Input, out *step.Effects) {
	if c.altered {
		noteByzantine(out, wrongOutput, -1)
	}
	c.altered, c.starting = false, nil
}

// falsify returns a wrong output with the layout of the right one. Different variants, which must be positive, give outputs
// that disagree with each other too.
func falsify(info step.KernelInfo, input, output []byte, variant uint32) []byte {
	le, wrong := binary.LittleEndian, bytes.Clone(output)
	// raise moves a 32-bit word far away, whether it is read as a float or as an integer.
	raise := func(at int) []byte {
		x := float32(1<<10 + 16*variant)
		if old := math.Float32frombits(le.Uint32(wrong[at:])); old > 1<<9 {
			x = -x
		}
		le.PutUint32(wrong[at:], math.Float32bits(x))
		return wrong
	}
	switch {
	case info.Compare == step.CompareTopK && len(wrong) >= 8:
		return raise(4) // the best score, so that the order holds
	case info.Iterable:
		// An iteration that converges would forget a wrong number, but not a wrong count of its steps.
		for at := 0; at+4 <= min(len(input), len(wrong)); at += 4 {
			if n := le.Uint32(wrong[at:]); n == le.Uint32(input[at:])+1 {
				le.PutUint32(wrong[at:], n+variant)
				return wrong
			}
		}
	}
	if isNumeric(info) && len(wrong) >= 4 {
		return raise(len(wrong)/4*4 - 4)
	}
	// Text or CBOR: shift the last letters, which keeps both valid.
	rest := variant
	for i, b := range slices.Backward(wrong) {
		if rest > 0 && b >= 'a' && b <= 'z' {
			wrong[i], rest = 'a'+(b-'a'+byte(1+(rest-1)%25))%26, (rest-1)/25
		}
	}
	if rest > 0 {
		return fmt.Appendf(wrong, "%d", rest)
	}
	return wrong
}
