package convergence

import (
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// checkExport checks that an exported file has exactly the operations of the space that its host has applied (VM-3,
// VM-7).
func (c *Checker) checkExport(r *model.Request, body []byte, at time.Duration) {
	p, applied := c.props.completeExport, c.History.AppliedBy(r.Host, r.Space).Known()
	var reply struct {
		Bundle []byte `cbor:"bundle"`
	}
	if applied == nil {
		p.Skip(skipUnknownOps)
		return
	}
	if c.History.CBOR.Unmarshal(body, &reply) != nil {
		p.Skip(skipUndecodable)
		return
	}
	p.Check()
	c.count.bundles++
	ops, intact := model.ParseBundle(reply.Bundle)
	fault := ""
	if !intact {
		fault = "is damaged"
	}
	var exported container.Bitset
	for _, raw := range ops {
		if o := c.History.LearnCached(raw); o == nil || !applied.Has(o.Number) {
			fault = "has operations that the host has not applied"
		} else {
			exported.Add(o.Number)
		}
	}
	if exported.Count() < applied.Count() {
		fault = fmt.Sprintf("has only %d of the host's %d operations", exported.Count(), applied.Count())
	}
	if fault != "" {
		p.Fail(apps.OnRequest(at, r).Space(r.Space),
			"host %d exported space %s for request %d as a file that %s", r.Host, decode.ShortID(r.Space), r.ID, fault)
	}
}

// checkImport checks that a host has applied every valid operation of a file that it imported (VM-3, VM-7).
func (c *Checker) checkImport(r *model.Request, at time.Duration) {
	p, applied := c.props.completeImport, c.History.AppliedBy(r.Host, r.Space).Known()
	var args model.RequestArgs
	if applied == nil {
		p.Skip(skipUnknownOps)
		return
	}
	if c.History.CBOR.Unmarshal(r.Body, &args) != nil {
		p.Skip(skipUndecodable)
		return
	}
	p.Check()
	c.count.bundles++
	ops, _ := model.ParseBundle(args.Bundle)
	for _, raw := range ops {
		o := c.History.LearnCached(raw)
		if o != nil && !o.Is(raw) {
			return // a damaged copy of a known operation, on which the rest may depend
		}
		if o != nil && o.RefuseReason == "" && !applied.Has(o.Number) {
			p.Fail(apps.OnRequest(at, r).Ops(o.ID),
				"host %d did not apply operation %s of the file that it imported for request %d", r.Host, o, r.ID)
			return
		}
	}
}
