package checkers

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// evidence judges what follows an equivocation (I14). Who holds both sides of a fork blames the device; once one honest host does, the
// proof reaches all that hold the space as soon as an operation would; and with the proof the harm ends: nothing from the fork on has effect.
// What lies behind forks is kept all the same, since honest operations may follow it. It is counted, and nothing bounds it.
type evidence struct {
	tally
	*book
	boots  map[sim.HostID]time.Duration
	found  map[key]time.Duration // when a device was first blamed
	told   map[informed]bool
	delays []time.Duration // from then until each host did
}

type informed struct {
	host   sim.HostID
	device key
}

func newEvidence(b *book) *evidence {
	return &evidence{tally: tally{name: "evidence"}, book: b, boots: map[sim.HostID]time.Duration{}, found: map[key]time.Duration{}, told: map[informed]bool{}}
}

// forking tells whether a host is there to fork its chain.
func (t *Truth) forking() bool {
	return slices.ContainsFunc(t.Hosts, func(h Host) bool { return h.Liar == "equivocator" || h.Liar == "twin" })
}

// Name implements sim.Checker.
func (p *evidence) Name() string { return p.name }

// Wants implements sim.Checker.
func (p *evidence) Wants() sim.Kinds { return p.wants() }

// Observe implements sim.Checker.
func (p *evidence) Observe(e *sim.Event) {
	if p.observe(e); e.Kind == sim.OnBoot {
		p.boots[e.Host] = e.Key.At
	}
	if device, ok := p.blames(e); ok && !p.told[informed{e.Host, device}] {
		first(p.found, device, e.Key.At)
		p.told[informed{e.Host, device}], p.delays = true, append(p.delays, e.Key.At-p.found[device])
	}
}

// Sample implements sim.Checker.
func (p *evidence) Sample(at time.Duration, v sim.View) { p.judge(p.look(at, v, false), v) }

func (p *evidence) judge(s *snapshot, v sim.View) {
	for _, k := range s.hold {
		if k.set == nil || len(k.space.forked) == 0 {
			continue
		}
		devices := blamedBy(v, k.host)
		for _, f := range k.space.forks(k.set.members) {
			if p.checked++; !devices.has(f.chain.device) {
				p.fail(s.at, "", "host %d holds two operations with seq %d of device %s and does not blame it", k.host, f.seq, short(f.chain.device))
			}
		}
		ids, _ := answer(v, k.host, step.InspectVoid, k.space.id)
		for _, o := range k.set.ops {
			if k.set.ruling.forked(o) && (o.rule == nil || o.rule.named != nil && !o.rule.genesis && !o.rule.revoke && !o.rule.firm()) && !(&set{ids: ids}).has(o.id) {
				p.fail(s.at, "", "host %d holds the proof against device %s, and lets operation %s (%s) behind the fork take effect", k.host, short(o.chain.device), o, o.kind)
			}
		}
	}
}

// Verdict implements sim.Checker.
func (p *evidence) Verdict(end sim.End) sim.Verdict {
	last := p.look(end.At, end.View, true)
	p.judge(last, end.View)
	union, forks, ops, bytes := p.union(last), 0, 0, 0
	for _, s := range p.spaces {
		if len(s.forked) == 0 {
			continue
		}
		v := s.whole(union[s.number])
		for _, i := range union[s.number].members() {
			if o := s.ops[i]; v.forked(o) {
				ops, bytes = ops+1, bytes+len(o.bytes)
			}
		}
		for _, f := range s.forks(union[s.number]) {
			forks++
			p.spread(s, f, last, end)
		}
	}
	p.metric("chains forked", float64(forks), "")
	p.metric("operations behind forks", float64(ops), "")
	p.metric("bytes behind forks", float64(bytes), "B")
	p.percentiles("time until a proof is held", p.delays, len(p.delays))
	told := counts(forks, "chains forked", len(p.delays), "proofs held")
	if n := len(p.delays); n > 0 {
		told += ", the last after " + p.delays[n-1].Round(time.Millisecond).String() + ", " + counts(ops, "operations behind forks", bytes, "bytes")
	}
	return p.verdict(end, told)
}

// spread judges that a fork is known to all who hold its space, once all that liars did has had the time.
func (p *evidence) spread(s *space, f fork, last *snapshot, end sim.End) {
	shown := time.Duration(0) // by when honest hosts held both sides
	for _, o := range s.ops {
		if o.chain == f.chain && o.head.Seq == f.seq {
			shown = max(shown, o.heldAt)
		}
	}
	for _, k := range last.hold {
		if due := p.truth.Due(shown, p.boots[k.host]); k.space == s && end.Cut == "" && due <= end.At && !blamedBy(end.View, k.host).has(f.chain.device) {
			p.fail(due, "", "honest hosts held both sides of a fork of device %s by %v, and the proof never reached host %d", short(f.chain.device), shown, k.host)
		}
	}
}
