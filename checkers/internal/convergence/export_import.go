package convergence

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// bundles holds the files that people export and read back to what their hosts hold: a file has all operations of its space that
// its host has taken in, and whoever reads it in has them all (VM-3, VM-7).
type bundles struct {
	held   map[holder]*container.Bitset // operations taken in since the host's last boot, by number
	unsure map[sim.HostID]bool          // it took in what nobody was seen to write
	judged int
}

type holder struct {
	host  sim.HostID
	space decode.Key
}

// takes notes an operation that a host takes in.
func (b *bundles) takes(h sim.HostID, o *model.Operation) {
	if o == nil {
		b.unsure[h] = true
		return
	}
	k := holder{h, decode.ToKey(o.Header.Space)}
	if b.held[k] == nil {
		b.held[k] = new(container.Bitset)
	}
	b.held[k].Add(o.Number)
}

// count is how many operations of a space a host was seen to take in.
func (b *bundles) count(h sim.HostID, space decode.Key) int {
	if held := b.held[holder{h, space}]; held != nil {
		return held.Count()
	}
	return 0
}

// boots forgets what a host held: it takes in anew what its disk has.
func (b *bundles) boots(t truth.Index, h sim.HostID) {
	delete(b.unsure, h)
	for _, space := range t.Host(h).Spaces {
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
		model.Unpack(b[n:n+int(end)], func(raw []byte) bool { ops = append(ops, raw); return true })
		if b = b[n+int(end):]; end < size || len(ops) == before {
			return ops, false
		}
	}
	return ops, len(b) == 0 && uint64(len(ops)) == count
}

// exported judges a file that a host wrote.
func (c *Checker) exported(r *model.Request, body []byte, at time.Duration) {
	held := c.bundles.held[holder{r.Host, r.Space}]
	var answer struct {
		Bundle []byte `cbor:"bundle"`
	}
	if held == nil || c.bundles.unsure[r.Host] || c.CBOR.Unmarshal(body, &answer) != nil {
		return
	}
	c.bundles.judged++
	ops, whole := bundled(answer.Bundle)
	fault := ""
	if !whole {
		fault = "it is damaged"
	}
	var has container.Bitset
	for _, raw := range ops {
		switch o := c.LearnCached(raw); {
		case o == nil || !held.Has(o.Number):
			fault = "it has operations that the host does not hold"
		default:
			has.Add(o.Number)
		}
	}
	if has.Count() < held.Count() {
		fault = fmt.Sprintf("it has %d of the %d operations that the host holds", has.Count(), held.Count())
	}
	if fault != "" {
		c.Fail(at, r.Event, "host %d exports space %s otherwise than it holds it for request %d: %s", r.Host, decode.ShortID(r.Space), r.ID, fault)
	}
}

// counted judges how many operations a host says it holds, and keeps how many of them it calls stable.
func (c *Checker) counted(r *model.Request, body []byte, at time.Duration) {
	var answer struct {
		Operations int `cbor:"operations"`
		Stable     int `cbor:"stable"`
	}
	held := c.bundles.held[holder{r.Host, r.Space}]
	if held == nil || c.bundles.unsure[r.Host] {
		return
	}
	if c.CBOR.Unmarshal(body, &answer) != nil || answer.Operations != held.Count() {
		c.Fail(at, r.Event, "host %d says for request %d that it holds %d operations, and holds %d", r.Host, r.ID, answer.Operations, held.Count())
	}
	c.stables = append(c.stables, stability{r, slices.Clone(*held), answer.Stable, at})
}

// imported judges that a host holds what it was given to read in.
func (c *Checker) imported(r *model.Request, at time.Duration) {
	var w model.RequestArgs
	held := c.bundles.held[holder{r.Host, r.Space}]
	if held == nil || c.bundles.unsure[r.Host] || c.CBOR.Unmarshal(r.Body, &w) != nil {
		return
	}
	c.bundles.judged++
	ops, _ := bundled(w.Bundle)
	for _, raw := range ops {
		if o := c.LearnCached(raw); o != nil && o.RefuseReason == "" && !held.Has(o.Number) {
			c.Fail(at, r.Event, "host %d does not hold operation %s of the file that it read in for request %d", r.Host, o, r.ID)
			return
		}
	}
}

// astrayFile says why a file cannot be read into a space, or nothing.
func (s *sense) astrayFile(sp *model.Space, b []byte) string {
	if ops, _ := bundled(b); len(ops) == 0 {
		return "it is no file of a space"
	} else if o := s.LearnCached(ops[0]); o == nil || o.ID != sp.Genesis {
		return "it is the file of another space"
	}
	return ""
}
