// Package appuser simulates the users of the applications. Each application has a Routine in a file of its own, which acts
// on what the user has been shown.
package appuser

import (
	"fmt"
	"iter"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/internal/run/viewkeys"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Routine is how users behave in one application.
type Routine struct {
	App string
	// Explicit leaves it out of a workload that names no application.
	Explicit bool
	// Claims names the counts that must not stay 0 in a run, and AgentClaims those in a run with agents.
	Claims, AgentClaims []string
	// New returns the function that makes one user's next move. It is called after each boot of the user's host.
	New func() func(*Session)
}

// Fields are those of a request.
type Fields = map[string]any

// User describes a user to the routines.
type User struct {
	Me        []byte   // the identity
	Space     []byte   // the id of the space in which it works
	Others    [][]byte // a few other users of the workload in the same space, with or without a role
	Role      string   // that the scenario gave; views have the current one
	First     bool     // the first honest member among the space's users, who creates what all need
	Agents    bool     // the user may run agents
	Byzantine bool
}

// Session is a user's connection to its node during one boot. Its methods may be called only in a move or in a callback.
type Session struct {
	User
	// Canary returns a marker to append to a secret text, or "".
	Canary func() string
	// ClockOffset is what the host's wall clock, as Unix time, was ahead of Now at the last move.
	ClockOffset time.Duration

	hands    *sim.Hands
	stream   *rand.Rand // of the current move, if it has its own
	send     func(do string, fields Fields) (id uint64, issued bool)
	pending  map[uint64]func(*step.Reply) (done bool)
	watching map[string]*subscription
}

// subscription holds the latest reply to a watched view, which is decoded when a move needs it.
type subscription struct {
	reply    []byte
	view     View
	requests []uint64 // that subscribed to it
}

// NewSession returns a session that sends its requests through send.
func NewSession(u User, canary func() string, send func(do string, fields Fields) (uint64, bool)) *Session {
	return &Session{User: u, Canary: canary, send: send, pending: map[uint64]func(*step.Reply) bool{}, watching: map[string]*subscription{}}
}

// Move lets a routine make a move.
func (s *Session) Move(h *sim.Hands, move func(*Session)) {
	s.hands = h
	move(s)
}

// MoveWith is Move with a random stream that the move and its callbacks have to themselves. Removing other moves from a plan
// then leaves its choices as they are.
func (s *Session) MoveWith(h *sim.Hands, r *rand.Rand, move func(*Session)) {
	s.stream = r
	s.Move(h, move)
}

// await calls handle with the replies to a request, as a part of the current move.
func (s *Session) await(id uint64, handle func(*step.Reply) (done bool)) {
	stream := s.stream
	s.pending[id] = func(r *step.Reply) bool {
		s.stream = stream
		return handle(r)
	}
}

// See passes a reply to its callback.
func (s *Session) See(h *sim.Hands, r *step.Reply) {
	s.hands = h
	if handle := s.pending[r.Request]; handle != nil && handle(r) {
		delete(s.pending, r.Request)
	}
}

// Rand returns the user's random stream.
func (s *Session) Rand() *rand.Rand {
	if s.stream != nil {
		return s.stream
	}
	return s.hands.Rand()
}

// Now returns the virtual time.
func (s *Session) Now() time.Duration { return s.hands.Time() }

// Calm returns the time at which the quiescent period begins. Nothing new should be started after it.
func (s *Session) Calm() time.Duration { return s.hands.Calm() }

// Count adds 1 to a count in the ledger.
func (s *Session) Count(name string) { s.hands.Count(name, 1) }

// Request sends a request, and calls handle with each reply until that returns true.
func (s *Session) Request(do string, fields Fields, handle func(*step.Reply) (done bool)) {
	if id, issued := s.send(do, fields); issued {
		s.await(id, handle)
	}
}

// subscribe is Request for a subscription that CloseView can end.
func (s *Session) subscribe(w *subscription, do string, fields Fields, handle func(*step.Reply) (done bool)) {
	if id, issued := s.send(do, fields); issued {
		s.await(id, handle)
		w.requests = append(w.requests, id)
	}
}

// CloseView is the move of a user who leaves a screen: it ends the subscriptions to one of the views that it has been shown.
func CloseView(s *Session) {
	key, found := Pick(s, slices.Sorted(maps.Keys(s.watching)))
	if !found || s.watching[key].reply == nil {
		return
	}
	for _, id := range s.watching[key].requests {
		s.Read("end_subscription", Fields{"request": id}, func(View) {
			s.Count("subscriptions ended")
			delete(s.pending, id)
		})
	}
	delete(s.watching, key)
}

// Write sends a write. If the node accepts it, then is called with the element that its first mutation creates. then may be
// nil.
func (s *Session) Write(do string, fields Fields, then func(created []byte)) {
	s.Request(do, fields, func(r *step.Reply) bool {
		if r.Status == step.Accepted && then != nil {
			then(append(Decode(r.Body).Bytes("op"), 0))
		}
		return true
	})
}

// Read asks for a view once.
func (s *Session) Read(do string, fields Fields, then func(View)) {
	s.Request(do, fields, func(r *step.Reply) bool {
		if r.Status == step.Shown {
			then(Decode(r.Body))
		}
		return true
	})
}

// maxWatched is how many views a session subscribes to. It reads further ones anew each time.
const maxWatched = 16

// Watch calls then with the view as it was last shown, which may be out of date. The first call subscribes.
func (s *Session) Watch(do string, fields Fields, then func(View)) {
	key := fmt.Sprint(do, fields)
	switch w := s.watching[key]; {
	case w != nil && w.reply != nil:
		if w.view == nil {
			w.view = Decode(w.reply)
		}
		then(w.view)
	case w != nil || len(s.watching) >= maxWatched:
		s.Read(do, fields, then)
	default:
		w = &subscription{}
		s.watching[key] = w
		subscribing := Fields{"subscribe": true}
		maps.Copy(subscribing, fields)
		s.subscribe(w, do, subscribing, func(r *step.Reply) bool {
			if r.Status != step.Shown {
				return true
			}
			first := w.reply == nil
			if w.reply, w.view = r.Body, nil; first {
				s.Watch(do, fields, then)
			}
			return false
		})
		if s.Rand().IntN(patchedOneIn) == 0 {
			s.watchPatches(w, do, subscribing)
		}
	}
}

// patchedOneIn says how many of the watched views also have a subscription with patches.
const patchedOneIn = 16

// watchPatches subscribes to a view a second time, with patches, for the checkers to compare. Older releases deny it.
func (s *Session) watchPatches(w *subscription, do string, subscribing Fields) {
	fields := maps.Clone(subscribing)
	fields["patches"] = true
	s.subscribe(w, do, fields, func(r *step.Reply) bool { return r.Status != step.Shown })
}

// Find calls then with a random vertex of one of some types, of any application, if the node has one.
func (s *Session) Find(then func(element []byte), types ...string) {
	s.Read("query", Fields{"query": types[s.Rand().IntN(len(types))] + " | first 50"}, func(v View) {
		if all := get[[]any](v, "elements"); len(all) > 0 {
			element, _ := all[s.Rand().IntN(len(all))].([]byte)
			then(element)
		}
	})
}

// Link links an element to a random one of some types, if the node has one.
func (s *Session) Link(from []byte, label string, types ...string) {
	s.Find(func(to []byte) { s.Write("add_link", Fields{"from": from, "to": to, "label": label}, nil) }, types...)
}

// RunAgent runs a built-in agent if the user may, and calls then with its output if it finishes. then may be nil.
func (s *Session) RunAgent(name string, args Fields, then func(output View)) {
	if !s.Agents || s.Now() >= s.Calm() {
		return
	}
	s.Request("run_agent", Fields{"agent": name, "args": args}, func(r *step.Reply) bool {
		result := Decode(r.Body)
		if result.Text("state") == "done" && then != nil {
			then(Decode(result.Bytes("output")))
		} else if result.Text("state") == "failed" {
			s.Count("agents that failed: " + result.Text("failure"))
		}
		return result.Text("state") != "running"
	})
}

// Pick returns a random item of a list. ok is false if that is empty.
func Pick[T any](s *Session, list []T) (item T, ok bool) {
	if len(list) == 0 {
		return item, false
	}
	return list[s.Rand().IntN(len(list))], true
}

// View is a reply, or a map inside one. Each getter returns the zero value for an entry that is absent or of another type.
type View map[any]any

// Decode decodes a reply. Users look at little of a view, so its entries stay encoded until get reads them.
func Decode(body []byte) View {
	v, _ := expand(replycbor.Item(body)).(map[any]any)
	if v == nil {
		return View{}
	}
	return v
}

// expand decodes one level of a value that is still encoded. It gives nil for a malformed one.
func expand(value any) any {
	x, encoded := value.(replycbor.Item)
	switch {
	case !encoded:
		return value
	case x.IsMap():
		entries := map[any]any{}
		for key, entry := range x.Entries() {
			if key.Text() == nil { // in a user's own value
				return decodeWhole(x)
			}
			entries[string(key.Text())] = entry
		}
		return entries
	case x.IsList():
		items := []any{}
		for item := range x.Items() {
			items = append(items, expand(item))
		}
		return items
	}
	return decodeWhole(x)
}

func decodeWhole(x replycbor.Item) (value any) {
	if replycbor.Unmarshal(x, &value) != nil {
		return nil
	}
	return value
}

// get reads an entry. Nothing else indexes a View, so that viewkeys.ReadByUsers sees every key.
func get[T any](v View, key string) T {
	entry, found := v[key]
	if v != nil { // an absent map says nothing about its keys
		viewkeys.ReadByUsers.Read(key, found)
	}
	_, encoded := entry.(replycbor.Item)
	if encoded {
		entry = expand(entry)
		v[key] = entry
	}
	x, _ := entry.(T)
	return x
}

func (v View) Text(key string) string  { return get[string](v, key) }
func (v View) Bytes(key string) []byte { return get[[]byte](v, key) }
func (v View) Bool(key string) bool    { return get[bool](v, key) }
func (v View) Map(key string) View     { return get[map[any]any](v, key) }
func (v View) Int(key string) int      { return int(get[uint64](v, key)) + int(get[int64](v, key)) }

// eachMap is like Maps, but decodes only as far as the caller reads.
func (v View) eachMap(key string) iter.Seq[View] {
	list, encoded := v[key].(replycbor.Item)
	if !encoded {
		return slices.Values(v.Maps(key))
	}
	viewkeys.ReadByUsers.Read(key, true)
	return func(yield func(View) bool) {
		for item := range list.Items() {
			if item.IsMap() && !yield(Decode(item)) {
				return
			}
		}
	}
}

// Maps returns the maps in a list.
func (v View) Maps(key string) (all []View) {
	for _, item := range get[[]any](v, key) {
		if m, ok := item.(map[any]any); ok {
			all = append(all, m)
		}
	}
	return all
}
