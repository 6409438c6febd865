package workload

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	historyTimeout = 2 * time.Second // after which a client goes on without the reply
	firstCharacter = 0x4e00          // CJK ideographs: each is one code point and one UTF-16 unit, and none is normalized
	removeShare    = 0.3             // of the writes to a set
	maxIncrement   = 9
)

// objectStore is how a client reaches the objects of its node.
type objectStore interface {
	// open begins a session, and returns how long the client must wait before it acts.
	open(c *historyClient) time.Duration
	// locate finds the objects of a key, the one to work on first. If there is none, it creates one if asked to.
	locate(c *historyClient, key string, create bool, found func([]clientlog.Object))
	// request returns the body of an operation's request.
	request(op *clientlog.Op) []byte
	// result returns the value in the reply to a read, decoded from CBOR.
	result(t clientlog.Type, body []byte) (any, error)
}

// historyClient does one operation at a time, and logs each. A session is one boot of its host.
type historyClient struct {
	store   objectStore
	log     clientlog.Log
	hands   *sim.Hands
	ticks   int
	alarm   time.Duration // the earliest pending call of Wake, if that is in the future
	finalAt time.Duration // 0 if there are no final reads

	kind     clientlog.Type
	reads    float64
	times    []time.Duration // still to come
	next     int64           // the value of the next scheduled operation
	poll     time.Duration
	nextPoll time.Duration

	session   uint32
	queue     []func()                      // actions that wait for the one in progress
	busyUntil time.Duration                 // when that one times out
	awaited   uint64                        // its request
	handlers  map[uint64]func(*step.Reply)  // of all requests without a reply
	lastRead  map[clientlog.Object][]int64  // in this session
	objects   map[string][]clientlog.Object // by key, as found in this session
	finals    int                           // final requests without a reply
}

func newHistoryClient(a args) (sim.Person, error) {
	c := &historyClient{kind: clientlog.Type(a.text("type")), store: externalStore{}}
	keys, keysErr := a.number("keys")
	first, firstErr := a.number("first")
	reads, readsErr := a.share("reads")
	times, timesErr := a.times("times")
	poll, pollErr := a.times("poll")
	err := cmp.Or(keysErr, firstErr, readsErr, timesErr, pollErr)
	switch {
	case err != nil:
		return nil, err
	case !slices.Contains(clientlog.Types(), string(c.kind)):
		return nil, fmt.Errorf("type: there is no type %q", c.kind)
	case keys < 1 || keys > maxHistoryKeys:
		return nil, fmt.Errorf("keys: %d is not in 1..%d", keys, maxHistoryKeys)
	case first < 1 || first > maxHistoryOps+1-len(times):
		return nil, fmt.Errorf("first: the values from %d on are not all in 1..%d", first, maxHistoryOps)
	case len(poll) > 1 || len(poll) == 1 && poll[0] < minHistoryPoll:
		return nil, fmt.Errorf("poll: %q is not a time of at least %v", a.text("poll"), minHistoryPoll)
	}
	c.reads, c.times, c.next = reads, times, int64(first)
	for k := range keys {
		c.log.Keys = append(c.log.Keys, fmt.Sprintf("%s-%d", c.kind, k+1))
	}
	if len(poll) == 1 {
		c.poll, c.nextPoll, c.log.Polls = poll[0], firstOpTime, true
	}
	if a.text("identity") != "" {
		u, err := newUser(a)
		if err != nil {
			return nil, err
		}
		c.store = &graphStore{user: u, creates: a.text("creates") == "yes"}
		c.log.Space = u.space
	}
	return c, nil
}

// KeepHistory returns the log of a client of the workload history, which will make its final reads at a time, or never if that
// is 0. It returns nil for any other client.
func KeepHistory(p sim.Person, finalAt time.Duration) *clientlog.Log {
	c, ok := p.(*historyClient)
	if !ok {
		return nil
	}
	c.finalAt = finalAt
	return &c.log
}

func (c *historyClient) Wake(_ step.Now, h *sim.Hands) {
	c.hands, c.log.Host = h, h.Host()
	now := h.Time()
	if c.session != h.Life() {
		c.beginSession()
	}
	for len(c.times) > 0 && c.times[0] <= now {
		at, value := c.times[0], c.next
		c.queue = append(c.queue, func() { c.act(at, value) })
		c.times = c.times[1:]
		c.next++
	}
	if c.poll > 0 && c.nextPoll <= now {
		c.nextPoll = now + c.poll
		c.pollKeys()
	}
	if c.finalAt > 0 && c.finalAt <= now && c.log.EndingAt == 0 {
		c.readFinally()
	}
	c.proceed()
}

func (c *historyClient) See(_ step.Now, r *step.Reply, _ *sim.Hands) {
	handle := c.handlers[r.Request]
	if handle == nil {
		return
	}
	delete(c.handlers, r.Request)
	if r.Request == c.awaited {
		c.busyUntil = 0
	}
	handle(r)
	c.proceed()
}

func (c *historyClient) beginSession() {
	c.session = c.hands.Life()
	c.queue = nil
	c.handlers = map[uint64]func(*step.Reply){}
	c.lastRead = map[clientlog.Object][]int64{}
	c.objects = map[string][]clientlog.Object{}
	wait := c.store.open(c)
	c.awaited = 0
	c.busyUntil = c.hands.Time() + wait
}

// proceed starts the next action if none is in progress, and asks to be woken when there is more to do.
func (c *historyClient) proceed() {
	now := c.hands.Time()
	if now >= c.hands.Calm() {
		c.queue, c.poll = nil, 0
	}
	for len(c.queue) > 0 && c.busyUntil <= now {
		action := c.queue[0]
		c.queue = c.queue[1:]
		action()
	}
	due := []time.Duration{c.finalAt}
	if len(c.times) > 0 {
		due = append(due, c.times[0])
	}
	if len(c.queue) > 0 {
		due = append(due, c.busyUntil)
	}
	if c.poll > 0 {
		due = append(due, c.nextPoll)
	}
	due = slices.DeleteFunc(due, func(at time.Duration) bool { return at <= now })
	if len(due) > 0 && (c.alarm <= now || slices.Min(due) < c.alarm) {
		c.alarm = slices.Min(due)
		c.hands.Wake(c.alarm - now)
	}
}

// ask sends a request, whose first reply goes to handle. It returns 0 if the host is down.
func (c *historyClient) ask(body []byte, handle func(*step.Reply)) uint64 {
	id, issued := c.hands.Ask(body)
	if !issued {
		return 0
	}
	c.handlers[id] = handle
	c.awaited = id
	c.busyUntil = c.hands.Time() + historyTimeout
	return id
}

// withObject calls use with the object on which the session works for a key, unless there is none.
func (c *historyClient) withObject(key string, create bool, use func(clientlog.Object)) {
	if len(c.objects[key]) > 0 {
		use(c.objects[key][0])
		return
	}
	c.store.locate(c, key, create, func(found []clientlog.Object) {
		if len(found) == 0 {
			return
		}
		c.objects[key] = found
		c.queue = slices.Insert(c.queue, 0, func() { use(found[0]) })
	})
}

// act does a scheduled operation. Its choices depend only on its time, so that shrinking can remove others.
func (c *historyClient) act(at time.Duration, value int64) {
	r := rand.New(rand.NewPCG(uint64(at), uint64(c.log.Host)))
	key := c.log.Keys[r.IntN(len(c.log.Keys))]
	reads := r.Float64() < c.reads
	c.withObject(key, !reads, func(o clientlog.Object) {
		op := &clientlog.Op{Object: o, Value: value}
		seen := c.lastRead[o]
		switch {
		case reads:
			op.Action, op.Value = clientlog.Read, 0
		case c.kind == clientlog.Register:
			op.Action = clientlog.Write
		case c.kind == clientlog.Counter:
			op.Action, op.Value = clientlog.Increment, 1+r.Int64N(maxIncrement)
		case c.kind == clientlog.Text:
			op.Action, op.Value, op.At = clientlog.Insert, firstCharacter+value, r.IntN(len(seen)+1)
		case r.Float64() < removeShare && len(seen) > 0:
			i := r.IntN(len(seen))
			op.Action, op.Value = clientlog.Remove, seen[i]
			c.lastRead[o] = slices.Delete(slices.Clone(seen), i, i+1)
		default:
			op.Action = clientlog.Add
		}
		c.do(op, func() {})
	})
}

// pollKeys reads every key, unless the client is behind with its work.
func (c *historyClient) pollKeys() {
	if len(c.queue) > len(c.log.Keys) {
		return
	}
	for _, key := range c.log.Keys {
		c.queue = append(c.queue, func() {
			c.withObject(key, false, func(o clientlog.Object) { c.do(&clientlog.Op{Object: o, Action: clientlog.Read}, func() {}) })
		})
	}
}

// readFinally reads all objects of all keys at once.
func (c *historyClient) readFinally() {
	c.log.EndingAt = c.hands.Time()
	c.finals = len(c.log.Keys)
	done := func() {
		c.finals--
		if c.finals == 0 {
			c.log.Ending = clientlog.Finished
		}
	}
	c.awaited = 0
	for _, key := range c.log.Keys {
		c.store.locate(c, key, false, func(found []clientlog.Object) {
			c.finals += len(found)
			for _, o := range found {
				c.do(&clientlog.Op{Object: o, Action: clientlog.Read, Final: true}, done)
			}
			done()
		})
	}
	if c.awaited != 0 { // the host is up
		c.log.Ending = clientlog.Unfinished
		c.probe()
	}
}

// probe writes once more to an external node, since faults may have lasted as long as the scheduled operations. It follows the
// final reads and has its own key, so that it repairs nothing that they should show. LGOS nodes get none: other checkers cover
// their replies, and expect no write in the quiescent period.
func (c *historyClient) probe() {
	if _, external := c.store.(externalStore); !external {
		return
	}
	key := fmt.Sprintf("%s-%d", c.kind, maxHistoryKeys+int(c.log.Host))
	op := &clientlog.Op{Object: clientlog.Object{Type: c.kind, Key: key}, Value: maxHistoryOps + 1}
	switch c.kind {
	case clientlog.Register:
		op.Action = clientlog.Write
	case clientlog.Set:
		op.Action = clientlog.Add
	case clientlog.Counter:
		op.Action, op.Value = clientlog.Increment, 1
	case clientlog.Text:
		op.Action, op.Value = clientlog.Insert, firstCharacter+op.Value
	}
	if c.send(op, func() {}) {
		c.log.Probe = op
	}
}

// do sends an operation and logs it. It calls answered if the operation succeeds.
func (c *historyClient) do(op *clientlog.Op, answered func()) {
	if c.send(op, answered) {
		c.log.Ops = append(c.log.Ops, op)
	}
}

// send is do without the entry in the log. It reports whether the host was up.
func (c *historyClient) send(op *clientlog.Op, answered func()) bool {
	op.Request = c.ask(c.store.request(op), func(r *step.Reply) {
		if op.Action == clientlog.Read && !op.Final && r.Request != c.awaited {
			return // it timed out, and later operations have begun
		}
		c.ticks++
		op.Return, op.Returned = c.hands.Time(), c.ticks
		if r.Status == step.Denied {
			op.Outcome = clientlog.Denied
			return
		}
		op.Outcome = clientlog.Answered
		if op.Action == clientlog.Read {
			c.noteResult(op, r.Body)
		}
		answered()
	})
	if op.Request == 0 {
		return false
	}
	c.ticks++
	op.Host, op.Session = c.log.Host, c.session
	op.Call, op.Called = c.hands.Time(), c.ticks
	return true
}

func (c *historyClient) noteResult(op *clientlog.Op, body []byte) {
	value, err := c.store.result(c.kind, body)
	if err == nil {
		op.Seen, err = valuesIn(c.kind, value)
	}
	if err != nil {
		op.Malformed = fmt.Sprintf("%.100s, %v", fmt.Sprint(value), err)
		return
	}
	if slices.Equal(op.Seen, c.lastRead[op.Object]) {
		op.Seen = c.lastRead[op.Object] // polls mostly repeat themselves, and then share their memory
	}
	c.lastRead[op.Object] = op.Seen
}

// valuesIn converts the result of a read to clientlog.Op.Seen. Null stands for an object that was never written.
func valuesIn(t clientlog.Type, value any) (seen []int64, err error) {
	if value == nil && t == clientlog.Counter {
		return []int64{0}, nil
	}
	if value == nil {
		return nil, nil
	}
	list := []any{value}
	switch t {
	case clientlog.Text:
		text, ok := value.(string)
		if !ok {
			return nil, errors.New("which is not a string")
		}
		for _, r := range text {
			seen = append(seen, int64(r))
		}
		return seen, nil
	case clientlog.Set:
		var ok bool
		list, ok = value.([]any)
		if !ok {
			return nil, errors.New("which is not a list")
		}
	}
	for _, item := range list {
		n, ok := wholeNumber(item)
		if !ok {
			return nil, fmt.Errorf("where %.40q is not a whole number", fmt.Sprint(item))
		}
		seen = append(seen, n)
	}
	slices.Sort(seen)
	return seen, nil
}

func wholeNumber(value any) (int64, bool) {
	const limit = 1 << 53
	switch n := value.(type) {
	case int64:
		return n, n >= -limit
	case uint64:
		return int64(n), n <= limit
	case float64:
		return int64(n), n >= -limit && n <= limit && n == float64(int64(n))
	}
	return 0, false
}
