// Package scenarios builds and runs simulations. A Scenario is plain data that describes hosts, network, workloads and
// faults. Run turns it into nodes, clients, a plan and checkers, simulates it, and returns the outcome.
//
// Use Find or All for a built-in scenario, Load for a file, or Draw for a random one. docs/reference/keys.md describes
// every field.
//
// [Extensions] adds a program's own code. [CheckerKind], [WorkloadKind], [FaultKind], [Strategies] and [ProcessKind] each
// have an example, and the program in examples/softmax adds a compute kernel. In a Go test, start with package simtest.
package scenarios

//go:generate go test ./internal/refgen -run TestGeneratedFilesAreCurrent -update

import (
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// The types that describe a scenario. Each is documented field by field in package scenarios/internal/spec.
type (
	// Scenario describes one simulation. It prints to YAML and parses back. Its fields are those of [spec.Scenario]:
	//
	//	go doc github.com/lifegraph-os/lgos-sim/scenarios/internal/spec.Scenario
	Scenario = spec.Scenario
	// Group describes a set of hosts that are configured alike.
	Group = spec.Group
	// Node holds the settings of every node.
	Node = spec.Node
	// NodeLimits lowers limits of native nodes.
	NodeLimits = spec.NodeLimits
	// Broadcast configures the broadcast of node release 3.
	Broadcast = spec.Broadcast
	// Membership sizes the HyParView views of node release 3.
	Membership = spec.Membership
	// Disk configures every host's disk.
	Disk = spec.Disk
	// Network configures the links between hosts.
	Network = spec.Network
	// Embedding names another model for the job text.embed.
	Embedding = spec.Embedding
	// Rate sets the rates of a site or a link.
	Rate = spec.Rate
	// BitRate is a data rate in bit/s.
	BitRate = spec.BitRate
	// Work wraps a workload.Spec.
	Work = spec.Work
	// Fault wraps a fault.Spec.
	Fault = spec.Fault
	// Liar wraps a byzantine.Spec.
	Liar = spec.Liar
	// Waiver lets a run pass although a checker had nothing to check, or a conformance property was violated.
	Waiver = spec.Waiver
	// Published is a result from the literature that a run prints beside its own.
	Published = spec.Published
	// Placement puts a space on beacons.
	Placement = spec.Placement
	// Charter holds the rights settings of a space.
	Charter = spec.Charter
	// Rollout gives hosts a launcher, and lists what the developer publishes.
	Rollout = spec.Rollout
	// Publication is one change of a rollout's manifest.
	Publication = spec.Publication
)

// The types that describe one run of a scenario.
type (
	// Settings holds the seed, size, overrides, limits and hooks of a run. Its fields are those of [spec.Settings]:
	//
	//	go doc github.com/lifegraph-os/lgos-sim/scenarios/internal/spec.Settings
	Settings = spec.Settings
	// Limits holds the resource limits that end a run with the outcome unknown.
	Limits = spec.Limits
	// Strategies maps the names that node.strategy accepts to constructors of broadcast strategies.
	Strategies = spec.Strategies
	// KeyDoc describes one key of --set.
	KeyDoc = spec.KeyDoc
)

// The types with which a program adds to the built-in kinds. See Scenario.With and LoadWith.
type (
	// Extensions holds the checkers, workloads, faults, gossip strategies, processes and compute kernels that a program adds.
	// Its fields are those of [spec.Extensions]:
	//
	//	go doc github.com/lifegraph-os/lgos-sim/scenarios/internal/spec.Extensions
	Extensions = spec.Extensions
	// CheckerKind is a checker that joins every run. Its fields are those of [spec.CheckerKind]:
	//
	//	go doc github.com/lifegraph-os/lgos-sim/scenarios/internal/spec.CheckerKind
	CheckerKind = spec.CheckerKind
	// WorkloadKind is a kind of workload: its spec and its client. Its fields are those of [spec.WorkloadKind]:
	//
	//	go doc github.com/lifegraph-os/lgos-sim/scenarios/internal/spec.WorkloadKind
	WorkloadKind = spec.WorkloadKind
	// FaultKind is a kind of fault: its spec and the fault itself. Its fields are those of [spec.FaultKind]:
	//
	//	go doc github.com/lifegraph-os/lgos-sim/scenarios/internal/spec.FaultKind
	FaultKind = spec.FaultKind
	// ProcessKind replaces or wraps the processes of some hosts. Its fields are those of [spec.ProcessKind]:
	//
	//	go doc github.com/lifegraph-os/lgos-sim/scenarios/internal/spec.ProcessKind
	ProcessKind = spec.ProcessKind
)

// Keys returns the keys that --set accepts for a scenario.
func Keys(s Scenario) []KeyDoc { return spec.Keys(s) }
