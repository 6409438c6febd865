package fault

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const kindRestoredDisk = "restored-disk"

func restoredDiskKinds() []kindDef {
	return []kindDef{{kindRestoredDisk, func() Spec { return new(RestoredDiskSpec) }, func(a *args) instance {
		f := &restoredDiskFault{hosts: a.hosts("hosts"), backup: a.duration("backup")}
		a.check(f.backup >= 0 && f.backup <= a.windowBegin, "backup: %v is not between 0s and the window's begin at %v", f.backup, a.windowBegin)
		return f
	}}}
}

// RestoredDiskSpec puts disks back to an earlier state, as from a backup. The hosts go down together, once between Begin
// and End, and restart with what they had committed at the time Backup. A beacon loses its marker of an intact disk, as with
// the command restore. Other nodes cannot tell.
type RestoredDiskSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Backup  time.Duration `yaml:"backup,omitempty"`  // when the disks are copied, no later than Begin; 0 means halfway to the restore, or with a trigger to Begin
	AtOnce  int           `yaml:"at_once,omitempty"` // restore only so many of the selected hosts, at random; 0 means all
	Restart Restart       `yaml:"restart"`           // how long a host stays down
}

func (*RestoredDiskSpec) Kind() string { return kindRestoredDisk }

func (s *RestoredDiskSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	err := cmp.Or(s.check(env), s.Restart.check(s.When))
	switch {
	case err != nil:
		return nil, err
	case s.Backup < 0 || s.Backup > s.Begin:
		return nil, fmt.Errorf("backup: %v is not between 0s and begin at %v; the backup must precede the restore", s.Backup, s.Begin)
	case s.AtOnce < 0:
		return nil, fmt.Errorf("at_once: %d is negative; omit it to restore all selected hosts", s.AtOnce)
	}
	hosts, err := s.selectHosts(env, r)
	if err != nil {
		return nil, err
	}
	if s.AtOnce > 0 {
		hosts = sampleHosts(hosts, s.AtOnce, r)
	}
	begin := s.Begin
	if s.Trigger == nil {
		begin = netsim.Between(r, s.Begin, s.End-s.Restart.longest()+1)
	}
	down := When{Begin: begin, End: begin + s.Restart.sample(r)}
	return []sim.Window{window(down, &restoredDiskFault{hosts: hosts, backup: cmp.Or(s.Backup, begin/2)})}, nil
}

// Generate restores one disk, in a run that loses no other, since more could exceed what durability tolerates.
func (s *RestoredDiskSpec) Generate(r *needs.Run) {
	r.RequireOnce(needs.LostDisk)
	s.When = laterHalf(r)
	s.Backup = r.Time("backup", s.Begin/4, s.Begin)
	s.AtOnce = 1
}

type restoredDiskFault struct {
	hosts  netsim.HostSet
	backup time.Duration
	crashedHosts
}

func (f *restoredDiskFault) Name() string { return kindRestoredDisk }
func (f *restoredDiskFault) args() []sim.Arg {
	return []sim.Arg{hostsArg("hosts", f.hosts), durationArg("backup", f.backup)}
}

// Backup implements sim.Restorer.
func (f *restoredDiskFault) Backup() (netsim.HostSet, time.Duration) { return f.hosts, f.backup }

func (f *restoredDiskFault) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		f.crash(w, h, sim.PowerLoss)
		w.RestoreDisk(h, isNeverRestored)
	}
}

// isNeverRestored reports whether a record is a beacon's marker, or the stamp of newer-disk, which must not outlast its window.
func isNeverRestored(r step.Record) bool {
	return strings.HasPrefix(r.Key, "beacon/") || r.Key == futureStamp().Key
}
