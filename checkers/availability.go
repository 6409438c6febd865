package checkers

import (
	"fmt"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// availability reports, for each space, what could be read and written when, and judges that it was all that the faults allowed and no
// more: a quorum of beacons in reach serves, one out of reach does not, and no person waits for ever (REP-1, REP-2, REP-4, REP-5).
type availability struct {
	tally
	*book
	attempts []*attempt
	awaited  map[asking]*attempt
	writes   []*operation
	owed     int // attempts that had to be served
	barred   int // and those that could not be
	shelves  shelves
}

// attempt is a request that needs other hosts.
type attempt struct {
	*request
	mayNeed []*placing // all that its host did not know to be retired when it was asked
	needed  []*placing // in force there when it was served, or given up
	answer  remoteAnswer
	served  time.Duration // 0 while it is not
}

// remoteAnswer is what a view that waits for other hosts shows.
type remoteAnswer struct {
	Unknown bool            `cbor:"unknown"`
	Ops     []key           `cbor:"ops"`
	Stale   bool            `cbor:"stale"`
	Heads   []key           `cbor:"heads"`
	View    cbor.RawMessage `cbor:"view"`
}

func newAvailability(b *book) *availability {
	return &availability{
		tally: tally{name: "availability"}, book: b, awaited: map[asking]*attempt{},
		shelves: shelves{sources: map[key][]sim.HostID{}, stocked: map[key]stocked{}, booted: map[key][]time.Duration{}},
	}
}

// Name implements sim.Checker.
func (a *availability) Name() string { return a.name }

// Wants implements sim.Checker.
func (a *availability) Wants() sim.Kinds { return a.wants() }

// Observe implements sim.Checker.
func (a *availability) Observe(e *sim.Event) {
	switch a.observe(e); e.Kind {
	case sim.OnRequest:
		if r := a.asked[asking{e.Host, e.Input.(*step.Request).ID}]; r != nil && r.remote() {
			a.begin(r)
		}
	case sim.OnNote, sim.OnBoot, sim.OnCrash:
		if a.truth.Node.Shelf > 0 {
			a.stocks(e)
		}
	case sim.OnReply:
		a.replied(e, e.Effect.(*step.Reply))
	}
}

func (a *availability) begin(r *request) {
	x := &attempt{request: r, mayNeed: a.placements(r.host, r.space, func(*placing) bool { return true })}
	if x.mayNeed != nil || r.do == "view_across" {
		a.attempts, a.awaited[r.asking] = append(a.attempts, x), x
	}
}

func (a *availability) replied(e *sim.Event, out *step.Reply) {
	r := a.asked[asking{e.Host, out.Request}]
	if r != nil && out.Status == step.Accepted && a.ops[r.op] != nil {
		if a.writes = append(a.writes, a.ops[r.op]); !r.remote() {
			a.begin(r)
			return
		}
	}
	x := a.awaited[asking{e.Host, out.Request}]
	if x == nil || !r.remote() && out.Status != step.Durable {
		return
	}
	delete(a.awaited, r.asking)
	x.needed = a.inForce(r.host, r.space)
	if out.Status != step.Denied && a.wide.Unmarshal(out.Body, &x.answer) == nil && !x.answer.Unknown && !x.answer.Stale {
		x.served = e.Key.At
	}
}

// Verdict implements sim.Checker.
func (a *availability) Verdict(end sim.End) sim.Verdict {
	s := a.look(end.At, end.View, true)
	writes := a.byLocus(a.writes)
	services := make([][3]service, len(a.spaces))
	for _, x := range a.attempts {
		due := x.at + a.truth.Node.Round
		late := due + a.truth.Node.Round/8
		if x.served == 0 && (x.gone && x.went <= late || late > end.At) {
			continue
		}
		if a.checked++; x.remote() && (x.first == 0 || x.replied > late) && !a.truth.background(x.host, x.at, late) {
			a.fail(late, x.event, "host %d kept its person waiting for request %d (%s) of %v: after %v it is to say that it does not know", x.host, x.id, x.do, x.at, a.truth.Node.Round)
		}
		switch {
		case x.do == "view_across":
			for _, sp := range a.fetched(x, due) {
				services[sp.number][2].add(x, due)
			}
		case x.first == step.Denied:
		case x.do == "view_quorum":
			a.judge(x, due, writes[a.locusOf(x.request)])
			services[a.byID[x.space].number][0].add(x, due)
		default:
			a.judge(x, due, nil)
			services[a.byID[x.space].number][1].add(x, due)
		}
	}
	told := append(a.report(services), a.owed, "had to be served", a.barred, "cut off from a quorum")
	if end.Cut == "" && len(a.placings) > 0 {
		told = append(told, a.settled(s), "hosts know the moves to be over")
	}
	if a.truth.Node.Shelf > 0 {
		told = append(told, a.shelves.compared, fmt.Sprintf("queries answered anew; no host keeps over %.1f %% of the graph", a.widest(s, end.View)))
		a.metric("copies up to date though a holder lies", float64(a.shelves.doubted), "")
		a.metric("priority subgraphs up to date", float64(a.shelves.followed), "")
		a.metric("priority subgraphs stale, with all that was in reach", float64(a.shelves.outlived), "")
	}
	for _, sp := range a.spaces {
		if t := &a.truth.Spaces[sp.number]; t.Priority.Keepers != nil {
			told = append(told, a.kept(sp, end), "bodies at the priority beacons of "+t.Name)
		}
	}
	a.metric("attempts that had to be served", float64(a.owed), "")
	a.metric("attempts cut off from a quorum", float64(a.barred), "")
	return a.verdict(end, counts(told...))
}

// judge holds an attempt to the beacons that its host could reach. Each concurrent write to its element may cost a read one more turn.
func (a *availability) judge(x *attempt, due time.Duration, rivals []*operation) {
	until := due
	if x.served > 0 {
		until = min(due, x.served)
	}
	for _, p := range x.needed {
		if !p.met(func(h sim.HostID) bool { return !a.truth.severed(x.host, h, x.at, until) }) {
			if a.barred++; x.served == until {
				a.fail(until, x.event, "host %d served request %d (%s), though it could not reach %d of the beacons %v since it was asked", x.host, x.id, x.do, p.Acks, p.Beacons)
			}
			return
		}
	}
	turns, needs := 2, slices.Clone(x.mayNeed) // the second for what either end lacks
	for _, o := range rivals {
		if o.at >= x.at && o.at < due {
			turns++
		}
	}
	for _, p := range a.placings {
		if array(p.op.head.Space) == x.space && p.op.at >= x.at && p.op.at < due {
			turns, needs = turns+2, append(needs, p)
		}
	}
	inReach := func(h sim.HostID) bool {
		return a.truth.serves(h, x.host, x.at, due) && a.truth.fits(h, x.host, turns, 0)
	}
	if x.do == "place_space" || slices.ContainsFunc(needs, func(p *placing) bool { return !p.met(inReach) }) {
		return
	}
	if a.owed++; x.served != until {
		a.fail(due, x.event, "host %d did not serve request %d (%s) of %v in space %s by %v, though %d of the beacons %v were in reach all that time",
			x.host, x.id, x.do, x.at, a.truth.Spaces[a.byID[x.space].number].Name, due, needs[0].Acks, needs[0].Beacons)
	}
}

// settled judges that in the end no space needs its former beacons, and counts the hosts at which that is so.
func (a *availability) settled(s *snapshot) (hosts int) {
	honest := func(h sim.HostID) bool { return a.truth.host(h).Honest }
	for _, k := range s.hold {
		switch all := a.inForce(k.host, k.space.id); {
		case len(all) == 1:
			hosts++
		case len(all) > 1 && !slices.ContainsFunc(all, func(p *placing) bool { return !p.met(honest) }):
			a.fail(s.at, "", "host %d still needs the beacons %v, which were to be replaced by %v since %v", k.host, all[0].Beacons, all[1].Beacons, all[1].op.at)
		}
	}
	return hosts
}

// service is what became of one kind of attempts in one space.
type service struct {
	asked   int
	took    []time.Duration // of those served in time
	seconds [][2]int        // asked in each, and served in time of these
}

func (s *service) add(x *attempt, due time.Duration) {
	at := int(x.at / time.Second)
	s.seconds = append(s.seconds, make([][2]int, max(0, at+1-len(s.seconds)))...)
	s.asked++
	if s.seconds[at][0]++; x.served > 0 && x.served <= due {
		s.took = append(s.took, x.served-x.at)
		s.seconds[at][1]++
	}
}

// report gives each space's shares as metrics and, where not all was served, over time; and the sums for the verdict.
func (a *availability) report(services [][3]service) (told []any) {
	for kind, name := range [...]string{"quorum reads", "durable writes", "fetches"} {
		var all service
		for i := range services {
			s := &services[i][kind]
			if s.asked == 0 {
				continue
			}
			all.asked, all.took = all.asked+s.asked, append(all.took, s.took...)
			line := sim.Series{Name: fmt.Sprintf("space %s: %s served", a.truth.Spaces[i].Name, name), Unit: "%"}
			a.metric(line.Name, share(len(s.took), s.asked), "%")
			for at, n := range s.seconds {
				if n[0] > 0 {
					line.At, line.Y = append(line.At, time.Duration(at)*time.Second), append(line.Y, share(n[1], n[0]))
				}
			}
			if len(s.took) < s.asked {
				a.series = append(a.series, thin(line, 200))
			}
		}
		if all.asked > 0 {
			a.percentiles("time of "+name, all.took, all.asked)
			told = append(told, len(all.took), fmt.Sprintf("of %d %s in time", all.asked, name))
		}
	}
	return told
}
