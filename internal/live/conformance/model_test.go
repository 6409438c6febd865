package conformance

import (
	"iter"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestModel(t *testing.T) { runCases(t, allCases(), newModel) }

// model runs the simulator as a coroutine of the case. It is a fault that pauses the run at every tick, and the case acts
// on the world during the pause.
type model struct {
	t       *testing.T
	world   *sim.World
	pause   func(struct{}) bool
	resume  func() (struct{}, bool)
	ended   bool
	puppets map[step.Addr]*puppet // of each host's next boot
	clients map[step.Addr]*sim.Hands
}

const (
	tick          = time.Millisecond
	runLength     = time.Hour
	reclaimDelay  = 35 * time.Second // Chromium still refused puts this long after a delete
	reportedQuota = 1 << 30          // by the browser driver, since Chromium hides the one that it enforces
)

func newModel(t *testing.T) target {
	m := &model{t: t, puppets: map[step.Addr]*puppet{}, clients: map[step.Addr]*sim.Hands{}}
	net, err := netsim.New(netsim.Config{Hosts: int(second), Sites: netsim.Fixed(5 * time.Millisecond), Jitter: 0.5, Up: 50e6})
	if err != nil {
		t.Fatal(err)
	}
	cfg := sim.Config{
		Net: net, WebRTC: &sim.WebRTC{}, HangLimit: -1,
		Plan: sim.Plan{Faults: []sim.Window{{Kind: m.Name(), End: runLength}}, Calm: runLength, End: runLength},
		Catalog: sim.Catalog{
			Fault:  func(sim.Window) (sim.Fault, error) { return m, nil },
			Person: func(sim.Script) (sim.Person, error) { return m, nil },
		},
	}
	cfg.Stop = func() string {
		if m.ended {
			return "the case has ended"
		}
		return ""
	}
	for addr := step.Addr(1); addr <= second; addr++ {
		cfg.Seats = append(cfg.Seats, sim.Seat{Late: 2 * runLength, New: func(uint32) sim.Process { return m.puppets[addr] }})
		cfg.Plan.Scripts = append(cfg.Plan.Scripts, sim.Script{Host: sim.HostOf(addr), Kind: m.Name()})
	}
	if m.world, err = sim.New(cfg); err != nil {
		t.Fatal(err)
	}
	var stop func()
	m.resume, stop = iter.Pull(func(pause func(struct{}) bool) {
		m.pause = pause
		if r := m.world.Run(); r.Outcome == sim.Fail {
			t.Errorf("the run failed: %s", r.Why)
		}
	})
	t.Cleanup(stop)
	m.advance()
	return m
}

func (m *model) Name() string       { return "conformance" }
func (m *model) Begin(w *sim.World) { w.After(tick, 0) }
func (m *model) End(*sim.World)     {}

func (m *model) Ring(w *sim.World, _ uint64) {
	m.ended = m.ended || !m.pause(struct{}{})
	w.After(tick, 0)
}

func (m *model) Wake(_ step.Now, h *sim.Hands)         { m.clients[sim.AddrOf(h.Host())] = h }
func (m *model) See(step.Now, *step.Reply, *sim.Hands) {}

func (m *model) advance() {
	if _, running := m.resume(); !running {
		m.t.Fatal("the run ended before the case")
	}
}

func (m *model) boot(addr step.Addr, b bootSpec) process {
	p := &modelProcess{model: m, addr: addr}
	m.puppets[addr] = &puppet{
		firstPage: b.FirstPage, script: b.Script,
		request: func(*step.Request) script { return p.requested },
		report:  func(in step.Input) { p.inputs = append(p.inputs, in) },
	}
	if b.Quota > 0 {
		m.world.LimitDisk(sim.HostOf(addr), sim.DiskLimit{Room: b.Quota, Reclaim: reclaimDelay})
		m.world.LimitDisk(sim.HostOf(addr), sim.DiskLimit{Room: reportedQuota, Reported: true})
	}
	m.world.Boot(sim.HostOf(addr), 0)
	m.advance()
	return p
}

type modelProcess struct {
	*model
	addr      step.Addr
	requested script
	inputs    []step.Input
}

func (p *modelProcess) run(s script) {
	p.requested = s
	p.clients[p.addr].Ask(nil)
	p.advance()
}

func (p *modelProcess) next(timeout time.Duration) step.Input {
	for deadline := p.world.Now() + timeout; len(p.inputs) == 0; p.advance() {
		if p.world.Now() >= deadline {
			return nil
		}
	}
	in := p.inputs[0]
	p.inputs = p.inputs[1:]
	return in
}

func (p *modelProcess) kill() { p.world.Crash(sim.HostOf(p.addr), sim.TabCrash) }
