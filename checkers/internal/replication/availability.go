package replication

import (
	"fmt"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Availability reports, for each space, what could be read and written when, and judges that it was all that the faults allowed and no
// more: a quorum of beacons in reach serves, one out of reach does not, and no person waits for ever (REP-1, REP-2, REP-4, REP-5).
type Availability struct {
	report.Builder
	*model.History
	attempts []*attempt
	awaited  map[model.RequestID]*attempt
	writes   []*model.Operation
	owed     int // attempts that had to be served
	barred   int // and those that could not be
	shelves  shelves
}

// attempt is a request that needs other hosts.
type attempt struct {
	*model.Request
	mayNeed []*model.PlacementProposal // all that its host did not know to be retired when it was asked
	needed  []*model.PlacementProposal // in force there when it was served, or given up
	answer  remoteAnswer
	served  time.Duration // 0 while it is not
}

// remoteAnswer is what a view that waits for other hosts shows.
type remoteAnswer struct {
	Unknown bool            `cbor:"unknown"`
	Ops     []decode.Key    `cbor:"ops"`
	Stale   bool            `cbor:"stale"`
	Heads   []decode.Key    `cbor:"heads"`
	View    cbor.RawMessage `cbor:"view"`
}

func NewAvailability(b *model.History) *Availability {
	return &Availability{
		Builder: report.Builder{CheckerName: "availability"}, History: b, awaited: map[model.RequestID]*attempt{},
		shelves: shelves{sources: map[decode.Key][]sim.HostID{}, stocked: map[decode.Key]stocked{}, booted: map[decode.Key][]time.Duration{}},
	}
}

// Name implements sim.Checker.
func (a *Availability) Name() string { return a.CheckerName }

// Wants implements sim.Checker.
func (a *Availability) Wants() sim.Kinds { return a.WantedEvents() }

// Observe implements sim.Checker.
func (a *Availability) Observe(e *sim.Event) {
	switch a.Record(e); e.Kind {
	case sim.OnRequest:
		if r := a.RequestByID[model.RequestID{Host: e.Host, ID: e.Input.(*step.Request).ID}]; r != nil && r.IsRemote() {
			a.begin(r)
		}
	case sim.OnNote, sim.OnBoot, sim.OnCrash:
		if a.Truth.Node.Shelf > 0 {
			a.stocks(e)
		}
	case sim.OnReply:
		a.replied(e, e.Effect.(*step.Reply))
	}
}

func (a *Availability) begin(r *model.Request) {
	x := &attempt{Request: r, mayNeed: a.ActivePlacements(r.Host, r.Space, func(*model.PlacementProposal) bool { return true })}
	if x.mayNeed != nil || r.Kind == "view_across" {
		a.attempts, a.awaited[r.RequestID] = append(a.attempts, x), x
	}
}

func (a *Availability) replied(e *sim.Event, out *step.Reply) {
	r := a.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
	if r != nil && out.Status == step.Accepted && a.Ops[r.Op] != nil {
		if a.writes = append(a.writes, a.Ops[r.Op]); !r.IsRemote() {
			a.begin(r)
			return
		}
	}
	x := a.awaited[model.RequestID{Host: e.Host, ID: out.Request}]
	if x == nil || !r.IsRemote() && out.Status != step.Durable {
		return
	}
	delete(a.awaited, r.RequestID)
	x.needed = a.PlacementsInForce(r.Host, r.Space)
	if out.Status != step.Denied && a.WideCBOR.Unmarshal(out.Body, &x.answer) == nil && !x.answer.Unknown && !x.answer.Stale {
		x.served = e.Key.At
	}
}

// Verdict implements sim.Checker.
func (a *Availability) Verdict(end sim.End) sim.Verdict {
	s := a.TakeSnapshot(end.At, end.View, true)
	writes := byLocus(a.History, a.writes)
	services := make([][3]service, len(a.Spaces))
	for _, x := range a.attempts {
		due := x.At + a.Truth.Node.Round
		late := due + a.Truth.Node.Round/8
		if x.served == 0 && (x.HostDown && x.HostDownAt <= late || late > end.At) {
			continue
		}
		if a.Checked++; x.IsRemote() && (x.FirstStatus == 0 || x.RepliedAt > late) && !a.Truth.Backgrounded(x.Host, x.At, late) {
			a.Fail(late, x.Event, "host %d kept its person waiting for request %d (%s) of %v: after %v it is to say that it does not know", x.Host, x.ID, x.Kind, x.At, a.Truth.Node.Round)
		}
		switch {
		case x.Kind == "view_across":
			for _, sp := range a.fetched(x, due) {
				services[sp.Number][2].add(x, due)
			}
		case x.FirstStatus == step.Denied:
		case x.Kind == "view_quorum":
			a.judge(x, due, writes[locusOf(a.History, x.Request)])
			services[a.SpaceByID[x.Space].Number][0].add(x, due)
		default:
			a.judge(x, due, nil)
			services[a.SpaceByID[x.Space].Number][1].add(x, due)
		}
	}
	told := append(a.report(services), a.owed, "had to be served", a.barred, "cut off from a quorum")
	if end.Cut == "" && len(a.PlacementProposals) > 0 {
		told = append(told, a.settled(s), "hosts know the moves to be over")
	}
	if a.Truth.Node.Shelf > 0 {
		told = append(told, a.shelves.compared, fmt.Sprintf("queries answered anew; no host keeps over %.1f %% of the graph", a.widest(s, end.View)))
		a.Metric("copies up to date though a holder lies", float64(a.shelves.doubted), "")
		a.Metric("priority subgraphs up to date", float64(a.shelves.followed), "")
		a.Metric("priority subgraphs stale, with all that was in reach", float64(a.shelves.outlived), "")
	}
	for _, sp := range a.Spaces {
		if t := &a.Truth.Spaces[sp.Number]; t.Priority.Keepers != nil {
			told = append(told, a.kept(sp, end), "bodies at the priority beacons of "+t.Name)
		}
	}
	a.Metric("attempts that had to be served", float64(a.owed), "")
	a.Metric("attempts cut off from a quorum", float64(a.barred), "")
	return a.Build(end, report.Counts(told...))
}

// judge holds an attempt to the beacons that its host could reach. Each concurrent write to its element may cost a read one more turn.
func (a *Availability) judge(x *attempt, due time.Duration, rivals []*model.Operation) {
	until := due
	if x.served > 0 {
		until = min(due, x.served)
	}
	for _, p := range x.needed {
		if !truth.QuorumMet(&p.Placement, func(h sim.HostID) bool { return !a.Truth.Severed(x.Host, h, x.At, until) }) {
			if a.barred++; x.served == until {
				a.Fail(until, x.Event, "host %d served request %d (%s), though it could not reach %d of the beacons %v since it was asked", x.Host, x.ID, x.Kind, p.Acks, p.Beacons)
			}
			return
		}
	}
	turns, needs := 2, slices.Clone(x.mayNeed) // the second for what either end lacks
	for _, o := range rivals {
		if o.At >= x.At && o.At < due {
			turns++
		}
	}
	for _, p := range a.PlacementProposals {
		if decode.ToKey(p.Op.Header.Space) == x.Space && p.Op.At >= x.At && p.Op.At < due {
			turns, needs = turns+2, append(needs, p)
		}
	}
	inReach := func(h sim.HostID) bool {
		return a.Truth.Reachable(h, x.Host, x.At, due) && a.Truth.RoundFits(h, x.Host, turns, 0)
	}
	if x.Kind == "place_space" || slices.ContainsFunc(needs, func(p *model.PlacementProposal) bool { return !truth.QuorumMet(&p.Placement, inReach) }) {
		return
	}
	if a.owed++; x.served != until {
		a.Fail(due, x.Event, "host %d did not serve request %d (%s) of %v in space %s by %v, though %d of the beacons %v were in reach all that time",
			x.Host, x.ID, x.Kind, x.At, a.Truth.Spaces[a.SpaceByID[x.Space].Number].Name, due, needs[0].Acks, needs[0].Beacons)
	}
}

// settled judges that in the end no space needs its former beacons, and counts the hosts at which that is so.
func (a *Availability) settled(s *model.Snapshot) (hosts int) {
	honest := func(h sim.HostID) bool { return a.Truth.Host(h).Honest }
	for _, k := range s.Replicas {
		switch all := a.PlacementsInForce(k.Host, k.Space.ID); {
		case len(all) == 1:
			hosts++
		case len(all) > 1 && !slices.ContainsFunc(all, func(p *model.PlacementProposal) bool { return !truth.QuorumMet(&p.Placement, honest) }):
			a.Fail(s.At, "", "host %d still needs the beacons %v, which were to be replaced by %v since %v", k.Host, all[0].Beacons, all[1].Beacons, all[1].Op.At)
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
	at := int(x.At / time.Second)
	s.seconds = append(s.seconds, make([][2]int, max(0, at+1-len(s.seconds)))...)
	s.asked++
	if s.seconds[at][0]++; x.served > 0 && x.served <= due {
		s.took = append(s.took, x.served-x.At)
		s.seconds[at][1]++
	}
}

// report gives each space's shares as metrics and, where not all was served, over time; and the sums for the verdict.
func (a *Availability) report(services [][3]service) (told []any) {
	for kind, name := range [...]string{"quorum reads", "durable writes", "fetches"} {
		var all service
		for i := range services {
			s := &services[i][kind]
			if s.asked == 0 {
				continue
			}
			all.asked, all.took = all.asked+s.asked, append(all.took, s.took...)
			line := sim.Series{Name: fmt.Sprintf("space %s: %s served", a.Truth.Spaces[i].Name, name), Unit: "%"}
			a.Metric(line.Name, report.Percent(len(s.took), s.asked), "%")
			for at, n := range s.seconds {
				if n[0] > 0 {
					line.At, line.Y = append(line.At, time.Duration(at)*time.Second), append(line.Y, report.Percent(n[1], n[0]))
				}
			}
			if len(s.took) < s.asked {
				a.Series = append(a.Series, report.Downsample(line, 200))
			}
		}
		if all.asked > 0 {
			a.Percentiles("time of "+name, all.took, all.asked)
			told = append(told, len(all.took), fmt.Sprintf("of %d %s in time", all.asked, name))
		}
	}
	return told
}
