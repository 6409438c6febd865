# Edits that operators make and no judge can see, for the program does with them what it did without. Each is held to the source:
# one that no longer fits is an error. `lgos-sim mutants --auto … --explained` leaves them out of the score.
- file: node/graph/numbering.go
  find: func hash(id *op.Element) uint64 { return crdt.Hash((*[32]byte)(id[:32])) + uint64(id[32]) }
  replace: func hash(id *op.Element) uint64 { return crdt.Hash((*[32]byte)(id[:32])) - uint64(id[32]) }
  why: Any function of the id that spreads as well will do for the hash table, whose order nobody sees.
- file: node/crdt/integrate.go
  find: x.flags |= onLeft
  replace: x.flags = onLeft
  why: A run that is about to be integrated has no flags yet.
- file: node/compute/worker.go
  find: if l := t.space.limit; l != 0 && l < uint64(room) {
  replace: if l := t.space.limit; l != 0 && l <= uint64(room) {
  why: The room becomes what it is.
- file: node/kernel/scheduler.go
  find: x := (s.entropy + uint64(j)) * 0x9e3779b97f4a7c15
  replace: x := (s.entropy - uint64(j)) * 0x9e3779b97f4a7c15
  why: The phase is drawn by chance; another draw is as good.
- file: node/crdt/integrate.go
  find: if q := (piece{p.offset, p.n, base}); o.first.n == 0 {
  replace: if q := (piece{p.offset, p.n, base}); o.first.n != 0 {
  why: The first piece of an operation is then kept in the list of the later ones, which is searched likewise; first only spares that list.
- file: node/crdt/text_edit.go
  find: |-
    } else if !c.forked {
    				break
  replace: |-
    } else if !c.forked {
    				continue
  why: It then looks at operations of the chain that are in the version as well, and finds nothing.
- file: node/crdt/text_edit.go
  find: if c += char(took); n > 0 && c > t.runs[r].end() {
  replace: if c += char(took); n >= 0 && c > t.runs[r].end() {
  why: Once nothing is left to delete the loop ends, wherever it stands.
- file: node/crdt/text_edit.go
  find: if p.Pos < 0 || p.Del < 0 {
  replace: if p.Pos < 0 && p.Del < 0 {
  why: A negative position or length is beyond the end of the text when it is made unsigned, and is refused there.
- file: node/crdt/text_edit.go
  find: if m.Code != op.Text || m.Element
  replace: if m.Code != op.Text && m.Element
  why: Mutations of other codes have no edits.
- file: node/crdt/integrate.go
  find: if len(siblings) > 0 {
  replace: if len(siblings) >= 0 {
  why: A search in an empty list gives its beginning.
- file: node/crdt/integrate.go
  find: if len(siblings) == 0 && x.start == left+1 {
  replace: if len(siblings) == 0 && x.start == left-1 {
  why: An only child that follows its parent is then listed, where it would be found without.
- file: node/crdt/integrate.go
  find: e.At.Offset, e.N, f) < e.N {
  replace: e.At.Offset, e.N, f) <= e.N {
  why: A deletion is then remembered for characters that are all here; none comes again.
- file: node/crdt/integrate.go
  find: |-
    if p.offset+p.n <= from {
    			return -1
  replace: |-
    if p.offset+p.n <= from {
    			return +1
  why: The pieces are then looked at from the first one on, and those before the deletion have nothing in common with it.
- file: node/crdt/order.go
  find: return c == r.start && r.flags&onLeft != 0
  replace: return c != r.start && r.flags&onLeft != 0
  why: It is asked only of characters that begin a run and follow their left origin by number; such a one is no left child, since its right origin would have to come between.
- file: node/crdt/order.go
  find: if head.n > tail.n {
  replace: if head.n <= tail.n {
  why: The other part keeps the number; which one is a matter of speed.
- file: node/crdt/order.go
  find: z := uint64(r) * 0x9e3779b97f4a7c15
  replace: z := uint64(r) / 0x9e3779b97f4a7c15
  why: Any priorities give the same order, in a tree of another shape.
- file: node/crdt/order.go
  find: z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
  replace: z = (z ^ z<<30) * 0xbf58476d1ce4e5b9
  why: Any priorities give the same order, in a tree of another shape.
- file: node/crdt/order.go
  find: z = (z ^ z>>27) * 0x94d049bb133111eb
  replace: z = (z & z>>27) * 0x94d049bb133111eb
  why: Any priorities give the same order, in a tree of another shape.
- file: node/crdt/set.go
  find: if n := s.adds[at].removals; n > 0 {
  replace: if n := s.adds[at].removals; n >= 0 {
  why: None is then remembered, and forgotten at once.
- file: node/crdt/counter.go
  find: delta := int64(draw(201) - 100)
  replace: delta := int64(draw(201) + 100)
  why: It draws for tests alone.
- file: node/crdt/counter.go
  find: if draw(16) == 0 {
  replace: if draw(16) != 0 {
  why: It draws for tests alone.
- file: node/crdt/counter.go
  find: delta <<= 56
  replace: delta >>= 56
  why: It draws for tests alone.
- file: node/crdt/text_edit.go
  find: if draw(8) == 0 {
  replace: if draw(8) != 0 {
  why: It draws for tests alone.
- file: node/crdt/text_edit.go
  find: if p.Del > 0 || p.Insert != "" {
  replace: if p.Del >= 0 || p.Insert != "" {
  why: It draws for tests alone.
- file: node/crdt/text_edit.go
  find: if len(patches) == 0 {
  replace: if len(patches) != 0 {
  why: It draws for tests alone.
- file: node/crdt/register.go
  find: uint64(1)<<(n*5))
  replace: uint64(1)<<(n/5))
  why: It draws for tests alone.
- file: node/journal/author.go
  find: "case l.local.seq > 0 && l.local.covers(id):"
  replace: "case l.local.seq >= 0 && l.local.covers(id):"
  why: A chain that has nothing yet speaks for nothing.
- file: node/journal/buffer.go
  find: len(n.waiters) > 2*n.live+8 {
  replace: len(n.waiters) > 2/n.live+8 {
  why: Those who are gone are swept out at another time; they count for nothing before.
- file: node/journal/buffer.go
  find: len(n.waiters) > 2*n.live+8 {
  replace: len(n.waiters) > 2*n.live-8 {
  why: Those who are gone are swept out at another time; they count for nothing before.
- file: node/journal/buffer.go
  find: |-
    if w.op.Seq > 1 {
    			b.release(w.op.Prev)
    		}
    		refused
  replace: |-
    if w.op.Seq >= 1 {
    			b.release(w.op.Prev)
    		}
    		refused
  why: Nobody needs the operation that has no id.
- file: node/journal/buffer.go
  find: return h[i].op.ID.Compare(h[j].op.ID) > 0
  replace: return h[i].op.ID.Compare(h[j].op.ID) >= 0
  why: No two that wait have one id.
- file: node/journal/chain.go
  find: if c.fork == 0 || seq < c.fork {
  replace: if c.fork == 0 || seq <= c.fork {
  why: A third operation of one seq marks again what is marked.
- file: node/journal/disk.go
  find: uint64('J') << 56
  replace: uint64('J') >> 56
  why: Any top byte that no other commit has tells the journal's apart, and none has 0.
- file: node/crdt/table.go
  find: 4*(int(n)+1) > 3*len(t.slots) {
  replace: 4*(int(n)+1) >= 3*len(t.slots) {
  why: The table grows by one operation earlier.
- file: node/journal/log.go
  find: if len(l.ids) == 1+32*len(l.Entries) {
  replace: if len(l.ids) == 1+32/len(l.Entries) {
  why: Where nothing is new the same bytes are made again.
- file: node/journal/log.go
  find: bytes.Compare(old[32*k:32*k+32], fresh[i][:]) > 0 })
  replace: bytes.Compare(old[32*k:32*k+32], fresh[i][:]) >= 0 })
  why: No id is old and new.
- file: node/journal/log.go
  find: |-
    if forked && len(l.forks) == 0 {
    			break
  replace: |-
    if forked && len(l.forks) == 0 {
    			continue
  why: It is the last turn of the loop.
- file: node/journal/log.go
  find: len(l.headCandidates) > 2*l.headCount+64 {
  replace: len(l.headCandidates) <= 2*l.headCount+64 {
  why: What is no head any more is swept out at other times; Heads sweeps it out before it answers.
- file: node/journal/log.go
  find: len(l.headCandidates) > 2*l.headCount+64 {
  replace: len(l.headCandidates) > 2*l.headCount-64 {
  why: What is no head any more is swept out at other times; Heads sweeps it out before it answers.
- file: node/wire/frame.go
  find: b := make(IDs, 0, 32*len(list))
  replace: b := make(IDs, 0, 32/len(list))
  why: Room beforehand; a list grows as it needs to.
- file: node/wire/v2.go
  find: "case n < 0 || n > 1 && c.b[n-1] == 0:"
  replace: "case n <= 0 || n > 1 && c.b[n-1] == 0:"
  why: The case before has taken what has no byte.
- file: node/graph/index.go
  find: if n := len(list); n == 0 || g.compare(list[n-1], e) < 0 {
  replace: if n := len(list); n == 0 || g.compare(list[n-1], e) <= 0 {
  why: No two elements compare equal.
- file: node/op/cbor.go
  find: 'case exp >= -24 && exp < -14: // the 16-bit subnormal range'
  replace: 'case exp >= -24 && exp <= -14: // the 16-bit subnormal range'
  why: The case before takes -14.
- file: node/op/cost.go
  find: CostLookup  = 200 * time.Nanosecond
  replace: CostLookup  = 200 / time.Nanosecond
  why: A nanosecond is 1.
- file: node/op/draft.go
  find: b := make([]byte, 0, len(header)+len(body)+len(signature)+16)
  replace: b := make([]byte, 0, len(header)+len(body)-len(signature)+16)
  why: Room beforehand; less of it is not seen.
- file: node/op/store.go
  find: return s.serials - 1
  replace: return s.serials + 1
  why: Serials need only differ.
- file: node/op/store.go
  find: if c.valid == nil || len(c.valid) == maxCertificates {
  replace: if c.valid == nil || len(c.valid) != maxCertificates {
  why: A certificate that is forgotten is verified again, and says the same.
- file: node/rights/index.go
  find: if e.Op.Seq > 1 {
  replace: if e.Op.Seq >= 1 {
  why: The first of a chain has no cause that is before it there; the chain of a later one is also found by its key.
- file: node/rights/index.go
  find: if e.Op.Seq > 1 {
  replace: if e.Op.Seq <= 1 {
  why: The first of a chain has no cause that is before it there; the chain of a later one is also found by its key.
- file: node/journal/author.go
  find: for i := at; ok && int(i) < len(l.Entries); i++ {
  replace: for i := at; ok && int(i) <= len(l.Entries); i++ {
  why: A head follows every operation, so that the search ends before.
- file: node/journal/buffer.go
  find: |-
    b.steps++
    		if w.removed {
    			continue
    		}
    		b.drop(w)
  replace: |-
    b.steps--
    		if w.removed {
    			continue
    		}
    		b.drop(w)
  why: It is counted for tests alone.
- file: node/journal/buffer.go
  find: return h[i].op.Clock > h[j].op.Clock
  replace: return h[i].op.Clock >= h[j].op.Clock
  why: Their clocks differ.
- file: node/journal/disk.go
  find: if written := e.record > 1; written && (e.record&1 == 0 || e.persistence == savedRelaxed) && !slices.Contains(j.disk.unwritten, x) {
  replace: if written := e.record >= 1; written && (e.record&1 == 0 || e.persistence == savedRelaxed) && !slices.Contains(j.disk.unwritten, x) {
  why: An entry that is to be written for the first time, under an odd number, is neither spare nor written.
- file: node/journal/index.go
  find: hi, lo := bits.Mul64(binary.LittleEndian.Uint64(id[:])^x.salt[0], binary.LittleEndian.Uint64(id[8:])^x.salt[1])
  replace: hi, lo := bits.Mul64(binary.LittleEndian.Uint64(id[:])^x.salt[0], binary.LittleEndian.Uint64(id[8:])&x.salt[1])
  why: Any function of the id that spreads as well will do for the index, whose order nobody sees.
- file: node/journal/index.go
  find: return hi ^ lo
  replace: return hi & lo
  why: Any function of the id that spreads as well will do for the index, whose order nobody sees.
- file: node/journal/log.go
  find: |-
    break
    			}
    			if maxBytes -= len(e.Op.Bytes); maxBytes < 0 && len(out) > 0 {
  replace: |-
    continue
    			}
    			if maxBytes -= len(e.Op.Bytes); maxBytes < 0 && len(out) > 0 {
  why: Nothing more is taken; it only looks on.
- file: node/journal/ancestry.go
  find: touched++
  replace: touched--
  why: The closure is made anew where it might have grown.
- file: node/journal/compaction.go
  find: if n < 0 {
  replace: if n <= 0 {
  why: The first of them is of its own log.
- file: node/journal/compaction.go
  find: |-
    delete(d.packs, record/2)
    		s.deletes =
  replace: |-
    delete(d.packs, record*2)
    		s.deletes =
  why: No operation is looked for in a record that was dropped, and its number is not used again.
- file: node/journal/compaction.go
  find: j.ownsDevice(x.op.Device, device) && x.record/2 > d.durableMark
  replace: j.ownsDevice(x.op.Device, device) && x.record/2 >= d.durableMark
  why: One operation more stays where it is.
- file: node/journal/compaction.go
  find: x.record&1 > y.record&1
  replace: x.record&1 >= y.record&1
  why: Of two equal records either will do.
- file: node/journal/compaction.go
  find: size+len(ops[n].Bytes) <= packBytes
  replace: size-len(ops[n].Bytes) <= packBytes
  why: A pack gets some bytes more, and has room for them.
- file: node/crdt/text_loaded.go
  find: if x.charsPerOp > 0 {
  replace: if x.charsPerOp >= 0 {
  why: A piece of no characters is none, wherever it is said to begin.
- file: node/crdt/register.go
  find: if (*r.losers)[i].compare(l) < 0 {
  replace: if (*r.losers)[i].compare(l) <= 0 {
  why: A write is equal to itself alone, and then the place becomes what it is.
