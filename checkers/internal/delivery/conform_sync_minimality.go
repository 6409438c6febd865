package delivery

import (
	"bytes"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// thrift judges that honest hosts send and ask for nothing that the receiver has just shown to have (VM-6, VM-9). What is
// sent twice does no harm to the state: but an answer that begins with what was told fills up with it, and a question for
// nothing leaves its asker waiting for the next comparison of heads.
type thrift struct {
	took    []question             // by host: what its last step about operations took
	tails   map[uint64]*track      // operations by the last 8 bytes, their signature ends them
	lanes   map[decode.Key][]*lane // by space
	told    int                    // tips of chains in summaries
	called  map[call]bool          // who asked to be brought up to date
	owed    int                    // answers that were due at once
	answers int                    // answers to questions
	sent    int                    // operations of honest authors in them
	asked   int                    // operations asked for
	onwards int                    // summaries that follow an answer
	heard   int                    // heads that told of something new
}

// question is a frame that a step took, and the connection that brought it.
type question struct {
	key   sim.Key
	conn  step.Conn
	kind  byte
	owed  string       // the event, if it is to be answered in this step
	left  []decode.Key // operations that are to be in the answer
	fresh bool         // it brought operations that the host did not have
	copy  []byte       // of what asks for operations
}

// lane is what an honest host wrote on one chain, in order.
type lane struct {
	chain  decode.ChainID
	tracks []*track
}

// after gives what follows an operation's place, or nil.
func (l *lane) after(seq uint64) *track {
	if i := seq + 1 - l.tracks[0].op.Header.Seq; i < uint64(len(l.tracks)) && l.tracks[i].op.Header.Seq == seq+1 {
		return l.tracks[i]
	}
	return nil
}

// call is a connection of a host, over which a neighbour asks to be brought up to date in a space.
type call struct {
	host  sim.HostID
	life  uint32
	conn  step.Conn
	space decode.Key
}

func newThrift(hosts int) thrift {
	return thrift{took: make([]question, hosts+1), tails: map[uint64]*track{}, called: map[call]bool{}, lanes: map[decode.Key][]*lane{}}
}

// learn notes an operation of an honest author.
func (t *thrift) learn(k *track) {
	if b := k.op.Bytes; len(b) >= 8 {
		t.tails[binary.LittleEndian.Uint64(b[len(b)-8:])] = k
	}
	space := decode.ToKey(k.op.Header.Space)
	i := slices.IndexFunc(t.lanes[space], func(l *lane) bool { return l.chain == k.op.Chain })
	if i < 0 {
		i = len(t.lanes[space])
		t.lanes[space] = append(t.lanes[space], &lane{chain: k.op.Chain})
	}
	t.lanes[space][i].tracks = append(t.lanes[space][i].tracks, k)
}

func (t *thrift) known(raw []byte) *track {
	if len(raw) < 8 {
		return nil
	}
	if k := t.tails[binary.LittleEndian.Uint64(raw[len(raw)-8:])]; k != nil && bytes.Equal(k.op.Bytes, raw) {
		return k
	}
	return nil
}

// take notes what a step takes. Who is asked on has answered, and nobody else is asked.
func (d *Checker) take(e *sim.Event, in *step.Packet, asksOn bool) {
	kind := decode.FrameKind(in.Bytes)
	if kind != decode.PushFrame && kind != decode.WantFrame && kind != decode.SummaryFrame && kind != decode.HeadsFrame {
		return
	}
	t := &d.thrift
	q := &t.took[e.Host]
	d.silent(e.Host)
	q.key, q.conn, q.kind, q.fresh = e.Key, in.Conn, kind, false
	if kind == decode.HeadsFrame {
		if id, news := d.news(e, in); news {
			q.left, q.owed = append(q.left, id), e.ID()
			t.heard++
		}
		return
	}
	if kind == decode.PushFrame {
		d.brought(e, in)
		if asksOn && d.Truth.Host(e.Host).Honest && d.circles.hosts[e.Host].roomy(in.Conn) {
			q.owed = e.ID()
		}
		return
	}
	q.copy = append(q.copy[:0], in.Bytes...)
	if !d.Truth.Host(e.Host).Honest || !d.Truth.Host(e.Key.Src).Honest || !d.circles.hosts[e.Host].roomy(in.Conn) {
		return
	}
	f, space := decode.OpenFrame(in.Bytes)
	if kind == decode.SummaryFrame {
		if c := (call{e.Host, e.Life, in.Conn, space}); !t.called[c] {
			t.called[c], q.owed = true, e.ID()
			t.owed++
		}
		return
	}
	for id := range f.IDs {
		if k := d.tracks[id]; k != nil && k.holds.Has(int(e.Host)) {
			q.left, q.owed = append(q.left, id), e.ID()
			t.owed++
		}
	}
}

// news gives an operation that a neighbour's heads tell a host of, which neither has it nor keeps it until its causes come. It is to
// ask for it at once, unless it may wait for an answer that brings all. Heads that a fault may have altered are left out.
func (d *Checker) news(e *sim.Event, in *step.Packet) (id decode.Key, found bool) {
	c := &d.circles.hosts[e.Host]
	if !c.roomy(in.Conn) || !c.ends[c.place(in.Conn)].greeted || !d.Truth.Host(e.Host).Honest || !d.Truth.Host(e.Key.Src).Honest || d.altered(e.Key.At) {
		return id, false
	}
	f, space := decode.OpenFrame(in.Bytes)
	if e.Key.At < d.turns.streaks[catchUp{e.Host, space}].last+2*d.Truth.Node.CatchUp*11/10 {
		return id, false
	}
	f.Number(4) // how many operations the neighbour has
	f.Take(16)  // the digest of all its heads
	for n := f.Number(1); n > 0; n-- {
		k := d.tracks[decode.ToKey(f.Take(32))]
		if k != nil && decode.ToKey(k.op.Header.Space) == space && !k.holds.Has(int(e.Host)) && !k.waits.Has(int(e.Host)) {
			return k.op.ID, true
		}
	}
	return id, false
}

// silent judges that what a host was asked for was sent in the step that took the question, as far as credit went: what it
// has of the operations that a neighbour wished for, and an answer to the first summary of a space over a connection, whoever
// else was brought up to date meanwhile. An answer that does not come is missed only by a wait.
func (d *Checker) silent(h sim.HostID) {
	q := &d.thrift.took[h]
	switch {
	case q.owed == "":
	case q.kind == decode.PushFrame && q.fresh:
		d.Fail(q.key.At, q.owed, "host %d was brought operations by host %d, which it had asked to be brought up to date, and did not ask for more", h, q.key.Src)
	case q.kind == decode.PushFrame:
	case q.kind == decode.HeadsFrame:
		d.Fail(q.key.At, q.owed, "host %d was told by host %d of operation %s, which it lacks, and did not ask for it", h, q.key.Src, d.tracks[q.left[0]].op)
	case q.kind == decode.SummaryFrame:
		d.Fail(q.key.At, q.owed, "host %d was asked by host %d to be brought up to date, for the first time over this connection, and did not answer", h, q.key.Src)
	case len(q.left) > 0:
		d.Fail(q.key.At, q.owed, "host %d was asked by host %d for operation %s, which it has, and did not send it", h, q.key.Src, d.tracks[q.left[0]].op)
	}
	q.owed, q.left = "", q.left[:0]
}

// sends judges a frame that a host sends.
func (d *Checker) sends(e *sim.Event, out *step.Send) {
	kind := decode.FrameKind(out.Bytes)
	if kind != decode.PushFrame && kind != decode.HeadsFrame && kind != decode.WantFrame && kind != decode.SummaryFrame || !d.Truth.Host(e.Host).Honest {
		return
	}
	d.discreet(e, out)
	if kind == decode.PushFrame {
		d.heeds[e.Host].asking(e, out)
	}
	if kind == decode.HeadsFrame || kind == decode.WantFrame {
		d.inTurn(e, out, kind)
	}
	if kind == decode.HeadsFrame {
		return
	}
	if q := &d.thrift.took[e.Host]; q.key == e.Key && q.conn == out.Conn && q.kind == decode.HeadsFrame {
		q.owed = ""
	}
	if kind == decode.SummaryFrame {
		if q := &d.thrift.took[e.Host]; q.key == e.Key && q.conn == out.Conn && q.kind == decode.PushFrame {
			q.owed = ""
			d.thrift.onwards++
		}
		d.turn(e, out)
		d.tells(e, out)
		return
	}
	if kind == decode.WantFrame {
		d.wishes(e, out)
		return
	}
	q := &d.thrift.took[e.Host]
	if q.key != e.Key || q.conn != out.Conn || !d.Truth.Host(e.Key.Src).Honest {
		return
	}
	f, _ := decode.OpenFrame(out.Bytes)
	receipt, ops := f.Push()
	switch {
	case receipt:
	case q.kind == decode.PushFrame:
		d.Fail(e.Key.At, e.ID(), "host %d pushes operations back to host %d, which brought them", e.Host, e.Key.Src)
	case out.Channel != step.Reliable:
		d.Fail(e.Key.At, e.ID(), "host %d answers host %d over the channel that may lose it, and who asked waits for nothing else", e.Host, e.Key.Src)
	default:
		d.answer(e, q, ops)
	}
}

// discreet judges that an honest host speaks of a space only with those who hold it (SEC-1): what is written there is nobody
// else's business.
func (d *Checker) discreet(e *sim.Event, out *step.Send) {
	c := &d.circles.hosts[e.Host]
	i := c.place(out.Conn)
	if i < 0 {
		return
	}
	peer := d.Truth.Host(c.ends[i].peer)
	if _, space := decode.OpenFrame(out.Bytes); peer.Honest && !slices.Contains(peer.Spaces, [32]byte(space)) {
		d.Fail(e.Key.At, e.ID(), "host %d speaks of space %s with host %d, which does not hold it", e.Host, decode.ShortID(space), c.ends[i].peer)
	}
}

// answer judges an answer: to a summary, that it goes on from the tips that the summary tells, and is empty only where nothing
// follows them; to a wish, that it holds what was wished for alone, each once. Chains of honest hosts do not fork, so that a
// tip says all of them.
func (d *Checker) answer(e *sim.Event, q *question, ops func(func([]byte) bool)) {
	d.thrift.answers++
	tips, ids := map[decode.ChainID]uint64{}, map[decode.Key]bool{}
	f, space := decode.OpenFrame(q.copy)
	if q.kind == decode.SummaryFrame {
		q.owed = ""
		for c, seq := range f.Summary {
			tips[c] = seq
		}
	} else {
		for id := range f.IDs {
			ids[id] = true
		}
	}
	empty := true
	for raw := range d.PushedOps(ops) {
		empty = false
		k := d.thrift.known(raw)
		if k == nil {
			continue
		}
		d.thrift.sent++
		switch o := k.op; {
		case q.kind == decode.SummaryFrame && o.Header.Seq <= tips[o.Chain]:
			d.Fail(e.Key.At, e.ID(), "host %d sends operation %s (%s) to host %d, which has just told that it has this chain up to %d, and this is %d", e.Host, o, o.Kind, e.Key.Src, tips[o.Chain], o.Header.Seq)
		case q.kind == decode.SummaryFrame && o.Header.Seq > tips[o.Chain]+1:
			d.Fail(e.Key.At, e.ID(), "host %d sends operation %s (%s) to host %d, which has just told that it has this chain up to %d, and this is %d: it lacks what is between", e.Host, o, o.Kind, e.Key.Src, tips[o.Chain], o.Header.Seq)
		case q.kind == decode.WantFrame && !ids[o.ID]:
			d.Fail(e.Key.At, e.ID(), "host %d sends operation %s (%s) to host %d, which did not ask for it, or once", e.Host, o, o.Kind, e.Key.Src)
		}
		delete(ids, k.op.ID)
		if q.kind == decode.SummaryFrame {
			tips[k.op.Chain] = max(tips[k.op.Chain], k.op.Header.Seq)
		} else {
			q.left = slices.DeleteFunc(q.left, func(id decode.Key) bool { return id == k.op.ID })
		}
	}
	if !d.circles.hosts[e.Host].roomy(q.conn) {
		q.left = q.left[:0] // the rest waits until it is asked for again
	}
	if empty && q.kind == decode.SummaryFrame {
		for _, k := range d.order {
			if o := k.op; decode.ToKey(o.Header.Space) == space && k.holds.Has(int(e.Host)) && o.Header.Seq > tips[o.Chain] {
				d.Fail(e.Key.At, e.ID(), "host %d tells host %d that nothing is left to send, and has operation %s (%s), which is beyond what that host has", e.Host, e.Key.Src, o, o.Kind)
				return
			}
		}
	}
}

// tells judges that a summary tells all that its host has of the chains of honest hosts, and no more: what it does not tell
// comes back, and crowds out what is new; what it tells too much never comes.
func (d *Checker) tells(e *sim.Event, out *step.Send) {
	f, space := decode.OpenFrame(out.Bytes)
	tips := map[decode.ChainID]uint64{}
	for c, seq := range f.Summary {
		tips[c] = seq
	}
	for _, l := range d.thrift.lanes[space] {
		seq := tips[l.chain]
		if k := l.after(seq); k != nil && k.holds.Has(int(e.Host)) {
			d.Fail(e.Key.At, e.ID(), "host %d tells a neighbour that it has the chain of host %d up to %d, and it has operation %s (%s), which follows", e.Host, k.op.Host, seq, k.op, k.op.Kind)
		} else if k := l.after(seq - 1); seq > 0 && (k == nil || !k.holds.Has(int(e.Host))) {
			d.Fail(e.Key.At, e.ID(), "host %d tells a neighbour that it has the chain of host %d up to %d, and it has not", e.Host, l.tracks[0].op.Host, seq)
		}
		d.thrift.told++
	}
}

// wishes judges that a host asks for something, for nothing that it has, and one neighbour in a step.
func (d *Checker) wishes(e *sim.Event, out *step.Send) {
	f, space := decode.OpenFrame(out.Bytes)
	n, x := 0, &d.regain[e.Host]
	for id := range f.IDs {
		n++
		k := d.tracks[id]
		if k == nil {
			continue
		}
		x.wished.Add(k.op)
		if k.holds.Has(int(e.Host)) {
			d.Fail(e.Key.At, e.ID(), "host %d asks a neighbour for operation %s (%s), which it has", e.Host, k.op, k.op.Kind)
		}
	}
	if x.pleaded == (plea{e.Key, space}) && !d.circles.hosts[e.Host].chooses { // kernel 3 asks each for what that one owes
		d.Fail(e.Key.At, e.ID(), "host %d asks several neighbours at once for operations by name: all will send them", e.Host)
	}
	x.pleaded = plea{e.Key, space}
	if d.thrift.asked += n; n == 0 {
		d.Fail(e.Key.At, e.ID(), "host %d asks a neighbour for no operation at all", e.Host)
	}
}
