//go:build !wasm

package server

import (
	"bytes"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
)

// mailbox holds the applications that wait for a member's decision. It is only in memory: an applicant asks again and again.
type mailbox struct {
	limit, perSource int

	mu      sync.Mutex
	entries []*mailboxEntry // oldest first, so that all admins decide in the same order
}

type mailboxEntry struct {
	setup.Application
	source  netip.Prefix
	askedAt time.Time
	refusal string // empty while it is undecided
}

// find returns an application's index, or -1. The caller holds the lock.
func (m *mailbox) find(a *setup.Application) int {
	return slices.IndexFunc(m.entries, func(e *mailboxEntry) bool {
		return bytes.Equal(e.Identity, a.Identity) && bytes.Equal(e.Key, a.Key) && e.Device == a.Device
	})
}

// expire drops the applications of those who have stopped asking. The caller holds the lock.
func (m *mailbox) expire(now time.Time) {
	m.entries = slices.DeleteFunc(m.entries, func(e *mailboxEntry) bool { return now.Sub(e.askedAt) > applicationLifetime })
}

// put adds or renews an application, and reports whether there was room.
func (m *mailbox) put(a *setup.Application, source netip.Prefix, now time.Time) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.expire(now)
	i := m.find(a)
	if i >= 0 {
		m.entries[i].askedAt = now
		return true
	}
	ofSource := 0
	for _, e := range m.entries {
		if e.source == source {
			ofSource++
		}
	}
	if len(m.entries) >= m.limit || ofSource >= m.perSource {
		return false
	}
	m.entries = append(m.entries, &mailboxEntry{Application: *a, source: source, askedAt: now})
	return true
}

func (m *mailbox) undecided(now time.Time) []setup.Application {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.expire(now)
	list := []setup.Application{}
	for _, e := range m.entries {
		if e.refusal == "" {
			list = append(list, e.Application)
		}
	}
	return list
}

func (m *mailbox) refuse(a *setup.Application, why string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	i := m.find(a)
	if i >= 0 {
		m.entries[i].refusal = why
	}
}

// refusal returns why an application was refused, or "".
func (m *mailbox) refusal(a *setup.Application) string {
	m.mu.Lock()
	defer m.mu.Unlock()
	i := m.find(a)
	if i < 0 {
		return ""
	}
	return m.entries[i].refusal
}

func (m *mailbox) remove(a *setup.Application) {
	m.mu.Lock()
	defer m.mu.Unlock()
	i := m.find(a)
	if i >= 0 {
		m.entries = slices.Delete(m.entries, i, i+1)
	}
}
