// Softmax adds a compute kernel to lgos-sim. It self-tests and times the kernel on this machine, and then has simulated workers
// compute it, of whom one cheats and two round differently. Copy this folder into your own module to start another kernel.
package main

import (
	"flag"
	"fmt"
	"log"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/bench"
)

const scenario = `
groups:
  - {name: ann, count: 1, role: owner}
  - {name: laptops, count: 2, role: member, device: laptop}
  - {name: noisy, count: 2, role: member, device: fused}
  - {name: cheater, count: 1, role: member, device: laptop, liar: {kind: cheater}}
work:
  - {kind: tasks, requesters: [ann], workers: [laptops, noisy, cheater], tasks: 20, kernels: [softmax.f32], size: 2048}
assert:
  - {metric: private tasks settled, equals: 20}
  - {metric: wrong results returned, above: 0}
  - {metric: wrong results accepted, equals: 0}
`

func main() {
	device.ServeIfWorker()
	kind := flag.String("device", "webgpu", "webgpu, or cpu, which does not run the shader")
	flag.Parse()
	log.SetFlags(0)
	x := scenarios.Extensions{Kernels: []gpu.Custom{softmax()}}

	table, err := bench.GPU(bench.GPUOptions{Extensions: x, Kernels: []string{"softmax.f32"}, Devices: []string{*kind}})
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(table)

	s, err := scenarios.ParseWith("softmax.yaml", []byte(scenario), x)
	if err != nil {
		log.Fatal(err)
	}
	o, err := scenarios.Run(s, scenarios.Settings{Seed: 1, Device: *kind})
	if err != nil {
		log.Fatal(err)
	}
	for _, warning := range o.Record.Warnings {
		fmt.Println("warning:", warning)
	}
	if ok, why := scenarios.Expected(o); !ok {
		log.Fatal(why)
	}
	fmt.Println("the run passed, with the digest", o.Record.Digest)
}
