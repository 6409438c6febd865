package workload

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// powerPeriod is the mean time between two changes of a worker's power status.
const powerPeriod = 3 * time.Second

// checkTerms checks the fields that describe the workers.
func (t *Tasks) checkTerms() error {
	if len(t.Hours) > 0 {
		valid := func(d time.Duration) bool { return d >= 0 && d <= 24*time.Hour && d%time.Second == 0 }
		if len(t.Hours) != 2 || !valid(t.Hours[0]) || !valid(t.Hours[1]) || t.Hours[0] == t.Hours[1] {
			return fmt.Errorf("hours: %v is not two different whole seconds in 0s..24h, as in [8h0m10s, 17h]", t.Hours)
		}
	}
	if len(t.Workers) == 0 && (t.Share != 0 || t.Battery != 0 || t.Withdraw != 0 || len(t.Hours)+len(t.Kinds) > 0) {
		return fmt.Errorf("workers: name the groups to which share, hours, battery, kinds and withdraw apply")
	}
	return cmp.Or(checkFraction("share", t.Share), checkFraction("battery", t.Battery), checkFraction("withdraw", t.Withdraw),
		checkNames("kinds", t.Kinds, step.KindKernel, step.KindInference, step.KindQuery, step.KindIndex, step.KindView, step.KindAgent))
}

// workerScripts returns the scripts of workers and validators. Limits and withdrawals apply only to workers.
func (t *Tasks) workerScripts(env *Env, r *rand.Rand) ([]sim.Script, error) {
	workers, err := env.hostsWithDevices("workers", t.Workers)
	if err != nil {
		return nil, err
	}
	validators, err := env.hostsWithDevices("validators", t.Validators)
	if err != nil {
		return nil, err
	}
	var scripts []sim.Script
	add := func(s Seat, space [32]byte, role string, list argList, times ...time.Duration) {
		list = slices.Concat(argList{{Name: "role", Value: role}}, list)
		if t.Once && role == "worker" {
			list.addWords("once", "yes")
		}
		list.addWords("times", writeTimes(times))
		scripts = append(scripts, script(s, "tasks", space, list...))
	}
	between := func(from, to time.Duration) time.Duration {
		return from + time.Duration(r.Int64N(int64(max(to-from, 1))))
	}
	for _, s := range validators {
		for _, space := range s.Spaces {
			add(s, space, "worker", argList{{Name: "validator", Value: "yes"}}, between(firstOpTime/2, 3*firstOpTime/2))
		}
	}
	terms := t.termsArgs()
	for i, s := range workers {
		for _, space := range s.Spaces {
			times := []time.Duration{between(firstOpTime/2, 3*firstOpTime/2)}
			if math.Ceil(float64(i+1)*t.Withdraw) > math.Ceil(float64(i)*t.Withdraw) { // evenly spaced, and at least one
				withdrawn := between(max(env.Duration/2, times[0]), env.Duration-taskFreeTail)
				if times = append(times, withdrawn); r.IntN(2) == 0 {
					times = append(times, between(withdrawn, env.Duration))
				}
			}
			add(s, space, "worker", terms, times...)
		}
		if t.Battery > 0 {
			var times []time.Duration
			for at := between(firstOpTime, firstOpTime+powerPeriod); at < env.Duration; at += between(powerPeriod/2, 3*powerPeriod/2) {
				if err := env.poll(len(times)); err != nil {
					return nil, err
				}
				times = append(times, at)
			}
			add(s, s.Spaces[0], "power", nil, times...)
		}
	}
	return scripts, nil
}

// hostsWithDevices returns the hosts of any number of groups, all of which must have a compute device.
func (e *Env) hostsWithDevices(field string, groups []string) ([]Seat, error) {
	if len(groups) == 0 {
		return nil, nil
	}
	seats, err := e.group(field, groups...)
	for _, s := range seats {
		if s.Device == "" {
			return nil, fmt.Errorf("%s: host %d has no compute device: give its group one, as in device: laptop", field, s.Host)
		}
	}
	return seats, err
}

// termsArgs returns the fields of set_terms that are set, in the request's units.
func (t *Tasks) termsArgs() (list argList) {
	percent := func(x float64) int { return int(math.Ceil(float64(x*100) - 1e-9)) }
	list.addCount("share", percent(t.Share))
	list.addCount("battery", percent(t.Battery))
	if len(t.Hours) == 2 {
		list.addWords("hours", fmt.Sprint(int(t.Hours[0]/time.Second), int(t.Hours[1]/time.Second)))
	}
	list.addWords("kinds", t.Kinds...)
	if t.OperandBytes != nil {
		list.addWords("operand_bytes", fmt.Sprint(*t.OperandBytes))
	}
	return list
}

// workerClient toggles its consent at each scheduled time. It publishes its terms with its first consent, and repeats
// both after a restart, since the node may have lost them.
type workerClient struct {
	user
	terms     map[string]any
	on, once  bool
	published bool   // it has requested set_terms and need not repeat that
	reducedIn uint32 // the boot in which it has last left out operand_bytes
}

func newWorkerClient(u user, a args) (_ sim.Person, err error) {
	c := &workerClient{user: u, once: a.text("once") == "yes"}
	if c.terms, err = a.countFields("share", "battery", "operand_bytes"); err != nil {
		return nil, err
	}
	hours, err := a.counts("hours")
	if len(hours) > 0 {
		c.terms["hours"] = hours
	}
	if kinds := strings.Fields(a.text("kinds")); len(kinds) > 0 {
		c.terms["kinds"] = kinds
	}
	if a.text("validator") == "yes" {
		c.terms["validator"] = true
	}
	return c, err
}

func (c *workerClient) Wake(_ step.Now, h *sim.Hands) {
	restarted := c.life != 0 && c.life != h.Life()
	due := c.wake(h)
	if restarted && !c.once {
		if c.published = false; c.on {
			c.sendConsent(h)
		}
	}
	for ; due > 0; due-- {
		c.on = !c.on
		c.sendConsent(h)
	}
}

func (c *workerClient) sendConsent(h *sim.Hands) {
	if c.on && !c.published {
		_, c.published = c.ask(h, "set_terms", c.terms)
	}
	if _, issued := c.ask(h, "consent", map[string]any{"on": c.on}); issued && !c.on {
		h.Count(Withdrawn, 1)
	}
}

// See repeats the terms without a limit on operands, if the node has denied them: builds up to v0.7 do not know that field.
func (c *workerClient) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	isDenied := c.answered(r) == "set_terms" && r.Status == step.Denied
	if !isDenied || c.terms["operand_bytes"] == nil || c.reducedIn == h.Life() {
		return
	}
	var denial struct {
		Code step.DenialCode `cbor:"code"`
	}
	if cbor.Unmarshal(r.Body, &denial) == nil && denial.Code == step.DenyInvalid {
		c.reducedIn = h.Life()
		terms := maps.Clone(c.terms)
		delete(terms, "operand_bytes")
		c.ask(h, "set_terms", terms)
	}
}

// powerClient reports a random power status after each boot and at each scheduled time. The last status is "charging",
// so that the remaining tasks can finish.
type powerClient struct{ user }

func (c *powerClient) Wake(_ step.Now, h *sim.Hands) {
	booted := c.life != h.Life()
	if c.wake(h) == 0 && !booted {
		return
	}
	charging := h.Rand().IntN(4) == 0 || c.next == len(c.times)
	body, err := c.enc.Marshal(map[string]any{"do": "power_status", "battery": h.Rand().IntN(101), "charging": charging})
	if err != nil {
		panic(err)
	}
	h.Ask(body) // it names no space
}

func (c *powerClient) See(_ step.Now, r *step.Reply, _ *sim.Hands) { c.answered(r) }
