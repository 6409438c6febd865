package chat

import (
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// maxPage is the most messages of a page.
const maxPage = 64

// pages holds the messages of a channel, sorted by item.compare. A change costs one page, and a view copies the encoding of an
// unchanged page without visiting its messages.
type pages []*page

// page is some consecutive messages. It is never empty.
type page struct {
	items    []*item
	wasShown bool         // in full, since its last change
	runs     []run        // nil until it is shown a second time
	absent   []op.Element // the threads of its messages that were not live when it got its runs
}

// run is the encoded messages that a page has in one live thread, or in none.
type run struct {
	thread op.Element
	count  int
	bytes  []byte
}

// find returns the page of a message, and its position there. There must be a page.
func (ps pages) find(it *item) (number, at int) {
	number = sort.Search(len(ps)-1, func(i int) bool { return ps[i+1].items[0].compare(it) > 0 })
	at, _ = slices.BinarySearchFunc(ps[number].items, it, (*item).compare)
	return number, at
}

func (ps *pages) insert(it *item) {
	if len(*ps) == 0 {
		*ps = pages{{items: []*item{it}}}
		return
	}
	number, at := ps.find(it)
	p := (*ps)[number]
	*p = page{items: slices.Insert(p.items, at, it)}
	if len(p.items) > maxPage {
		*ps = slices.Insert(*ps, number+1, &page{items: slices.Clone(p.items[maxPage/2:])})
		p.items = slices.Clone(p.items[:maxPage/2])
	}
}

func (ps *pages) remove(it *item) {
	number, at := ps.find(it)
	p := (*ps)[number]
	*p = page{items: slices.Delete(p.items, at, at+1)}
	if len(p.items) == 0 {
		*ps = slices.Delete(*ps, number, number+1)
	}
}

// latest returns the last n messages, as the end of one page and the pages after it.
func (ps pages) latest(n int) (partial []*item, whole pages) {
	for i, p := range slices.Backward(ps) {
		if len(p.items) > n {
			return p.items[len(p.items)-n:], ps[i+1:]
		}
		n -= len(p.items)
	}
	return nil, ps
}

// content collects the encoded messages of a thread, or those in none, during a rendering.
type content struct {
	count, size int
	pieces      [][]byte
}

func (c *content) add(count int, encoded []byte) {
	c.count += count
	c.size += len(encoded)
	c.pieces = append(c.pieces, encoded)
}

// moveTo appends the messages as a CBOR array, and forgets them.
func (c *content) moveTo(b []byte) []byte {
	b = crdt.AppendHead(b, crdt.MajorArray, uint64(c.count))
	for _, piece := range c.pieces {
		b = append(b, piece...)
	}
	clear(c.pieces)
	*c = content{pieces: c.pieces[:0]}
	return b
}

func (cv *channelView) hasThread(e op.Element) bool { return cv.contentOf(e) != &cv.outer }

// contentOf returns where the messages of a thread are shown.
func (cv *channelView) contentOf(thread op.Element) *content {
	if t := cv.items[thread]; t != nil && t.isThread {
		return t.content
	}
	return &cv.outer
}

// collect adds messages to the contents in which they are shown.
func (cv *channelView) collect(messages []*item) {
	for _, it := range messages {
		encoded := cv.encoded(it)
		cv.contentOf(it.thread).add(1, encoded)
	}
}

// collectPage is collect for a whole page.
func (cv *channelView) collectPage(p *page) {
	if !p.wasShown {
		p.wasShown = true
		cv.collect(p.items)
		return
	}
	hasLostThread := func(r run) bool { return r.thread != op.Element{} && !cv.hasThread(r.thread) }
	if p.runs == nil || slices.ContainsFunc(p.runs, hasLostThread) || slices.ContainsFunc(p.absent, cv.hasThread) {
		cv.join(p)
	}
	for _, r := range p.runs {
		cv.contentOf(r.thread).add(r.count, r.bytes)
	}
}

// join makes the runs of a page that was shown. Its messages then share their memory.
func (cv *channelView) join(p *page) {
	p.runs, p.absent = nil, nil
	var runOf, sizes [maxPage]int
	for i, it := range p.items {
		thread := it.thread
		if thread != (op.Element{}) && !cv.hasThread(thread) {
			p.absent, thread = append(p.absent, thread), op.Element{}
		}
		runOf[i] = slices.IndexFunc(p.runs, func(r run) bool { return r.thread == thread })
		if runOf[i] < 0 {
			runOf[i], p.runs = len(p.runs), append(p.runs, run{thread: thread})
		}
		sizes[runOf[i]] += len(it.bytes)
	}
	for i := range p.runs {
		p.runs[i].bytes = make([]byte, 0, sizes[i])
	}
	for i, it := range p.items {
		r := &p.runs[runOf[i]]
		r.count++
		r.bytes = append(r.bytes, it.bytes...)
		it.bytes = r.bytes[len(r.bytes)-len(it.bytes):]
	}
}
