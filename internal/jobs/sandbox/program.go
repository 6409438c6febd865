package sandbox

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/agent"
)

// code is an instrumented module that an engine has compiled.
type code interface {
	// instantiate returns a fresh instance, whose host calls go to x.
	instantiate(x *execution) (instance, error)
	close()
}

// instance is an instance of an instrumented module.
type instance interface {
	memorySize() uint32
	// read returns bytes that are valid until the next call, and false if they are outside the memory.
	read(at, size uint32) ([]byte, bool)
	write(at uint32, data []byte) bool
	// global and setGlobal take fuelGlobal, depthGlobal or causeGlobal.
	global(index uint32) uint64
	setGlobal(index uint32, v uint64)
	exports(name string) bool
	// call calls an exported function whose result is an i32, an f64 or absent. An error has wazero's text for the trap.
	call(name string, args []int32) (float64, error)
	close()
}

// errUndecided is how an engine other than wazero says that it cannot tell what wazero would have done.
var errUndecided = errors.New("the engine cannot decide the outcome")

// Program is a compiled agent. One that an Engine compiled is safe for concurrent use.
type Program struct {
	profile  Profile
	code     code
	fallback func() (*Program, error) // repeats an execution that ended with errUndecided
}

// Close frees the program's machine code. No step may be running or follow.
func (p *Program) Close() { p.code.close() }

// Refusal returns the outcome of every step of a module that is not a valid agent.
func Refusal(err error) *agent.Outcome {
	return &agent.Outcome{Action: agent.Fail, Failure: agent.BadModule, Data: []byte("the module is refused: " + err.Error())}
}

// Step runs the agent from its start until its first host call without an answer, or until it ends.
func (p *Program) Step(s *agent.Step) *agent.Outcome {
	return p.execute(s, func(x *execution) error {
		_, err := x.invoke(entry, nil)
		return err
	})
}

// execute instantiates and initializes the module, and then calls run.
func (p *Program) execute(s *agent.Step, run func(*execution) error) *agent.Outcome {
	o, err := p.attempt(s, run)
	// A limit that the instrumentation enforced shows in its globals, whatever the engine calls the trap.
	if !errors.Is(err, errUndecided) || o.Failure != agent.Trapped && o.Failure != agent.BadModule {
		return o
	}
	other, err := p.fallback()
	if err != nil {
		return Refusal(err)
	}
	return other.execute(s, run)
}

// attempt is execute on the program's own engine. It also returns the engine's error, which the outcome accounts for.
func (p *Program) attempt(s *agent.Step, run func(*execution) error) (_ *agent.Outcome, err error) {
	x := &execution{profile: p.profile, answers: s.Answers, buffer: s.Args, random: rand.NewChaCha8([32]byte{})}
	if x.module, err = p.code.instantiate(x); err != nil {
		return Refusal(fmt.Errorf("it cannot be instantiated: %.200s", firstLine(err))), err
	}
	defer x.module.close()
	x.module.setGlobal(fuelGlobal, s.Fuel-uint64(x.module.memorySize())>>logBytesPerFuel)
	if x.module.exports(initializer) {
		_, err = x.invoke(initializer, nil)
	}
	if err == nil {
		err = run(x)
	}
	return x.conclude(s.Fuel, err), err
}

// invoke calls an exported function.
func (x *execution) invoke(name string, args []int32) (float64, error) {
	x.module.setGlobal(depthGlobal, 0)
	return x.module.call(name, args)
}

// conclude completes the outcome of an execution that ended with err.
func (x *execution) conclude(granted uint64, err error) *agent.Outcome {
	o, left := x.outcome, int64(x.module.global(fuelGlobal))
	o.Fuel = granted - uint64(max(left, 0))
	fail := func(f agent.Failure, format string, args ...any) {
		o.Action, o.Failure, o.Data = agent.Fail, f, fmt.Appendf(nil, format, args...)
	}
	switch cause := x.module.global(causeGlobal); {
	case left < 0:
		fail(agent.OutOfFuel, "it used up its %d units of fuel", granted)
	case cause == causeDepth:
		fail(agent.TooDeep, "its calls are nested over %d deep", agent.MaxDepth)
	case cause == causeMemory:
		fail(agent.OutOfMemory, "it needs more memory than it declares, or than %d MiB", x.profile.Memory>>20)
	case o.Action != "":
	case err != nil:
		fail(agent.Trapped, "%s", strings.TrimPrefix(firstLine(err), "wasm error: "))
	default:
		o.Action = agent.Finish
	}
	return &o
}

// firstLine returns an error of wazero without its stack trace, which differs between the compiler and the interpreter.
func firstLine(err error) string {
	line, _, _ := strings.Cut(err.Error(), "\n")
	return line
}
