package hub

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// maxListings is how many first pages an index keeps.
const maxListings = 64

// listingKey names the first page of a feed, or that of the Hub if the feed is zero.
type listingKey struct {
	feed  op.Element
	limit int
}

// listing is the activity of a first page. Every operation wakes the Hub's views, but most have no event for a given feed.
type listing struct {
	key     listingKey
	current kit.Slot[struct{}] // holds as long as the page does
	page    page

	// It was rendered from these, at these counts of the index.
	topics                 []topic
	kinds                  []eventKind
	changes, digestChanges int
}

func (l *listing) holdsFor(x *index, sel selection) bool {
	sameSelection := slices.Equal(l.topics, sel.topics) && slices.Equal(l.kinds, sel.kinds)
	return sameSelection && l.digestChanges == x.digestChanges && !x.changedSince(l.changes, sel.topics)
}

// firstPage returns the activity of a selection, to which the caller adds its other fields. It calls events only if that may
// have changed.
func (x *index) firstPage(s *kit.Space, key listingKey, sel selection, events func() []row) kit.Object {
	l := x.listingOf(key)
	if !l.holdsFor(x, sel) {
		l.current.Expire()
		l.topics, l.kinds = sel.topics, sel.kinds
		l.changes, l.digestChanges = x.changes, x.digestChanges
	}
	l.current.Get(s, func() (done struct{}) {
		l.page.render(s, x, events(), key.limit)
		return done
	})
	return l.page.fields
}

func (x *index) listingOf(key listingKey) *listing {
	at := slices.IndexFunc(x.listings, func(l *listing) bool { return l.key == key })
	if at >= 0 {
		return x.listings[at]
	}
	if len(x.listings) == maxListings {
		x.dropListings()
	}
	l := &listing{key: key}
	x.listings = append(x.listings, l)
	return l
}

func (x *index) dropListings() {
	for _, l := range x.listings {
		l.current.Release()
	}
	x.listings = nil
}

// changedSince reports whether the events of some topics may differ from those at an earlier count of changes.
func (x *index) changedSince(changes int, topics []topic) bool {
	return changes < x.messageChanged || slices.ContainsFunc(topics, func(t topic) bool {
		p := x.postings[t]
		return p != nil && p.changed > changes
	})
}
