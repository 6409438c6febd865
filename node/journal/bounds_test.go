package journal

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// waits returns an operation with an unknown parent.
func waits(w *writer, space op.SpaceID, seq uint64, causes ...op.ID) *op.Operation {
	return w.write(op.SendMessage, nil, nil, func(h *op.Header) {
		h.Space, h.Clock, h.Incarnation, h.Deps = space, 2, uint64(w.n), causes
		if h.Seq = seq; seq > 1 {
			h.Prev, h.Identity, h.Certificate = op.ID{9, byte(w.n)}, op.Key{}, [64]byte{}
		}
	})
}

// TestAllShares checks that the total of all shares is bounded too, and that the largest share is evicted from.
func TestAllShares(t *testing.T) {
	store := op.NewStore(1 << 22)
	h := newHost(t, store, 1000)
	b, w := &h.l.buffer, newWriter(store, 1)
	b.limits = waitingLimit(2)
	const greedy = 5
	fell := map[step.Addr]int{}
	for peer := step.Addr(1); peer <= maxShares+4; peer++ {
		for range b.maxWaiting() {
			causes := []op.ID{{1, byte(w.n)}}
			for n := range byte(12) {
				if peer == greedy {
					causes = append(causes, op.ID{2, byte(w.n), n})
				}
			}
			b.add(waits(w, h.l.ID, 1, causes...), causes, peer, func(w *waiter) { fell[w.share.peer]++ })
		}
	}
	if len(b.waiting) != maxShares*b.maxWaiting() || fell[greedy] != b.maxWaiting() {
		t.Errorf("%d wait, and %v fell", len(b.waiting), fell)
	}
}

// TestForgotten checks that the parents of an evicted operation are no longer requested. The operation itself is
// requested, unless too many were evicted.
func TestForgotten(t *testing.T) {
	store := op.NewStore(1 << 22)
	h := newHost(t, store, 1000)
	b, w := &h.l.buffer, newWriter(store, 1)
	b.limits = waitingLimit(2)
	var gone []op.ID
	for n := range 3 {
		o := waits(w, h.l.ID, 2, op.ID{1, byte(n)})
		b.add(o, []op.ID{o.Prev, o.Deps[0]}, 1, nil)
		b.evict(b.waiting[o.ID], func(*waiter) {})
		gone = append(gone, o.ID)
		if b.wanted[o.Prev] != nil || b.wanted[o.Deps[0]] != nil {
			t.Errorf("causes of a forgotten operation are asked for")
		}
		want := gone[max(0, len(gone)-b.maxWaiting()):]
		if got := b.appendMissing(nil); !slices.Equal(got, want) {
			t.Errorf("asked for %x, want %x", got, want)
		}
		if !slices.Equal(b.deep, []step.Addr{1}) {
			t.Errorf("the peers with a deep gap are %v, want the sender of the evicted operation", b.deep)
		}
	}
}

// TestMissingOfMany checks that Missing returns at most maxMissing ids, however many peers have gaps.
func TestMissingOfMany(t *testing.T) {
	store := op.NewStore(1 << 22)
	h := newHost(t, store, 1000)
	b, w := &h.l.buffer, newWriter(store, 1)
	for peer := range step.Addr(maxMissing + 8) {
		cause := op.ID{1, byte(peer), byte(peer >> 8)}
		b.add(waits(w, h.l.ID, 1, cause), []op.ID{cause}, peer+1, nil)
	}
	if n := len(b.appendMissing(nil)); n != maxMissing || len(b.deep) != 0 {
		t.Errorf("%d ids are asked for, want %d; %d are far behind", n, maxMissing, len(b.deep))
	}
}

// TestDeep checks that a chain of buffered operations counts as a deep gap from deepGap on.
func TestDeep(t *testing.T) {
	store := op.NewStore(1 << 22)
	h := newHost(t, store, 1000)
	b, w := &h.l.buffer, newWriter(store, 1)
	o := waits(w, h.l.ID, 1, op.ID{1})
	chain := []*op.Operation{o}
	for range deepGap {
		o = w.write(op.SendMessage, o, nil, nil)
		chain = append(chain, o)
	}
	for n, o := range slices.Backward(chain) {
		cause := op.ID{1}
		if n > 0 {
			cause = o.Prev
		}
		b.add(o, []op.ID{cause}, 7, nil)
		b.appendMissing(nil)
		if deep := len(chain)-1-n >= deepGap; (len(b.deep) == 1) != deep {
			t.Errorf("%d wait: far behind %t", len(chain)-n, !deep)
		}
	}
}

func TestForkedChain(t *testing.T) {
	if got := (&chain{bySeq: make([]uint32, 5), fork: 3}).unforkedSeq(); got != 2 {
		t.Errorf("a chain that forks at 3 is sure up to %d", got)
	}
	if got := (&chain{bySeq: make([]uint32, 5)}).unforkedSeq(); got != 5 {
		t.Errorf("a chain of 5 is sure up to %d", got)
	}
	store := op.NewStore(1 << 20)
	h, w := newHost(t, store, 100), newWriter(store, 1)
	first := w.next(op.SendMessage, h.l.Entries[0].Op)
	for _, o := range []*op.Operation{first, w.write(op.SendMessage, first, nil, nil), w.write(op.SendMessage, first, nil, nil)} {
		h.receive(1, o)
	}
	e, _ := h.l.Get(first.ID)
	for seq, want := range map[uint64]int{0: 3, 1: 3, 2: 2, 3: 0} {
		if got := h.l.Branches(e.Chain, seq); len(got) != want {
			t.Errorf("from %d on it has %d operations, want %d", seq, len(got), want)
		}
	}
}

// TestDurableBehindACommit checks that the durable mark does not pass a local operation that is still being committed.
// Operations up to the mark are not reported as undurable after a reboot, unless the mark is damaged.
func TestDurableBehindACommit(t *testing.T) {
	h := newHost(t, op.NewStore(1<<20), 100)
	write := func() {
		if _, err := h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out); err != nil {
			t.Fatal(err)
		}
		h.effects()
	}
	undurable := func() int {
		h.boot()
		n := len(h.j.Undurable(&h.out))
		if h.effects(); len(h.asked) != min(n, 1) || n > 0 && !h.asked[0].Strict {
			t.Errorf("%d operations may lack receipts, and %d commits are on the way", n, len(h.asked))
		}
		h.idle()
		return n
	}
	write()
	h.j.Durable(nil)
	h.idle()
	write()
	h.idle()
	if len(h.l.local.pending) != 0 {
		t.Errorf("%d own operations are pending though all are saved", len(h.l.local.pending))
	}
	if n := undurable(); n != 2 {
		t.Errorf("%d operations may lack receipts, want 2", n)
	}
	h.j.Durable(nil)
	write() // writes the mark too
	h.idle()
	if n := undurable(); n != 1 {
		t.Errorf("%d operations may lack receipts, want the last", n)
	}
	h.disk[markKey][5] ^= 1
	if n := undurable(); n != 3 {
		t.Errorf("%d operations may lack receipts after the record of that was damaged, want all 3", n)
	}
}

// TestRecoveredNote checks the recovery note, and that a duplicate operation on disk does not end recovery.
func TestRecoveredNote(t *testing.T) {
	store := op.NewStore(1 << 20)
	for _, c := range []struct {
		good, damaged int
		twice         bool
		want          string
	}{{0, 0, false, ""}, {2, 0, false, "2"}, {2, 0, true, "2"}, {1, 1, false, "1 damaged"}, {0, 1, false, "0 damaged"}} {
		h, w := newHost(t, store, 100), newWriter(store, 1)
		place := uint32(0)
		put := func(o *op.Operation) {
			place++
			r := step.Record{Key: recordKey(o.Space, 2*place), Value: o.Bytes}
			h.disk[r.Key] = r.Value
		}
		for n := range c.good {
			o := w.next(op.SendMessage, h.l.Entries[0].Op)
			if put(o); c.twice && n == 0 {
				put(o)
			}
		}
		for n := range c.damaged {
			h.disk[fmt.Sprintf("op/%08x/%010d", n, 100+n)] = []byte("torn")
		}
		var got string
		h.j = New(Config{Store: store}, laxJudge{}, h.who)
		h.l, _ = h.j.Found(testGenesis())
		boot := &step.Boot{Life: 2}
		for k, v := range h.disk {
			boot.Disk = append(boot.Disk, step.Record{Key: k, Value: v})
		}
		slices.SortFunc(boot.Disk, func(a, b step.Record) int { return strings.Compare(a.Key, b.Key) })
		h.j.Boot(boot, &h.out)
		for _, e := range h.out.List {
			if n, ok := e.(*step.Note); ok && n.Kind == step.NoteRecovered {
				if got = fmt.Sprint(n.N); n.Text != "" {
					got += " damaged"
				}
			}
		}
		if got != c.want || h.l.Count() != 1+c.good {
			t.Errorf("%+v: it notes %q and holds %d", c, got, h.l.Count())
		}
	}
}

func TestFound(t *testing.T) {
	store := op.NewStore(1 << 20)
	genesis, err := store.Open(testGenesis())
	if err != nil {
		t.Fatal(err)
	}
	other := newWriter(store, 1).write(op.SendMessage, nil, []*op.Operation{genesis}, func(h *op.Header) { h.Clock = 1 })
	j := New(Config{Store: store}, laxJudge{}, newPerson(1))
	if _, err := j.Found(other.Bytes); !errors.Is(err, ErrGenesis) {
		t.Errorf("a message founds a space: %v", err)
	}
	late := newPerson(0)
	h := op.Header{Format: 1, Space: genesis.Space, Device: op.KeyOf(late.device), Incarnation: 1, Seq: 1, Clock: 2, Schema: 1, Identity: late.Identity(), Certificate: late.Certificate()}
	if _, err := j.Found(op.Sign(h, genesis.Body, late.device)); !errors.Is(err, ErrGenesis) {
		t.Errorf("a space is founded at clock 2: %v", err)
	}
}

// TestRefusedForgotten checks that each new refusal evicts the oldest once the list is full.
func TestRefusedForgotten(t *testing.T) {
	r := newRefusals(nil)
	id := func(n int) op.ID { return op.ID{byte(n), byte(n >> 8)} }
	for n := range limits.RefusedOps + 2 {
		r.add(id(n), step.RefuseClock)
	}
	for n, want := range map[int]bool{0: false, 1: false, 2: true, limits.RefusedOps + 1: true} {
		if _, known := r.reasons[id(n)]; known != want || len(r.reasons) != limits.RefusedOps {
			t.Errorf("refusal %d of %d is known: %t", n, len(r.reasons), known)
		}
	}
}

func TestBitset(t *testing.T) {
	var b bitset
	for _, i := range []uint32{0, 63, 64, 200} {
		if b.set(i); !b.has(i) || b.has(i+1) || len(b) != int(i/64)+1 { // sets are compared by their words
			t.Errorf("%d: %x", i, b)
		}
	}
}

// TestForgetsTheGreatest checks that, among equal clocks, the greatest id is evicted regardless of arrival order.
func TestForgetsTheGreatest(t *testing.T) {
	store := op.NewStore(1 << 20)
	w := newWriter(store, 1)
	h := newHost(t, store, 1000)
	all := []*op.Operation{waits(w, h.l.ID, 1, op.ID{1}), waits(w, h.l.ID, 1, op.ID{2}), waits(w, h.l.ID, 1, op.ID{3})}
	least := slices.MinFunc(all, func(a, b *op.Operation) int { return a.ID.Compare(b.ID) })
	for first := range all {
		h := newHost(t, store, 1000)
		h.l.buffer.limits = waitingLimit(1)
		for i := range all {
			h.receive(1, all[(first+i)%len(all)])
		}
		if !h.l.Waiting(least.ID) {
			t.Errorf("with %d first another one waits than the least", first)
		}
	}
}

// TestCosts checks that a host's work is added to the step's cost so far.
func TestCosts(t *testing.T) {
	store := op.NewStore(1 << 20)
	h, w := newHost(t, store, 100), newWriter(store, 1)
	o := w.next(op.SendMessage, h.l.Entries[0].Op)
	cost := func(f func()) time.Duration {
		h.out.Cost = time.Second
		f()
		defer h.effects()
		return h.out.Cost - time.Second
	}
	if got := cost(func() { h.j.Receive(1, o.Bytes, &h.out) }); got < op.OpenCost(len(o.Bytes), true)+op.CostLookup+op.CostAdmit {
		t.Errorf("a new operation costs %v", got)
	}
	if got := cost(func() { h.j.Receive(1, o.Bytes, &h.out) }); got != op.CostLookup {
		t.Errorf("a known operation costs %v", got)
	}
	forged := slices.Clone(o.Bytes)
	forged[len(forged)-1] ^= 1
	if got := cost(func() { h.j.Receive(1, forged, &h.out) }); got < op.CostLookup+op.OpenCost(len(forged), false) {
		t.Errorf("a forged operation costs %v", got)
	}
	elsewhere := w.write(op.SendMessage, nil, nil, func(h *op.Header) { h.Space, h.Clock = op.SpaceID{9}, 2 })
	if got := cost(func() { h.j.Receive(1, elsewhere.Bytes, &h.out) }); got != op.CostLookup+op.OpenCost(len(elsewhere.Bytes), true) || h.l.Count() != 2 {
		t.Errorf("an operation of another space costs %v, and %d are held", got, h.l.Count())
	}
	if got := cost(func() { h.j.Author(h.l.ID, &op.Draft{Kind: op.SendMessage}, 1, 0, &h.out) }); got < op.CostSign+op.CostHashKB {
		t.Errorf("an own operation costs %v", got)
	}
	found := []step.Record{{Key: recordKey(h.l.ID, 2), Value: o.Bytes}, {Key: recordKey(h.l.ID, 4), Value: w.next(op.SendMessage, o).Bytes}}
	if got := cost(func() { h.j.Scan(found, &h.out) }); got < 2*(op.CostRecover+op.OpenCost(0, false)) {
		t.Errorf("reading two operations back costs %v", got)
	}
}

func TestQueues(t *testing.T) {
	store := op.NewStore(1 << 20)
	h, w := newHost(t, store, 100), newWriter(store, 1)
	h.receive(1, waits(w, h.l.ID, 1, op.ID{1}))
	s := h.l.ID.String()[:8]
	want := fmt.Sprintf("journal.waiting.%[1]s 1 %[2]d\njournal.waiting-bytes.%[1]s %[3]d %[4]d\njournal.share-bytes.%[1]s %[3]d %[5]d\n"+
		"journal.share-evicted.%[1]s 0 %[7]d\njournal.missing.%[1]s 1 0\n"+
		"journal.refused.%[1]s 0 %[6]d\njournal.pending.%[1]s 0 0\njournal.unsaved 0 0\njournal.commits 0 0\n",
		s, maxShares*MaxWaiting, h.l.buffer.bytes, maxShares*MaxWaitingBytes, MaxWaitingBytes, limits.RefusedOps, MaxWaiting)
	got := ""
	h.j.Queues(func(name string, length, bound int) { got += fmt.Sprintln(name, length, bound) })
	if got != want {
		t.Errorf("%s\nwant\n%s", got, want)
	}
}

// TestSinceForks checks that tips cover every chain, and that a peer without tips is sent everything, parents first,
// including both branches of a fork. Under a limit, unforked entries have priority.
func TestSinceForks(t *testing.T) {
	store := op.NewStore(1 << 20)
	h, liar, honest := newHost(t, store, 100), newWriter(store, 1), newWriter(store, 2)
	first := liar.next(op.SendMessage, h.l.Entries[0].Op)
	one, other := liar.write(op.SendMessage, first, nil, nil), liar.write(op.SendMessage, first, nil, nil)
	late := honest.next(op.SendMessage, one)
	for _, o := range []*op.Operation{first, one, other, late} {
		h.receive(1, o)
	}
	if tips := h.l.Tips(); len(tips) != 3 {
		t.Errorf("tips %v", tips)
	}
	index := func(list []*Entry) (all []uint32) {
		for _, e := range list {
			all = append(all, e.Index)
		}
		return all
	}
	for most, want := range map[int][]uint32{10: {0, 1, 2, 3, 4}, 4: {0, 1, 2, 4}, 3: {0, 1, 4}, 1: {0}} {
		if got := index(h.l.Since(nil, 0, most, 1<<20)); !slices.Equal(got, want) {
			t.Errorf("up to %d: %v, want %v", most, got, want)
		}
	}
	if got, want := index(h.l.Since(nil, 3, 10, 1<<20)), []uint32{0, 1, 3, 4}; !slices.Equal(got, want) {
		t.Errorf("branches from 3 on: %v, want %v", got, want)
	}
}

// TestSincePart checks that a full frame of tips covers the chains from its first tip to its last, wrapping around if
// the last is smaller. A chain in that range without a tip is new to the peer.
func TestSincePart(t *testing.T) {
	store := op.NewStore(1 << 20)
	h := newHost(t, store, 100)
	for i := range uint64(5) {
		h.receive(1, newWriter(store, i+1).next(op.SendMessage, h.l.Entries[0].Op))
	}
	tips := h.l.Tips() // 6 chains of one operation each
	for _, c := range []struct {
		from, to int
		want     []int
	}{{1, 3, []int{2}}, {4, 1, []int{0, 5}}, {2, 2, nil}} {
		part := []wire.ChainTip{tips[c.from]}
		for n := range uint64(wire.MaxChains - 2) { // incarnations that this journal does not know
			part = append(part, wire.ChainTip{Device: tips[c.from].Device, Incarnation: tips[c.from].Incarnation + 1 + n})
		}
		part = append(part, tips[c.to])
		var want []op.ID
		for _, i := range c.want {
			k := chainKey{tips[i].Device, tips[i].Incarnation}
			c, _ := h.l.chainOf(k)
			want = append(want, h.l.Entries[h.l.chains[c].bySeq[0]].Op.ID)
		}
		var got []op.ID
		for _, e := range h.l.Since(part, 0, 10, 1<<20) {
			got = append(got, e.Op.ID)
		}
		if !slices.Equal(sorted(got), sorted(want)) {
			t.Errorf("tips from chain %d to %d: %v, want %v", c.from, c.to, got, want)
		}
	}
}

// TestIndexSalt checks that an id hashes differently after each boot.
func TestIndexSalt(t *testing.T) {
	h := newHost(t, op.NewStore(1<<20), 100)
	id := h.l.Genesis
	before := h.l.index.hash(&id)
	if h.boot(); h.l.index.hash(&id) == before {
		t.Errorf("the hash is %x in two boots", before)
	}
}

// TestUnsyncedLimit checks that a flush is strict exactly when more than 1,024 operations would be exposed to power loss.
func TestUnsyncedLimit(t *testing.T) {
	store := op.NewStore(1 << 20)
	h, w := newHost(t, store, 100), newWriter(store, 1)
	last := h.l.Op(0)
	for _, c := range []struct {
		operations int
		strict     bool
	}{{1024, false}, {1, true}, {1, false}} {
		for range c.operations {
			last = w.next(op.SendMessage, last)
			h.receive(1, last)
		}
		h.j.Flush(false, &h.out)
		if h.effects(); len(h.asked) != 1 || h.asked[0].Strict != c.strict {
			t.Fatalf("after %d operations: want one commit with strict = %v", h.l.Count()-1, c.strict)
		}
		h.idle()
	}
}
