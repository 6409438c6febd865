// Package scenarios holds the situations worth testing, as values without functions, and turns one into a world:
// stores, seats, persons, faults, checkers and what they must know of the truth.
package scenarios

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Scenario is one situation. It prints to YAML and parses back strictly.
type Scenario struct {
	Name     string        `yaml:"name"`
	About    string        `yaml:"about"`
	Nodes    int           `yaml:"nodes"`    // how many hosts, unless the run says otherwise
	Duration time.Duration `yaml:"duration"` // how long persons work and faults strike; calm and liveness follow
	Sample   time.Duration `yaml:"sample"`   // how often checkers read state
	Network  Network       `yaml:"network"`
	Spaces   []string      `yaml:"spaces"`
	Groups   []Group       `yaml:"groups"`
	Work     []Work        `yaml:"work,omitempty"` // a plan needs none
	Faults   []Fault       `yaml:"faults,omitempty"`
	Node     Node          `yaml:"node,omitempty"`
	Disk     Disk          `yaml:"disk,omitempty"`
	Durable  float64       `yaml:"durable,omitempty"` // share of the requests that must become durable; 0 is all without faults and liars, else 0.8
	Waive    []Waiver      `yaml:"waive,omitempty"`
	Expect   []string      `yaml:"expect,omitempty"` // "fail CHECKER": passing is then the failure. Only a closed list may say so

	Published  []Published `yaml:"published,omitempty"`
	Placements []Placement `yaml:"placements,omitempty"`
	Charters   []Charter   `yaml:"charters,omitempty"`
}

// Group is a kind of hosts. The groups' sizes add up to the nodes of the run: counts first, then shares, and the rest
// goes to the one group that says neither.
type Group struct {
	Name   string   `yaml:"name"`
	Count  int      `yaml:"count,omitempty"`
	Share  float64  `yaml:"share,omitempty"`  // of the nodes of the run
	Kernel uint8    `yaml:"kernel,omitempty"` // the protocol of its released kernel: 1, 2 or 3; 0 is that of node
	Then   uint8    `yaml:"then,omitempty"`   // its kernel once the tab was opened again, over the same disk; 0 is the same
	Spaces []string `yaml:"spaces,omitempty"` // each host holds one of these, in turn; all the scenario's where none is named
	All    bool     `yaml:"all,omitempty"`    // each host holds all of them
	Beside []string `yaml:"beside,omitempty"` // each host holds these as well
	Role   string   `yaml:"role,omitempty"`   // guest, member, admin or owner in the spaces that it holds; empty is none
	Device string   `yaml:"device,omitempty"` // desktop, laptop, phone or hidden (a tab in the background): how fast its jobs run; empty has no runner
	Index  bool     `yaml:"index,omitempty"`  // each host keeps a full-text index
	Beacon bool     `yaml:"beacon,omitempty"` // each host is a server of an owner of its own, on which its spaces may be placed
	Keeper bool     `yaml:"keeper,omitempty"` // with beacon: of each of its spaces it keeps the priority subgraph alone, and counts in no quorum
	Liar   *Liar    `yaml:"liar,omitempty"`

	Signaling bool       `yaml:"signaling,omitempty"` // each host is a signaling service, and no node; then all connections are set up as WebRTC's
	Relay     *sim.Relay `yaml:"relay,omitempty"`     // each host is a relay with these caps, and no node
}

// Node is what the scenario says of every node's settings; zero fields are the kernel's own.
type Node struct {
	Kernel uint8         `yaml:"kernel,omitempty"` // of the groups that name none; 0 is the newest
	Fanout int           `yaml:"fanout,omitempty"` // pushes a new operation to so many neighbours
	Gossip time.Duration `yaml:"gossip,omitempty"` // compares heads so often
	Gone   int           `yaml:"gone,omitempty"`   // contacts that stand first in every invitation, or in another to the same space, and are gone for good
	Left   int           `yaml:"left,omitempty"`   // contacts that stand there too, have left the space and share another

	Strangers bool `yaml:"strangers,omitempty"` // invitations name no holder: these are found by signaling
	Unvetted  bool `yaml:"unvetted,omitempty"`  // invitations are as chance makes them, and eclipse judges; else two of the first four contacts are honest

	Strategy  string    `yaml:"strategy,omitempty"` // of the broadcast of kernel 3: plumtree (the default), flood, gossipsub, or a user's own
	Broadcast Broadcast `yaml:"broadcast,omitempty"`

	Receipts int `yaml:"receipts,omitempty"` // of other hosts that make an operation durable; 0 is 2
	Shelf    int `yaml:"shelf,omitempty"`    // bytes that a host keeps of spaces that it fetched; with 0 it is invited to none but its own

	Contacts   string     `yaml:"contacts,omitempty"` // the group whose hosts invitations name; empty is all
	Membership Membership `yaml:"membership,omitempty"`
}

// Disk is what the scenario says of every host's disk; zero fields are the world's own.
type Disk struct {
	Strict time.Duration `yaml:"strict,omitempty"` // a commit that survives a loss of power takes so long
}

// profile completes it.
func (d Disk) profile() sim.DiskProfile {
	p := sim.DefaultDisk()
	if d.Strict > 0 {
		p.Strict = d.Strict
	}
	return p
}

// Network is what lies between the hosts.
type Network struct {
	Kind      string        `yaml:"kind"`                // regions, fixed, lognormal or matrix
	Latency   time.Duration `yaml:"latency,omitempty"`   // one way, of fixed
	File      string        `yaml:"file,omitempty"`      // of matrix: a file of measured round-trip times
	Unit      string        `yaml:"unit,omitempty"`      // of matrix: s or ms
	Jitter    float64       `yaml:"jitter,omitempty"`    // up to this share of the latency is added, drawn evenly
	Loss      float64       `yaml:"loss,omitempty"`      // share of packets
	Duplicate float64       `yaml:"duplicate,omitempty"` // share of packets
	Reorder   float64       `yaml:"reorder,omitempty"`   // share of packets
	Bandwidth bool          `yaml:"bandwidth,omitempty"` // links have the bandwidth of their regions, and queues

	NAT         netsim.NATShares `yaml:"nat,omitempty"`         // with signaling
	Connections int              `yaml:"connections,omitempty"` // with signaling: that a browser has at most; 0 is 500
}

// Waiver excuses a checker from having had something to look at.
type Waiver struct {
	Checker string `yaml:"checker"`
	Why     string `yaml:"why"`
}

// Work, Fault and Liar are written as {kind, own fields}; each kind's file holds the fields.
type (
	Work  struct{ workload.Spec }
	Fault struct{ fault.Spec }
	Liar  struct{ byzantine.Spec }
)
