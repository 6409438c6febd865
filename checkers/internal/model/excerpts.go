package model

import (
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// SkipExcerpt is the reason for which a property skips a request that is FromExcerpt.
const SkipExcerpt = "its host showed an excerpt, since its disk had gaps"

// diskGaps follows the operations that a boot found on its disk without their ancestors. While the user's own, rights or keys
// are among them, the applications' views show them too, and so are no function of what the host has applied.
type diskGaps struct {
	recovered bool                      // the boot has read its whole disk
	awaited   map[decode.Key]decode.Key // the space of each such operation; zero if it is not known
}

// KeepsEssentials reports whether a host's current release keeps the essential operations, and shows excerpts.
func (b *History) KeepsEssentials(h sim.HostID) bool {
	host := b.Truth.Host(h)
	return host.Honest && !host.Beacon && truth.Speaks(host, feature.Essentials.Release(), b.Lives[h])
}

// Governs reports whether an operation changes the rights or shares a key.
func (o *Operation) Governs() bool {
	if o.Kind == "rights.checkpoint" || o.Kind == "rights.erasure" {
		return o.IsUpgrade()
	}
	return strings.HasPrefix(o.Kind, "keys.") || strings.HasPrefix(o.Kind, "rights.")
}

func (b *History) expectGaps(e *sim.Event) {
	delete(b.gaps, e.Host)
	if len(e.Input.(*step.Boot).Disk) > 0 && b.KeepsEssentials(e.Host) {
		b.gaps[e.Host] = &diskGaps{awaited: map[decode.Key]decode.Key{}}
	}
}

func (b *History) noteGaps(h sim.HostID, n *step.Note) {
	g := b.gaps[h]
	if g == nil {
		return
	}
	switch o := b.Ops[n.Op]; {
	case n.Kind == step.NoteApplied, n.Kind == step.NoteRefused:
		delete(g.awaited, n.Op)
	case n.Kind == step.NoteRecovered:
		g.recovered = true
	case n.Kind != step.NoteBuffered || g.recovered:
	case o == nil:
		g.awaited[n.Op] = decode.Key{}
	case o.Host == h || o.Governs():
		g.awaited[n.Op] = decode.ToKey(o.Header.Space)
	}
	if g.recovered && len(g.awaited) == 0 {
		delete(b.gaps, h)
	}
}

// ShowsExcerpt reports whether a host's views of a space may come from an excerpt now.
func (b *History) ShowsExcerpt(h sim.HostID, space decode.Key) bool {
	g := b.gaps[h]
	if g == nil || !g.recovered {
		return false
	}
	return slices.ContainsFunc(decode.SortedKeys(g.awaited), func(id decode.Key) bool {
		return g.awaited[id] == space || g.awaited[id] == decode.Key{}
	})
}

// isApplicationView reports whether a request asks for one of the views that an excerpt serves.
func (r *Request) isApplicationView() bool {
	return r.Traits.MayPatch || r.Kind == "view_chat" || r.Kind == "list_channels"
}
