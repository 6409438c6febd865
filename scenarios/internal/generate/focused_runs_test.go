package generate_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/generate"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// request is what the witness has seen of one.
type request struct {
	host     sim.HostID
	do, body string
	at       time.Duration
	status   step.Status // of the first reply
	answered bool
	applied  map[sim.HostID]time.Duration // when each host first applied its operation; nil if it has none
}

func (a *request) isKnownAt(host sim.HostID, at time.Duration) bool {
	applied, has := a.applied[host]
	return has && applied <= at
}

func concurrent(a, b *request) bool {
	return a.host != b.host && !a.isKnownAt(b.host, b.at) && !b.isKnownAt(a.host, a.at)
}

// witness observes the requests, their operations and the restarts of a run.
type witness struct {
	requests map[[2]uint64]*request // by host and id
	writes   []*request
	byOp     map[[32]byte]*request
	restarts map[sim.HostID]time.Duration // the last of each host

	scenario scenarios.Scenario
	outcome  *scenarios.Outcome
}

func (*witness) Name() string                   { return "witness" }
func (*witness) Wants() sim.Kinds               { return sim.OnRequest | sim.OnReply | sim.OnNote | sim.OnBoot }
func (*witness) Sample(time.Duration, sim.View) {}
func (*witness) Verdict(sim.End) sim.Verdict    { return sim.Verdict{Checker: "witness"} }

func (w *witness) Observe(e *sim.Event) {
	switch e.Kind {
	case sim.OnBoot:
		if e.Life > 1 {
			w.restarts[e.Host] = e.Key.At
		}
	case sim.OnRequest:
		r := e.Input.(*step.Request)
		var body struct {
			Do string `cbor:"do"`
		}
		_ = cbor.Unmarshal(r.Body, &body) // a malformed request has no name
		w.requests[[2]uint64{uint64(e.Host), r.ID}] = &request{host: e.Host, do: body.Do, body: string(r.Body), at: e.Key.At}
	case sim.OnReply:
		reply := e.Effect.(*step.Reply)
		r := w.requests[[2]uint64{uint64(e.Host), reply.Request}]
		if r != nil && !r.answered {
			r.status, r.answered = reply.Status, true
		}
	case sim.OnNote:
		w.note(e, e.Effect.(*step.Note))
	}
}

func (w *witness) note(e *sim.Event, n *step.Note) {
	if r := w.requests[[2]uint64{uint64(e.Host), uint64(n.N)}]; n.Kind == step.NoteAuthored && r != nil && r.do != "sign_in" {
		r.applied = map[sim.HostID]time.Duration{}
		w.byOp[n.Op] = r
		w.writes = append(w.writes, r)
	}
	if r := w.byOp[n.Op]; n.Kind == step.NoteApplied && r != nil && !r.isKnownAt(e.Host, e.Key.At) {
		r.applied[e.Host] = e.Key.At
	}
}

func watch(t *testing.T, s scenarios.Scenario, seed int) *witness {
	w := &witness{requests: map[[2]uint64]*request{}, byOp: map[[32]byte]*request{}, restarts: map[sim.HostID]time.Duration{}, scenario: s}
	var err error
	w.outcome, err = scenarios.Run(s, scenarios.Settings{Seed: uint64(seed + 1), NoHashes: true, Brief: true, Observe: w})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// hasConcurrentWrites reports whether two hosts have made writes that match, each without knowing the other's.
func (w *witness) hasConcurrentWrites(match func(a, b *request) bool) bool {
	return slices.ContainsFunc(w.writes, func(a *request) bool {
		return slices.ContainsFunc(w.writes, func(b *request) bool { return concurrent(a, b) && match(a, b) })
	})
}

// bothActIn reports whether two hosts have written concurrently during a fault of some kinds, and then returns its beginning.
func (w *witness) bothActIn(kinds ...string) (begin time.Duration, found bool) {
	for _, f := range w.outcome.Record.Faults {
		during := func(r *request) bool { return time.Duration(f.Begin) <= r.at && r.at <= time.Duration(f.End) }
		if slices.Contains(kinds, f.Kind) && w.hasConcurrentWrites(func(a, b *request) bool { return during(a) && during(b) }) {
			return time.Duration(f.Begin), true
		}
	}
	return 0, false
}

// patternChecks says for each pattern whether it has happened in a run.
func patternChecks() map[string]func(*witness) bool {
	cuts := []string{"partition", "offline", "one-way-cut"}
	return map[string]func(*witness) bool{
		"both sides of a cut act": func(w *witness) bool {
			_, found := w.bothActIn(cuts...)
			return found
		},
		"two hosts that are cut apart act": func(w *witness) bool {
			_, found := w.bothActIn("partial-partition")
			return found
		},
		"two users make the same request": func(w *witness) bool {
			return w.hasConcurrentWrites(func(a, b *request) bool { return a.body == b.body })
		},
		"rights end concurrently with a write": func(w *witness) bool {
			author := w.outcome.Groups[w.scenario.Steps[0].With["who"].(string)]
			return w.hasConcurrentWrites(func(a, b *request) bool { return (a.do == "revoke" || a.do == "demote") && author.Has(b.host) })
		},
		"a crash follows a cut": func(w *witness) bool {
			begin, found := w.bothActIn(cuts...)
			return found && slices.ContainsFunc(slices.Collect(maps.Values(w.restarts)), func(at time.Duration) bool { return at > begin })
		},
		"late restart": func(w *witness) bool {
			return w.hasConcurrentWrites(func(own, late *request) bool {
				restart := w.restarts[own.host]
				return own.at < restart && late.at < restart && late.applied[own.host] > restart
			})
		},
		"a disk is lost within a write's round": func(w *witness) bool {
			isBetweenCopies := func(at time.Duration, r *request) bool {
				return r.at < at && slices.ContainsFunc(slices.Collect(maps.Values(r.applied)), func(applied time.Duration) bool { return applied > at })
			}
			for host, restart := range w.restarts {
				hadCopy := func(r *request) bool {
					return r.host != host && r.isKnownAt(host, restart) && (len(r.applied) == 2 || isBetweenCopies(restart, r))
				}
				if slices.ContainsFunc(w.writes, hadCopy) {
					return true
				}
			}
			return false
		},
		"nobody writes afterwards": func(w *witness) bool {
			const toLook = time.Second // a move reads first
			phases := focusOf(&w.scenario).Phases
			end := phases[0].End
			for _, p := range phases {
				end = max(end, p.End)
			}
			return w.writes[len(w.writes)-1].at <= end+toLook
		},
	}
}

// TestPatternsHappen allows for some runs in which another fault, or a lost right, gets in a pattern's way.
func TestPatternsHappen(t *testing.T) {
	slow.Skip(t)
	checks, drawn, happened := patternChecks(), map[string]int{}, map[string]int{}
	for _, theme := range []string{"map", "text", "goals", "quorum"} {
		for n := range 40 {
			s, patterns := focused(theme, n)
			w := watch(t, s, n)
			for _, name := range patterns {
				drawn[name]++
				if checks[name](w) {
					happened[name]++
				}
			}
		}
	}
	for _, name := range generate.Patterns() {
		t.Logf("%s: %d of %d", name, happened[name], drawn[name])
		if drawn[name] < 10 || happened[name]*4 < drawn[name]*3 {
			t.Errorf("%q has happened in %d of its %d runs, want three in four", name, happened[name], drawn[name])
		}
	}
}

// TestThemesReachTheirRequests checks that users get through with what they try, and that nodes serve nearly every request.
func TestThemesReachTheirRequests(t *testing.T) {
	slow.Skip(t)
	const runs = 24
	served := map[string]bool{}
	for _, theme := range generate.Themes(generate.NewestVersion) {
		requests, denied, idle := 0, 0, 0
		for n := range runs {
			s, _ := focused(theme, n)
			w := watch(t, s, n)
			if o := w.outcome.Record.Grade().Outcome; o == results.Invalid || o == results.Vacuous {
				idle++
			}
			for _, r := range w.requests {
				if r.do != "sign_in" {
					requests++
				}
				if r.answered && r.status == step.Denied {
					denied++
				} else if r.answered {
					served[r.do] = true
				}
			}
		}
		t.Logf("%s: %d requests in a run, %d denied; %d idle runs", theme, requests/runs, denied/runs, idle)
		if denied*8 > requests || idle*3 > runs {
			t.Errorf("%s: %d of %d requests were denied, and %d of %d runs were idle; want at most an eighth and a third", theme, denied, requests, idle, runs)
		}
	}
	var never []string
	for _, r := range checkers.Requests() {
		if !served[r.Name] {
			never = append(never, r.Name)
		}
	}
	t.Logf("never served: %v", never)
	if len(never) > 5 {
		t.Errorf("want at most 5 requests that no run was served, got %v", never)
	}
}
