package hub

import "slices"

// selection describes the events of a feed, or the notifications.
type selection struct {
	topics     []topic
	kinds      []eventKind
	onlyOthers bool
	onlyUnread bool
	before     *position // nil for no bound
}

func allKinds() []eventKind {
	return []eventKind{nodeCreated, nodeUpdated, relationCreated, agentEvent}
}

// newest returns up to n selected events, newest first, by merging the ends of their postings.
func (x *index) newest(sel selection, n int) (events []*event) {
	var m merge
	x.selections++
	for _, t := range sel.topics {
		p := x.postings[t]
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
	var previous *event
	for len(events) < n && len(m) > 0 {
		next := m.take()
		if next != previous && x.selects(sel, next) { // an event may be in several of the lists
			events = append(slices.Grow(events, n-len(events)), next)
		}
		previous = next
	}
	return events
}

// newestOfAll returns the newest events of the space, newest first. The result is valid until the next call.
func (x *index) newestOfAll() []row {
	all := x.postings[topic{class: everything}]
	if all == nil {
		return nil
	}
	x.window = append(x.window[:0], all.timeline[max(0, len(all.timeline)-window):]...)
	slices.Reverse(x.window)
	return x.window
}

// merge holds lists of events, ascending by their last events. None is empty.
type merge [][]*event

// add adds the events of a list that come before a position, or all if that is nil.
func (m *merge) add(list []*event, before *position) {
	if before != nil {
		list = list[:search(list, *before)]
	}
	if len(list) > 0 {
		*m = append(*m, list)
		m.settle()
	}
}

// take removes the newest event.
func (m *merge) take() *event {
	top := len(*m) - 1
	list := (*m)[top]
	if len(list) == 1 {
		*m = (*m)[:top]
	} else {
		(*m)[top] = list[:len(list)-1]
		m.settle()
	}
	return newestOf(list)
}

// settle moves the last list to its place.
func (m merge) settle() {
	at := len(m) - 1
	list := m[at]
	for ; at > 0 && newestOf(m[at-1]).after(newestOf(list)); at-- {
		m[at] = m[at-1]
	}
	m[at] = list
}

// selects reports whether the current selection has an event that one of its postings lists.
func (x *index) selects(sel selection, e *event) bool {
	if sel.onlyUnread && x.isRead(e) {
		return false
	}
	if e.mentionsUser && !x.isMention(e) {
		return slices.ContainsFunc(e.topics(), func(t topic) bool { return t.class != mentioningUser && slices.Contains(sel.topics, t) })
	}
	return !e.superseded(x.selections)
}
