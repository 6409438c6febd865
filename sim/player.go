package sim

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Player replays one host without a simulator, from the inputs that a Tape received. It can start at the first input or
// at any Boot.
type Player struct {
	newProcess func(life uint32) Process
	process    Process
	life       uint32
	started    bool
	reads      int // outstanding while the process is opening its disk, and otherwise 0
	sum        digest
	out        *step.Effects
	scratch    []byte
}

// NewPlayer returns a player whose host is down. newProcess is the host's process factory, as in Seat.New.
func NewPlayer(newProcess func(life uint32) Process) *Player {
	return &Player{newProcess: newProcess, out: &step.Effects{}}
}

// Take steps the process with an input. Only the first cut effects count as executed, or all of them if cut is
// negative. It returns all effects, which are valid until the next call, and the panic message if the process panicked.
// It returns an error if the host is down.
func (p *Player) Take(t *Taken, cut int) (effects []step.Effect, panicked string, err error) {
	p.out.Reset()
	if b, ok := t.In.(*step.Boot); ok {
		p.life, p.process = b.Life, p.newProcess(b.Life)
	}
	if p.process == nil {
		return nil, "", fmt.Errorf("sim: the recording has an input at %v for a host that is down", t.Key)
	}
	if !p.started {
		p.started, p.sum = true, digest{t.Before[0], t.Before[1]}
	}
	p.sum.mixKey(t.Key, t.Now.Wall-t.Key.At)
	if x, ok := t.In.(*step.Packet); ok {
		p.sum.mixPacket(codePacket, x.Conn, x.Channel, hashBytes(x.Bytes))
	} else {
		p.scratch = appendInput(p.scratch[:0], t.In)
		p.sum.mixBytes(p.scratch)
	}
	p.out.NextConn = t.Next
	if panicked = p.step(t); panicked != "" {
		return nil, panicked, nil
	}
	p.trackOpening(t.In)
	list := p.out.List
	if cut >= 0 {
		list = list[:min(cut, len(list))]
	}
	for _, f := range list {
		if s, ok := f.(*step.Send); ok {
			p.sum.mixPacket(codeSend, s.Conn, s.Channel, hashBytes(s.Bytes))
			continue
		}
		p.scratch = appendEffect(p.scratch[:0], f)
		p.sum.mixBytes(p.scratch)
	}
	return p.out.List, "", nil
}

// trackOpening follows a step, to find the end of a paged boot.
func (p *Player) trackOpening(in step.Input) {
	if b, ok := in.(*step.Boot); ok {
		if p.reads = 0; b.More {
			p.reads = countReads(p.out)
		}
	} else if p.reads > 0 {
		p.reads += countReads(p.out) - 1
	}
}

// step calls the process, and hashes a panic in the same way as the simulator.
func (p *Player) step(t *Taken) (panicked string) {
	defer func() {
		if r := recover(); r != nil {
			panicked = fmt.Sprint(r)
			p.sum.mixBytes(append([]byte{codePanic}, panicked...))
			p.process = nil
			p.out.Reset()
		}
	}()
	p.process.Step(t.Now, t.In, p.out)
	return ""
}

// Crash replays a crash.
func (p *Player) Crash(k Key, mode CrashMode) {
	p.sum.mixCrash(k, mode)
	p.process = nil
}

// Up reports whether the host is running and has finished opening its disk.
func (p *Player) Up() bool { return p.process != nil && p.reads == 0 }

// Opening reports whether the host is between two steps of a paged boot.
func (p *Player) Opening() bool { return p.process != nil && p.reads > 0 }

// Life returns the number of times that the host has booted.
func (p *Player) Life() uint32 { return p.life }

// Inspect queries the process. It returns nil unless the host is up.
func (p *Player) Inspect(query string) []byte {
	if !p.Up() {
		return nil
	}
	return p.process.Inspect(query)
}

// Running returns the running digest, which must equal Taken.Before of the host's next input.
func (p *Player) Running() [2]uint64 { return [2]uint64{p.sum.a, p.sum.b} }

// Digest returns the host's final digest, assuming that no more inputs follow.
func (p *Player) Digest() HostDigest { return p.sum.sum() }
