package trash

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// recentWork has the vertices in which users have written within the retention, themselves or in a part. For each it has the end
// of the retention of the last such text, or nil if no checkpoint covers that yet.
type recentWork map[op.Element]*int64

// recentWork reads the operations of one retention, on its first call.
func (b bin) recentWork() recentWork {
	if *b.recent != nil {
		return *b.recent
	}
	*b.recent = recentWork{}
	checkpoints := b.Roster().Checkpoints()
	for e := range checkpoints.Open() {
		b.addWork(e.Index, nil)
	}
	for p := checkpoints.Now().Latest; p != nil; p = p.Parent {
		end := b.retentionAfter(p)
		if b.isOver(&end) {
			break
		}
		for _, entry := range p.Covered {
			b.addWork(entry, &end)
		}
	}
	return *b.recent
}

// addWork adds the texts of an entry that no later checkpoint covers than those so far.
func (b bin) addWork(entry uint32, end *int64) {
	o, work := b.graph.Effective(entry), *b.recent
	for i := 0; o != nil && i < len(o.Payloads); i++ {
		subject := subjectOf(o, &o.Payloads[i])
		_, isKnown := work[subject]
		if v, visible := b.graph.Get(subject); isKnown || !visible || v.Type == kit.Hint {
			continue
		}
		for _, e := range b.WithWholes(subject) {
			if _, hasLater := work[e]; !hasLater {
				work[e] = end
			}
		}
	}
}
