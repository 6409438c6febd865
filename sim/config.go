package sim

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
)

// Config is everything that a run depends on.
type Config struct {
	Seed    Seed
	Seats   []Seat // Seats[i] describes host i+1
	Net     *netsim.Network
	WebRTC  *WebRTC // if nil, all connections use the plain handshake
	Plan    Plan
	Catalog Catalog

	Checkers []Checker
	Devices  map[string]Device // keyed by Seat.Device
	Static   StaticHost        // serves files by path; may be nil
	Jobs     []JobResult       // inexact results of an earlier run; these jobs are not recomputed
	Disk     DiskProfile       // zero fields default to those of DefaultDisk
	Wall0    time.Duration     // wall time of an unskewed clock at virtual time 0

	// Classify returns a payload's class, as an index into Classes. Only the ledger uses it. If it is nil, there is a
	// single class.
	Classify func(b []byte) uint8
	Classes  []string

	// Label returns the label of an event's Input or Effect, which Trigger.Of selects. If it is nil, no event has one.
	Label func(e *Event) string
	// UntilTriggered ends the run once every trigger has fired or expired. It needs the sequential engine.
	UntilTriggered bool

	Record     []HostID // hosts whose inputs are recorded
	Tape       Tape     // receives the inputs of all hosts not in Record; may be nil
	KeepEvents int      // maximum number of per-event hashes kept for finding the first divergence
	Poison     bool     // overwrite pooled structs after use, and check that sent bytes are never modified
	Until      *Key     // stop after the event with this key or, if a host's key names none, after that instant

	// Links, if not nil, observes the hosts' links. It needs the sequential engine.
	Links LinkObserver

	// Perturb, if its Luck is not 0, changes the network seed and the entropy of boots from a given time onward. Every
	// host's history before that time is bit-identical to the unperturbed run.
	Perturb Perturb

	// Probe, if not nil, is called at time 0, and then at each later time that it returns. A call follows the faults of
	// its instant and precedes the hosts' events. No process or client runs meanwhile, so it may also read and change the
	// clients. Probes are no events of the run, and do not affect its digest.
	Probe func(now time.Duration, v View) (next time.Duration)

	// Workers is the number of goroutines of the parallel engine; 0 selects the sequential engine. The Result and
	// everything that checkers observe are the same with both. The exception is a run ended by Stop, MaxEvents or a
	// broken invariant, in which the other hosts finish the current window.
	//
	// With workers, Classify and the processes and clients of different hosts are called concurrently. Checkers are
	// called one at a time, and so are runners, but concurrently with processes and clients.
	Workers int

	// ConcurrentCheckers makes the sequential engine call Observe on a second goroutine, some time after each event. The
	// Result is the same, however the run ends. Observe must then share nothing that changes with processes, clients, Probe,
	// Stop or Progress. The parallel engine ignores this, since its checkers always run concurrently.
	ConcurrentCheckers bool

	// BatchCheckers makes the sequential engine call Observe for many events in a row, on its own goroutine, which is faster than
	// to alternate between hosts and checkers. The checkers are up to date whenever Probe, Stop or Progress is called, and the
	// Result is the same. Observe must then share nothing that changes with processes or clients. ConcurrentCheckers takes precedence.
	BatchCheckers bool

	// HangLimit is the CPU time after which one call to a process or a client fails the run as Hung. A checker or a fault
	// gets 30 times as long, and compute jobs have no limit. 0 selects DefaultHangLimit, and a negative value turns the
	// watchdog off. WebAssembly has no watchdog.
	HangLimit time.Duration

	Stop      func() string // polled every few thousand events; a non-empty reason ends the run as Unknown
	MaxEvents uint64        // ends the run as Unknown after this many events; 0 means no limit
	Progress  func(Progress)
}

// Perturb replaces the network seed with Luck, starting at time From.
type Perturb struct {
	Luck uint64
	From time.Duration
}

// DiskProfile holds a disk's latencies.
type DiskProfile struct {
	Relaxed time.Duration // commit latency of a transaction that must survive only a tab crash
	Strict  time.Duration // commit latency of a transaction that must survive power loss
	PerByte time.Duration
	Read    time.Duration
	Flush   time.Duration // age at which a relaxed transaction also survives power loss
}

// DefaultDisk models browser storage on an SSD.
func DefaultDisk() DiskProfile {
	return DiskProfile{Relaxed: time.Millisecond, Strict: 8 * time.Millisecond, PerByte: 10 * time.Nanosecond, Read: time.Millisecond, Flush: 5 * time.Second}
}

// Progress reports how far a run has advanced.
type Progress struct {
	At, End            time.Duration
	Events, Deliveries uint64
}

// JobResult is the result of a job whose output depends on the device. It is stored so that a replay can reuse it.
type JobResult struct {
	Device, Kernel string
	Input          [16]byte // hash of the input
	Out            []byte
	Work           uint64
	Err            string
}

const maxHosts = 1 << 22

// MaxWorkers is the limit of Config.Workers.
const MaxWorkers = 64

// check validates the configuration and fills in defaults.
func (c *Config) check() error {
	if len(c.Seats) == 0 || len(c.Seats) > maxHosts {
		return fmt.Errorf("sim: Seats: the number of hosts, %d, is not in 1..%d", len(c.Seats), maxHosts)
	}
	for i, s := range c.Seats {
		if s.New == nil {
			return fmt.Errorf("sim: Seats[%d].New is missing", i)
		}
		if _, ok := c.Devices[s.Device]; s.Device != "" && !ok {
			return fmt.Errorf("sim: Seats[%d].Device: there is no device %q", i, s.Device)
		}
		if s.Late < 0 || s.Quota < 0 {
			return fmt.Errorf("sim: Seats[%d]: Late and Quota cannot be negative", i)
		}
	}
	if c.Net == nil {
		return fmt.Errorf("sim: Net is missing")
	}
	if c.Net.Hosts() < len(c.Seats) {
		return fmt.Errorf("sim: Net has %d hosts, Seats has %d", c.Net.Hosts(), len(c.Seats))
	}
	if err := c.WebRTC.check(len(c.Seats)); err != nil {
		return err
	}
	if len(c.Classes) > 250 {
		return fmt.Errorf("sim: Classes: %d exceeds the limit of 250", len(c.Classes))
	}
	if len(c.Classes) == 0 {
		c.Classes = []string{"data"}
	}
	for _, h := range c.Record {
		if h == 0 || int(h) > len(c.Seats) {
			return fmt.Errorf("sim: Record: there is no host %d", h)
		}
	}
	if c.Workers < 0 || c.Workers > MaxWorkers {
		return fmt.Errorf("sim: Workers %d is not in 0..%d", c.Workers, MaxWorkers)
	}
	if c.Workers > 0 && c.Tape != nil {
		return fmt.Errorf("sim: Tape requires Workers 0, because it receives all hosts' inputs in order")
	}
	if c.Workers > 0 && c.Links != nil {
		return fmt.Errorf("sim: Links requires Workers 0")
	}
	if c.Workers > 0 && c.UntilTriggered {
		return fmt.Errorf("sim: UntilTriggered requires Workers 0")
	}
	if c.Perturb.From < 0 {
		return fmt.Errorf("sim: Perturb.From %v is negative", c.Perturb.From)
	}
	d := DefaultDisk()
	for _, f := range []struct {
		name     string
		at       *time.Duration
		fallback time.Duration
	}{{"Relaxed", &c.Disk.Relaxed, d.Relaxed}, {"Strict", &c.Disk.Strict, d.Strict}, {"PerByte", &c.Disk.PerByte, d.PerByte},
		{"Read", &c.Disk.Read, d.Read}, {"Flush", &c.Disk.Flush, d.Flush}} {
		if *f.at < 0 {
			return fmt.Errorf("sim: Disk.%s is negative", f.name)
		}
		if *f.at == 0 {
			*f.at = f.fallback
		}
	}
	return c.Plan.check(len(c.Seats))
}

func (p *Plan) check(hosts int) error {
	if p.Calm < 0 || p.Calm > p.End {
		return fmt.Errorf("sim: Plan.Calm %v is not in 0..%v", p.Calm, p.End)
	}
	if !slices.IsSorted(p.Samples) || len(p.Samples) > 0 && (p.Samples[0] < 0 || p.Samples[len(p.Samples)-1] > p.End) {
		return fmt.Errorf("sim: Plan.Samples must be ascending and within 0..%v", p.End)
	}
	for i, s := range p.Scripts {
		if s.Host == 0 || int(s.Host) > hosts {
			return fmt.Errorf("sim: Plan.Scripts[%d]: there is no host %d", i, s.Host)
		}
	}
	for i, f := range p.Faults {
		if f.Begin < 0 || f.End < f.Begin || f.Begin >= p.Calm {
			return fmt.Errorf("sim: Plan.Faults[%d]: %s from %v to %v must be a valid window that begins before the quiescent period at %v", i, f.Kind, f.Begin, f.End, p.Calm)
		}
		err := f.checkLasting(hosts)
		if err != nil {
			return fmt.Errorf("sim: Plan.Faults[%d] (%s): lasting: %w", i, f.Kind, err)
		}
		if f.Trigger == nil {
			continue
		}
		if f.Begin == f.End {
			return fmt.Errorf("sim: Plan.Faults[%d] (%s): a trigger needs a period in which to count events", i, f.Kind)
		}
		err = f.Trigger.Check(hosts)
		if err != nil {
			return fmt.Errorf("sim: Plan.Faults[%d] (%s): trigger: %w", i, f.Kind, err)
		}
	}
	return nil
}
