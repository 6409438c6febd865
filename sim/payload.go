package sim

import "time"

// payload is an immutable byte string in transit, shared by all packets that carry it.
type payload struct {
	bytes []byte
	hash  digest
	refs  int32
	class uint8

	serial uint32        // with Config.Links, that of the one message to which it belongs
	began  time.Duration // if not 0, it belongs to one message, whose first segment reached the downlink at this time
}

// aliases reports whether b is non-empty and is the same memory as the payload.
func (p *payload) aliases(b []byte) bool {
	return len(b) > 0 && len(p.bytes) == len(b) && &p.bytes[0] == &b[0]
}

// payloads is a table of reference-counted payloads. Queue entries refer to them by index, and so contain no pointers.
type payloads struct {
	list []payload
	free []uint32
	last uint32 // the payload most recently interned or delivered
}

// newPayloads returns a table that holds payload 0, which is empty and never freed. The simulator's control packets
// carry it.
func newPayloads(controlClass uint8) payloads {
	return payloads{list: []payload{{hash: hashBytes(nil), refs: 1 << 30, class: controlClass}}}
}

// of returns a packet's payload.
func (p *payloads) of(e *entry) *payload {
	if e.kind&^pastDownlink > evSegment {
		return &p.list[0]
	}
	return &p.list[e.ref]
}

// drop releases a packet's payload.
func (p *payloads) drop(e *entry) {
	if e.kind&^pastDownlink <= evSegment {
		p.release(e.ref)
	}
}

// intern returns a handle for b that holds one reference. If a process sends the same slice to many peers, or forwards
// the slice that it just received, the handle is reused and the bytes are hashed only once.
func (p *payloads) intern(b []byte, classify func([]byte) uint8, classes int) uint32 {
	if l := &p.list[p.last]; l.aliases(b) && l.began == 0 {
		l.refs++
		return p.last
	}
	ref := p.alloc()
	l := &p.list[ref]
	*l = payload{bytes: b, hash: hashBytes(b), refs: 1}
	if classify != nil {
		if l.class = classify(b); int(l.class) >= classes {
			l.class = 0
		}
	}
	p.last = ref
	return ref
}

func (p *payloads) alloc() uint32 {
	if n := len(p.free); n > 0 {
		ref := p.free[n-1]
		p.free = p.free[:n-1]
		return ref
	}
	p.list = append(p.list, payload{})
	return uint32(len(p.list) - 1)
}

// adopt returns a handle with one reference for a payload that is in no table, or in that of another shard.
func (p *payloads) adopt(body payload) uint32 {
	ref := p.alloc()
	body.refs = 1
	p.list[ref] = body
	return ref
}

// release drops one reference.
func (p *payloads) release(ref uint32) {
	l := &p.list[ref]
	if l.refs--; l.refs == 0 && ref != 0 {
		l.bytes = nil
		p.free = append(p.free, ref)
	}
}

// corrupt returns a new payload that is a copy with one bit flipped.
func (p *payloads) corrupt(ref uint32, bit int32) uint32 {
	from := p.list[ref]
	b := append([]byte(nil), from.bytes...)
	b[bit/8] ^= 1 << (bit % 8)
	to := p.alloc()
	p.list[to] = payload{bytes: b, hash: hashBytes(b), refs: 1, class: from.class, serial: from.serial}
	return to
}

// withBeginning exchanges a reference for one to a payload with the same bytes and the given field began.
func (p *payloads) withBeginning(ref uint32, began time.Duration) uint32 {
	own := p.list[ref]
	own.refs, own.began = 1, began
	p.release(ref)
	ref = p.alloc()
	p.list[ref] = own
	return ref
}
