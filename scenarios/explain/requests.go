package explain

import (
	"cmp"
	"crypto/ed25519"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/shrunk"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// minRequests is how many requests of a shrunk plan even a long story has room for.
const minRequests = 5

// request returns a request to a host, or nil.
func (t *trace) request(host sim.HostID, id uint64) *clientRequest {
	i := slices.IndexFunc(t.requests, func(r clientRequest) bool { return r.host == host && r.id == id })
	if i < 0 {
		return nil
	}
	return &t.requests[i]
}

func (t *trace) timeOf(step int32) time.Duration { return time.Duration(t.steps[step].at) }

// describeRequest describes a request, and shortens the padding of a large one.
func (w *storyBuilder) describeRequest(body []byte) string {
	const maxWord = 60
	words := strings.Split(script.DescribeRequest(body, w.x.hosts.users()), " ")
	for i, word := range words {
		words[i] = clip(word, maxWord)
	}
	return strings.Join(words, " ")
}

// showsRequest reports whether the story has a line for a request.
func (w *storyBuilder) showsRequest(r *clientRequest) bool {
	return slices.ContainsFunc(w.lines, func(l Line) bool { return l.request == r })
}

// requestLine describes a request with its fields, and with its outcome unless other lines have that.
func (w *storyBuilder) requestLine(r *clientRequest) Line {
	text := "receives the client request " + w.describeRequest(r.body)
	switch {
	case r.denial != "":
		text += "; denies it (" + string(r.denial) + ")"
	case r.accepted > 0 && w.s.index(r.op) < 0:
		text += "; signs operation " + shortID(r.op)
	}
	return Line{At: w.t.timeOf(r.step), Host: r.host, Text: text, step: r.step, context: true, request: r}
}

// addClientRequest adds a request, unless the story has it already. It reports whether the request is known.
func (w *storyBuilder) addClientRequest(host sim.HostID, id uint64) bool {
	r := w.t.request(host, id)
	if r != nil && !w.showsRequest(r) {
		w.involve(host)
		w.addCause(w.requestLine(r))
	}
	return r != nil
}

// addOrigin adds the request that caused an operation, or else its signing.
func (w *storyBuilder) addOrigin(o *op.Operation) {
	a, known := w.t.authored[o.ID]
	if !known || w.addClientRequest(a.host, a.request) || w.s.index(o.ID) >= 0 {
		return
	}
	w.involve(a.host)
	w.addCause(Line{At: a.at, Host: a.host, Text: "signs " + nameOf(o), step: a.step, order: 1, context: true})
}

// addPlanRequests adds the requests that remain in a shrunk plan, up to the violation, since each of them is needed. If the story has no
// room for all, it takes the latest writes and counts the others. It only counts them if they are the load behind a delay.
func (w *storyBuilder) addPlanRequests() {
	var left []*clientRequest
	for i := range w.t.requests {
		r := &w.t.requests[i]
		if w.t.timeOf(r.step) <= w.s.at && !w.showsRequest(r) && !w.isOwnSignIn(r) && !w.t.isLookup(i) {
			left = append(left, r)
		}
	}
	room := max(minRequests, maxLines-len(w.lines))
	if len(left) > room && w.hasOutsideCause() {
		room = 0
	}
	slices.SortStableFunc(left, func(a, b *clientRequest) int {
		return cmp.Or(cmp.Compare(w.remoteness(a), w.remoteness(b)), cmp.Compare(b.step, a.step))
	})
	if later := slices.IndexFunc(left, func(r *clientRequest) bool { return w.remoteness(r) == afterMarkedStep }); later >= 0 && len(left) > room {
		room = min(room, later)
	}
	room = min(room, len(left))
	for _, r := range left[:room] {
		w.involve(r.host)
		w.lines = slices.DeleteFunc(w.lines, func(l Line) bool { return l.step == r.step && l.isLink })
		w.addCause(w.requestLine(r))
	}
	if rest := left[room:]; len(rest) > 0 {
		w.conclude("note", "the plan has %s; the story leaves out %s that its clients make: %s",
			plural.Count(shrunk.Requests(w.x.plan), "request"), plural.Count(len(rest), "call"), countByName(rest))
	}
}

const afterMarkedStep = 2

// remoteness ranks a request by how little it can have to do with the marked step: a write before it, a read before it, or a later request.
func (w *storyBuilder) remoteness(r *clientRequest) int {
	switch {
	case w.wrong >= 0 && r.step > w.wrong:
		return afterMarkedStep
	case r.accepted == 0:
		return 1
	}
	return 0
}

// countByName counts the most frequent kinds of some requests.
func countByName(requests []*clientRequest) string {
	const maxNames = 4
	counts := map[string]int{}
	for _, r := range requests {
		counts[cmp.Or(requestName(r.body), "unnamed")]++
	}
	names := slices.SortedFunc(maps.Keys(counts), func(a, b string) int { return cmp.Or(cmp.Compare(counts[b], counts[a]), cmp.Compare(a, b)) })
	var parts []string
	for _, name := range names[:min(maxNames, len(names))] {
		parts = append(parts, fmt.Sprintf("%d %s", counts[name], clip(name, 40)))
	}
	if len(names) > maxNames {
		parts = append(parts, "…")
	}
	return strings.Join(parts, ", ")
}

// sortSimultaneousRequests puts the adjacent requests of one instant in the order of their arrival.
func (w *storyBuilder) sortSimultaneousRequests() {
	for rest := w.lines; len(rest) > 0; {
		n := 0
		for n < len(rest) && rest[n].request != nil && rest[n].At == rest[0].At {
			n++
		}
		slices.SortStableFunc(rest[:n], func(a, b Line) int { return cmp.Compare(a.request.step, b.request.step) })
		rest = rest[max(n, 1):]
	}
}

// isLookup reports whether the i-th request only finds the elements for one that its client makes at once.
func (t *trace) isLookup(i int) bool {
	r := &t.requests[i]
	next := t.request(r.host, r.id+1)
	return requestName(r.body) == "find" && next != nil && t.timeOf(next.step)-t.timeOf(r.step) < time.Millisecond
}

// isOwnSignIn reports whether a request signs in the host's own user, as every client does after a boot.
func (w *storyBuilder) isOwnSignIn(r *clientRequest) bool {
	user, signsIn := userOf(r)
	return signsIn && user == w.x.hosts[r.host-1].Identity
}

// userOf returns the user whom a request signs in, if it does.
func userOf(r *clientRequest) (op.Key, bool) {
	seed := script.SeedOf(r.body)
	if seed == nil {
		return op.Key{}, false
	}
	return op.Key(ed25519.NewKeyFromSeed(seed).Public().(ed25519.PublicKey)), true
}
