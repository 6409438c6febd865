package realism

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"gonum.org/v1/gonum/stat"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
)

const ms = time.Millisecond

// TestNATMatrix checks that each ordered pair of NAT classes connects directly, by relay or not at all, alike in the
// model and with real ICE. ICE runs over our NATs and over vnet's, which cannot block UDP.
func TestNATMatrix(t *testing.T) {
	for _, relay := range []bool{false, true} {
		table := fmt.Sprintf("with a relay: %v", relay)
		for from := range netsim.NATs {
			table += fmt.Sprintf("\n%-16v", from)
			for to := range netsim.NATs {
				c := call{from: from, to: to, relay: relay, rtt: 40 * ms}
				model, real := c.model(t).path, c.real(t).path
				table += fmt.Sprintf(" %-6s", real)
				if model != real {
					t.Errorf("%v to %v, relay %v: %s in the model, %s with pion", from, to, relay, model, real)
				}
				if from == netsim.UDPBlocked || to == netsim.UDPBlocked {
					continue
				}
				if third := c.vnet(t).path; model != third {
					t.Errorf("%v to %v, relay %v: %s in the model, %s on vnet", from, to, relay, model, third)
				}
			}
		}
		t.Log(table)
	}
}

// fit fits setup time = a + b·RTT by least squares over 20-500 ms. a is in ms.
func fit(t *testing.T, c call, place func(call, *testing.T) outcome) (a, b float64) {
	rtts, setups := []float64{20, 70, 130, 190, 260, 340, 420, 500}, []float64(nil)
	for _, rtt := range rtts {
		c.rtt, c.hasty = time.Duration(rtt)*ms, true
		setups = append(setups, median(func() float64 {
			o := place(c, t)
			if o.path == none {
				t.Fatalf("%+v did not connect", c)
			}
			return 1000 * o.setup.Seconds()
		}))
	}
	return stat.LinearRegression(rtts, setups, nil, false)
}

// TestSetupTime checks that the model takes as many round trips as pion, within 25 %.
func TestSetupTime(t *testing.T) {
	for _, c := range []call{
		{from: netsim.Open, to: netsim.Open},
		{from: netsim.PortRestricted, to: netsim.PortRestricted},
		{from: netsim.Symmetric, to: netsim.Restricted},
		{from: netsim.Symmetric, to: netsim.Symmetric, relay: true},
	} {
		a, b := fit(t, c, call.model)
		realA, realB := fit(t, c, call.real)
		thirdA, thirdB := fit(t, c, call.vnet)
		t.Logf("%v to %v: model %.0f ms + %.1f RTT, pion %.0f ms + %.1f RTT, on vnet %.0f ms + %.1f RTT", c.from, c.to, math.Abs(a), b, realA, realB, thirdA, thirdB)
		within(t, "round trips", b, realB, 0.75, 1.25)
		within(t, "round trips on vnet", b, thirdB, 0.75, 1.25)
	}
}

func TestDescriptionSize(t *testing.T) {
	o := call{from: netsim.Symmetric, to: netsim.Symmetric, relay: true, rtt: 40 * ms}.real(t)
	within(t, "bytes", overlay.SDPBytes, float64(o.sdp), 0.75, 1.25)
}

// TestThroughput sends 960 kB over 2 Mbit/s and 100 ms without loss, where even the model without congestion control must
// agree with pion. TestTransferTimes covers the other model, and loss.
func TestThroughput(t *testing.T) {
	for _, size := range []int{1000, 16000} {
		c := call{rtt: 100 * ms, uplink: 2e6, messages: 960_000 / size, size: size}
		rate := func(o outcome) float64 { return float64(8*c.messages*c.size) / 1e6 / slices.Max(o.arrivals).Seconds() }
		model, real := rate(c.model(t)), median(func() float64 { return rate(c.real(t)) })
		t.Logf("messages of %d B: model %.2f Mbit/s, pion %.2f", size, model, real)
		within(t, "Mbit/s", model, real, 1, 1.25)
	}
}

// TestLossRecovery sends 20 short messages a second over 100 ms, in both models. The one without congestion control
// retransmits after two round trips, much like SCTP's fast retransmit. At 5 % loss SCTP often needs its one-second timeout,
// and that model is too fast.
func TestLossRecovery(t *testing.T) {
	for _, row := range []struct{ loss, least, leastWithSCTP, most float64 }{{0, 0.99, 0.99, 1.01}, {0.01, 0.75, 0.75, 1.25}, {0.05, 0.1, 0.33, 1.25}} {
		c := call{rtt: 100 * ms, loss: row.loss, messages: 1000, size: 300, every: 50 * ms}
		delay := func(o outcome) (mean float64) {
			for i, at := range o.arrivals {
				mean += 1000 * (at - time.Duration(i)*c.every).Seconds() / float64(c.messages)
			}
			return mean
		}
		calls := 3
		if row.loss > 0.01 {
			calls = 25 // a few timeouts decide a call's mean, and some calls have none
		}
		model, real := delay(c.model(t)), medianOf(calls, func() float64 { return delay(c.real(t)) })
		c.congestion = netsim.SCTP
		sctp := delay(c.model(t))
		t.Logf("loss %v: mean delay in the model %.0f ms, with congestion control %.0f, with pion %.0f", row.loss, model, sctp, real)
		within(t, "ms", model, real, row.least, row.most)
		within(t, "ms with congestion control", sctp, real, row.leastWithSCTP, row.most)
	}
}

// median returns the median of three measurements, because pion's goroutines race even in virtual time.
func median(measure func() float64) float64 { return medianOf(3, measure) }

func medianOf(n int, measure func() float64) float64 {
	values := make([]float64, n)
	for i := range values {
		values[i] = measure()
	}
	slices.Sort(values)
	return values[n/2]
}

// within checks that the ratio of the model's value to pion's is in a range.
func within(t *testing.T, what string, model, real, least, most float64) {
	t.Helper()
	if r := model / real; !(r >= least && r <= most) {
		t.Errorf("%s: %.3g in the model, %.3g with the real stack: the ratio is not in %v..%v", what, model, real, least, most)
	}
}
