// Package user stands for a program in another module. It adds each kind of extension through the public API.
package user

import (
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"strconv"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Extensions returns the additions, with a checker that allows each host some boots.
func Extensions(boots uint32) scenarios.Extensions {
	return scenarios.Extensions{
		Workloads: []scenarios.WorkloadKind{{NewSpec: func() workload.Spec { return &notes{Count: 1} }, NewClient: newWriter}},
		Faults:    []scenarios.FaultKind{{NewSpec: func() fault.Spec { return &rebootSpec{} }, NewFault: newReboot}},
		Checkers:  []scenarios.CheckerKind{{Name: "uptime", New: func(*checkers.Truth) sim.Checker { return &uptime{most: boots} }}},
	}
}

// notes is a workload: each owner creates notes, one a second.
type notes struct {
	Count int `yaml:"count"`
}

func (*notes) Kind() string          { return "notes" }
func (n *notes) Deeds() (int, error) { return n.Count, nil }

func (n *notes) Scripts(env *workload.Env, _ *rand.Rand) (scripts []sim.Script, _ error) {
	for _, host := range env.Groups["owners"] {
		scripts = append(scripts, sim.Script{Host: host.Host, Kind: n.Kind(), Args: []sim.Arg{
			{Name: "identity", Value: hex.EncodeToString(host.Seed[:])},
			{Name: "space", Value: hex.EncodeToString(host.Spaces[0][:])},
			{Name: "count", Value: strconv.Itoa(n.Count)},
		}})
	}
	return scripts, nil
}

type writer struct {
	identity, space []byte
	left            int
	signedIn        bool
}

func newWriter(s sim.Script) (_ sim.Person, err error) {
	w := &writer{}
	if len(s.Args) != 3 {
		return nil, fmt.Errorf("a script of notes has 3 arguments, not %d", len(s.Args))
	}
	_, err = fmt.Sscanf(s.Args[0].Value+" "+s.Args[1].Value+" "+s.Args[2].Value, "%x %x %d", &w.identity, &w.space, &w.left)
	return w, err
}

func (w *writer) Wake(_ step.Now, h *sim.Hands) {
	request := map[string]any{"do": "graph_create", "space": w.space, "type": "note"}
	if !w.signedIn {
		request, w.signedIn = map[string]any{"do": "sign_in", "seed": w.identity}, true
	} else {
		w.left--
	}
	mode, err := cbor.CoreDetEncOptions().EncMode() // the bytes of a request enter the digest, so keys must be sorted
	if err != nil {
		panic(err)
	}
	body, err := mode.Marshal(request)
	if err != nil {
		panic(err)
	}
	if h.Ask(body); w.left > 0 {
		h.Wake(time.Second)
	}
}

func (*writer) See(step.Now, *step.Reply, *sim.Hands) {}

// rebootSpec is a fault: one host is down for a second.
type rebootSpec struct {
	Host int           `yaml:"host"`
	At   time.Duration `yaml:"at"`
}

func (*rebootSpec) Kind() string { return "reboot" }

func (s *rebootSpec) Windows(env fault.DrawEnv, _ *rand.Rand) ([]sim.Window, error) {
	if s.Host < 1 || s.Host > env.Hosts {
		return nil, fmt.Errorf("host: %d is not in 1..%d", s.Host, env.Hosts)
	}
	hosts := sim.Arg{Name: "hosts", Value: strconv.Itoa(s.Host)}
	return []sim.Window{{Kind: s.Kind(), Begin: s.At, End: s.At + time.Second, Args: []sim.Arg{hosts}}}, nil
}

type reboot struct{ host sim.HostID }

func newReboot(w sim.Window) (sim.Fault, error) { return reboot{fault.Hosts(w).Max()}, nil }

func (reboot) Name() string         { return "reboot" }
func (r reboot) Begin(w *sim.World) { w.Crash(r.host, sim.TabCrash) }
func (r reboot) End(w *sim.World)   { w.Boot(r.host, 0) }

// uptime is a checker: no host boots too often.
type uptime struct {
	most    uint32
	verdict sim.Verdict
}

func (*uptime) Name() string                   { return "uptime" }
func (*uptime) Wants() sim.Kinds               { return sim.OnBoot }
func (*uptime) Sample(time.Duration, sim.View) {}
func (u *uptime) Verdict(sim.End) sim.Verdict  { return u.verdict }

func (u *uptime) Observe(e *sim.Event) {
	if u.verdict.Checked++; e.Life > u.most && u.verdict.Outcome == sim.Pass {
		u.verdict.Event = e.ID()
		u.verdict.Outcome, u.verdict.At, u.verdict.Why = sim.Fail, e.Key.At, fmt.Sprintf("host %d booted %d times", e.Host, e.Life)
	}
}
