package linkload

import (
	"math"
	"reflect"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Rate is a link's rate from some time on. A rate of 0 is unlimited.
type Rate struct {
	At      time.Duration
	Bits    float64 // per second
	Slowest float64 // toward the slowest peer. It differs from Bits only on an uplink, under a limit that applies to some peers
	Fault   string  // the fault that sets Bits, as in "fault 2 (slow)"; empty is none
}

// FaultActed records the changes of the uplinks' rates. No fault changes that of a downlink.
func (r *Recorder) FaultActed(at time.Duration) {
	if limits := r.net.RateLimits(); !reflect.DeepEqual(limits, r.limits) {
		r.recordUplinkRates(at, limits)
	}
}

func (r *Recorder) recordUplinkRates(at time.Duration, limits []netsim.RateLimit) {
	r.limits = limits
	for h := 1; h < len(r.hosts); h++ {
		link := &r.hosts[h].links[Up]
		link.rates = slices.DeleteFunc(link.rates, func(old Rate) bool { return old.At == at })
		rate := r.uplinkRate(sim.HostID(h))
		if n := len(link.rates); n > 0 {
			rate.At = link.rates[n-1].At
			if rate == link.rates[n-1] {
				continue
			}
		}
		rate.At = at
		link.rates = append(link.rates, rate)
	}
}

// uplinkRate returns the current rate of a host's uplink.
func (r *Recorder) uplinkRate(h sim.HostID) Rate {
	own, _ := r.net.Rates(h)
	rate := Rate{Bits: own, Slowest: own}
	for _, l := range r.limits {
		peers := l.To.Len()
		if l.To.Has(h) {
			peers--
		}
		if !l.From.Has(h) || peers == 0 {
			continue
		}
		if isSlower(l.Rate, rate.Slowest) {
			rate.Slowest = l.Rate
		}
		limitsWholeLink := l.Cause != 0 && peers >= len(r.hosts)-2 // each pair of LimitPairs has a link to itself
		if limitsWholeLink && isSlower(l.Rate, rate.Bits) {
			rate.Bits, rate.Fault = l.Rate, r.faultName(l.Cause)
		}
	}
	return rate
}

func isSlower(rate, than float64) bool { return than == 0 || rate < than }

// Rates returns a link's rate at the beginning of an interval, and then its changes.
func (r *Recorder) Rates(l Link, begin, end time.Duration) (rates []Rate) {
	for _, rate := range r.host(l.Host).links[l.Direction].rates {
		rate.Bits, rate.Slowest = roundRate(rate.Bits), roundRate(rate.Slowest)
		switch {
		case rate.At <= begin:
			rate.At = begin
			rates = append(rates[:0], rate)
		case rate.At < end:
			rates = append(rates, rate)
		}
	}
	return rates
}

// roundRate keeps four digits, since the network stores a rate as whole picoseconds per byte.
func roundRate(rate float64) float64 {
	if rate == 0 {
		return 0
	}
	unit := math.Pow10(int(math.Log10(rate)) - 3)
	return math.Round(rate/unit) * unit
}
