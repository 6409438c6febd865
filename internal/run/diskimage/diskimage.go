// Package diskimage reconstructs the disk of a replayed host from its inputs and effects.
package diskimage

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Image holds what a host has read from its disk, and the commits that it has seen succeed. The zero value awaits a Boot.
type Image struct {
	records map[string][]byte
	pending []step.Commit
}

// Step follows one step of the host.
func (d *Image) Step(in step.Input, effects []step.Effect) {
	switch in := in.(type) {
	case *step.Boot:
		*d = Image{records: map[string][]byte{}}
		d.put(in.Disk)
	case *step.Loaded: // a paged boot shows the disk as far as it has been read
		d.put(in.Records)
	case *step.Committed:
		if len(d.pending) > 0 {
			if in.Err == 0 {
				for _, key := range d.pending[0].Delete {
					delete(d.records, key)
				}
				d.put(d.pending[0].Put)
			}
			d.pending = d.pending[1:]
		}
	}
	for _, e := range effects {
		if c, ok := e.(*step.Commit); ok {
			d.pending = append(d.pending, step.Commit{Put: slices.Clone(c.Put), Delete: slices.Clone(c.Delete)})
		}
	}
}

func (d *Image) put(list []step.Record) {
	for _, r := range list {
		d.records[r.Key] = r.Value
	}
}

// Size returns the number of records, and the bytes of their keys and values.
func (d *Image) Size() (records, bytes int) {
	for key, value := range d.records {
		bytes += len(key) + len(value)
	}
	return len(d.records), bytes
}

// View presents the image and the player of its host as a run of so many hosts, in which every host is that one.
func (d *Image) View(p *sim.Player, hosts int, byzantine bool) sim.View {
	return view{d, p, hosts, byzantine}
}

type view struct {
	image     *Image
	player    *sim.Player
	hosts     int
	byzantine bool
}

func (v view) Hosts() int                                { return v.hosts }
func (v view) Up(sim.HostID) bool                        { return v.player.Up() }
func (v view) Liar(sim.HostID) bool                      { return v.byzantine }
func (v view) Opening(sim.HostID) bool                   { return v.player.Opening() }
func (v view) Life(sim.HostID) uint32                    { return v.player.Life() }
func (v view) Inspect(_ sim.HostID, query string) []byte { return v.player.Inspect(query) }

func (v view) Disk(sim.HostID) []step.Record {
	var list []step.Record
	for _, key := range slices.Sorted(maps.Keys(v.image.records)) {
		list = append(list, step.Record{Key: key, Value: v.image.records[key]})
	}
	return list
}
