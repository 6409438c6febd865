package checkers

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// bundles holds the files that people export and read back to what their hosts hold: a file has all operations of its space that
// its host has taken in, and whoever reads it in has them all (VM-3, VM-7).
type bundles struct {
	held   map[holder]*bitset  // operations taken in since the host's last boot, by number
	unsure map[sim.HostID]bool // it took in what nobody was seen to write
	judged int
}

type holder struct {
	host  sim.HostID
	space key
}

// takes notes an operation that a host takes in.
func (b *bundles) takes(h sim.HostID, o *operation) {
	if o == nil {
		b.unsure[h] = true
		return
	}
	k := holder{h, array(o.head.Space)}
	if b.held[k] == nil {
		b.held[k] = new(bitset)
	}
	b.held[k].add(o.number)
}

// count is how many operations of a space a host was seen to take in.
func (b *bundles) count(h sim.HostID, space key) int {
	if held := b.held[holder{h, space}]; held != nil {
		return held.count()
	}
	return 0
}

// boots forgets what a host held: it takes in anew what its disk has.
func (b *bundles) boots(t *Truth, h sim.HostID) {
	delete(b.unsure, h)
	for _, space := range t.host(h).Spaces {
		delete(b.held, holder{h, space})
	}
}

// bundled gives the whole operations in the file of a space, and whether nothing else is in it.
func bundled(b []byte) (ops [][]byte, whole bool) {
	b, ok := bytes.CutPrefix(b, []byte("lgos-space-1\n"))
	count, n := binary.Uvarint(b)
	if !ok || n <= 0 {
		return nil, false
	}
	for b = b[n:]; uint64(len(ops)) < count; {
		size, n := binary.Uvarint(b)
		if n <= 0 {
			return ops, false
		}
		end, before := min(size, uint64(len(b)-n)), len(ops)
		unpacked(b[n:n+int(end)], func(raw []byte) bool { ops = append(ops, raw); return true })
		if b = b[n+int(end):]; end < size || len(ops) == before {
			return ops, false
		}
	}
	return ops, len(b) == 0 && uint64(len(ops)) == count
}

// recall is learn, quick for bytes that are known.
func (b *book) recall(raw []byte) *operation {
	var parts [][]byte
	if b.cbor.Unmarshal(raw, &parts) == nil && len(parts) == 3 {
		if o := b.ops[sha256.Sum256(parts[0])]; o != nil && bytes.Equal(o.bytes, raw) {
			return o
		}
	}
	return b.learn(raw)
}

// exported judges a file that a host wrote.
func (c *convergence) exported(r *request, body []byte, at time.Duration) {
	held := c.bundles.held[holder{r.host, r.space}]
	var answer struct {
		Bundle []byte `cbor:"bundle"`
	}
	if held == nil || c.bundles.unsure[r.host] || c.cbor.Unmarshal(body, &answer) != nil {
		return
	}
	c.bundles.judged++
	ops, whole := bundled(answer.Bundle)
	fault := ""
	if !whole {
		fault = "it is damaged"
	}
	var has bitset
	for _, raw := range ops {
		switch o := c.recall(raw); {
		case o == nil || !held.has(o.number):
			fault = "it has operations that the host does not hold"
		default:
			has.add(o.number)
		}
	}
	if has.count() < held.count() {
		fault = fmt.Sprintf("it has %d of the %d operations that the host holds", has.count(), held.count())
	}
	if fault != "" {
		c.fail(at, r.event, "host %d exports space %s otherwise than it holds it for request %d: %s", r.host, short(r.space), r.id, fault)
	}
}

// counted judges how many operations a host says it holds, and keeps how many of them it calls stable.
func (c *convergence) counted(r *request, body []byte, at time.Duration) {
	var answer struct {
		Operations int `cbor:"operations"`
		Stable     int `cbor:"stable"`
	}
	held := c.bundles.held[holder{r.host, r.space}]
	if held == nil || c.bundles.unsure[r.host] {
		return
	}
	if c.cbor.Unmarshal(body, &answer) != nil || answer.Operations != held.count() {
		c.fail(at, r.event, "host %d says for request %d that it holds %d operations, and holds %d", r.host, r.id, answer.Operations, held.count())
	}
	c.stables = append(c.stables, stability{r, slices.Clone(*held), answer.Stable, at})
}

// imported judges that a host holds what it was given to read in.
func (c *convergence) imported(r *request, at time.Duration) {
	var w wish
	held := c.bundles.held[holder{r.host, r.space}]
	if held == nil || c.bundles.unsure[r.host] || c.cbor.Unmarshal(r.body, &w) != nil {
		return
	}
	c.bundles.judged++
	ops, _ := bundled(w.Bundle)
	for _, raw := range ops {
		if o := c.recall(raw); o != nil && o.reason == "" && !held.has(o.number) {
			c.fail(at, r.event, "host %d does not hold operation %s of the file that it read in for request %d", r.host, o, r.id)
			return
		}
	}
}

// astrayFile says why a file cannot be read into a space, or nothing.
func (s *sense) astrayFile(sp *space, b []byte) string {
	if ops, _ := bundled(b); len(ops) == 0 {
		return "it is no file of a space"
	} else if o := s.recall(ops[0]); o == nil || o.id != sp.genesis {
		return "it is the file of another space"
	}
	return ""
}
