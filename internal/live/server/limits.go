//go:build !wasm

package server

import (
	"maps"
	"net/netip"
	"sync"
	"time"

	"golang.org/x/time/rate"
)

// Rate is a token bucket.
type Rate struct {
	PerSecond float64
	Burst     int
}

// Limits bounds what clients may use. A source is a client's IP address.
type Limits struct {
	Joins, Handshakes Rate // of a source
	Messages, Bytes   Rate // of a signaling connection; one that exceeds either is closed

	Sockets, SocketsPerSource int           // signaling connections, with those in their handshake
	Timeout                   time.Duration // to send a request, and to complete a handshake

	Applications, ApplicationsPerSource int           // that wait for a member's decision
	Wait                                time.Duration // after which a request that waits is answered, and must be repeated
}

// DefaultLimits leaves room for a beacon that answers all its clients at once, and for many tabs behind one address.
func DefaultLimits() Limits {
	return Limits{
		Joins: Rate{2, 64}, Handshakes: Rate{16, 256}, Messages: Rate{128, 1024}, Bytes: Rate{512 << 10, 4 << 20},
		Sockets: 1024, SocketsPerSource: 256, Timeout: 10 * time.Second,
		Applications: 256, ApplicationsPerSource: 32, Wait: 20 * time.Second,
	}
}

const (
	maxHeaderBytes = 16 << 10
	maxJoinBytes   = 4 << 10  // of a request's body
	maxListBytes   = 16 << 10 // of one that names several spaces
	maxWhyBytes    = 300      // of the reason for a refusal
	maxSources     = 1 << 14  // whose rates are remembered

	applicationLifetime = 90 * time.Second // since its last request; a background tab may wake only once a minute
	awaitPoll           = 200 * time.Millisecond
)

func (r Rate) limiter() *rate.Limiter { return rate.NewLimiter(rate.Limit(r.PerSecond), r.Burst) }

// sourceRates limits the rate of each source.
type sourceRates struct {
	rate Rate

	mu       sync.Mutex
	limiters map[netip.Prefix]*rate.Limiter
	swept    time.Time
}

func newSourceRates(r Rate) *sourceRates {
	return &sourceRates{rate: r, limiters: map[netip.Prefix]*rate.Limiter{}}
}

// allow takes a token. When the table is full it forgets the sources whose buckets have refilled, and until then refuses
// new ones.
func (s *sourceRates) allow(source netip.Prefix, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.limiters[source] == nil {
		if len(s.limiters) >= maxSources && now.Sub(s.swept) >= time.Second {
			s.swept = now
			maps.DeleteFunc(s.limiters, func(_ netip.Prefix, l *rate.Limiter) bool { return l.TokensAt(now) >= float64(s.rate.Burst) })
		}
		if len(s.limiters) >= maxSources {
			return false
		}
		s.limiters[source] = s.rate.limiter()
	}
	return s.limiters[source].AllowN(now, 1)
}

// quota limits how many of something exist at once, in all and for each source.
type quota struct {
	limit, perSource int

	mu    sync.Mutex
	total int
	held  map[netip.Prefix]int
}

func newQuota(limit, perSource int) *quota {
	return &quota{limit: limit, perSource: perSource, held: map[netip.Prefix]int{}}
}

func (q *quota) acquire(source netip.Prefix) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.total >= q.limit || q.held[source] >= q.perSource {
		return false
	}
	q.total++
	q.held[source]++
	return true
}

func (q *quota) release(source netip.Prefix) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.total--
	if q.held[source]--; q.held[source] == 0 {
		delete(q.held, source)
	}
}
