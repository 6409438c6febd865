package explain

import (
	"cmp"
	"crypto/ed25519"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/plural"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxRequests limits the lines for the requests of a shrunk plan.
const maxRequests = 20

// request returns a request to a host, or nil.
func (t *trace) request(host sim.HostID, id uint64) *clientRequest {
	i := slices.IndexFunc(t.requests, func(r clientRequest) bool { return r.host == host && r.id == id })
	if i < 0 {
		return nil
	}
	return &t.requests[i]
}

func (t *trace) timeOf(step int32) time.Duration { return time.Duration(t.steps[step].at) }

func (w *storyBuilder) describeRequest(body []byte) string {
	return script.DescribeRequest(body, w.x.hosts.users())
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

// addPlanRequests adds the requests that remain in a shrunk plan, up to the violation. If they are too many, those of one
// host and name share a line.
func (w *storyBuilder) addPlanRequests() {
	var left []*clientRequest
	for i := range w.t.requests {
		r := &w.t.requests[i]
		if w.t.timeOf(r.step) <= w.s.at && !w.showsRequest(r) && !w.isOwnSignIn(r) && !w.t.isLookup(i) {
			left = append(left, r)
		}
	}
	crowded := len(left) > maxRequests
	for n := 0; n < maxRequests && len(left) > 0; n++ {
		first := left[0]
		left = left[1:]
		l := w.requestLine(first)
		before := len(left)
		if crowded {
			name := requestName(first.body)
			left = slices.DeleteFunc(left, func(r *clientRequest) bool { return r.host == first.host && requestName(r.body) == name })
		}
		if len(left) < before {
			l.Text += fmt.Sprintf(" (and %d more of this kind)", before-len(left))
		}
		w.involve(first.host)
		w.addCause(l)
	}
	if len(left) > 0 {
		w.conclude("note", "the plan has %s, from %s on", plural.Count(len(left), "more request"), clock(w.t.timeOf(left[0].step)))
	}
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
