package script

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/kerneloutput"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Run carries out the steps and checks the assertions of one run.
type Run struct {
	env        *Env
	clients    []*client // in the order of the plan
	handedOut  int       // how many of them NewClient has returned
	due        []*client // those whose time has not come, by time
	writing    []*write  // the writes whose effect on the assertions is not yet known
	sessions   map[sim.HostID]*session
	signedIn   map[sim.HostID]bool // the hosts that have any client
	assertions []*assertion

	subscribers    []*subscriber           // in the order of the plan
	subscribersOut int                     // how many of them NewClient has returned
	calm           time.Duration           // no subscription begins after it
	versions       map[replica]hostVersion // as of the current probe
	vocabulary     *vocabulary
}

// NewRun prepares the steps of a plan, and the assertions. An error starts with the path of what is wrong.
func NewRun(env *Env, plan *sim.Plan, assertions []Assertion) (*Run, error) {
	r := &Run{env: env, sessions: map[sim.HostID]*session{}, signedIn: map[sim.HostID]bool{}, calm: plan.Calm}
	var steps []Step
	for _, script := range plan.Scripts {
		r.signedIn[script.Host] = true
		if script.Kind == SessionKind && len(script.Args) > 0 {
			s, err := parseSubscriber(script)
			if err != nil {
				return nil, fmt.Errorf("plan: %w", err)
			}
			r.subscribers = append(r.subscribers, s)
		}
		if script.Kind != StepKind {
			continue
		}
		p, err := ParseStep(script)
		if err != nil {
			return nil, fmt.Errorf("plan: %w", err)
		}
		steps, r.clients = append(steps, p.Step), append(r.clients, &client{Planned: p, external: env.External})
	}
	planned := *env
	planned.Duration = plan.Calm
	if err := Validate(&planned, steps, assertions); err != nil {
		return nil, err
	}
	// A plan of v0.7 or earlier leaves out the spaces of its assertions. It may also have conflicts, and must run all the same.
	_, assertions, _ = Place(env, steps, assertions)
	r.due = slices.SortedStableFunc(slices.Values(r.clients), func(a, b *client) int { return cmp.Compare(a.At, b.At) })
	for i, a := range Named(assertions) {
		x, err := r.newAssertion(a, steps, plan.End)
		if err != nil {
			return nil, fmt.Errorf("assert[%d].%w", i, err)
		}
		r.assertions = append(r.assertions, x)
	}
	r.versions = map[replica]hostVersion{}
	r.vocabulary = r.newVocabulary()
	return r, nil
}

// Owns reports whether a kind of client script is one of this package.
func Owns(kind string) bool { return kind == StepKind || kind == SessionKind }

// NewClient returns the client for a script that the package owns. It must be called in the order of the plan.
func (r *Run) NewClient(script sim.Script) (sim.Person, error) {
	s := r.sessions[script.Host]
	if r.env.External {
		s = &session{}
	}
	if s == nil {
		signIn, err := encodeCBOR(map[string]any{"do": "sign_in", "seed": r.env.Hosts[script.Host-1].Seed[:]})
		if err != nil {
			return nil, err
		}
		s = &session{signIn: signIn}
		r.sessions[script.Host] = s
	}
	if script.Kind == SessionKind && len(script.Args) > 0 {
		subscriber := r.subscribers[r.subscribersOut]
		r.subscribersOut++
		subscriber.session = s
		return subscriber, nil
	}
	if script.Kind == SessionKind {
		return s, nil
	}
	c := r.clients[r.handedOut]
	r.handedOut++
	c.session = s
	return c, nil
}

// Probe is the function for sim.Config.Probe. It prepares the steps and checks the assertions that are due.
func (r *Run) Probe(now time.Duration, v sim.View) (next time.Duration) {
	clear(r.versions)
	r.writing = slices.DeleteFunc(r.writing, func(w *write) bool { return r.settle(w, now, v) })
	for ; len(r.due) > 0 && r.due[0].At <= now; r.due = r.due[1:] {
		r.prepare(r.due[0], v)
	}
	next = endOfRun
	if len(r.due) > 0 {
		next = r.due[0].At
	}
	if len(r.writing) > 0 {
		next = min(next, now+writePoll)
	}
	if now < r.calm && r.prepareSubscribers() {
		next = min(next, now+subscribeRetry)
	}
	for _, a := range r.assertions {
		switch {
		case a.next > now:
		case a.isPeriod():
			r.pollPeriod(a, now, false, v)
		default:
			r.pollInstant(a, now, v)
		}
		next = min(next, a.next)
	}
	return next
}

// prepare encodes a step's request, with the results that earlier steps have by now.
func (r *Run) prepare(c *client, v sim.View) {
	space, err := r.env.space(c.Space)
	if err == nil {
		names := r.resolver()
		names.verbatim = expectsInvalid(&c.Step)
		c.body, err = names.body(c.Do, space, c.With, c.Unchecked)
		if err == nil && asksForFinal(&c.Step) {
			c.body, err = withFinalKey(c.body)
		}
	}
	if err != nil {
		c.blocked = err.Error()
	} else if !requestNamed(c.Do).ReadOnly {
		r.watch(c, v)
	}
}

func (r *Run) resolver() resolver { return resolver{env: r.env, lookup: r.lookup} }

// named returns the step whose result has a name, or nil.
func (r *Run) named(name string) *client {
	if i := slices.IndexFunc(r.clients, func(c *client) bool { return c.As == name }); i >= 0 {
		return r.clients[i]
	}
	return nil
}

func (r *Run) lookup(name string) (result, error) {
	c := r.named(name)
	if c == nil {
		return result{}, fmt.Errorf("no step is named $%s", name)
	}
	if c.external {
		value, err := c.externalValue()
		return result{view: value}, err
	}
	res := result{op: c.operation()}
	shown := c.reply(step.Shown)
	var err error
	switch {
	case isLongWork(c.Do) && shown != nil:
		res.view, err = r.latestView(c)
	case shown != nil && res.op == nil:
		res.view, err = decodeValue(shown.body)
	case res.op == nil:
		return res, c.noValue()
	case c.Do == submitTask:
		res.late = c.noValue()
	}
	res.view = resultOf(requestNamed(c.Do), res.view)
	return res, err
}

// latestView returns what a step was shown last. Beside the output of a compute kernel it has that output's numbers.
func (r *Run) latestView(c *client) (any, error) {
	view, err := decodeValue(r.finalClient(c).latest.body)
	fields, _ := view.(map[string]any)
	output, _ := fields["output"].([]byte)
	numbers := kerneloutput.Numbers(kernelOf(c.With), output)
	if numbers != nil {
		fields["numbers"] = numbers
	}
	return view, err
}

// noValue returns the error for a use of the step's name before it has a result.
func (c *client) noValue() error {
	why := "has no answer yet"
	if c.denial() != nil {
		why = "was denied"
	} else if c.request == 0 {
		why = "was not made"
	}
	return noValue{fmt.Errorf("$%s has no value, because %v %s", c.As, &c.Planned, why)}
}

// nameOf returns the name that the scenario has for an id, or else its first digits.
func (r *Run) nameOf(id []byte) string {
	for _, c := range r.clients {
		if c.As == "" || len(id) != elementBytes || !bytes.Equal(c.operation(), id[:keyBytes]) {
			continue
		}
		if id[keyBytes] != 0 {
			return fmt.Sprintf("$%s.%d", c.As, id[keyBytes])
		}
		return "$" + c.As
	}
	for i := range r.env.Hosts {
		if h := &r.env.Hosts[i]; bytes.Equal(h.Identity[:], id) {
			if _, err := r.env.host(h.Group); err != nil {
				return "the user of " + h.String()
			}
			return "$" + h.Group
		}
	}
	return shortHex(id)
}
