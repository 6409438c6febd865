package workload

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/sim"
)

func focusScripts(f *Focus) ([]sim.Script, error) {
	seat := func(host sim.HostID, release uint8) []Seat {
		return []Seat{{Host: host, Seed: [32]byte{byte(host)}, Spaces: [][32]byte{{1}}, Role: "member", Kernel: release}}
	}
	env := &Env{Duration: 20 * time.Second, Groups: map[string][]Seat{"ann": seat(1, wire.V6), "bob": seat(2, wire.V6), "old": seat(3, wire.V3)}}
	_, err := f.Deeds()
	if err != nil {
		return nil, err
	}
	return f.Scripts(env, rand.New(rand.NewPCG(1, 1)))
}

func TestFocusKeepsToItsPhases(t *testing.T) {
	phase := Phase{Groups: []string{"bob"}, Begin: 15 * time.Second, End: 16 * time.Second, Moves: 3}
	f := &Focus{Groups: []string{"ann", "bob", "old"}, Subjects: []string{"goals"}, Operations: 20, Until: 10 * time.Second, Phases: []Phase{phase}}
	scripts, err := focusScripts(f)
	if err != nil || len(scripts) != 2 {
		t.Fatalf("want scripts for the two hosts that have the subject, got %d (%v)", len(scripts), err)
	}
	for i, want := range []int{0, phase.Moves} {
		times, _ := args{list: scripts[i].Args}.times("times")
		late := 0
		for _, at := range times {
			if at > f.Until && (at < phase.Begin || at > phase.End) {
				t.Errorf("host %d moves at %v", scripts[i].Host, at)
			} else if at > f.Until {
				late++
			}
		}
		if late != want {
			t.Errorf("host %d makes %d moves in the phase, want %d", scripts[i].Host, late, want)
		}
	}
}

func TestFocusNamesWhatIsWrong(t *testing.T) {
	for want, change := range map[string]func(*Focus){
		"did you mean map":   func(f *Focus) { f.Subjects = []string{"maps"} },
		"subjects: name":     func(f *Focus) { f.Subjects = nil },
		"until: 1m0s":        func(f *Focus) { f.Until = time.Minute },
		"phases[0]: from 0s": func(f *Focus) { f.Phases = []Phase{{Groups: f.Groups, Moves: 1}} },
		"phases[0].moves":    func(f *Focus) { f.Phases = []Phase{{Groups: f.Groups, Moves: -1}} },
		"node release 4":     func(f *Focus) { f.Groups, f.Subjects = []string{"old"}, []string{"goals"} },
	} {
		f := &Focus{Groups: []string{"ann"}, Subjects: []string{"map"}, Operations: 3}
		change(f)
		_, err := focusScripts(f)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want an error with %q, got %v", want, err)
		}
	}
}
