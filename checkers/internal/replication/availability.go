package replication

import (
	"fmt"
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/keepers"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Availability measures what could be read and written in each space over time, and checks that this is exactly what
// the faults allowed: a reachable quorum of beacons serves, an unreachable one does not, and no client waits forever
// (REP-1, REP-2, REP-4, REP-5).
type Availability struct {
	report.Builder
	History  *model.History
	props    availabilityProperties
	attempts []*attempt
	awaited  map[model.RequestID]*attempt
	writes   []*model.Operation
	storedAt map[beaconOp]time.Duration // when a beacon first applied an operation; kept only in runs with cuts
	owed     int                        // attempts that had to be served
	cutOff   int                        // attempts that could not reach a quorum
	remote   remoteSpaces
}

// attempt is a request that needs other hosts.
type attempt struct {
	*model.Request
	mayNeed []*model.PlacementProposal // the placements that its host did not know to be retired when asked
	needed  []*model.PlacementProposal // those in force at its host when it was served or given up
	answer  remoteAnswer
	served  time.Duration // 0 until it is served
}

// remoteAnswer is the reply to a view request that needs other hosts.
type remoteAnswer struct {
	Unknown bool            `cbor:"unknown"`
	Ops     []decode.Key    `cbor:"ops"`
	Stale   bool            `cbor:"stale"`
	Heads   []decode.Key    `cbor:"heads"`
	View    cbor.RawMessage `cbor:"view"`
}

// NewAvailability returns the availability checker of a run.
func NewAvailability(b *model.History) *Availability {
	a := &Availability{
		Builder: report.Builder{CheckerName: "availability"}, History: b, awaited: map[model.RequestID]*attempt{},
		storedAt: map[beaconOp]time.Duration{},
		remote: remoteSpaces{
			sources: map[decode.Key][]sim.HostID{}, spread: map[decode.Key]opSpread{}, booted: map[decode.Key][]time.Duration{},
		},
	}
	a.props = report.Declare(&a.Builder, declareAvailability)
	return a
}

// Wants implements sim.Checker.
func (a *Availability) Wants() sim.Kinds { return a.History.WantedEvents() }

// Observe implements sim.Checker.
func (a *Availability) Observe(e *sim.Event) {
	switch a.History.Record(e); e.Kind {
	case sim.OnRequest:
		if r := a.History.RequestByID[model.RequestID{Host: e.Host, ID: e.Input.(*step.Request).ID}]; r != nil && r.IsRemote() {
			a.begin(r)
		}
	case sim.OnNote, sim.OnBoot, sim.OnCrash:
		if a.History.Truth.Node.Shelf > 0 {
			a.trackHolders(e)
		}
		a.trackStored(e)
	case sim.OnReply:
		a.onReply(e, e.Effect.(*step.Reply))
	}
}

func (a *Availability) begin(r *model.Request) {
	x := &attempt{Request: r, mayNeed: a.History.ActivePlacements(r.Host, r.Space, func(*model.PlacementProposal) bool { return true })}
	if x.mayNeed != nil {
		x.mayNeed = slices.Concat(x.mayNeed, a.History.UndecidedPlacements(r.Host, r.Space))
	}
	if x.mayNeed != nil || r.Kind == "view_across" {
		a.attempts, a.awaited[r.RequestID] = append(a.attempts, x), x
	}
}

func (a *Availability) onReply(e *sim.Event, out *step.Reply) {
	r := a.History.RequestByID[model.RequestID{Host: e.Host, ID: out.Request}]
	if r != nil && out.Status == step.Accepted && a.History.Ops[r.Op] != nil {
		if a.writes = append(a.writes, a.History.Ops[r.Op]); !r.IsRemote() {
			a.begin(r)
			return
		}
	}
	x := a.awaited[model.RequestID{Host: e.Host, ID: out.Request}]
	if x == nil || !r.IsRemote() && out.Status != step.Durable {
		return
	}
	delete(a.awaited, r.RequestID)
	if a.History.HasUndecidedForce(r.Host, r.Space) {
		a.props.quorumRequired.Skip(model.SkipUndecidedForce)
	} else {
		x.needed = a.History.PlacementsInForce(r.Host, r.Space)
	}
	if out.Status != step.Denied && a.History.WideCBOR.Unmarshal(out.Body, &x.answer) == nil && !x.answer.Unknown && !x.answer.Stale {
		x.served = e.Key.At
	}
}

// Verdict implements sim.Checker.
func (a *Availability) Verdict(end sim.End) sim.Verdict {
	s := a.History.TakeSnapshot(end.At, end.View, true)
	writes := byElement(a.History, a.writes)
	services := make([][3]service, len(a.History.Spaces))
	for _, x := range a.attempts {
		due := x.SendableAt() + a.History.Truth.Node.Round
		late := due + a.History.Truth.Node.Round/8
		if x.ContentBytes > 0 {
			a.checkContentWrite(x, due, end)
			continue
		}
		if x.served == 0 && x.HostDown && x.HostDownAt <= late {
			a.skip(x, skipHostDown)
			a.miss(x, delays.HostDown)
			continue
		}
		if x.served == 0 && late > end.At {
			a.skip(x, skipNotDue)
			a.miss(x, a.History.WhyUnfinished(x.Request))
			continue
		}
		a.Checked++
		a.checkWait(x, late, end.At)
		switch {
		case x.Kind == "view_across":
			for _, sp := range a.checkViewAcross(x, due) {
				services[sp.Number][2].add(x, due)
			}
		case x.FirstStatus == step.Denied:
			a.miss(x, a.History.WhyUnfinished(x.Request))
		case x.Kind == "force_checkpoint", x.Kind == "upgrade_space": // it needs the beacons that it names, and no quorum of the present ones
		case x.FinalDeparture && x.IsRemote(): // a majority is enough; policy checks what it has fetched
		case x.Kind == "view_quorum":
			a.checkQuorum(x, due, writes[elementOf(a.History, x.Request)])
			services[a.History.SpaceByID[x.Space].Number][0].add(x, due)
		default:
			a.checkQuorum(x, due, nil)
			services[a.History.SpaceByID[x.Space].Number][1].add(x, due)
		}
	}
	summary := append(a.addMetrics(services), a.owed, "had to be served", a.cutOff, "cut off from a quorum")
	if end.Cut == "" && len(a.History.PlacementProposals) > 0 {
		summary = append(summary, a.checkMigrations(s), "replicas with no move pending")
	} else if len(a.History.PlacementProposals) > 0 {
		a.props.migrationCompletes.Skip("run cut short")
	}
	if a.History.Truth.Node.Shelf > 0 {
		summary = append(summary, a.remote.compared,
			fmt.Sprintf("queries recomputed; no host stores more than %.1f %% of the graph", a.largestShare(s, end.View)))
		a.checkCachedHeads()
		a.Metric("copies up to date though a holder lies", float64(a.remote.freshDespiteByzantine), "")
		a.Metric("priority subgraphs up to date", float64(a.remote.freshSubgraphs), "")
		a.Metric("priority subgraphs stale, with all that was in reach", float64(a.remote.staleSubgraphs), "")
	}
	for _, sp := range a.History.Spaces {
		if t := &a.History.Truth.Spaces[sp.Number]; t.Priority.Keepers != nil {
			summary = append(summary, a.checkPriorityDisks(sp, end), "bodies at the priority beacons of "+t.Name)
		}
	}
	a.Metric("attempts that had to be served", float64(a.owed), "")
	a.Metric("attempts cut off from a quorum", float64(a.cutOff), "")
	return a.Build(end, report.Counts(summary...))
}

// violation starts a violation that concerns the attempt's request.
func (x *attempt) violation(at time.Duration) report.Violation {
	return report.At(at, x.Host).Event(x.Event).Request(x.ID)
}

// skip counts an attempt whose outcome is not checked.
func (a *Availability) skip(x *attempt, reason string) {
	if x.IsRemote() {
		a.props.boundedWait.Skip(reason)
	}
	if x.Kind == "view_across" {
		a.props.remoteFetch.Skip(reason)
	} else {
		a.props.quorumServes.Skip(reason)
	}
}

// checkContentWrite checks a write with content. No round bounds its transfer, so it has no part in the metrics.
func (a *Availability) checkContentWrite(x *attempt, due time.Duration, end sim.End) {
	switch {
	case x.served > 0 && x.served <= due:
		a.props.quorumServes.Check()
	case x.HostDown && x.HostDownAt <= due:
		a.skip(x, skipHostDown)
	case due > end.At:
		a.skip(x, skipNotDue)
	default:
		excuse := a.props.excuses.content.If(keepers.MayWait(a.History, x.Request, end))
		a.props.quorumServes.FailUnless(excuse, x.violation(due).Space(x.Space),
			"host %d did not serve request %d (%s), made at %v with %d bytes of content, by %v", x.Host, x.ID, x.Kind, x.At, x.ContentBytes, due)
	}
}

// checkWait checks that a request which waits for other hosts got some reply by the deadline.
func (a *Availability) checkWait(x *attempt, unpaused, end time.Duration) {
	clock := a.History.Truth.Clock(x.Host, truth.Timers)
	if !x.Traits.ReadOnly {
		clock = a.History.Truth.Clock(x.Host, truth.Commits)
	}
	deadline := clock.Deadline(x.At, unpaused-x.At)
	interrupted := deadline > end || x.HostDown && x.HostDownAt <= deadline
	switch p := a.props.boundedWait; {
	case !x.IsRemote():
	case x.FirstStatus != 0 && x.RepliedAt <= deadline:
		p.Check()
	case deadline > unpaused && interrupted:
		p.Skip(truth.SkipPaused)
	default:
		p.Check()
		p.Fail(x.violation(deadline),
			"host %d left request %d (%s), made at %v, without a reply for more than %v", x.Host, x.ID, x.Kind, x.At, a.History.Truth.Node.Round)
	}
}

// checkQuorum checks the outcome of an attempt against the beacons that its host could reach. Each concurrent write to
// the element may cost a read one more round trip.
func (a *Availability) checkQuorum(x *attempt, due time.Duration, concurrent []*model.Operation) {
	until := due
	if x.served > 0 {
		until = min(due, x.served)
	}
	for _, proposal := range x.needed {
		p := proposal.Placement
		if x.Kind == "place_space" { // it only reads from them, and a majority has all that is durable
			p.Acks = min(p.Acks, len(p.Beacons)/2+1)
		}
		if !truth.QuorumMet(&p, func(h sim.HostID) bool { return !a.History.Truth.Severed(x.Host, h, x.At, until) }) {
			a.props.quorumRequired.Check()
			if a.cutOff++; x.served == until {
				a.props.quorumRequired.Fail(x.violation(until),
					"host %d served request %d (%s) although it could not reach %d of the beacons %v", x.Host, x.ID, x.Kind, p.Acks, p.Beacons)
			}
			return
		}
	}
	roundTrips, needs := 2, slices.Clone(x.mayNeed) // the second transfers what either side lacks
	roundTrips += a.roundsAhead(x)
	for _, o := range concurrent {
		if o.At >= x.At && o.At < due {
			roundTrips++
		}
	}
	for _, p := range a.History.PlacementProposals {
		if decode.ToKey(p.Op.Header.Space) == x.Space && p.Op.At >= x.At && p.Op.At < due {
			roundTrips, needs = roundTrips+2, append(needs, p)
		}
	}
	for _, p := range a.History.PlacementsForcedOn(x.Host, x.Space, x.At, due) {
		roundTrips, needs = roundTrips+2, append(needs, p)
	}
	lacksQuorum := func(wait time.Duration) bool {
		inReach := func(h sim.HostID) bool {
			return a.History.Truth.Reachable(h, x.Host, x.At, due) && a.History.Truth.RoundFits(h, x.Host, roundTrips, wait)
		}
		return !model.QuorumsMet(needs, inReach)
	}
	if x.Kind == "place_space" {
		a.props.quorumServes.Skip("placement request")
		return
	}
	var excuse *report.Excuse
	switch {
	case lacksQuorum(0):
		excuse = a.props.excuses.noQuorum
	case x.served != until && lacksQuorum(a.queueing(x, needs, due)):
		excuse = a.props.excuses.congested
	case x.served != until && slices.ContainsFunc(needs, a.History.RecoveryIsBlocked):
		excuse = a.props.excuses.recoveryBlocked
	default:
		a.owed++
	}
	if x.served == until {
		a.props.quorumServes.Check()
		return
	}
	a.props.quorumServes.FailUnless(excuse, x.violation(due).Space(x.Space).Known(a.unservedDefect(x, needs, due)),
		"host %d did not serve request %d (%s), made at %v in space %s, by %v although it was not cut off from %d of the beacons %v",
		x.Host, x.ID, x.Kind, x.At, a.History.Truth.Spaces[a.History.SpaceByID[x.Space].Number].Name, due, needs[0].Acks, needs[0].Beacons)
}

// checkMigrations checks that at the end no space still needs its former beacons, and counts the replicas that need
// only one placement.
func (a *Availability) checkMigrations(s *model.Snapshot) (hosts int) {
	for _, k := range s.Replicas {
		switch all := a.History.PlacementsInForce(k.Host, k.Space.ID); {
		case len(all) == 1:
			hosts++
			a.props.migrationCompletes.Check()
		case len(all) == 0:
		default:
			a.props.migrationCompletes.FailUnless(a.migrationExcuse(k, all), report.At(s.At, k.Host).Space(k.Space.ID),
				"host %d still needed the beacons %v at the end, although their move to %v began at %v",
				k.Host, all[0].Beacons, all[1].Beacons, all[1].Op.At)
		}
	}
	return hosts
}

// migrationExcuse returns why a replica may still need several placements, or nil.
func (a *Availability) migrationExcuse(k model.Replica, all []*model.PlacementProposal) *report.Excuse {
	honest := func(h sim.HostID) bool { return a.History.Truth.Host(h).Honest }
	switch {
	case !model.QuorumsMet(all, honest):
		return a.props.excuses.noHonestQuorum
	case !a.History.Truth.InCore(k.Host) || !a.History.Truth.InCore(all[len(all)-1].Op.Host): // the core may have no owner to finish the move
		return a.props.excuses.outsideCore
	case a.History.CoreLacksQuorum(k.Host, k.Space.ID):
		return a.props.excuses.noCoreQuorum
	}
	return nil
}

// service collects the outcomes of one kind of attempt in one space.
type service struct {
	asked   int
	took    []delays.Sample // of those served in time
	late    []*attempt      // the others
	seconds [][2]int        // for each second: attempts made, and those of them served in time
}

func (s *service) add(x *attempt, due time.Duration) {
	at := int(x.At / time.Second)
	s.seconds = append(s.seconds, make([][2]int, max(0, at+1-len(s.seconds)))...)
	s.asked++
	if s.seconds[at][0]++; x.served > 0 && x.served <= due {
		s.took = append(s.took, x.Work().EndingAt(x.served))
		s.seconds[at][1]++
	} else {
		s.late = append(s.late, x)
	}
}

// miss counts an attempt that was not served in time.
func (a *Availability) miss(x *attempt, cause delays.Cause) {
	name := "time of durable writes"
	switch x.Kind {
	case "view_quorum":
		name = "time of quorum reads"
	case "view_across":
		name = "time of fetches"
	}
	a.Miss(name, x.Work(), a.History.CauseAt(x.Host, cause))
}

// addMetrics records each space's served share as a metric and, if it is below 100 %, as a time series. It returns the
// totals for the verdict's sentence.
func (a *Availability) addMetrics(services [][3]service) (summary []any) {
	for kind, name := range [...]string{"quorum reads", "durable writes", "fetches"} {
		var all service
		for i := range services {
			s := &services[i][kind]
			if s.asked == 0 {
				continue
			}
			all.asked, all.took = all.asked+s.asked, append(all.took, s.took...)
			for _, x := range s.late {
				a.miss(x, delays.Deadline)
			}
			line := sim.Series{Name: fmt.Sprintf("space %s: %s served", a.History.Truth.Spaces[i].Name, name), Unit: "%"}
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
			summary = append(summary, len(all.took), fmt.Sprintf("of %d %s in time", all.asked, name))
		}
	}
	return summary
}
