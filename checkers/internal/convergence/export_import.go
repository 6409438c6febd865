package convergence

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// parseBundle returns the complete operations in an exported file, and whether the file is intact.
func parseBundle(b []byte) (ops [][]byte, intact bool) {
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

// checkExport checks that an exported file has exactly the operations of the space that its host has applied (VM-3,
// VM-7).
func (c *Checker) checkExport(r *model.Request, body []byte, at time.Duration) {
	p, applied := c.props.completeExport, c.applied.known(r.Host, r.Space)
	var reply struct {
		Bundle []byte `cbor:"bundle"`
	}
	if applied == nil {
		p.Skip(skipUnknownOps)
		return
	}
	if c.CBOR.Unmarshal(body, &reply) != nil {
		p.Skip(skipUndecodable)
		return
	}
	p.Check()
	c.count.bundles++
	ops, intact := parseBundle(reply.Bundle)
	fault := ""
	if !intact {
		fault = "is damaged"
	}
	var exported container.Bitset
	for _, raw := range ops {
		if o := c.LearnCached(raw); o == nil || !applied.Has(o.Number) {
			fault = "has operations that the host has not applied"
		} else {
			exported.Add(o.Number)
		}
	}
	if exported.Count() < applied.Count() {
		fault = fmt.Sprintf("has only %d of the host's %d operations", exported.Count(), applied.Count())
	}
	if fault != "" {
		p.Fail(onRequest(at, r).Space(r.Space),
			"host %d exported space %s for request %d as a file that %s", r.Host, decode.ShortID(r.Space), r.ID, fault)
	}
}

// checkImport checks that a host has applied every valid operation of a file that it imported (VM-3, VM-7).
func (c *Checker) checkImport(r *model.Request, at time.Duration) {
	p, applied := c.props.completeImport, c.applied.known(r.Host, r.Space)
	var args model.RequestArgs
	if applied == nil {
		p.Skip(skipUnknownOps)
		return
	}
	if c.CBOR.Unmarshal(r.Body, &args) != nil {
		p.Skip(skipUndecodable)
		return
	}
	p.Check()
	c.count.bundles++
	ops, _ := parseBundle(args.Bundle)
	for _, raw := range ops {
		if o := c.LearnCached(raw); o != nil && o.RefuseReason == "" && !applied.Has(o.Number) {
			p.Fail(onRequest(at, r).Ops(o.ID),
				"host %d did not apply operation %s of the file that it imported for request %d", r.Host, o, r.ID)
			return
		}
	}
}

// importPrecondition says why a file cannot be imported into a space, or returns "".
func (v *requestValidator) importPrecondition(space *model.Space, bundle []byte) string {
	if ops, _ := parseBundle(bundle); len(ops) == 0 {
		return "the file is not an exported space"
	} else if o := v.LearnCached(ops[0]); o == nil || o.ID != space.Genesis {
		return "the file is an export of another space"
	}
	return ""
}
