package fault

import (
	"fmt"
	"hash/crc32"
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const kindNewerDisk = "newer-disk"

func newerDiskKinds() []kindDef {
	return []kindDef{{kindNewerDisk, func() Spec { return new(NewerDiskSpec) }, func(a *args) instance { return &newerDiskFault{hosts: a.hosts("hosts")} }}}
}

// NewerDiskSpec restarts some hosts on disks that state a format which no release can read yet, as after a rollback from a
// future release. When the window ends, the statement is removed and the hosts restart again. A host that is down when the
// window begins is left alone.
type NewerDiskSpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
}

func (*NewerDiskSpec) Kind() string { return kindNewerDisk }

func (s *NewerDiskSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return groupWindows(env, r, s.Who, s.When, s.Spells, func(hosts netsim.HostSet) (instance, error) { return &newerDiskFault{hosts: hosts}, nil })
}

type newerDiskFault struct {
	hosts   netsim.HostSet
	stamped []netsim.HostID
}

// futureStamp returns the record that states disk format 99, and that only a reader of that format may open the disk.
func futureStamp() step.Record {
	text := fmt.Sprintf("99-99-%08x", crc32.ChecksumIEEE([]byte("99-99")))
	return step.Record{Key: "format/" + text, Value: []byte(text)}
}

func (f *newerDiskFault) Name() string    { return kindNewerDisk }
func (f *newerDiskFault) args() []sim.Arg { return []sim.Arg{hostsArg("hosts", f.hosts)} }

func (f *newerDiskFault) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		if w.Crash(h, sim.TabCrash) {
			w.PutRecord(h, futureStamp())
			w.Count("disks stamped", 1)
			w.Boot(h, 0)
			f.stamped = append(f.stamped, h)
		}
	}
}

func (f *newerDiskFault) End(w *sim.World) {
	for _, h := range f.stamped {
		if w.Crash(h, sim.TabCrash) {
			w.Boot(h, 0)
		}
		w.DeleteRecord(h, futureStamp().Key)
	}
	f.stamped = nil
}
