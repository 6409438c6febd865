package workload

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Passes has clients give scoped grants of a member's rights, or delegate their own rights (APP-SUB). Each holder gets one
// in each of its spaces, in the first third of the run.
type Passes struct {
	By       []string `yaml:"by"`                 // groups of owners and admins; with Lend, any groups
	To       []string `yaml:"to"`                 // groups of holders; required
	Lend     bool     `yaml:"lend,omitempty"`     // delegate instead of grant
	Policies bool     `yaml:"policies,omitempty"` // restrict the grants in turn to chat, to some fields of notes, and to one channel
	Timed    float64  `yaml:"timed,omitempty"`    // fraction that expires by the timekeepers after a quarter of the run; half are renewed
	Epochs   float64  `yaml:"epochs,omitempty"`   // fraction that expires with an epoch; the first host of By begins two epochs
	Rotated  float64  `yaml:"rotated,omitempty"`  // fraction of delegations that are recalled and given to another holder
	Renewed  float64  `yaml:"renewed,omitempty"`  // fraction of the grants with an end that are renewed in time, for longer than the run
	Narrowed float64  `yaml:"narrowed,omitempty"` // fraction of delegations that are later restricted to chat
	Watch    bool     `yaml:"watch,omitempty"`    // the holders subscribe to their invalidated writes

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// PassesGiven is a ledger count.
const PassesGiven = "passes given"

// renewalPeriod is how long a renewal lasts beyond the duration of a run, whose quiescent period it must cover.
const renewalPeriod = 24 * time.Hour

func (*Passes) Kind() string { return "passes" }

func (*Passes) abilities(args) Abilities { return BasicRequests }

// Deeds returns 0: the number of hosts bounds the operations.
func (*Passes) Deeds() (int, error) { return 0, nil }

// Claims implements Claimer.
func (*Passes) Claims() []string { return []string{PassesGiven} }

func (w *Passes) Scripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	by, err := env.group("by", w.By...)
	to, toErr := env.group("to", w.To...)
	switch {
	case cmp.Or(err, toErr) != nil:
		return nil, cmp.Or(err, toErr)
	case !(w.Timed >= 0 && w.Epochs >= 0 && w.Timed+w.Epochs <= 1):
		return nil, fmt.Errorf("timed, epochs: %v and %v must not be negative or add up to more than 1", w.Timed, w.Epochs)
	case !(w.Rotated >= 0 && w.Rotated <= 1) || w.Rotated > 0 && !w.Lend:
		return nil, fmt.Errorf("rotated: %v is not a fraction in 0..1, or lend is not set", w.Rotated)
	case !(w.Renewed >= 0 && w.Renewed <= 1):
		return nil, fmt.Errorf("renewed: %v is not a fraction in 0..1", w.Renewed)
	case !(w.Narrowed >= 0 && w.Narrowed <= 1) || w.Narrowed > 0 && !w.Lend:
		return nil, fmt.Errorf("narrowed: %v is not a fraction in 0..1, or lend is not set", w.Narrowed)
	}
	var scripts []sim.Script
	if w.Watch {
		scripts = watchLosses(to)
	}
	act := func(s Seat, space [32]byte, do string, whom Seat, at time.Duration, terms ...sim.Arg) {
		x := roleChange(s, space, do, whom, at, 0)
		x.Kind, x.Args = "passes", append(x.Args, terms...)
		scripts = append(scripts, x)
	}
	do, quarter := "grant", env.Duration/4
	if w.Lend {
		do = "delegate"
	}
	for i, holder := range to {
		for _, space := range holder.Spaces {
			issuers := others(by, space, holder)
			if len(issuers) == 0 {
				continue
			}
			issuer, at := issuers[r.IntN(len(issuers))], later(firstOpTime, env.Duration, r)
			var terms []sim.Arg
			if w.Policies {
				terms = append(terms, sim.Arg{Name: "policy", Value: policies()[i%len(policies())]})
			}
			renewal := slices.Clone(terms)
			renews := w.Renewed > 0 && r.Float64() < w.Renewed
			switch x := r.Float64(); {
			case x < w.Timed && renews:
				terms = append(terms, sim.Arg{Name: "for", Value: writeTimes([]time.Duration{quarter})})
				renewal = append(renewal, sim.Arg{Name: "for", Value: writeTimes([]time.Duration{env.Duration + renewalPeriod})})
				act(issuer, space, do, holder, at+quarter/2, renewal...)
			case x < w.Timed+w.Epochs && renews:
				terms = append(terms, sim.Arg{Name: "epoch", Value: "2"})
				renewal = append(renewal, sim.Arg{Name: "epoch", Value: "3"})
				act(issuer, space, do, holder, at+quarter, renewal...)
			case x < w.Timed:
				if terms = append(terms, sim.Arg{Name: "for", Value: writeTimes([]time.Duration{quarter})}); r.IntN(2) == 0 {
					act(issuer, space, do, holder, later(at+quarter*3/4, env.Duration, r), terms...)
				}
			case x < w.Timed+w.Epochs:
				terms = append(terms, sim.Arg{Name: "epoch", Value: strconv.Itoa(1 + r.IntN(2))})
			}
			if w.Narrowed > 0 && r.Float64() < w.Narrowed {
				act(issuer, space, "narrow", holder, later(2*quarter, env.Duration, r), sim.Arg{Name: "policy", Value: "chat"})
			}
			if act(issuer, space, do, holder, at, terms...); r.Float64() < w.Rotated {
				at = later(2*quarter, env.Duration, r)
				act(issuer, space, "recall", holder, at)
				if next := others(to, space, holder); len(next) > 0 {
					act(issuer, space, do, next[r.IntN(len(next))], at+100*time.Millisecond, terms...)
				}
			}
		}
	}
	for epoch := 1; epoch <= 2 && w.Epochs > 0; epoch++ {
		for _, space := range by[0].Spaces {
			act(by[0], space, "begin_epoch", by[0], quarter*time.Duration(1+epoch), sim.Arg{Name: "epoch", Value: strconv.Itoa(epoch)})
		}
	}
	return scripts, nil
}

func policies() []string { return []string{"chat", "fields", "channel"} }

// grantClient gives one scoped grant, recalls or narrows one, or begins an epoch.
type grantClient struct {
	user
	do, policy string
	request    map[string]any
	lasts      []time.Duration // the grant's lifetime, if it has one
}

func newGrantClient(a args) (sim.Person, error) {
	u, err := newUser(a)
	whom, keyErr := a.key("whom")
	lasts, timesErr := a.times("for")
	p := &grantClient{user: u, do: a.text("do"), policy: a.text("policy"), lasts: lasts, request: map[string]any{"who": [][]byte{whom[:]}, "role": 2}}
	switch {
	case cmp.Or(err, keyErr, timesErr) != nil:
		return nil, cmp.Or(err, keyErr, timesErr)
	case !slices.Contains([]string{"grant", "delegate", "recall", "narrow", "begin_epoch"}, p.do):
		return nil, fmt.Errorf("do: %q is not one of grant, delegate, recall, narrow, begin_epoch", p.do)
	case p.policy != "" && !slices.Contains(policies(), p.policy):
		return nil, fmt.Errorf("policy: %q is not one of %v", p.policy, policies())
	case a.text("epoch") != "":
		p.request["epoch"], err = a.number("epoch")
	}
	return p, err
}

func (p *grantClient) Wake(now step.Now, h *sim.Hands) {
	if p.wake(h) == 0 {
		return
	}
	if len(p.lasts) > 0 {
		p.request["until"] = max(1, (now.Wall + p.lasts[0]).Milliseconds())
	}
	p.ask(h, "list_channels", nil)
}

func (p *grantClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	type clause = map[string]any
	var channels struct {
		Elements [][]byte `cbor:"elements"`
	}
	switch do := p.answered(r); {
	case r.Status == step.Accepted && (do == "grant" || do == "delegate"):
		h.Count(PassesGiven, 1)
		return
	case r.Status == step.Accepted && do == "narrow":
		h.Count(rightsLowered, 1)
		return
	case do != "list_channels" || cbor.Unmarshal(r.Body, &channels) != nil:
		return
	case p.policy == "fields":
		p.request["policy"] = []clause{{"types": []string{"note"}, "fields": []string{"title", "tags", "body"}}, {"types": []string{"refers_to"}}}
	case p.policy == "channel" && len(channels.Elements) > 0:
		p.request["policy"] = []clause{{"under": channels.Elements[0]}}
	case p.policy != "":
		p.request["policy"] = chatPolicy()
	}
	p.ask(h, p.do, p.request)
}

// chatPolicy returns a policy that permits only messages and reactions.
func chatPolicy() []map[string]any {
	return []map[string]any{{"kinds": []string{"send_message", "add_reaction"}, "types": []string{"Message", "in_channel", "in_thread"}}}
}
