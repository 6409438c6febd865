package runner

import (
	"crypto/sha256"
	"fmt"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/runner/internal/hostile"
	"github.com/lifegraph-os/lgos-sim/internal/jobs/sandbox"
	"github.com/lifegraph-os/lgos-sim/node/agent"
)

// Agents returns the SHA-256 of each agent that has a name: the built-in ones, and those named "hostile/…", which try
// to break out.
func Agents() map[string][32]byte {
	sums := map[string][32]byte{}
	for _, name := range agents.Names() {
		sums[name] = agents.Hash(name)
	}
	for name, module := range hostile.Modules() {
		sums[name] = sha256.Sum256(module)
	}
	return sums
}

// AgentHosting is the static hosting of agents' modules, and computes their steps. The zero value has the modules of
// Agents. Step is safe for concurrent use.
type AgentHosting struct{ added map[[32]byte][]byte }

// Add hosts another module.
func (h *AgentHosting) Add(module []byte) {
	if h.added == nil {
		h.added = map[[32]byte][]byte{}
	}
	h.added[sha256.Sum256(module)] = module
}

// Step computes an agent.StepJob. Its work is the fuel that it used. An error means that the input is not a step; what
// goes wrong in an agent is part of the output.
func (h *AgentHosting) Step(input []byte) (out []byte, work uint64, err error) {
	s, err := agent.DecodeStep(input)
	if err != nil {
		return nil, 0, err
	}
	p, err := h.program([32]byte(s.Agent))
	if err != nil {
		refusal := sandbox.Refusal(err)
		return refusal.Encode(), refusal.Fuel, nil
	}
	result := sandboxResults.get(agent.StepJob, input, func() sandboxResult {
		outcome := p.Step(s)
		return sandboxResult{outcome.Encode(), outcome.Fuel}
	})
	return result.out, result.fuel, nil
}

// CheckAgent says why a module is not a valid agent, or returns nil.
func CheckAgent(module []byte) error {
	_, err := compile(sha256.Sum256(module), func() []byte { return module })
	return err
}

func (h *AgentHosting) program(hash [32]byte) (*sandbox.Program, error) {
	module := h.added[hash]
	if module == nil {
		module = hostileModules()[hash]
	}
	if module != nil {
		return compile(hash, func() []byte { return module })
	}
	if load := hostedModule(hash); load != nil {
		return compile(hash, load)
	}
	return nil, fmt.Errorf("no file with the hash %x is hosted", hash)
}

var hostileModules = sync.OnceValue(func() map[[32]byte][]byte {
	modules := map[[32]byte][]byte{}
	for _, module := range hostile.Modules() {
		modules[sha256.Sum256(module)] = module
	}
	return modules
})

// programs maps a module's hash to a func() (*sandbox.Program, error). All runs of a process share it.
var programs sync.Map

func compile(hash [32]byte, load func() []byte) (*sandbox.Program, error) {
	once, _ := programs.LoadOrStore(hash, sync.OnceValues(func() (*sandbox.Program, error) { return compileAgent(hash, load()) }))
	return once.(func() (*sandbox.Program, error))()
}
