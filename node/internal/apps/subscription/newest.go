package subscription

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// setOnNewest writes the fields that a request gives to the settings or a profile. Concurrent requests may have created several
// rivals, which are sorted by time, and of which only the newest is shown.
//
// The write must stay in the vertex that is shown. But until a checkpoint covers the newest one's creation, that checkpoint can
// lower a fast clock's time below a rival's, and the write would vanish although it follows them all. So the write then makes a new
// vertex, whose time is never below those of its operation's parents, and takes the other fields along.
func setOnNewest(s *kit.Space, d *kit.Draft, vertexType string, rivals []op.Element, a kit.Args, fields ...string) {
	if len(rivals) == 0 {
		d.SetGiven(d.Create(vertexType), a, fields...)
		return
	}
	newest := rivals[len(rivals)-1]
	mayBeDisplaced := len(rivals) > 1 && s.HasCheckpoints() && s.Height(s.Creation(newest).ID) == kit.Uncovered
	if !mayBeDisplaced {
		d.SetGiven(newest, a, fields...)
		return
	}
	successor := d.Create(vertexType)
	d.SetGiven(successor, a, fields...)
	for _, field := range fields {
		if text := s.Text(newest, field); text != "" && !a.Has(field) {
			d.Set(successor, field, text)
		}
	}
}
