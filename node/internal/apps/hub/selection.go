package hub

import (
	"iter"
	"slices"
)

// selection describes the events of a feed, or the notifications.
type selection struct {
	topics     []topic
	kinds      []eventKind
	onlyOthers bool
	onlyUnread bool
	notifies   bool      // it leaves out the events that accompany a message
	before     *position // nil for no bound
}

func allKinds() []eventKind {
	return []eventKind{nodeCreated, nodeUpdated, relationCreated, agentEvent}
}

// newest yields up to n selected events, newest first, by merging the ends of their postings.
func (x *index) newest(sel selection, n int) iter.Seq[row] {
	return func(yield func(row) bool) {
		m := x.mergeOf(sel)
		var previous *event
		for left := n; left > 0 && len(m) > 0; {
			next := m.take()
			if next.event != previous && x.selects(sel, next) { // an event may be in several of the lists
				left--
				if !yield(*next) {
					return
				}
			}
			previous = next.event
		}
	}
}

// mergeOf starts a selection. The result is valid until the next call.
func (x *index) mergeOf(sel selection) merge {
	m := x.merge[:0]
	x.selections++
	for _, t := range sel.topics {
		p := x.postingsOf(t)
		if p == nil || p.selectedIn == x.selections {
			continue
		}
		p.selectedIn = x.selections
		for _, kind := range sel.kinds {
			m.add(p.others[kind], sel.before)
			if !sel.onlyOthers {
				m.add(p.own[kind], sel.before)
			}
		}
	}
	x.merge = m
	return m
}

// newestRows returns the newest of the selected events, newest first. The result is valid until the next call.
func (x *index) newestRows(sel selection) []row {
	x.window = slices.AppendSeq(x.window[:0], x.newest(sel, selectedRows))
	return x.window
}

// newestOfAll returns the newest events of the space, newest first. The result is valid until the next call.
func (x *index) newestOfAll() []row {
	all := x.postings[topic{class: everything}]
	if all == nil {
		return nil
	}
	x.window = append(x.window[:0], all.timeline[max(0, len(all.timeline)-selectedRows):]...)
	slices.Reverse(x.window)
	return x.window
}

// windowOf returns those of some events, newest first, over which groups and priorities are computed.
func windowOf(events []row) []row { return events[:min(len(events), window)] }

// merge holds lists of events, ascending by their last events. None is empty.
type merge []rows

type rows []row

func (list rows) last() *row { return &list[len(list)-1] }

// add adds the events of a list that come before a position, or all if that is nil.
func (m *merge) add(list rows, before *position) {
	if before != nil {
		list = list[:search(list, *before)]
	}
	if len(list) > 0 {
		*m = append(*m, list)
		m.settle()
	}
}

// take removes the newest event.
func (m *merge) take() *row {
	top := len(*m) - 1
	list := (*m)[top]
	if len(list) == 1 {
		*m = (*m)[:top]
	} else {
		(*m)[top] = list[:len(list)-1]
		m.settle()
	}
	return list.last()
}

// settle moves the last list to its place.
func (m merge) settle() {
	at := len(m) - 1
	list := m[at]
	for ; at > 0 && m[at-1].last().after(list.last()); at-- {
		m[at] = m[at-1]
	}
	m[at] = list
}

// selects reports whether the current selection has an event that one of its postings lists.
func (x *index) selects(sel selection, r *row) bool {
	e := r.event
	if sel.notifies && e.accompanies || sel.onlyUnread && x.isRead(e) {
		return false
	}
	if r.mentionsUser && !x.isMention(e) {
		return slices.ContainsFunc(e.topics(), func(t topic) bool { return t.class != mentioningUser && slices.Contains(sel.topics, t) })
	}
	return !r.inSeries || !e.superseded(x.selections)
}
