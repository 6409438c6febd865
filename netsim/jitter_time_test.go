package netsim

import (
	"slices"
	"testing"
	"time"
)

func TestJitterTimeIgnoresTheLatency(t *testing.T) {
	const limit = 10 * time.Millisecond
	n, err := New(Config{Hosts: 2, Sites: Fixed(time.Millisecond), JitterTime: limit})
	if err != nil {
		t.Fatal(err)
	}
	for _, base := range []time.Duration{time.Millisecond, time.Second} {
		var delays []time.Duration
		for i := range uint64(1000) {
			delays = append(delays, time.Duration(n.sampleJitter(int64(base), packetSeed(keyedHash(1, 0, i)))))
		}
		least, most := slices.Min(delays), slices.Max(delays)
		if least < 0 || least > limit/50 || most < limit*49/50 || most > limit {
			t.Errorf("latency %v: want jitter from 0 to %v, got %v to %v", base, limit, least, most)
		}
	}
}
