package view

import (
	"fmt"
	"math"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/pagetest"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// planIn returns a function that opens a plan once for all tests, with further assertions.
func planIn(folder, name string, assertions ...string) func(testing.TB) *Viewer {
	return shared(func() (*Viewer, error) {
		path := folder + "/" + name + ".yaml"
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		if len(assertions) > 0 {
			text = []byte(strings.Replace(string(text), "\nplan:", "\n  assert: ["+strings.Join(assertions, ", ")+"]\nplan:", 1))
		}
		plan, err := scenarios.ReadPlan(path, text)
		if err != nil {
			return nil, err
		}
		return Open(name, plan.Run, scenarios.Settings{})
	})
}

var (
	backlog = planIn("../testdata/slow-plans", "backlog-to-two-neighbours-in-turn", "{metric: time to durable p100, below: 10s}")
	largest = planIn("../explain/testdata/v0.6", "largest-operations-on-a-slow-downlink") // host 6 has 64 kbit/s
	evicted = planIn("../explain/testdata/v0.6", "ancestors-evicted-after-a-receipt")
)

func find(t *testing.T, v *Viewer, params ...string) []found {
	t.Helper()
	matches := ask[searchResponse](t, v, "/api/search", append(params, "limit", "500")...).Found
	if len(matches) == 0 {
		t.Fatalf("nothing matches %v", params)
	}
	return matches
}

// TestFullLink compares the first copies on a downlink with the operations that its host has got. The largest of them come in
// fragments, and each must have its arrival.
func TestFullLink(t *testing.T) {
	v := largest(t)
	var operations, fresh float64
	for _, applied := range find(t, v, "host", "6", "kind", "applied") {
		o := ask[operationResponse](t, v, "/api/operation", "op", applied.Op)
		h := o.Hosts[slices.IndexFunc(o.Hosts, func(h *holder) bool { return h.Host == 6 })]
		hadItAtBoot := h.Changes[0].Step.N == 1
		if hadItAtBoot || h.Changes[0].State == stateSigned {
			continue
		}
		var size float64
		_, text, _ := strings.Cut(formatFields(o.Fields), "size: ")
		fmt.Sscan(strings.ReplaceAll(text, ",", ""), &size)
		operations += size
		if h.Received == nil {
			t.Errorf("operation %.12s, of %v B, has no arrival at host 6", o.ID, size)
		}
	}
	down := ask[linksResponse](t, v, "/api/links", "host", "6", "from", "0s", "to", "1h").Down
	for _, k := range down.Kinds {
		if k.Name == "push" || k.Name == "gossip" {
			fresh += k.Fresh
		}
	}
	if math.Abs(fresh-operations) > operations/20 {
		t.Errorf("the downlink carried %v B of first copies, but the operations have %v B", fresh, operations)
	}
	isFull := func(p linkPoint) bool { return p.Rate == 64000 && p.Throughput > 63000 && p.Queued > 100_000 }
	if !slices.ContainsFunc(down.Points, isFull) {
		t.Errorf("no point shows a full link: %s", down.Summary)
	}
	longest := slices.MaxFunc(down.Points, func(a, b linkPoint) int { return a.Queued - b.Queued })
	arrival := find(t, v, "host", "6", "kind", "packet", "from", time.Duration(longest.At).String())[0]
	if waits := hostAt(t, v, stepRef{Host: 6, Key: arrival.Key}).Packet.Waits; !strings.Contains(waits, "in the downlink's queue") {
		t.Errorf("a packet behind %d B says %q", longest.Queued, waits)
	}
	find(t, v, "kind", "conn-down", "text", "host 6's downlink was")
	if code, _, body := get(v, "/api/links", "host", "6", "from", "2s", "to", "1s"); code != http.StatusBadRequest {
		t.Errorf("a reversed interval: %d %s", code, body)
	}
}

// Host 6 is sent the same frontier every few seconds, and each waits for up to a minute.
func TestEqualPacketsKeepTheirSends(t *testing.T) {
	longest := int64(0)
	for _, m := range ask[lanesResponse](t, largest(t), "/api/lanes", "hosts", "4,6,8", "from", "0s", "to", "200s", "kind", "frontier").Messages {
		longest = max(longest, m.To.At-m.Sent)
		if m.Lost && !strings.HasPrefix(m.Fate, "never arrives: ") {
			t.Fatalf("%+v is drawn as lost", m)
		}
	}
	if time.Duration(longest) < 30*time.Second {
		t.Errorf("no frontier takes more than %v", time.Duration(longest))
	}
}

func TestLossesHaveCauses(t *testing.T) {
	v := evicted(t)
	var fates []string
	for _, m := range ask[lanesResponse](t, v, "/api/lanes", "hosts", "1,2,3,4,7", "from", "10s", "to", "15s").Messages {
		if m.Lost {
			fates = append(fates, m.Fate)
		}
	}
	want := "never arrives: dropped by fault 2 (offline)"
	if !slices.Contains(fates, want) || slices.Contains(fates, "") {
		t.Errorf("want a fate for each lost message, and %q among them; got %q", want, fates)
	}
	for _, cause := range []string{"was down after fault", "retransmissions went unacknowledged; the last lost packet was dropped by fault 2 (offline)"} {
		down := find(t, v, "kind", "conn-down", "text", cause)[0]
		if text := hostAt(t, v, stepRef{Host: down.Host, Key: down.Key}).Event.Text; !strings.Contains(text, cause) {
			t.Errorf("the step says %q, want %q", text, cause)
		}
	}
}

func TestEvictionsAreListed(t *testing.T) {
	v := evicted(t)
	eviction := find(t, v, "kind", "evicted", "host", "7")[0]
	o := ask[operationResponse](t, v, "/api/operation", "op", eviction.Op)
	changes := o.Hosts[slices.IndexFunc(o.Hosts, func(h *holder) bool { return h.Host == 7 })].Changes
	i := slices.IndexFunc(changes, func(c change) bool { return c.State == stateUnsaved })
	if i < 0 || changes[i].Step.Key != eviction.Key || changes[i+1].State != stateDown {
		t.Errorf("want the eviction in %s, and then the crash; got %+v", eviction.Key, changes)
	}
}

func TestOpenAtRequestOrEvent(t *testing.T) {
	v := deaf(t)
	request := find(t, v, "kind", "request")[2]
	name := strings.Fields(hostAt(t, v, stepRef{Host: request.Host, Key: request.Key}).Event.Text)[1]
	byRequest, requestErr := v.RequestFragment(name)
	byEvent, eventErr := v.EventFragment(request.Key + ".-1")
	q, _ := url.ParseQuery(strings.TrimPrefix(byRequest, "#"))
	if requestErr != nil || eventErr != nil || byRequest != byEvent || q.Get("event") != request.Key || q.Get("host") != fmt.Sprint(request.Host) {
		t.Errorf("%+v opens at %q (%v) and %q (%v)", request, byRequest, requestErr, byEvent, eventErr)
	}
	if _, err := v.EventFragment("1s/1/99999"); err == nil {
		t.Error("an event that never happened has an address")
	}
}

// TestPageWaits follows failures that take minutes in Chromium: the opening diagram, the timeline, the links and an eviction.
func TestPageWaits(t *testing.T) {
	slow.Skip(t)
	pagetest.Require(t)
	pagetest.Run(t, "testdata/waits.mjs", serve(t, backlog(t)), serve(t, largest(t)), serve(t, evicted(t)))
}
