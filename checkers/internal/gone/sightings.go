package gone

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/holdings"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// boot is one life of a host.
type boot struct {
	host sim.HostID
	life uint32
}

// sighting is the last time in a boot at which a host showed, stored or sent a mark.
type sighting struct {
	source
	holdings.Find
	at    time.Duration
	where string
}

// sightings holds those of one mark.
type sightings struct {
	all      []*sighting // in the order in which they first occurred
	bySource map[source]*sighting
}

// source is a boot's views, disk or frames.
type source struct {
	boot
	property *report.Property
	space    decode.Key // only the finds that are known to be of this space; zero for all finds
}

func (c *Checker) sightingsOf(m holdings.Mark) *sightings {
	known := c.sightings[m]
	if known == nil {
		known = &sightings{bySource: map[source]*sighting{}}
		c.sightings[m] = known
	}
	return known
}

// note records finds, and also under the space of their operation or, if they have none, under that of the source.
func (c *Checker) note(from source, at time.Duration, where string, finds []holdings.Find) {
	for _, f := range finds {
		known, own := c.sightingsOf(f.Mark), from.space
		if f.Op != nil {
			own = decode.ToKey(f.Op.Header.Space)
		}
		for _, space := range [...]decode.Key{{}, own} {
			key := source{from.boot, from.property, space}
			if known.bySource[key] == nil {
				known.bySource[key] = new(sighting)
				known.all = append(known.all, known.bySource[key])
			}
			*known.bySource[key] = sighting{key, f, at, where}
		}
	}
}

// recordID identifies the content of a record. A disk never changes a value in place.
type recordID struct {
	key   string
	first *byte
	size  int
}

type searchedRecord struct {
	recordID
	finds []holdings.Find
}

// searchDisks searches the disks of the honest hosts that are up and watched. It reads each record once.
func (c *Checker) searchDisks(at time.Duration, v sim.View) {
	before := c.records
	c.records = make(map[sim.HostID][]searchedRecord, len(before))
	for h := sim.HostID(1); int(h) <= v.Hosts(); h++ {
		if !c.watches(h, at) || !c.history.Truth.Host(h).Honest || !v.Up(h) {
			continue
		}
		c.records[h] = c.searchDisk(v.Disk(h), before[h])
		for _, r := range c.records[h] {
			if len(r.finds) > 0 {
				c.note(source{boot: boot{h, v.Life(h)}, property: c.props.notStored}, at, "the record "+r.key[:min(len(r.key), 40)], r.finds)
			}
		}
	}
}

// searchDisk searches the records that an earlier search of a disk has not seen. Both lists are sorted by key.
func (c *Checker) searchDisk(disk []step.Record, before []searchedRecord) []searchedRecord {
	all := make([]searchedRecord, len(disk))
	for i, r := range disk {
		id := recordID{key: r.Key, size: len(r.Value)}
		if len(r.Value) > 0 {
			id.first = &r.Value[0]
		}
		for len(before) > 0 && before[0].key < r.Key {
			before = before[1:]
		}
		if len(before) > 0 && before[0].recordID == id {
			all[i], before = before[0], before[1:]
		} else {
			all[i] = searchedRecord{id, c.search.InRecord(r)}
		}
	}
	return all
}

// Every host's journal is probed at the end, but only some graphs and views.
const (
	maxProbedHosts = 6
	maxQueries     = 16
)

// probe looks at the end for some texts in the hosts' memory and views.
func (a *audit) probe(texts []*text) {
	queries := queriesFor(texts)
	for i, h := range a.replicas {
		b, v := boot{h, a.end.View.Life(h)}, a.end.View
		stored, shown := source{b, a.props.notStored, a.space.ID}, source{b, a.props.notShown, a.space.ID}
		for _, t := range texts {
			for _, o := range t.carriers {
				answer := v.Inspect(h, model.InspectQuery(step.InspectOp, o.ID))
				a.note(stored, a.end.At, "its journal in memory", a.search.InOp(answer[min(1, len(answer)):]))
			}
		}
		if i >= maxProbedHosts {
			continue
		}
		state, _ := model.InspectSpace(v, h, step.InspectState, a.space.ID)
		a.note(stored, a.end.At, "its graph", a.search.InBytes(state))
		for _, q := range queries {
			fields := q.Fields(0)
			fields["space"] = a.space.ID[:]
			view := v.Inspect(h, fmt.Sprintf("%s %x%x", step.InspectView, a.space.ID[:], []byte(apps.EncodeView(fields))))
			a.note(shown, a.end.At, q.Do, a.search.InBytes(view))
		}
	}
}

// queriesFor returns the views that gather from all applications, and those that showed some texts or would show them as deleted.
func queriesFor(texts []*text) []prose.Query {
	queries := []prose.Query{prose.Trash(), {View: prose.View{Do: "view_hub"}}, {View: prose.View{Do: "view_invalidated"}}}
	for _, x := range texts {
		t := x.tokens[0]
		var own []prose.Query
		if document, inDocument := t.Within("document"); inDocument {
			own = append(own, prose.Query{View: prose.View{Do: "view_deleted_blocks", Of: "document"}, Element: document.Element})
		}
		if t.Placed {
			own = append(own, prose.QueriesFor(t)...)
		}
		for _, q := range own {
			if len(queries) < maxQueries && !slices.Contains(queries, q) {
				queries = append(queries, q)
			}
		}
	}
	return queries
}
