package realrun

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/folder"
	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxBytes limits the recordings of one run, which are held in memory.
const maxBytes = 2 << 30

// Run is the merged recordings of one space.
type Run struct {
	Hosts []*Host       // host h is Hosts[h-1]; those with recordings come first, in the order of their files
	Empty []string      // the files that hold no whole step
	Wall0 time.Duration // the earliest wall clock at a boot, which is the run's time 0

	order     []*moment
	byAddress map[step.Addr]*Host
	driver    driverFindings
	unsigned  [][]byte // see findUnsigned
}

// Host is a node, or a signaling service.
type Host struct {
	ID      sim.HostID
	Address step.Addr
	Boots   []*Boot // in order; none if only its peers' recordings show it
	Beacon  bool
	Service bool
	Gap     bool // it has made steps that no recording holds
}

// List returns the recordings that some paths name, which are each file and those directly in each folder, and what else is there.
func List(paths ...string) (all folder.Listing, err error) {
	for _, path := range paths {
		info, err := os.Stat(path)
		if err != nil {
			return nil, err
		}
		if !info.IsDir() {
			all = append(all, folder.Entry{Path: path})
			continue
		}
		listing, err := folder.Kind{Extensions: []string{recording.Extension}}.List(path)
		if err != nil {
			return nil, err
		}
		if len(listing.Files()) == 0 {
			return nil, fmt.Errorf("%s holds no %s file", path, recording.Extension)
		}
		all = append(all, listing...)
	}
	return all, nil
}

// Open reads recordings, replays each, and merges them.
func Open(ctx context.Context, files []string) (*Run, error) {
	r := &Run{byAddress: map[step.Addr]*Host{}}
	left := int64(maxBytes)
	for _, file := range files {
		b, err := openBoot(file, &left)
		if err == nil {
			err = cmp.Or(ctx.Err(), r.add(b))
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
	}
	if len(r.Hosts) == 0 {
		return nil, errors.New("no recording holds a whole step")
	}
	r.Wall0 = r.Hosts[0].Boots[0].wall()
	for _, h := range r.Hosts {
		h.orderBoots()
		r.Wall0 = min(r.Wall0, h.Boots[0].wall())
	}
	for _, a := range r.Setup().Beacons {
		r.host(a).Beacon = true
	}
	for _, b := range r.boots() {
		for _, l := range b.links {
			r.matchPackets(b, l)
		}
	}
	for _, h := range r.Hosts {
		h.Service = slices.Contains(r.Setup().Services(), h.Address)
	}
	r.matchOperations()
	r.unsigned = r.findUnsigned()
	return r, r.merge()
}

func openBoot(file string, left *int64) (*Boot, error) {
	info, err := os.Stat(file)
	if err != nil {
		return nil, err
	}
	*left -= info.Size()
	switch {
	case !info.Mode().IsRegular():
		return nil, errors.New("it is not a regular file")
	case *left < 0:
		return nil, fmt.Errorf("the recordings have over %d GiB together", maxBytes>>30)
	}
	in, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer in.Close()
	return readBoot(file, in)
}

func (r *Run) add(b *Boot) error {
	if len(b.steps) == 0 {
		r.Empty = append(r.Empty, b.File)
		return nil
	}
	if len(r.Hosts) > 0 && !bytes.Equal(b.Header.Setup.Space, r.Setup().Space) {
		return fmt.Errorf("it is of another space than %s", r.Hosts[0].Boots[0].File)
	}
	h := r.host(b.Header.Setup.Address)
	for _, other := range h.Boots {
		if other.steps[0].Digest == b.steps[0].Digest {
			return fmt.Errorf("it is the same boot as %s; keep the longer of the two", other.File)
		}
	}
	b.Host = h.ID
	h.Boots = append(h.Boots, b)
	return nil
}

// host returns the host with an address, and adds it if it is new.
func (r *Run) host(a step.Addr) *Host {
	if r.byAddress[a] == nil {
		r.byAddress[a] = &Host{ID: sim.HostID(len(r.Hosts) + 1), Address: a}
		r.Hosts = append(r.Hosts, r.byAddress[a])
	}
	return r.byAddress[a]
}

// Setup returns the setup of the first host, whose space is that of all.
func (r *Run) Setup() *setup.Setup { return &r.Hosts[0].Boots[0].Header.Setup }

// Inputs returns the number of steps.
func (r *Run) Inputs() int { return len(r.order) }

// End returns the time of the last step.
func (r *Run) End() time.Duration { return r.order[len(r.order)-1].at.At }

func (r *Run) boots() (all []*Boot) {
	for _, h := range r.Hosts {
		all = append(all, h.Boots...)
	}
	return all
}

func (b *Boot) wall() time.Duration { return b.steps[0].Now.Wall }

// orderBoots sorts a host's boots by their numbers. A new disk counts from 1 again, and then only the clock can tell.
func (h *Host) orderBoots() {
	slices.SortStableFunc(h.Boots, func(a, b *Boot) int { return cmp.Compare(a.Life, b.Life) })
	sameLife := func(a, b *Boot) bool { return a.Life == b.Life }
	if len(slices.CompactFunc(slices.Clone(h.Boots), sameLife)) < len(h.Boots) {
		slices.SortStableFunc(h.Boots, func(a, b *Boot) int { return cmp.Compare(a.wall(), b.wall()) })
	}
	var last, merged uint32
	for i, b := range h.Boots {
		merged = max(merged+1, b.Life)
		b.index, b.mergedLife = i, merged
		h.Gap = h.Gap || b.Life != last+1 && b.Life != 1
		last = b.Life
	}
}
