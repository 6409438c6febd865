package wasmnode

import (
	"context"
	"fmt"

	"github.com/tetratelabs/wazero/api"

	"github.com/lifegraph-os/lgos-sim/internal/wasmnode/abi"
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/kernel"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Process is a compiled node, and implements sim.Process. If the node panics, so does the method that called it.
type Process struct {
	build  *Build
	config node.Config

	instance      *instance // nil until the first call
	step, inspect api.Function
	message       []byte
}

// New returns a node of the build that has not booted. Of cfg.Kernel, only Min counts. Check tells beforehand whether the
// build can take the configuration.
func (b *Build) New(cfg node.Config) *Process { return &Process{build: b, config: cfg} }

// Check returns an error if a configuration cannot be passed to the build.
func (b *Build) Check(cfg node.Config) error {
	_, err := encodeSetup(cfg)
	return err
}

// start instantiates the node. It runs inside the first step, where the simulator reports a panic.
func (p *Process) start() {
	setup, err := encodeSetup(p.config)
	p.must(err)
	host := hostFunctions{keyOf: p.config.Signaling.KeyOf, ed25519: p.config.Store.Ed25519(), kernels: p.config.Kernels}
	p.instance, err = p.build.instantiate(context.WithValue(context.Background(), hostKey{}, host))
	p.must(err)
	m := p.instance.module
	p.step, p.inspect = m.ExportedFunction("lgos_step"), m.ExportedFunction("lgos_inspect")
	create := m.ExportedFunction("lgos_new_checking")
	if create == nil { // up to v0.7
		create = m.ExportedFunction("lgos_new")
	}
	_, err = p.instance.call(create, setup)
	p.must(err)
}

func (p *Process) must(err error) {
	if err != nil {
		panic(fmt.Sprintf("build %s: %v", p.build.Name, err))
	}
}

// FirstPage implements sim.Pager. A build that has no setting for pages gets the whole disk.
func (p *Process) FirstPage() step.Page {
	if !p.build.Has("Page") {
		return step.Page{}
	}
	cfg := node.Config{Kernel: kernel.Release(p.build.Protocol), Page: p.config.Page}
	return cfg.FirstPage()
}

// Step implements sim.Process.
func (p *Process) Step(now step.Now, in step.Input, out *step.Effects) {
	if p.instance == nil {
		p.start()
	}
	message := abi.AppendInput(p.message[:0], now, out.NextConn, in)
	if cap(message) <= abi.InboxBytes {
		p.message = message
	}
	answer, err := p.instance.call(p.step, message)
	p.must(err)
	p.must(abi.ReadEffects(answer, out))
}

// Inspect implements sim.Process.
func (p *Process) Inspect(query string) []byte {
	if p.instance == nil {
		p.start()
	}
	answer, err := p.instance.call(p.inspect, []byte(query))
	p.must(err)
	return answer
}
