package appuser

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// ColliderConfig describes a Collider.
type ColliderConfig struct {
	Release uint8    // the node release whose requests it makes
	Apps    []string // see Applications; empty means all
	Users   [][]byte // the identities that requests may name
	Seeds   [][]byte // of the users who sign in on its host by turns; empty if there is only one
}

// Collider is a user who makes any request of the request tables, on a small pool of elements. It knows no application,
// apart from the keys and signatures of invitations, which no table can describe.
type Collider struct {
	ColliderConfig
	rows          []request
	pool          pool
	read          []call // the last few views that it has asked for
	subscriptions int
	written       int // see freshText

	lookedAt map[string]time.Duration // when it last asked for each type; nil if it asks before every request
}

// call is a request with its fields.
type call struct {
	row    request
	fields Fields
}

// NewCollider returns a user for one boot of a host.
func NewCollider(config ColliderConfig) *Collider {
	return &Collider{ColliderConfig: config, rows: requestsOf(config.Apps, config.Release), pool: newPool()}
}

// Move makes a move. Users who make one with equal streams, in equal states, make the same requests.
func (c *Collider) Move(s *Session, r *rand.Rand) {
	if len(c.rows) == 0 { // its release has none of its applications
		return
	}
	if c.written == 0 {
		c.written = s.Rand().IntN(1 << 14)
	}
	if len(c.Seeds) > 0 && s.Rand().IntN(3) == 0 {
		c.changeUser(s)
	}
	switch r.IntN(12) {
	case 0, 1:
		c.choose(s, r, func(x call) {
			c.send(s, x, nil)
			c.send(s, x, nil)
		})
	case 2, 3, 4:
		c.choose(s, r, func(x call) { c.send(s, x, func(created []byte) { c.undoAndRedo(s, r, x, created) }) })
	case 5:
		for range 4 + r.IntN(6) {
			c.choose(s, r, func(x call) { c.send(s, x, nil) })
		}
	default:
		c.choose(s, r, func(x call) { c.send(s, x, nil) })
	}
}

// changeUser signs in as another user, who asks for what the last one was shown.
func (c *Collider) changeUser(s *Session) {
	seed, _ := Pick(s, c.Seeds)
	s.Request("sign_in", Fields{"seed": seed}, func(*step.Reply) bool { return true })
	for _, x := range slices.Clone(c.read) {
		c.send(s, x, nil)
	}
}

// maxTries is how many requests a user considers for one move.
const maxTries = 8

// choose calls then with a random request whose elements exist, after it has looked for them.
func (c *Collider) choose(s *Session, r *rand.Rand, then func(call)) {
	var try func(left int)
	try = func(left int) {
		row := c.rows[r.IntN(len(c.rows))]
		c.lookFor(s, c.typesFor(r, row), func() {
			fields, ok := c.fill(r, row, invitationFields(s, r, row.Name))
			switch {
			case ok:
				then(call{row, fields})
			case left > 1:
				try(left - 1)
			}
		})
	}
	try(maxTries)
}

// typesFor returns the types of the elements that a request names, and one more for fields that may name anything.
func (c *Collider) typesFor(r *rand.Rand, row request) (types []string) {
	for _, f := range row.Fields {
		types = append(types, f.Types...)
	}
	if len(types) > 0 {
		other := c.rows[r.IntN(len(c.rows))]
		types = append(types, noteType)
		if len(other.Fields) > 0 {
			types = append(types, other.Fields[0].Types...)
		}
	}
	slices.Sort(types)
	return slices.Compact(types)
}

// poolLifetime is how long a user who saves requests trusts a query.
const poolLifetime = 1500 * time.Millisecond

// lookFor brings the pool up to date for some types.
func (c *Collider) lookFor(s *Session, types []string, then func()) {
	if len(types) == 0 {
		then()
		return
	}
	if at, hasLooked := c.lookedAt[types[0]]; hasLooked && s.Now()-at < poolLifetime {
		c.lookFor(s, types[1:], then)
		return
	}
	s.Request("query", Fields{"query": fmt.Sprint(types[0], " | first ", poolSize)}, func(reply *step.Reply) bool {
		if reply.Status == step.Shown {
			c.pool.setLive(types[0], Decode(reply.Body))
		}
		if c.lookedAt != nil {
			c.lookedAt[types[0]] = s.Now()
		}
		c.lookFor(s, types[1:], then)
		return true
	})
}

// send makes a request, and learns from its first reply. If a write is accepted, accepted is called with the element that its
// first mutation may create; it may be nil.
func (c *Collider) send(s *Session, x call, accepted func(created []byte)) {
	if s.Now() >= s.Calm() {
		return
	}
	fields := x.fields
	if hasField(x.row, "subscribe") {
		c.read = append(c.read[max(0, len(c.read)-poolSize):], x)
		fields = c.maybeSubscribing(s, x)
	}
	s.Request(x.row.Name, fields, func(reply *step.Reply) bool {
		body := Decode(reply.Body)
		if reply.Status != step.Denied {
			c.pool.harvest("", map[any]any(body))
		}
		if reply.Status == step.Accepted && accepted != nil {
			accepted(append(body.Bytes("op"), 0))
		}
		return true
	})
}

// maybeSubscribing returns the fields of a view, which it sometimes turns into a subscription.
func (c *Collider) maybeSubscribing(s *Session, x call) Fields {
	if c.subscriptions == maxWatched/2 || s.Rand().IntN(2) == 0 {
		return x.fields
	}
	c.subscriptions++
	fields := maps.Clone(x.fields)
	fields["subscribe"] = true
	if hasField(x.row, "patches") && s.Rand().IntN(4) == 0 {
		fields["patches"] = true
	}
	return fields
}

// undoAndRedo follows a write with another on the same elements, which may undo it or delete one of them, and then with the
// first again or with a third.
func (c *Collider) undoAndRedo(s *Session, r *rand.Rand, first call, created []byte) {
	second, ok := c.related(r, first, created, true)
	if !ok {
		return
	}
	c.send(s, second, func([]byte) {
		third, ok := c.related(r, first, created, false)
		if !ok || r.IntN(2) == 0 {
			third = first
		}
		c.send(s, third, nil)
	})
}

// related returns another request that names an element or a user that a write has named, or the element that it has
// created. If undo is set, it prefers those that take something away.
func (c *Collider) related(r *rand.Rand, first call, created []byte, undo bool) (x call, ok bool) {
	given := maps.Clone(first.fields)
	noun := first.row.Name[strings.LastIndex(first.row.Name, "_")+1:]
	if given[noun] == nil {
		given[noun] = created
	}
	names := func(f checkers.FieldInfo) bool {
		return given[f.Name] != nil && (f.Type == checkers.FieldElement || f.Type == checkers.FieldIDs)
	}
	rows := slices.DeleteFunc(slices.Clone(c.rows), func(row request) bool {
		return row.Name == first.row.Name || undo && row.ReadOnly || !slices.ContainsFunc(row.Fields, names)
	})
	if undo && slices.ContainsFunc(rows, takesAway) && r.IntN(4) > 0 {
		rows = slices.DeleteFunc(rows, func(row request) bool { return !takesAway(row) })
	}
	if len(rows) == 0 {
		return x, false
	}
	x.row = rows[r.IntN(len(rows))]
	x.fields, ok = c.fill(r, x.row, given)
	return x, ok
}

// takesAway guesses from its name whether a request undoes or deletes something.
func takesAway(row request) bool {
	return slices.ContainsFunc([]string{"delete", "remove", "un", "re", "leave", "cancel", "withdraw", "dismiss"}, func(verb string) bool {
		return strings.HasPrefix(row.Name, verb) || strings.HasSuffix(row.Name, verb)
	})
}
