package spec

import (
	"cmp"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Settings holds the choices of one run that are not part of the scenario.
type Settings struct {
	Seed   uint64
	Luck   uint64            // network seed: changes packet delays and losses only, not hosts, plan or locations; 0 derives it from Seed
	LuckAt *sim.Perturb      // changes the network seed from a given time on, see sim.Config.Perturb; not stored in the plan
	Nodes  int               // 0 means the scenario's number
	Hosts  netsim.HostSet    // the hosts that take part; empty means all
	Set    map[string]string // overrides; see Keys
	Device string            // cpu (default), webgpu or auto

	// Variant is the only shader variant that a GPU tries, see device.Options. Like Device, it changes no result.
	Variant string
	// Adapter names the GPU to use, see device.Options. It changes no result either.
	Adapter string

	// Against names a build as Group.Build does, and gives it to some hosts of each honest group that runs the default
	// release. A file or folder is relative to the current folder. A run in which no host gets it is vacuous.
	Against      string
	AgainstShare float64        // the fraction of each group; 0 means half, but about 24 hosts in a larger run
	AgainstHosts netsim.HostSet // instead of a share: exactly these hosts. A plan names them

	Workers    int        // workers of the parallel engine, see sim.Config.Workers; 0 selects the sequential engine
	Strategies Strategies // custom broadcast strategies for this run alone; those of Extensions stay with the scenario

	// ConcurrentCheckers uses a second core for the checkers, see sim.Config. It is ignored with Enough or
	// Limits.MaxWallFailed, which read the checkers during the run.
	ConcurrentCheckers bool

	Limits   Limits
	Record   []sim.HostID // hosts whose inputs are recorded, so that each can be replayed alone
	Tape     sim.Tape     // receives the inputs of all other hosts, see sim.Config.Tape
	Observe  sim.Checker  // sees events as the checkers do, but its verdict is ignored
	Until    *sim.Key
	Ready    func(nodes int) // called once, after setup and before the first event
	Progress func(sim.Progress)
	Enough   string        // the run may end as soon as this checker has failed
	Stop     func() string // polled; a non-empty reason ends the run with the outcome unknown
	Poison   bool
	NoHashes bool // omit the per-event hashes with which a replay is compared
	Brief    bool // a run that passes returns no plan file, which saves time in a search
	Alone    bool // no other run shares the process, so its CPU time and memory are this run's; otherwise only wall time is reported

	// ObserveLate says that Observe reads nothing but its events, and so may see them in batches, which makes the run faster.
	// See sim.Config.BatchCheckers.
	ObserveLate bool

	// Links, if not nil, observes the hosts' links. The run then uses the sequential engine, whatever Workers says.
	Links sim.LinkObserver

	// VerifyAll verifies even the signatures that the run has just made with a genuine key. It takes longer, and changes no result.
	VerifyAll bool

	// OnlyChecker, if set, leaves out the checkers that this one does not need, or all if none has the name. The digest stays the same,
	// but a pass then means little.
	OnlyChecker string

	// Say receives a one-line notice when the run falls back to something else, with the reason.
	Say func(string)
	// Downloading receives a one-line notice before the run downloads a file of a pretrained model, and when that download waits.
	Downloading func(string)
	// Transfer starts a display of such a download. update receives the bytes so far, and done ends the display.
	Transfer func(name string, size int64) (update func(have int64), done func())
	// Seat can replace a host's process with a custom one. If the returned seat's Liar is not empty, checkers expect
	// nothing of that host. It is called a second time if the plan has a triggered fault, for the run after its rehearsal.
	// A plan file does not mention it, unlike Extensions.Processes, and so replays without it.
	Seat func(h sim.HostID, s sim.Seat) sim.Seat
}

// Limits holds the resource limits that end a run with the outcome unknown. A zero field means no limit.
type Limits struct {
	MaxWall   time.Duration
	MaxEvents uint64
	MaxMem    int64 // bytes of Go heap

	// MaxWallFailed is MaxWall for a run in which a checker has failed unexpectedly. A bug can make nodes generate work forever.
	MaxWallFailed time.Duration
}

// Under returns the scenario with the overrides of set applied, without generating a plan. An error names an unknown key
// or a value that is out of range.
func (s Scenario) Under(set Settings) (Scenario, error) {
	s, err := Apply(s, set.Set)
	if err == nil {
		_, err = BroadcastPolicy(&s, set.Strategies)
	}
	return s, cmp.Or(err, CheckBounds(&s))
}
