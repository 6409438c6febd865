package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// never is the time of something that did not happen.
const never = time.Duration(1<<63 - 1)

// The stages of a receipt, from the author's request to its arrival at the author.
const (
	stageRequested = iota
	stageReceived
	stageApplied
	stageSynced
	stageSent
	stageReturned
	stages
)

// delayed is the transit time above which a packet must have been retransmitted, or have waited behind a lost one.
const delayed = time.Second

// receiptRequest tracks an author's request for one host's receipt.
type receiptRequest struct {
	host   sim.HostID
	at     [stages]time.Duration
	step   [stages]int32
	tries  int
	excuse string // why the host cannot be blamed
}

// addSlowWrite describes a request that was not durable in time: which hosts were asked for receipts, what each did,
// and what is missing.
func (w *storyBuilder) addSlowWrite() {
	l := w.s.slowWrite
	w.addRequest()
	author := w.addAuthor(0)
	if w.usesBeacons() {
		w.addRounds()
		return
	}
	list, waves := w.receiptRequests(author)
	w.addReceiptRequests(author, waves)
	var have []sim.HostID
	for i := range list {
		if list[i].at[stageReturned] <= l.deadline {
			have = append(have, list[i].host)
		}
	}
	slices.SortStableFunc(have, func(a, b sim.HostID) int {
		return cmp.Compare(requestTo(list, a).at[stageReturned], requestTo(list, b).at[stageReturned])
	})
	culprit, stage := -1, 0
	if !w.blameAuthor(author, list, waves, have) {
		culprit, stage = blame(list, l.deadline)
	}
	order := make([]int, len(list))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(a, b int) int {
		first := func(i int) int {
			switch {
			case i == culprit:
				return 0
			case list[i].at[stageReturned] < never:
				return 1
			}
			return 2
		}
		return cmp.Or(cmp.Compare(first(a), first(b)), cmp.Compare(a, b))
	})
	for _, i := range order[:min(4, len(order))] {
		switch {
		case i == culprit:
			w.addReceiptProgress(author, &list[i], stage)
		case list[i].excuse != "" || list[i].at[stageReceived] <= max(l.deadline, l.durable):
			w.addReceiptProgress(author, &list[i], stages)
		}
	}
	text := "has no receipt at the durability deadline"
	if len(have) > 0 {
		text = fmt.Sprintf("has %s, from %s, at the durability deadline", plural.Count(len(have), "receipt"), listed(have))
	}
	if l.due > 0 {
		text += fmt.Sprintf(" (%v after it accepted the request)", l.due)
	}
	text += fmt.Sprintf("; it needs %d", w.quorum())
	w.add(Line{At: l.deadline, Host: author, Text: text, step: -1, order: 4})
}

func requestTo(list []receiptRequest, h sim.HostID) *receiptRequest {
	return &list[slices.IndexFunc(list, func(f receiptRequest) bool { return f.host == h })]
}

// receiptRequests tracks each host that was asked for a receipt, in the order of asking. It also returns all request
// packets that were sent before the operation became durable.
func (w *storyBuilder) receiptRequests(author sim.HostID) (list []receiptRequest, waves []*mark) {
	for i := range w.t.marks {
		m := &w.t.marks[i]
		if m.what != markSent || m.op != 0 || m.host != author || m.n != 1 || !m.carriesOp || w.s.slowWrite.durable > 0 && m.at > w.s.slowWrite.durable {
			continue
		}
		waves = append(waves, m)
		if k := slices.IndexFunc(list, func(f receiptRequest) bool { return f.host == m.peer }); k >= 0 {
			list[k].tries++
			continue
		}
		list = append(list, w.trackReceipt(author, m))
	}
	return list, waves
}

// trackReceipt finds the time at which a host reached each stage.
func (w *storyBuilder) trackReceipt(author sim.HostID, wish *mark) receiptRequest {
	f := receiptRequest{host: wish.peer, tries: 1}
	for i := range f.at {
		f.at[i], f.step[i] = never, -1
	}
	f.at[stageRequested], f.step[stageRequested] = wish.at, wish.step
	set := func(stage int, m *mark) {
		if f.at[stage] == never {
			f.at[stage], f.step[stage] = m.at, m.step
		}
	}
	var lost *mark
	for i := range w.t.marks {
		m := &w.t.marks[i]
		switch {
		case m.what == markCrash && m.host == f.host && m.at >= wish.at && m.at <= w.s.slowWrite.deadline:
			f.excuse = "is asked for a receipt, but goes down at " + clock(m.at)
		case m.op != 0:
		case m.host == author && m.what == markReceived && m.peer == f.host && m.class == "receipt":
			set(stageReturned, m)
		case m.host != f.host:
		case m.what == markReceived && m.peer == author && m.n == 1 && m.carriesOp:
			set(stageReceived, m)
		case m.what == "applied":
			set(stageApplied, m)
		case m.what == markSynced:
			set(stageSynced, m)
		case m.what == markSent && m.peer == author && m.class == "receipt":
			if set(stageSent, m); lost == nil && !m.delivered {
				lost = m
			}
		}
	}
	switch {
	case w.x.view.Liar(f.host):
		f.excuse = "is asked for a receipt, but is Byzantine"
	case f.excuse != "":
	case f.at[stageReceived] == never:
		f.excuse = "never receives the request for a receipt"
	case f.at[stageReceived]-f.at[stageRequested] > delayed:
		f.excuse = "receives a request for a receipt only now; the first was sent at " + clock(f.at[stageRequested])
	case f.at[stageReturned] == never && lost != nil:
		f.excuse = "sends its receipt at " + clock(lost.at) + ", which never arrives"
	case f.at[stageReturned] < never && f.at[stageReturned]-f.at[stageSent] > delayed:
		f.excuse = fmt.Sprintf("sends its receipt at %s, but the author gets one only at %s", clock(f.at[stageSent]), clock(f.at[stageReturned]))
	}
	return f
}

// addReceiptRequests adds the first two rounds of receipt requests, and counts the rest.
func (w *storyBuilder) addReceiptRequests(author sim.HostID, waves []*mark) {
	var asked []sim.HostID
	for n := 0; n < 2 && len(waves) > 0; n++ {
		var hosts []sim.HostID
		first := waves[0]
		for len(waves) > 0 && waves[0].at == first.at {
			hosts = append(hosts, waves[0].peer)
			waves = waves[1:]
		}
		text := "asks " + listed(hosts) + " for receipts"
		if !slices.ContainsFunc(hosts, func(h sim.HostID) bool { return !slices.Contains(asked, h) }) {
			text = "asks " + listed(hosts) + " again"
		}
		if n > 0 && len(waves) > 0 {
			text += fmt.Sprintf("; sends %s by %s", plural.Count(len(waves), "more request"), clock(waves[len(waves)-1].at))
		}
		asked = hosts
		w.add(Line{At: first.at, Host: author, Text: text, step: first.step, rank: n, order: 2})
	}
}

// blameAuthor reports whether the omission is the author's own, and if so adds it.
func (w *storyBuilder) blameAuthor(author sim.HostID, list []receiptRequest, waves []*mark, have []sim.HostID) bool {
	l := w.s.slowWrite
	lacks := func(at time.Duration, step int32, text string, order int) bool {
		for i := range w.lines { // extend the step's line if there is one
			if x := &w.lines[i]; x.step == step && x.order == order {
				x.Text, x.Wrong, x.Lacks, x.rank = x.Text+"; "+text, true, true, 0
				w.wrong, w.missing = step, true
				return true
			}
		}
		w.add(Line{At: at, Host: author, Text: text, Wrong: true, Lacks: true, step: step, order: order})
		w.wrong, w.missing = step, true
		return true
	}
	signed := w.t.authored[w.s.ops[0].id]
	saved := w.firstMark(func(m *mark) bool { return m.op == 0 && m.host == author && m.what == "saved" })
	switch {
	case saved == nil && len(waves) == 0:
		return lacks(signed.at, signed.step, "never reports it saved and asks no host for a receipt", 1)
	case len(waves) == 0:
		return lacks(saved.at, saved.step, "never asks for a receipt; "+w.describeLinks(author, saved.at), 2)
	case len(have) >= w.quorum():
		have = have[:w.quorum()]
		last := requestTo(list, have[len(have)-1])
		text := fmt.Sprintf("has receipts from %s, but never reports it durable", listed(have))
		if l.durable > 0 {
			text = fmt.Sprintf("has receipts from %s, but reports it durable only at %s", listed(have), clock(l.durable))
		}
		return lacks(last.at[stageReturned], last.step[stageReturned], text, 3)
	}
	asked, from := waves[0].at, signed.at
	if saved != nil {
		from = saved.at
	}
	if wait := max(asked-from, from-signed.at); wait > max(0, l.deadline-asked) {
		text := fmt.Sprintf("does so only %v after saving it; %s", (asked - from).Round(time.Millisecond), w.describeLinks(author, from))
		if from-signed.at == wait {
			text = fmt.Sprintf("saved it only %v after signing it", wait.Round(time.Millisecond))
		}
		return lacks(asked, waves[0].step, text, 2)
	}
	again := slices.ContainsFunc(waves, func(m *mark) bool { return m.at > asked && m.at <= l.deadline }) || w.s.faultFree // without faults, one attempt must suffice
	blamed := slices.ContainsFunc(list, func(f receiptRequest) bool {
		return f.excuse == "" && f.at[stageRequested] <= l.deadline && f.at[stageReturned] > l.deadline
	})
	if down := w.firstMark(func(m *mark) bool {
		return m.what == markCrash && m.host == author && m.at >= asked && m.at <= l.deadline
	}); !again && !blamed && down == nil {
		return lacks(asked, waves[0].step, "does not retry or ask another host by "+clock(l.deadline), 2)
	}
	return false
}

// blame picks, among the hosts without an excuse whose receipt missed the deadline, the one that got furthest, and the
// stage for which it waited longest. The culprit is -1 if there is none.
func blame(list []receiptRequest, deadline time.Duration) (culprit, stage int) {
	culprit, furthest := -1, 0
	for i := range list {
		f := &list[i]
		if f.excuse != "" || f.at[stageReturned] <= deadline || f.at[stageRequested] > deadline {
			continue
		}
		n := stageReceived
		for n < stageReturned && f.at[n] <= deadline {
			n++
		}
		if n <= furthest {
			continue
		}
		culprit, furthest = i, n
		longest, since := time.Duration(-1), f.at[stageRequested]
		for k := stageReceived; k <= n; k++ {
			if wait := f.at[k] - since; f.at[k] == never || wait > longest {
				longest, stage = wait, k
			}
			since = max(since, min(f.at[k], deadline))
		}
	}
	return culprit, stage
}

// addReceiptProgress adds what a host did after it was asked for a receipt. halt is the stage at which it stalled, or
// stages if it is not to blame.
func (w *storyBuilder) addReceiptProgress(author sim.HostID, f *receiptRequest, halt int) {
	w.involve(f.host)
	l := Line{At: f.at[stageRequested], Host: f.host, step: f.step[stageRequested], rank: 1, order: 3}
	if f.at[stageReceived] != never {
		l.At, l.step, l.From = f.at[stageReceived], f.step[stageReceived], []sim.HostID{author}
	}
	if f.excuse != "" {
		l.Text = f.excuse
		w.add(l)
		return
	}
	parts := []string{fmt.Sprintf("is asked for a receipt by host %d", author)}
	if f.at[stageReceived]-f.at[stageRequested] > time.Second || halt == stageReceived {
		parts[0] += fmt.Sprintf(", %v after the first request was sent", (f.at[stageReceived] - f.at[stageRequested]).Round(time.Millisecond))
	}
	if m := w.firstMark(func(m *mark) bool {
		return m.op == 0 && m.host == f.host && m.what == "buffered" && m.at <= f.at[stageApplied]
	}); m != nil {
		parts = append(parts, "buffers it "+w.describeAwaited(0, m.step))
	}
	if m := w.firstMark(func(m *mark) bool { return m.op == 0 && m.host == f.host && m.what == "refused" }); m != nil {
		parts = append(parts, "refuses it ("+m.text+")")
	}
	for s := stageApplied; s < stages; s++ {
		word := [...]string{stageApplied: "applies it", stageSynced: "syncs it to disk", stageSent: "sends a receipt", stageReturned: "the receipt arrives"}[s]
		at := f.at[s]
		only := ""
		if s == halt {
			only = "only "
		}
		if at < never {
			parts = append(parts, fmt.Sprintf("%s %sat %s", word, only, clock(at)))
			continue
		}
		parts = append(parts, [...]string{stageApplied: "never applies it", stageSynced: w.describeDisk(0, f.host, w.s.at), stageSent: "never sends a receipt", stageReturned: "the receipt never arrives"}[s])
		break
	}
	if halt < stages {
		l.Wrong, l.Lacks, l.rank = true, true, 0
		w.missing = true
		for s := stageReceived; s < halt; s++ {
			if f.step[s] >= 0 && f.at[s] >= l.At {
				w.wrong = f.step[s]
			}
		}
		if f.tries > 1 && halt > stageReceived {
			parts = append(parts, fmt.Sprintf("was asked %d times", f.tries))
		}
	}
	l.Text = strings.Join(parts, "; ")
	w.add(l)
}

// describeDisk says how far an operation had been written to a host's disk by a time.
func (w *storyBuilder) describeDisk(i int, h sim.HostID, by time.Duration) string {
	find := func(what string) *mark {
		return w.firstMark(func(m *mark) bool { return m.op == i && m.host == h && m.what == what && m.at <= by })
	}
	if m := find(markSynced); m != nil {
		return "a strict commit has covered it since " + clock(m.at)
	}
	if m := find(markRelaxed); m != nil {
		return fmt.Sprintf("a relaxed commit wrote it at %s, but no strict commit covers it by %s", clock(m.at), clock(by))
	}
	if m := find(markCommit); m != nil {
		return fmt.Sprintf("its commit, started at %s, has not finished by %s", clock(m.at), clock(by))
	}
	return fmt.Sprintf("no commit has written it by %s", clock(by))
}

// listed names hosts in a sentence.
func listed(hosts []sim.HostID) string {
	if len(hosts) == 0 {
		return "no host"
	}
	text := "hosts"
	if len(hosts) == 1 {
		text = "host"
	}
	for i, h := range hosts {
		switch {
		case i == 8:
			return text + fmt.Sprintf(" and %d more", len(hosts)-i)
		case i == 0:
			text += " "
		case i == len(hosts)-1:
			text += " and "
		default:
			text += ", "
		}
		text += fmt.Sprint(h)
	}
	return text
}

// quorum returns how many receipts make an operation durable.
func (w *storyBuilder) quorum() int { return w.x.plan.Scenario.Node.Quorum() }
