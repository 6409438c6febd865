// Package workload defines what simulated clients do. Each kind has a spec, which holds its YAML fields and generates
// scripts, and a client, which executes one script. A client sees only its node's replies, never the node's state.
//
// To add a kind, write a file with its spec, client and abilities, and add one line to kinds. hooks.go lists the optional methods.
package workload

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Spec is one workload of a scenario.
type Spec interface {
	Kind() string
	// Deeds returns the number of client operations, which counts towards MaxDeeds. An error names a field that is out of
	// range.
	Deeds() (int, error)
	// Scripts generates one script per client: what it does, and when. An error names the offending field.
	Scripts(env *Env, r *rand.Rand) ([]sim.Script, error)
}

// Claimer is a Spec that names what its clients must attempt for a run to be valid. Each claim is the name of a ledger
// count that must not stay 0.
type Claimer interface{ Claims() []string }

// Ledger counts that workloads claim.
const (
	Withdrawn     = "consents withdrawn"
	AdminsRevoked = "admins revoked"
	TagsRemoved   = "tags removed that were seen"
	DraftsEdited  = "texts edited as an earlier edit left them"
	RolesReturned = "roles given back"
	OutOfReach    = "rights asked for of who is no less"

	PiecesTakenOut = "pieces taken out of a text"
	PiecesMarked   = "pieces of a text marked"
	BlocksSplit    = "blocks split"
	BlocksMerged   = "blocks merged"
	CursorsMoved   = "cursors that edits moved"
	SeenByAll      = "answers that all writers have seen something"
	ThingsTakenOut = "things taken out of a tree"
	CellsCleared   = "entries taken out of a map"
	StepsMoved     = "items moved in a list"
	SecondThoughts = "things changed again before the disk had them"

	Senseless      = "requests without sense"
	AtBounds       = "sound requests at a bound"
	Counted        = "counts and metadata of what all share"
	TooManyWatched = "things watched at once"

	WordsFound   = "queries by words that found something"
	LookedAround = "queries for what is around a thing"

	WrittenElsewhere = "notes written at another's device"

	FilesRead   = "files of a space read back"
	BroughtBack = "operations that a file brought back"
)

// Env is the input of script generation.
type Env struct {
	Duration time.Duration
	Groups   map[string][]Seat // by group name
	Open     func(file string) ([]byte, error)
	Stop     func() error // polled; an error ends generation. May be nil
	Kernels  *gpu.Set     // the compute kernels

	// EarlyFault says that a fault begins with the run, so that the channel or page which one client creates for all may not
	// reach the others. A client that finds none then creates its own.
	EarlyFault bool

	Spaces      map[string][32]byte // by name
	Checkpoints map[[32]byte]bool   // the spaces in which writes can become final

	taskInputs map[[32]byte]bool // hashes of the jobs of all tasks workloads so far
	historyOps int               // of all history workloads so far
}

// poll calls Stop on every 64th iteration of a long loop.
func (e *Env) poll(i int) error {
	if i%64 == 0 && e.Stop != nil {
		return e.Stop()
	}
	return nil
}

// sampleTimes spreads n operations at random over the hosts and over the time from firstOpTime to the end. It returns the
// sorted times of each host.
func (e *Env) sampleTimes(seats []Seat, n int, r *rand.Rand) ([][]time.Duration, error) {
	if n <= 0 {
		return nil, fmt.Errorf("operations: %d is not a positive count", n)
	}
	times := make([][]time.Duration, len(seats))
	for k := range n {
		if err := e.poll(k); err != nil {
			return nil, err
		}
		i := r.IntN(len(seats))
		times[i] = append(times[i], firstOpTime+time.Duration(r.Int64N(int64(max(e.Duration-firstOpTime, 1)))))
	}
	for _, t := range times {
		slices.Sort(t)
	}
	return times, nil
}

// Limits of one workload. MaxDeeds also limits the sum over all workloads of a scenario.
const (
	MaxDeeds    = 1_000_000
	maxClients  = 100_000
	maxChannels = 10_000
	maxTasks    = 10_000
	maxSize     = 4096
)

// checkRange checks that a field is in 0..most.
func checkRange(field string, n, most int) error {
	if n < 0 || n > most {
		return fmt.Errorf("%s: %d is not in 0..%d", field, n, most)
	}
	return nil
}

// Seat describes a host and its user.
type Seat struct {
	Host   sim.HostID
	Seed   [32]byte   // of the user's identity key
	Spaces [][32]byte // that the host replicates
	Role   string
	Kernel uint8
	Device string // compute device; empty if it has none
	Liar   string
	Beacon bool

	External bool // it runs another program than an LGOS node
}

// kind pairs the constructor of a workload's spec with that of its client.
type kind struct {
	name      string
	spec      func() Spec
	newClient func(args) (sim.Person, error)
}

func kinds() []kind {
	return []kind{
		{"chat", func() Spec { return &Chat{} }, newChatClient},
		{"graph", func() Spec { return &Graph{} }, newGraphClient},
		{"roles", func() Spec { return &Roles{} }, newRolesClient},
		{"duels", func() Spec { return &Duels{} }, newRolesClient},
		{"passes", func() Spec { return &Passes{} }, newGrantClient},
		{"compute", func() Spec { return &Compute{} }, newComputeClient},
		{"trace", func() Spec { return &Trace{} }, newWriter},
		{"typing", func() Spec { return &Typing{} }, newTypingClient},
		{"clumsy", func() Spec { return &Clumsy{} }, newNegativeClient},
		{"visits", func() Spec { return &Visits{} }, newSharedDeviceClient},
		{"readers", func() Spec { return &Readers{} }, newReaderClient},
		{"outline", func() Spec { return &Outline{} }, newOutlineClient},
		{"quorum", func() Spec { return &Quorum{} }, newQuorumClient},
		{"move", func() Spec { return &Move{} }, newMoveClient},
		{"across", func() Spec { return &Across{} }, newAcrossClient},
		{"broadcasts", func() Spec { return &Broadcasts{} }, newBroadcastClient},
		{"backups", func() Spec { return &Backups{} }, newBackupClient},
		{"queries", func() Spec { return &Queries{} }, newQueryClient},
		{"tasks", func() Spec { return &Tasks{} }, newTasksClient},
		{"agents", func() Spec { return &Agents{} }, newAgentClient},
		{"edits", func() Spec { return &Edits{} }, newEditsClient},
		{"apps", func() Spec { return &Apps{} }, newAppsClient},
		{"coediting", func() Spec { return &Coediting{} }, newCoeditingClient},
		{"collisions", func() Spec { return &Collisions{} }, newCollisionsClient},
		{"history", func() Spec { return &History{} }, newHistoryClient},
		{"calls", func() Spec { return &Calls{} }, newCallsClient},
		{"races", func() Spec { return &Races{} }, newRacesClient},
		{"turnover", func() Spec { return &Turnover{} }, newTurnoverClient},
		{"finality", func() Spec { return &Finality{} }, newFinalityClient},
		{"membership", func() Spec { return &Membership{} }, newMembershipClient},
		{"upgrade", func() Spec { return &Upgrade{} }, newUpgradeClient},
		{"contests", func() Spec { return &Contests{} }, newContestClient},
		{"focus", func() Spec { return &Focus{} }, newFocusClient},
		{"crosslinks", func() Spec { return &Crosslinks{} }, newCrosslinksClient},
	}
}

// Kinds lists the names of all workloads.
func Kinds() []string {
	var names []string
	for _, k := range kinds() {
		names = append(names, k.name)
	}
	return names
}

// NewSpec returns an empty spec of the named kind, or nil if there is no such kind.
func NewSpec(name string) Spec {
	for _, k := range kinds() {
		if k.name == name {
			return k.spec()
		}
	}
	return nil
}

// New creates the client that executes a script.
func New(s sim.Script) (sim.Person, error) { return NewWith(s, nil) }

// NewWith is New for a script that may name the Custom compute kernels of a set.
func NewWith(s sim.Script, kernels *gpu.Set) (sim.Person, error) {
	for _, k := range kinds() {
		if k.name == s.Kind {
			p, err := k.newClient(args{list: s.Args, kernels: kernels})
			if err != nil {
				return nil, fmt.Errorf("script %s at host %d: %w", s.Kind, s.Host, err)
			}
			return p, nil
		}
	}
	return nil, fmt.Errorf("script at host %d: there is no client of kind %q", s.Host, s.Kind)
}

// group returns the hosts of the named groups, group by group. field is the YAML key to name in errors.
func (e *Env) group(field string, names ...string) ([]Seat, error) {
	var seats []Seat
	for _, n := range names {
		g, ok := e.Groups[n]
		if !ok {
			return nil, fmt.Errorf("%s: the scenario has no group %q", field, n)
		}
		for _, s := range g {
			if len(s.Spaces) == 0 {
				return nil, fmt.Errorf("%s: host %d of group %q replicates no space", field, s.Host, n)
			}
		}
		seats = append(seats, g...)
	}
	if len(names) == 0 {
		return nil, fmt.Errorf("%s: name at least one group", field)
	}
	if len(seats) == 0 {
		return nil, fmt.Errorf("%s: no host is in %q", field, names)
	}
	return seats, nil
}

// firstOpTime is the earliest time of a scheduled client operation. Only setup, such as creating channels, happens before
// it.
const firstOpTime = 2 * time.Second

// sampleHosts returns a random n of the hosts, sorted by id, or all of them if n is 0. It shuffles its argument.
func sampleHosts(seats []Seat, n int, r *rand.Rand) []Seat {
	if n <= 0 || n >= len(seats) {
		return seats
	}
	r.Shuffle(len(seats), func(i, j int) { seats[i], seats[j] = seats[j], seats[i] })
	seats = seats[:n]
	slices.SortFunc(seats, func(a, b Seat) int { return int(a.Host) - int(b.Host) })
	return seats
}
