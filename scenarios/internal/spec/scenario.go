// Package spec defines a scenario and the settings of a run as plain data, with their YAML form, defaults, validation and
// --set keys.
//
// Package scenarios exports these types as aliases, so every exported field and method here is public API. What only the
// builder and the catalogue need is therefore a function, never a method.
package spec

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Scenario describes one simulation: which hosts exist, what their clients do, and what goes wrong.
type Scenario struct {
	Name     string        `yaml:"name"`              // one word without / or @; empty means the file's name
	About    string        `yaml:"about"`             // a description, for people
	Nodes    int           `yaml:"nodes"`             // number of hosts, unless the run overrides it with --nodes
	Duration time.Duration `yaml:"duration"`          // virtual time of workloads and faults; a quiescent period for the liveness checks follows
	Sample   time.Duration `yaml:"sample"`            // interval at which checkers read node state
	Network  Network       `yaml:"network"`           // latency, loss, bandwidth and NATs
	Spaces   []string      `yaml:"spaces"`            // names of the spaces
	Groups   []Group       `yaml:"groups"`            // sets of hosts that are configured alike
	Work     []Work        `yaml:"work,omitempty"`    // what the clients do
	Faults   []Fault       `yaml:"faults,omitempty"`  // what goes wrong, where and when
	Node     Node          `yaml:"node,omitempty"`    // protocol settings of every node
	Disk     Disk          `yaml:"disk,omitempty"`    // settings of every host's disk
	Durable  float64       `yaml:"durable,omitempty"` // fraction of requests that must become durable; 0 means 1 without faults and Byzantine nodes, otherwise each request that can
	Waive    []Waiver      `yaml:"waive,omitempty"`   // checkers that may have nothing to check, and conformance properties that may be violated
	Expect   []string      `yaml:"expect,omitempty"`  // entries of the form "fail CHECKER": the run passes only if those checkers fail and the others pass

	Seed uint64 `yaml:"seed,omitempty"` // the seed at which it is a test: the default of run, and always among the seeds of ci and sweep; a run from Go has that of its settings

	Gaps []Gap         `yaml:"gaps,omitempty"` // idle time that is inserted into the run, in addition to the duration
	Tail time.Duration `yaml:"tail,omitempty"` // least length of the quiescent period, so that long timers expire; 0 means what the liveness checks need

	// DurableWhy says why Durable is below 1. The durability checker's verdict shows it.
	DurableWhy string `yaml:"durable_why,omitempty"`

	// Promises lists the properties of the checker history that must hold: convergence, no-lost-write, no-invented-value,
	// read-your-writes, monotonic-reads, insertion-in-place, progress and linearizability. Empty means all but linearizability.
	Promises []string `yaml:"promises,omitempty"`

	NoExcuse []string `yaml:"no_excuse,omitempty"` // excuses of checkers that are turned off, as in gone/no-quorum: the violations that they hide fail the run

	Enforce []string `yaml:"enforce,omitempty"` // the conformance rules that fail the run, or all or none; the others only warn, unless they protect users; empty means all

	Searchable bool `yaml:"searchable,omitempty"` // workloads lengthen each text that is too common for the checkers gone and secret to search for

	NodeRange []int `yaml:"node_range,omitempty"` // for external nodes: the least and the most nodes that a sweep may choose, as in [3, 7]; empty means that it keeps their number

	Steps  []script.Step      `yaml:"steps,omitempty"`  // requests that named hosts make at fixed times
	Assert []script.Assertion `yaml:"assert,omitempty"` // what must hold of the hosts' state and the run's metrics

	Published  []Published `yaml:"published,omitempty"`  // reference figures to print beside the run's own
	Placements []Placement `yaml:"placements,omitempty"` // which beacons replicate a space
	Charters   []Charter   `yaml:"charters,omitempty"`   // rights settings of spaces

	Rollout *Rollout `yaml:"rollout,omitempty"` // releases that the developer publishes during the run, and launchers that install them

	Topology string     `yaml:"topology,omitempty"` // the only links that honest nodes open: line, ring, star, grid, full or edges; empty means edges if there are any, and otherwise that nodes find their own peers
	Edges    [][]string `yaml:"edges,omitempty"`    // the links of the topology edges, as pairs of groups or host numbers

	Rates []Rate `yaml:"rates,omitempty"` // the rates of single sites and links

	Embedding *Embedding `yaml:"embedding,omitempty"` // another model for the job text.embed

	DataFolder string `yaml:"data_folder,omitempty"` // where latency files and traces are looked for first, and commands run; empty means the folder of the scenario's file

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0

	storedData   map[string][]byte  // the data files that its plan holds, by name; may be nil
	pinnedBuilds map[string]string  // the SHA-256 of each compiled build, by name, if it comes from a plan
	source       *yamlfile.Document // the file that it was loaded from; may be nil
	extensions   *Extensions        // see With; may be nil
}

// Group describes a set of hosts that are configured alike. Group sizes add up to the run's number of nodes: the one group
// with neither a count nor a share gets the remainder.
type Group struct {
	Name     string   `yaml:"name"`                            // the name by which workloads and faults refer to it; required
	Count    int      `yaml:"count,omitempty"`                 // number of hosts
	Share    float64  `yaml:"share,omitempty"`                 // fraction of the run's nodes
	Kernel   uint8    `yaml:"kernel,omitempty" unit:"release"` // node release, 1 to 6; 0 means node.kernel
	Then     uint8    `yaml:"then,omitempty" unit:"release"`   // node release after a restart, on the same disk; 0 means unchanged
	Build    string   `yaml:"build,omitempty"`                 // instead of Kernel: real code to run, as a release such as v0.1 or newest-release, a git revision, a source folder or a .wasm file
	Later    []string `yaml:"later,omitempty"`                 // instead of Then: the build or release number of each later boot; the last one stays
	Spaces   []string `yaml:"spaces,omitempty"`                // each host replicates one of these spaces, round-robin; empty means the scenario's
	All      bool     `yaml:"all,omitempty"`                   // each host replicates all of Spaces instead
	Beside   []string `yaml:"beside,omitempty"`                // each host also replicates these spaces
	Role     string   `yaml:"role,omitempty"`                  // role in the host's spaces: guest, member, admin or owner; empty means none
	Device   string   `yaml:"device,omitempty"`                // compute speed, as a .yaml file from bench gpu --save-profile or one of xeon (a measured CPU), desktop, laptop, phone, hidden (a background tab) and fused (a laptop that rounds differently); empty means none, so it runs no jobs
	Rounding string   `yaml:"rounding,omitempty"`              // how its device rounds matmul.f32: fma (it fuses multiply-adds) or split (it sums in four lanes); empty means like the reference
	Index    bool     `yaml:"index,omitempty"`                 // each host keeps a full-text index
	Site     string   `yaml:"site,omitempty"`                  // the region, or the site of the latency file, at which its hosts are; empty means a random one for each host
	Beacon   bool     `yaml:"beacon,omitempty"`                // each host is an independently owned server on which its spaces can be placed
	Keeper   bool     `yaml:"keeper,omitempty"`                // with Beacon: it stores only the priority subgraphs, and counts in no quorum
	Liar     *Liar    `yaml:"liar,omitempty"`                  // Byzantine strategy; nil means honest

	Up   BitRate `yaml:"up,omitempty"`   // rate of each host's uplink, as in 2 Mbit/s; 0 means that of its site or the network
	Down BitRate `yaml:"down,omitempty"` // rate of each host's downlink; 0 means that of its site or the network

	Leaf bool `yaml:"leaf,omitempty"` // each host stays out of the mesh and only pulls, as it otherwise does while its link is too slow; from release 3 on

	Command []string `yaml:"command,omitempty"` // a program and its arguments: the hosts are external nodes, which it runs; needs --allow-exec

	LaterCommands [][]string `yaml:"later_commands,omitempty"` // with Command: the command of each later boot, on the same disk; the last one stays

	Service bool `yaml:"service,omitempty"` // with Beacon: it signs Hub's digests without a client, under an identity of its own, and may have a role

	Signaling bool       `yaml:"signaling,omitempty"` // each host is a signaling service, not a node; all connections then use WebRTC setup
	Relay     *sim.Relay `yaml:"relay,omitempty"`     // each host is a relay with these limits, not a node

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// Node holds the settings of every node. A zero field means the default.
type Node struct {
	Kernel uint8         `yaml:"kernel,omitempty" unit:"release"` // node release of the groups that specify none; 0 means the newest
	Fanout int           `yaml:"fanout,omitempty"`                // sets the default number of a node's neighbours, which is membership.active. Only before protocol 3 is it also the number to which a new operation is pushed; 0 means 4
	Gossip time.Duration `yaml:"gossip,omitempty"`                // anti-entropy interval: the period of comparing heads; 0 means 1s
	Gone   int           `yaml:"gone,omitempty"`                  // permanently dead contacts at the start of each invitation, or in a second one
	Left   int           `yaml:"left,omitempty"`                  // contacts in the same place that have left the space but share another with the node

	Strangers bool `yaml:"strangers,omitempty"` // invitations name no replica, so nodes must find peers by signaling
	Unvetted  bool `yaml:"unvetted,omitempty"`  // contacts are purely random and eclipse is checked; otherwise two of the first four are honest

	Strategy  string    `yaml:"strategy,omitempty"`  // broadcast from release 3 on, which is plumtree, flood, gossipsub or one added from Go; empty means plumtree
	Broadcast Broadcast `yaml:"broadcast,omitempty"` // timing of that broadcast

	Validation time.Duration `yaml:"validation,omitempty"` // CPU time that a node spends on each operation from a peer before it forwards it

	Receipts int `yaml:"receipts,omitempty"`           // receipts from other hosts that make an operation durable; 0 means 2
	Shelf    int `yaml:"shelf,omitempty" unit:"bytes"` // size of the remote-space cache in bytes; with 0 a host knows only its own spaces

	Page int `yaml:"page,omitempty"` // records in a page of the disk at boot, from release 4 on; a page also has at most 256 bytes for each; 0 means 512

	Limits NodeLimits `yaml:"limits,omitempty"` // lower limits for queues and caches

	Contacts   string     `yaml:"contacts,omitempty"`   // the group whose hosts invitations name; empty means all hosts
	Membership Membership `yaml:"membership,omitempty"` // sizes of the membership views, from release 3 on

	RollbackWindow time.Duration `yaml:"rollback_window,omitempty"` // running time for which release 4 or later keeps its disk whole for releases 1 to 3; 0 means 168h, or no window if no host runs an earlier release
}

// Membership sizes the HyParView views that node release 3 keeps for each space.
type Membership struct {
	Active  int           `yaml:"active,omitempty"`  // number of neighbours; 0 means max(fanout+1, receipts+2), or 3×fanout with gossipsub
	Passive int           `yaml:"passive,omitempty"` // number of other known peers; 0 means 30
	Cycle   time.Duration `yaml:"cycle,omitempty"`   // shuffle interval; 0 means 10s
}

// Disk configures every host's disk. A zero field means the simulator's default.
type Disk struct {
	Strict time.Duration `yaml:"strict,omitempty"` // latency of a commit that survives a power loss; 0 means 8ms
}

// Network configures the links between hosts.
type Network struct {
	Kind      string        `yaml:"kind"`                                // source of the base latencies: regions, fixed, lognormal or matrix
	Latency   time.Duration `yaml:"latency,omitempty"`                   // for fixed: one-way latency
	File      string        `yaml:"file,omitempty"`                      // for matrix: a file of measured latencies, as a matrix, a list of pairs, nested JSON or a GML graph
	Unit      string        `yaml:"unit,omitempty"`                      // for matrix, the unit of numbers that have none: s, ms, us or ns; empty means the one that the file states, or else s for GML and a printed guess for the rest
	Times     string        `yaml:"times,omitempty"`                     // for matrix, what the file measures: round-trip or one-way; empty means what the file states, or else round-trip, but one-way for GML
	Jitter    float64       `yaml:"jitter,omitempty" time:"jitter_time"` // a uniform random delay of up to this fraction of the latency is added; a time stands for JitterTime
	Loss      float64       `yaml:"loss,omitempty"`                      // fraction of packets that are lost
	Duplicate float64       `yaml:"duplicate,omitempty"`                 // fraction of packets that are duplicated
	Reorder   float64       `yaml:"reorder,omitempty"`                   // fraction of packets that are reordered
	Bandwidth bool          `yaml:"bandwidth,omitempty"`                 // hosts have finite rates: those of their region or of their node in a GML file, or else 20 Mbit/s up and 50 down

	JitterTime time.Duration `yaml:"jitter_time,omitempty"` // a uniform random delay of up to this time is added, on any link

	Up        BitRate `yaml:"up,omitempty"`         // rate of every host's uplink, as in 5 Mbit/s; 0 means as Bandwidth says
	Down      BitRate `yaml:"down,omitempty"`       // rate of every host's downlink; 0 means as Bandwidth says
	FileRates bool    `yaml:"file_rates,omitempty"` // for matrix: hosts have the rates of their node in a GML file; Bandwidth implies it

	Congestion bool `yaml:"congestion,omitempty"`  // connections have SCTP's congestion control, and lose segments rather than whole messages
	KeepWindow bool `yaml:"keep_window,omitempty"` // with Congestion and the transport rfc4960: an idle connection keeps its window, as in pion

	Transport string `yaml:"transport,omitempty"` // with Congestion, whether tabs follow Chromium and beacons pion, or all hosts the RFC: webrtc or rfc4960; empty means rfc4960

	TabTimeout time.Duration `yaml:"tab_timeout,omitempty"` // with the transport webrtc, a tab's longest retransmission timeout, from 1s to 4s; 0 means 4s

	Downlinks string `yaml:"downlinks,omitempty"` // with Congestion: strict, or bursty for downlinks that exceed their rates after idle time, as in plans that name neither; empty means strict

	Granularity string `yaml:"granularity,omitempty"` // with the transport webrtc: messages, or packets to add needless retransmissions, ICE's consent checks and finite queues on downlinks, which matter on slow links; empty means messages

	Unreliable string `yaml:"unreliable,omitempty"` // with Congestion: shared if unreliable messages wait for the same window as reliable ones, or bypass if they are sent at once; empty means bypass

	NAT         netsim.NATShares `yaml:"nat,omitempty"`         // fractions of hosts behind each type of NAT; needs signaling
	Connections int              `yaml:"connections,omitempty"` // needs signaling: connection limit of a browser; 0 means 500

	CollectAfter time.Duration `yaml:"collect_after,omitempty"` // needs signaling: how long a closed connection still counts towards that limit; 0 means 5m
}

// BestData is a file name that stands for the measured data set if it is installed, and for a synthetic one otherwise.
const BestData = "best"

// Waiver lets a run pass although a checker had nothing to check or, if it names a conformance property, although
// that property was violated.
type Waiver struct {
	Checker  string `yaml:"checker"`            // name of the checker; required
	Property string `yaml:"property,omitempty"` // name or whole id of a conformance property whose violations are excused
	Why      string `yaml:"why"`                // the reason, which the output shows
}

// Published is a result from the literature that a run prints beside its own. It does not affect the outcome.
type Published struct {
	Metric string  `yaml:"metric"`          // name of a metric of any checker
	Value  float64 `yaml:"value"`           // the published value
	Source string  `yaml:"source"`          // where it was published
	Nodes  int     `yaml:"nodes,omitempty"` // size of the published experiment; 0 means that of the scenario
}

// Placement puts a space on beacons (REP-1). In a space without one, receipts come from neighbours.
type Placement struct {
	Space   string   `yaml:"space"`             // name of the space; required
	Kind    string   `yaml:"kind,omitempty"`    // sets the number of beacons to 1, 3 or 5: personal, project or guild; empty means project
	On      []string `yaml:"on"`                // groups of beacons, of which the first hosts that replicate the space are used; required
	Beacons int      `yaml:"beacons,omitempty"` // replication factor n; overrides Kind
	Acks    int      `yaml:"acks,omitempty"`    // write quorum w; 0 means a majority

	Priority []string `yaml:"priority,omitempty"` // node and relation types of the priority subgraph, which keepers store

	Spares  []string      `yaml:"spares,omitempty"`  // groups of beacons with which a signed-in owner's node replaces failed ones
	Silence time.Duration `yaml:"silence,omitempty"` // time after which a silent beacon is replaced; 0 means 10s
}

// Work, Fault and Liar are tagged unions. In YAML each is a mapping of "kind" and the fields of that kind's spec.
type (
	Work  struct{ workload.Spec }
	Fault struct{ fault.Spec }
	Liar  struct{ byzantine.Spec }
)
