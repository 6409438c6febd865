package runner

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner/internal/hostile"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/sandbox"
	"github.com/lifegraph-os/lgos-sim/node/agent"
)

var compiler, interpreter = sync.OnceValue(sandbox.NewEngine), sync.OnceValue(sandbox.NewInterpreter)

// stepOnBoth computes a step with the compiler and with the interpreter, which must give the same bytes.
func stepOnBoth(t *testing.T, module []byte, s agent.Step) *agent.Outcome {
	t.Helper()
	var outcomes []*agent.Outcome
	for _, e := range []*sandbox.Engine{compiler(), interpreter()} {
		p, err := e.Compile(module)
		if err != nil {
			outcomes = append(outcomes, sandbox.Refusal(err))
			continue
		}
		outcomes = append(outcomes, p.Step(&s))
		p.Close()
	}
	if a, b := outcomes[0], outcomes[1]; !bytes.Equal(a.Encode(), b.Encode()) {
		t.Fatalf("compiled: %s %q, fuel %d; interpreted: %s %q, fuel %d", a.Action, a.Data, a.Fuel, b.Action, b.Data, b.Fuel)
	}
	if _, err := agent.DecodeOutcome(outcomes[0].Encode()); err != nil || outcomes[0].Fuel > s.Fuel {
		t.Fatalf("the outcome exceeds a limit: %v; fuel %d of %d", err, outcomes[0].Fuel, s.Fuel)
	}
	return outcomes[0]
}

func assemble(body ...hostile.Code) []byte {
	return hostile.Source{Body: slices.Concat(body...)}.Assemble()
}

func TestHostileAgentsAreContained(t *testing.T) {
	for _, c := range []struct {
		name string
		fuel uint64
		want agent.Failure
		says string
	}{
		{"endless-loop", 100_000, agent.OutOfFuel, "100000 units"},
		{"fill-loop", 100_000, agent.OutOfFuel, ""},
		{"log-flood", 100_000, agent.OutOfFuel, ""},
		{"memory-bomb", 100_000, agent.OutOfFuel, ""},
		{"memory-bomb", agent.DefaultFuel, agent.OutOfMemory, "64 MiB"},
		{"deep-recursion", 100_000, agent.TooDeep, "1000 deep"},
		{"wild-pointer", 100_000, agent.Trapped, "outside the memory"},
		{"huge-output", 100_000, agent.TooLarge, "65537 bytes"},
		{"socket", 100_000, agent.BadModule, `imports "wasi_snapshot_preview1.sock_connect"`},
		{"future-format", 100_000, agent.BadModule, `agent format "2", and this release runs only format 1`},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := stepOnBoth(t, hostile.Modules()[hostile.Prefix+c.name], agent.Step{Fuel: c.fuel})
			if o.Action != agent.Fail || o.Failure != c.want || !strings.Contains(string(o.Data), c.says) {
				t.Errorf("got %s %s %q, want the failure %s with %q", o.Action, o.Failure, o.Data, c.want, c.says)
			}
			if c.name == "log-flood" && len(o.Log) != agent.MaxLog {
				t.Errorf("the log has %d bytes, want %d", len(o.Log), agent.MaxLog)
			}
		})
	}
}

func TestFuelIsExact(t *testing.T) {
	fuel := func(body ...hostile.Code) uint64 {
		o := stepOnBoth(t, assemble(body...), agent.Step{Fuel: 1 << 20})
		if o.Action != agent.Finish {
			t.Fatalf("%s: %s", o.Failure, o.Data)
		}
		return o.Fuel
	}
	// This is: do { local++ } while (local < n), with 7 instructions in the loop.
	count := func(n uint32) hostile.Code {
		return slices.Concat(hostile.Code{0x03, 0x40, 0x20, 0, 0x41, 1, 0x6a, 0x22, 0}, hostile.Const(n), hostile.Code{0x48, 0x0d, 0, 0x0b})
	}
	bulk := func(n uint32, instruction ...byte) hostile.Code {
		return slices.Concat(hostile.Const(0), hostile.Const(0), hostile.Const(n), instruction)
	}
	for name, c := range map[string]struct{ got, want uint64 }{
		"1000 iterations": {fuel(count(1001)) - fuel(count(1)), 7000},
		"memory.fill":     {fuel(bulk(8000, 0xfc, 11, 0)) - fuel(bulk(0, 0xfc, 11, 0)), 1000},
		"memory.copy":     {fuel(bulk(8000, 0xfc, 10, 0, 0)) - fuel(bulk(0, 0xfc, 10, 0, 0)), 1000},
		"memory.grow":     {fuel(hostile.Drop(hostile.Grow(2))) - fuel(hostile.Drop(hostile.Grow(0))), 2 << 13},
	} {
		if c.got != c.want {
			t.Errorf("%s: %d units of fuel, want %d", name, c.got, c.want)
		}
	}
	need := fuel(count(50))
	for granted, want := range map[uint64]agent.Action{need: agent.Finish, need - 1: agent.Fail} {
		if o := stepOnBoth(t, assemble(count(50)), agent.Step{Fuel: granted}); o.Action != want {
			t.Errorf("with %d of the %d units that it needs: %s, want %s", granted, need, o.Action, want)
		}
	}
}

func TestTrapsAreAlikeOnBothEngines(t *testing.T) {
	zero, far := hostile.Const(0), hostile.Const(1<<20)
	for says, body := range map[string][]hostile.Code{
		"unreachable":          {{0x00}},
		"divide by zero":       {zero, zero, {0x6d, 0x1a}},
		"invalid conversion":   {{0x43, 0, 0, 0xc0, 0x7f, 0xa8, 0x1a}},
		"out of bounds":        {far, {0x28, 0, 0, 0x1a}},
		"bounds memory access": {far, zero, hostile.Const(8), {0xfc, 11, 0}},
	} {
		if o := stepOnBoth(t, assemble(body...), agent.Step{Fuel: 1 << 20}); o.Failure != agent.Trapped || !strings.Contains(string(o.Data), says) {
			t.Errorf("got %s %q, want a trap with %q", o.Failure, o.Data, says)
		}
	}
}

func TestLargeFunctionsCountAsDeeper(t *testing.T) {
	const padding = 40 << 10 // so a call counts 11 times
	o := stepOnBoth(t, assemble(hostile.Call(hostile.Extra), bytes.Repeat([]byte{0x01}, padding)), agent.Step{Fuel: 1 << 30})
	if calls := o.Fuel / padding; o.Failure != agent.TooDeep || calls != agent.MaxDepth/11+1 {
		t.Errorf("got %s after %d calls", o.Failure, calls)
	}
}

func TestMeteringIsOutOfReach(t *testing.T) {
	for name, module := range map[string][]byte{
		"the fuel":        assemble(hostile.Code{0x42, 1, 0x24, 0}),
		"the saved depth": assemble(hostile.Code{0x41, 0, 0x21, 1}),
		"a table":         assemble(hostile.Code{0x00, 0xfc, 15, 0, 0x1a}),
		"SIMD":            assemble(hostile.Code{0x41, 0, 0xfd, 17, 0x1a}),
		"a huge vector":   append(assemble(), 11, 5, 0xff, 0xff, 0xff, 0xff, 0x0f),
	} {
		if o := stepOnBoth(t, module, agent.Step{Fuel: 1 << 20}); o.Failure != agent.BadModule {
			t.Errorf("%s: got %s %s, want the module refused", name, o.Action, o.Failure)
		}
	}
}

func TestNaNsAreCanonical(t *testing.T) {
	zero := append(hostile.Code{0x44}, make([]byte, 8)...)
	store, output := hostile.Code{0x39, 0, 0}, hostile.Call(hostile.Finish, hostile.Const(0), hostile.Const(8))
	o := stepOnBoth(t, assemble(hostile.Const(0), zero, zero, hostile.Code{0xa3}, store, output), agent.Step{Fuel: 1 << 20})
	if got := binary.LittleEndian.Uint64(o.Data); got != math.Float64bits(math.Inf(1))|1<<51 {
		t.Errorf("0/0 has the bits %#x", got)
	}
}

func TestStepsReplayAnswers(t *testing.T) {
	module, s := hostile.Modules()["hostile/query"], agent.Step{Fuel: 1 << 20, Args: []byte("question")}
	if o := stepOnBoth(t, module, s); o.Action != agent.Query || string(o.Data) != "question" {
		t.Errorf("first step: %s %q", o.Action, o.Data)
	}
	s.Answers = [][]byte{[]byte("answer")}
	if o := stepOnBoth(t, module, s); o.Action != agent.Finish || string(o.Data) != "answer" {
		t.Errorf("second step: %s %q", o.Action, o.Data)
	}
}

// FuzzModule checks that any bytes are refused or contained, alike by both engines. It tries them as a whole module and
// as the code of a function.
func FuzzModule(f *testing.F) {
	for name, module := range hostile.Modules() {
		if name != "hostile/memory-bomb" {
			f.Add(module)
		}
	}
	f.Add(hostile.Forever(hostile.Drop(hostile.Grow(1))))
	f.Fuzz(func(t *testing.T, b []byte) {
		s := agent.Step{Fuel: 50_000, Args: []byte("args"), Answers: [][]byte{{agent.Answered}}}
		stepOnBoth(t, b, s)
		stepOnBoth(t, assemble(b), s)
	})
}
