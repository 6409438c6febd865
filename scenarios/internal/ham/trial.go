package ham

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/ham/lastwriter"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Act is a kind of action at a host.
type Act uint8

const (
	Writes   Act = iota // its client writes
	Back                // its clock steps back by Trial.Step
	Ahead               // its clock steps forward by Trial.Step
	Restarts            // it loses power for a second
	Leaves              // it goes down permanently
	Ends                // its client's write permission is revoked
	Away                // it is offline during the next two actions

	acts
)

func (a Act) String() string {
	return [...]string{"writes", "steps back", "steps ahead", "restarts", "leaves", "loses the right", "is away"}[a]
}

// Deed is one action at one host.
type Deed struct {
	Act  Act
	Host sim.HostID
}

// Trial is a sequence of actions on a register, spaced far enough apart for each to reach every host.
type Trial struct {
	Hosts  int // the last host is the owner, which is never revoked
	Deeds  []Deed
	Step   time.Duration // size of a clock jump
	Faults []sim.Window  // in addition to those that Deeds cause
	Rest   time.Duration // run time after the last action; 0 waits until all future-dated writes are in the past
}

func (t *Trial) String() string {
	var s []string
	for _, d := range t.Deeds {
		s = append(s, fmt.Sprintf("%d %v", d.Host, d.Act))
	}
	return strings.Join(s, ", ")
}

// Timing of a trial. Hosts are 50 ms apart and catch up within a few gossip periods.
const (
	pace     = 10 * time.Second
	deadline = pace - time.Second
	latency  = 50 * time.Millisecond
	wall0    = 1_800_000_000e9 // the correct wall time at the start: 2027-01-15
)

// actionTime returns the time of action i.
func actionTime(i int) time.Duration { return time.Duration(i+1) * pace }

// Candidate is a register implementation under test.
type Candidate struct {
	Name string
	make func(t *Trial) (seats []sim.Seat, query string)
}

// Candidates returns the two implementations that are compared.
func Candidates() []Candidate {
	return []Candidate{{"GUN's rule", gunHosts}, {"LGOS node", nodeHosts}}
}

// Run runs a trial on the candidate.
func (c Candidate) Run(seed uint64, t *Trial) (*lastwriter.Judge, *sim.Result, error) {
	seats, query := c.make(t)
	net, err := netsim.New(netsim.Config{Seed: seed, Hosts: t.Hosts, Sites: netsim.Fixed(latency)})
	if err != nil {
		return nil, nil, err
	}
	plan := t.plan()
	judge := lastwriter.New(lastwriter.Truth{Query: query, Keeper: sim.HostID(t.Hosts), Ends: t.revocations(), Patience: deadline})
	w, err := sim.New(sim.Config{Seed: sim.Seed(seed), Seats: seats, Net: net, Plan: plan, Wall0: wall0, Checkers: []sim.Checker{judge},
		Catalog: sim.Catalog{Person: newClient, Fault: fault.New}})
	if err != nil {
		return nil, nil, err
	}
	return judge, w.Run(), nil
}

// revocations returns when each host loses its write permission.
func (t *Trial) revocations() map[sim.HostID]time.Duration {
	ends := map[sim.HostID]time.Duration{}
	for i, d := range t.Deeds {
		if _, again := ends[d.Host]; d.Act == Ends && !again {
			ends[d.Host] = actionTime(i)
		}
	}
	return ends
}

// plan converts the actions to a simulator plan.
func (t *Trial) plan() sim.Plan {
	last, rest := actionTime(len(t.Deeds)-1), t.Rest
	p := sim.Plan{Scripts: make([]sim.Script, t.Hosts), Faults: slices.Clone(t.Faults)}
	for i := range p.Scripts {
		p.Scripts[i] = sim.Script{Host: sim.HostID(i + 1), Kind: "person"}
	}
	ask := func(h sim.HostID, at time.Duration, what string) {
		s := &p.Scripts[h-1]
		s.Args = append(s.Args, sim.Arg{Name: at.String(), Value: what})
	}
	if rest == 0 {
		for _, d := range t.Deeds {
			if d.Act == Ahead || d.Act == Back {
				rest += t.Step
			}
		}
		rest += 2 * pace
	}
	p.Calm, p.End = last+rest, last+rest
	window := func(kind string, from, to time.Duration, h sim.HostID, more ...sim.Arg) {
		p.Faults = append(p.Faults, sim.Window{Kind: kind, Begin: from, End: to, Args: append([]sim.Arg{{Name: "hosts", Value: fmt.Sprint(h)}}, more...)})
	}
	for i, d := range t.Deeds {
		at := actionTime(i)
		switch d.Act {
		case Writes:
			ask(d.Host, at, lastwriter.Words(i+1))
		case Ends:
			ask(sim.HostID(t.Hosts), at, fmt.Sprint(revoke, d.Host))
		case Ahead:
			window("clock-jump", at, at, d.Host, sim.Arg{Name: "jump", Value: t.Step.String()})
		case Back:
			window("clock-jump", at, at, d.Host, sim.Arg{Name: "jump", Value: (-t.Step).String()})
		case Restarts:
			window("power-loss", at, at+time.Second, d.Host)
		case Away:
			p.Faults = append(p.Faults, sim.Window{Kind: "offline", Begin: at, End: min(at+5*pace/2, p.Calm),
				Args: []sim.Arg{{Name: "from", Value: fmt.Sprint(d.Host)}, {Name: "to", Value: netsim.HostRange(1, sim.HostID(t.Hosts)).String()}}})
		case Leaves:
			window("power-loss", at, p.Calm, d.Host)
		}
	}
	for at := actionTime(0) + deadline; at < p.End; at += pace {
		p.Samples = append(p.Samples, at)
	}
	return p
}

// revoke is the prefix of the owner's revocation request. Any other request is a value to write.
const revoke = "revoke "

// client sends its script's requests at their scheduled times.
type client struct{ requests []scriptedRequest }

type scriptedRequest struct {
	at   time.Duration
	what string
}

func newClient(s sim.Script) (sim.Person, error) {
	p := &client{}
	for _, a := range s.Args {
		at, err := time.ParseDuration(a.Name)
		if err != nil {
			return nil, err
		}
		p.requests = append(p.requests, scriptedRequest{at, a.Value})
	}
	return p, nil
}

// Wake is called at every boot and at the times that the client asked for.
func (p *client) Wake(_ step.Now, h *sim.Hands) {
	for len(p.requests) > 0 && p.requests[0].at <= h.Time() {
		h.Ask([]byte(p.requests[0].what))
		p.requests = p.requests[1:]
	}
	if len(p.requests) > 0 {
		h.Wake(p.requests[0].at - h.Time())
	}
}

func (*client) See(step.Now, *step.Reply, *sim.Hands) {}
