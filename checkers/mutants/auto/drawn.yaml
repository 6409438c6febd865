# 104 edits that operators made of node and gpu/device by chance, 8 a package, drawn from the sources of commit 3c2042c before
# any was judged:
#   lgos-sim mutants --auto node/op node/wire node/crdt node/journal node/graph node/rights node/overlay node/gossip \
#     node/replica node/kernel node/compute node gpu/device --sample 8 --seed 80 --dry-run
# fate says what became of each: planted (as the mutant of that name), scenario (one shows it, but it is not planted), tests (the
# unit tests alone kill it), equivalent, survived, or open (not judged yet). Lines and columns are those of that commit. An
# entry that became a mutant follows it through renames of files and identifiers.
- at: node/op/args.go:152:29 CONDITIONALS_NEGATION
  edit: "if m.Role = r.role(); i <= 0 && f.Members[i-1].Identity.Compare(m.Identity) >= 0 {"
  fate: planted
  mutant: auto-op-first-member-compared
- at: node/op/cbor.go:62:9 INVERT_BITWISE
  edit: "n := 1 >> (info - 24)"
  fate: planted
  mutant: auto-op-short-arguments
- at: node/op/cbor.go:160:11 CONDITIONALS_NEGATION
  edit: "if key >= len(r.b) && r.b[key]>>5 > majorText || key < len(r.b) && r.b[key]>>5 == majorBytes {"
  fate: tests
  why: "TestNotCanonical, which took null for a key before this edit was drawn; 38 runs of 19 scenarios pass"
- at: node/op/cbor.go:160:37 CONDITIONALS_NEGATION
  edit: "if key < len(r.b) && r.b[key]>>5 <= majorText || key < len(r.b) && r.b[key]>>5 == majorBytes {"
  fate: planted
  mutant: auto-op-keys-of-no-type
- at: node/op/cbor.go:263:8 INVERT_BWASSIGN
  edit: "major >>= 5"
  fate: planted
  mutant: auto-op-major-lost
- at: node/op/cbor.go:265:11 CONDITIONALS_NEGATION
  edit: "case arg >= 24:"
  fate: planted
  mutant: auto-op-large-in-one-byte
- at: node/op/decode.go:306:16 CONDITIONALS_NEGATION
  edit: "case r.next() != majorUint:"
  fate: tests
  why: "TestRoundTrip; 3 runs of calm-day pass"
- at: node/op/fault.go:44:18 INVERT_LOGICAL
  edit: "case o.Seq != 1 && len(o.Deps) > 0:"
  fate: tests
  why: "TestFaults"
- at: node/wire/codec.go:49:14 CONDITIONALS_NEGATION
  edit: "case len(b) <= MaxFrame:"
  fate: planted
  mutant: auto-wire-short-is-long
- at: node/wire/codec.go:70:7 CONDITIONALS_NEGATION
  edit: "if f != nil {"
  fate: planted
  mutant: auto-wire-known-is-unknown
- at: node/wire/codec.go:115:22 CONDITIONALS_NEGATION
  edit: "return f.IDs.Len() <= MaxIDs"
  fate: planted
  mutant: auto-wire-wants-too-long
- at: node/wire/codec.go:119:22 CONDITIONALS_NEGATION
  edit: "return f.IDs.Len() <= MaxIDs"
  fate: planted
  mutant: auto-wire-receipts-too-long
- at: node/wire/codec.go:162:17 ARITHMETIC_BASE
  edit: "if n > MaxFrame*32 {"
  fate: equivalent
  why: "A count that no frame can hold is refused as truncated instead of as over the limit."
- at: node/wire/v1.go:54:27 INVERT_LOGICAL
  edit: "for n := c.u16(); n > 0 || c.err == nil; n-- {"
  fate: planted
  mutant: auto-wire-v1-reads-on
- at: node/wire/v1.go:69:23 CONDITIONALS_BOUNDARY
  edit: "for n := c.u16(); n >= 0 && c.err == nil; n-- {"
  fate: tests
  why: "TestRoundTrip; 3 runs of mixed-kernels pass"
- at: node/wire/v2.go:90:18 CONDITIONALS_BOUNDARY
  edit: "case n < 0 || n >= 1 && c.b[n-1] == 0:"
  fate: planted
  mutant: auto-wire-zero-refused
- at: node/crdt/integrate.go:55:50 CONDITIONALS_NEGATION
  edit: "if q := (piece{e.Offset, e.N, base}); o.first.n != 0 {"
  fate: equivalent
  why: "equivalent.yaml says why"
- at: node/crdt/integrate.go:77:11 CONDITIONALS_NEGATION
  edit: "if right == 0 && t.leftOf(right) == left {"
  fate: planted
  mutant: auto-crdt-left-child-of-nothing
- at: node/crdt/integrate.go:78:11 REMOVE_SELF_ASSIGNMENTS
  edit: "x.flags = onLeft"
  fate: equivalent
  why: "equivalent.yaml says why"
- at: node/crdt/integrate.go:139:14 CONDITIONALS_NEGATION
  edit: "if t.rights != nil {"
  fate: scenario
  why: "crowd panicked of it as long as siblings were a map that had to be made"
- at: node/crdt/order.go:55:13 INVERT_LOGICAL
  edit: "for r != 0 || o.runs[r].low != 0 {"
  fate: planted
  mutant: auto-crdt-first-run-missed
- at: node/crdt/table.go:20:30 ARITHMETIC_BASE
  edit: "mask := uint64(len(t.slots) + 1)"
  fate: planted
  mutant: auto-crdt-mask-too-wide
- at: node/crdt/text.go:168:13 CONDITIONALS_BOUNDARY
  edit: "for ; from >= 0; from-- {"
  fate: tests
  why: "they do not end"
- at: node/crdt/text.go:246:10 INVERT_NEGATIVES
  edit: "return +1"
  fate: tests
  why: "TestConformance"
- at: node/journal/buffer.go:111:27 INVERT_LOGICAL
  edit: "for len(s.heap) > b.most && s.bytes > MaxWaitingBytes {"
  fate: tests
  why: "TestFlood"
- at: node/journal/buffer.go:251:67 ARITHMETIC_BASE
  edit: "for askers--; quota > 0 && left > 0; quota, left = quota-1, left+1 {"
  fate: tests
  why: "TestMissing"
- at: node/journal/recovery.go:66:31 ARITHMETIC_BASE
  edit: "out.Cost += op.CostRecover - op.OpenCost(len(r.Value), false)"
  fate: survived
  why: "the virtual CPU time of reading a journal back is in no contract"
- at: node/journal/recovery.go:112:36 CONDITIONALS_NEGATION
  edit: "if len(rest) != 8+1+10 || rest[8] == '/' {"
  fate: planted
  mutant: auto-journal-keys-unread
- at: node/journal/recovery.go:116:31 INVERT_LOGICAL
  edit: "return uint32(n), err == nil && n > 0 || n < 1<<31"
  fate: tests
  why: "TestNumberOf"
- at: node/journal/index.go:67:8 ARITHMETIC_BASE
  edit: "(*b)[i*64] |= 1 << (i % 64)"
  fate: planted
  mutant: auto-journal-bit-outside
- at: node/journal/log.go:196:45 CONDITIONALS_BOUNDARY
  edit: "if maxBytes -= len(e.Op.Bytes); maxBytes <= 0 && len(out) > 0 {"
  fate: tests
  why: "TestSinceFills"
- at: node/journal/past.go:138:5 INVERT_LOOPCTRL
  edit: "continue walk"
  fate: equivalent
  why: "equivalent.yaml says why"
- at: node/graph/graph.go:70:21 CONDITIONALS_NEGATION
  edit: "case void && anchors(m.Code):"
  fate: planted
  mutant: auto-graph-void-changes-kept
- at: node/graph/graph.go:173:75 ARITHMETIC_BASE
  edit: "func hash(id *op.Element) uint64 { return crdt.Hash((*[32]byte)(id[:32])) - uint64(id[32]) }"
  fate: equivalent
  why: "equivalent.yaml says why"
- at: node/graph/element.go:135:31 CONDITIONALS_NEGATION
  edit: "if a, b := g.endpoints(e); a == nil {"
  fate: planted
  mutant: auto-graph-endpoints-of-nodes
- at: node/graph/index.go:72:20 INVERT_LOGICAL
  edit: "if from == x.from || to == x.to {"
  fate: tests
  why: "TestConformance"
- at: node/graph/state.go:31:16 CONDITIONALS_NEGATION
  edit: "g.made(e) == nil {"
  fate: planted
  mutant: auto-graph-state-of-uncreated
- at: node/graph/state.go:66:31 CONDITIONALS_BOUNDARY
  edit: "for merged = merged[:i+k]; k >= 0; {"
  fate: scenario
  why: "a host panics in calm-day; the line is gone since"
- at: node/graph/state.go:67:8 CONDITIONALS_NEGATION
  edit: "if i <= 0 && byID(merged[i-1], fresh[k-1]) > 0 {"
  fate: scenario
  why: "a host panics in calm-day; the line is gone since"
- at: node/graph/state.go:131:8 CONDITIONALS_NEGATION
  edit: "for n >= len(props) && props[n].name == props[0].name {"
  fate: tests
  why: "they do not end"
- at: node/rights/effect.go:37:30 CONDITIONALS_NEGATION
  edit: "if k := s.slots[i].rule; k == 0 {"
  fate: tests
  why: "they do not end"
- at: node/rights/effect.go:71:33 ARITHMETIC_BASE
  edit: "for _, j := range c.line[c.fork+1:] {"
  fate: planted
  mutant: auto-rights-fork-struck-late
- at: node/rights/effect.go:139:13 CONDITIONALS_NEGATION
  edit: "if r.kind == kindGrant && r.kind != kindDelegate {"
  fate: planted
  mutant: auto-rights-grants-not-undone
- at: node/rights/rights.go:121:9 CONDITIONALS_NEGATION
  edit: "if err == nil {"
  fate: scenario
  why: "a host panics in calm-day at seed 1; the line is gone since"
- at: node/rights/set.go:69:12 CONDITIONALS_BOUNDARY
  edit: "if len(x) <= len(y) {"
  fate: equivalent
  why: "equivalent.yaml says why"
- at: node/rights/admission.go:90:29 ARITHMETIC_BASE
  edit: "n.rightsOp, n.set, s.known = i-1, s.sets.add(h, i), s.sets.add(s.known, i)"
  fate: planted
  mutant: auto-rights-rule-two-before
- at: node/rights/admission.go:112:15 CONDITIONALS_NEGATION
  edit: "if role < least {"
  fate: planted
  mutant: auto-rights-strangers-write
- at: node/rights/space.go:194:33 INVERT_LOGICAL
  edit: "if set.has(r) && !past.has(r) || !s.sets.all[s.rules[r].past].has(i) {"
  fate: tests
  why: "TestVerdictsEqualTheRule"
- at: node/overlay/link.go:45:27 ARITHMETIC_BASE
  edit: "var bytesOf [wire.Newest - 1][]byte"
  fate: planted
  mutant: auto-overlay-newest-unplaced
- at: node/overlay/overlay.go:124:7 CONDITIONALS_NEGATION
  edit: "if l != nil {"
  fate: planted
  mutant: auto-overlay-strangers-unknown
- at: node/overlay/overlay.go:147:8 INCREMENT_DECREMENT
  edit: "same--"
  fate: tests
  why: "TestStrangers"
- at: node/overlay/overlay.go:174:109 CONDITIONALS_NEGATION
  edit: "l.spare = slices.ContainsFunc(o.links, func(k *Link) bool { return k != l && k.Peer == l.Peer && k.Version == 0 && !k.spare })"
  fate: tests
  why: "TestGlare"
- at: node/overlay/overlay.go:174:114 INVERT_LOGICAL
  edit: "l.duplicate = slices.ContainsFunc(o.links, func(k *Link) bool { return k != l && k.Peer == l.Peer && k.Version != 0 || !k.duplicate })"
  fate: planted
  mutant: auto-overlay-all-are-spare
- at: node/overlay/overlay.go:185:41 CONDITIONALS_NEGATION
  edit: "mute := l.up && l.Version == 0 && now < l.since+greetWait"
  fate: tests
  why: "TestMute"
- at: node/overlay/overlay.go:199:10 CONDITIONALS_NEGATION
  edit: "if gone != nil {"
  fate: tests
  why: "TestGlare"
- at: node/overlay/overlay.go:210:22 CONDITIONALS_NEGATION
  edit: "return gone.Version == 0"
  fate: tests
  why: "TestGlare"
- at: node/gossip/gossip.go:27:17 INVERT_BITWISE
  edit: "syncBytes = 64 >> 10"
  fate: tests
  why: "TestTranscripts"
- at: node/gossip/gossip.go:106:8 REMOVE_SELF_ASSIGNMENTS
  edit: "size = len(e.Op.Bytes)"
  fate: tests
  why: "TestBatches"
- at: node/gossip/gossip.go:171:74 CONDITIONALS_NEGATION
  edit: "g.syncs = slices.DeleteFunc(g.syncs, func(s sync) bool { return s.space != log.ID && s.peer == l.Peer })"
  fate: tests
  why: "TestOneCatchUp"
- at: node/gossip/gossip.go:176:16 ARITHMETIC_BASE
  edit: "at := g.turn / wire.MaxChains % n"
  fate: survived
  why: "it takes a space of more than 16,384 chains"
- at: node/gossip/gossip.go:210:80 CONDITIONALS_NEGATION
  edit: "g.answers = slices.DeleteFunc(g.answers, func(a answer) bool { return a.until > now })"
  fate: tests
  why: "TestAmplification"
- at: node/gossip/gossip.go:211:76 INVERT_LOGICAL
  edit: "i := slices.IndexFunc(g.answers, func(a answer) bool { return a.conn == c || a.space == space })"
  fate: tests
  why: "TestUnsent"
- at: node/gossip/gossip.go:214:40 CONDITIONALS_BOUNDARY
  edit: "case len(entries) == 0 || i >= 0 && k <= 0:"
  fate: tests
  why: "TestAmplification"
- at: node/gossip/gossip.go:219:24 CONDITIONALS_BOUNDARY
  edit: "case entries[k].Index < g.answers[i].last:"
  fate: tests
  why: "TestUnsent"
- at: node/replica/replica.go:83:4 INCREMENT_DECREMENT
  edit: "n--"
  fate: tests
  why: "TestRecovered"
- at: node/replica/replica.go:85:10 CONDITIONALS_NEGATION
  edit: "for ; n >= maxRecovered && len(r.former) > 0; n++ {"
  fate: tests
  why: "TestRecovered"
- at: node/replica/replica.go:114:8 INCREMENT_DECREMENT
  edit: "r.turn--"
  fate: planted
  mutant: auto-replica-turns-backwards
- at: node/replica/replica.go:131:21 ARITHMETIC_BASE
  edit: "l := links[(r.turn-i)%len(links)]"
  fate: planted
  mutant: auto-replica-links-backwards
- at: node/replica/replica.go:143:47 CONDITIONALS_NEGATION
  edit: "if r.own[p.entry.Op.ID] == p && len(p.whom) >= r.cfg.Receipts+r.cfg.Spare {"
  fate: tests
  why: "TestRetry"
- at: node/replica/replica.go:228:8 CONDITIONALS_NEGATION
  edit: "if p != nil || p.space != f.Space {"
  fate: planted
  mutant: auto-replica-receipts-of-others
- at: node/replica/replica.go:228:15 INVERT_LOGICAL
  edit: "if p == nil && p.space != f.Space {"
  fate: planted
  mutant: auto-replica-receipt-too-late
- at: node/replica/replica.go:254:95 CONDITIONALS_NEGATION
  edit: "r.waiting = slices.DeleteFunc(r.waiting, func(p *pendingWrite) bool { return r.own[p.entry.Op.ID] == p })"
  fate: planted
  mutant: auto-replica-waiting-forgotten
- at: node/kernel/kernel.go:20:14 CONDITIONALS_NEGATION
  edit: "if protocol != 1 {"
  fate: tests
  why: "TestAgree"
- at: node/kernel/kernel.go:34:14 CONDITIONALS_BOUNDARY
  edit: "return p, p > max(v.Min, h.Min)"
  fate: planted
  mutant: auto-kernel-oldest-never-agrees
- at: node/kernel/scheduler.go:33:18 ARITHMETIC_BASE
  edit: "x := (s.entropy - uint64(j)) * 0x9e3779b97f4a7c15"
  fate: equivalent
  why: "equivalent.yaml says why"
- at: node/kernel/scheduler.go:33:31 ARITHMETIC_BASE
  edit: "x := (s.entropy + uint64(j)) / 0x9e3779b97f4a7c15"
  fate: tests
  why: "TestPhases"
- at: node/kernel/scheduler.go:34:28 INVERT_BITWISE
  edit: "phase := time.Duration((x << 33) * uint64(period) >> 31)"
  fate: tests
  why: "TestPhases"
- at: node/kernel/scheduler.go:34:35 ARITHMETIC_BASE
  edit: "phase := time.Duration((x >> 33) / uint64(period) >> 31)"
  fate: tests
  why: "TestPhases"
- at: node/kernel/scheduler.go:34:52 INVERT_BITWISE
  edit: "phase := time.Duration((x >> 33) * uint64(period) << 31)"
  fate: tests
  why: "TestPhases"
- at: node/kernel/scheduler.go:54:24 CONDITIONALS_BOUNDARY
  edit: "if p := s.every[j]; p >= 0 {"
  fate: tests
  why: "TestScheduler"
- at: node/compute/compute.go:73:20 ARITHMETIC_BASE
  edit: "cfg.Patience = 5 / time.Second"
  fate: survived
  why: "a default that every node overrides"
- at: node/compute/compute.go:120:35 CONDITIONALS_NEGATION
  edit: "if err := decode(body, &r); err == nil {"
  fate: tests
  why: "TestStories"
- at: node/compute/offers.go:48:14 ARITHMETIC_BASE
  edit: "for n := at - 1; n != 0; n = o.all[n-1].previous {"
  fate: planted
  mutant: auto-compute-offer-before
- at: node/compute/request.go:46:57 CONDITIONALS_NEGATION
  edit: "case t.Quorum < 1 || t.Workers < t.Quorum || t.Workers <= MaxWorkers:"
  fate: tests
  why: "TestStories"
- at: node/compute/requester.go:30:17 CONDITIONALS_NEGATION
  edit: "if e.Op.Device != c.device {"
  fate: tests
  why: "TestStories"
- at: node/compute/task.go:21:137 CONDITIONALS_BOUNDARY
  edit: "return t.Kernel != \"\" && len(t.Kernel) <= MaxKernel && len(t.Input) <= MaxInput && t.Quorum >= 1 && t.Quorum <= t.Workers && t.Workers < MaxWorkers"
  fate: tests
  why: "TestSound"
- at: node/compute/worker.go:20:29 CONDITIONALS_NEGATION
  edit: "if t := p.tasks[a.Task]; t == nil {"
  fate: tests
  why: "TestStories"
- at: node/compute/worker.go:93:35 CONDITIONALS_BOUNDARY
  edit: "if l := t.in.limit; l != 0 && l <= uint64(room) {"
  fate: equivalent
  why: "equivalent.yaml says why"
- at: node/graphrequest.go:101:12 CONDITIONALS_NEGATION
  edit: "if m.Code == op.Delete && m.Prop == \"\" {"
  fate: open
- at: node/graphrequest.go:174:15 CONDITIONALS_NEGATION
  edit: "if f.Version == nil {"
  fate: open
- at: node/packet.go:78:8 CONDITIONALS_NEGATION
  edit: "if ch != step.Reliable && !f.Receipt { // what is pushed as news comes otherwise"
  fate: open
- at: node/request.go:117:47 INVERT_LOGICAL
  edit: "if me := n.keys.Identity(); me != (op.Key{}) || !n.rights.May(n.journal.Log(space), me, d) {"
  fate: tests
  why: "TestInspectChangesNothing"
- at: node/request.go:153:42 CONDITIONALS_NEGATION
  edit: "if err := cbor.Unmarshal(body, &f); err == nil {"
  fate: tests
  why: "TestStories"
- at: node/views.go:25:18 CONDITIONALS_BOUNDARY
  edit: "if len(n.views) >= 0 || n.watched {"
  fate: open
- at: node/views.go:44:18 CONDITIONALS_NEGATION
  edit: "if len(n.views) < maxViews {"
  fate: tests
  why: "TestSubscriptionsAreBounded"
- at: node/views.go:57:45 CONDITIONALS_NEGATION
  edit: "if err := cbor.Unmarshal(in.Body, &f); err == nil {"
  fate: tests
  why: "TestSubscriptionsAreBounded"
- at: gpu/device/cpu_matmul.go:74:28 ARITHMETIC_BASE
  edit: "out := make([]T, p.m/p.n)"
  fate: planted
  mutant: auto-device-matmul-too-short
- at: gpu/device/cpu_matmul.go:78:56 ARITHMETIC_BASE
  edit: "strip := p.a[i*p.k : (i+height)/p.k]"
  fate: planted
  mutant: auto-device-matmul-row-cut
- at: gpu/device/cpu_matmul.go:85:44 ARITHMETIC_BASE
  edit: "corner, panel := out[i/p.n+j:]"
  fate: planted
  mutant: auto-device-matmul-rows-astray
- at: gpu/device/cpu_matmul.go:85:51 ARITHMETIC_BASE
  edit: "corner, panel := out[i*p.n/j:]"
  fate: planted
  mutant: auto-device-matmul-by-panel
- at: gpu/device/cpu_pagerank.go:194:11 INCREMENT_DECREMENT
  edit: "free[to]--"
  fate: planted
  mutant: auto-device-rank-backwards
- at: gpu/device/cpu_classify.go:240:9 CONDITIONALS_NEGATION
  edit: "if err == nil {"
  fate: planted
  mutant: auto-device-labels-of-nothing
- at: gpu/device/frame.go:70:8 INVERT_ASSIGNMENTS
  edit: "left += piece"
  fate: open
- at: gpu/device/selftest.go:20:4 INVERT_LOOPCTRL
  edit: "break"
  fate: open
# In place of the two whose lines in node/graph/state.go are gone, the first two in that file of
#   lgos-sim mutants --auto node/graph --sample 60 --seed 80 --dry-run
- at: node/graph/state.go:63:50 ARITHMETIC_BASE
  edit: "c.starts[4/i:]"
  fate: planted
  mutant: auto-graph-start-divided
- at: node/graph/state.go:74:19 CONDITIONALS_NEGATION
  edit: "for i := from; i >= to; i++ {"
  fate: planted
  mutant: auto-graph-starts-not-copied
