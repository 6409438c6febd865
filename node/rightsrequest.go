package node

import (
	"fmt"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// rightsFields are those of all requests about rights (APP-SUB).
type rightsFields struct {
	Who    [][]byte `cbor:"who"`
	Role   uint8    `cbor:"role"`
	Until  uint64   `cbor:"until"` // Unix milliseconds
	Epoch  uint64   `cbor:"epoch"` // that is begun, or with which the right ends
	Policy []struct {
		Kinds  []string `cbor:"kinds"`
		Types  []string `cbor:"types"`
		Fields []string `cbor:"fields"`
		Under  []byte   `cbor:"under"`
	} `cbor:"policy"`
}

func handlesRights(do string) bool {
	return do == "grant" || do == "revoke" || do == "delegate" || do == "recall" || do == "begin_epoch"
}

// rightsRequest drafts the gift, the loan or the end of a role.
func rightsRequest(do string, body []byte) (d op.Draft, err error) {
	var f rightsFields
	if err := cbor.Unmarshal(body, &f); err != nil {
		return d, fmt.Errorf("%s: %w", do, err)
	}
	if do == "begin_epoch" {
		if f.Epoch == 0 {
			return d, fmt.Errorf("%s: epoch is missing", do)
		}
		return op.Draft{Kind: op.RightsEpoch, Args: op.Tick(f.Epoch).Args()}, nil
	}
	c, err := f.change(do == "grant" || do == "delegate")
	if err == nil && c.Role > op.Member && (do == "delegate" || !c.Terms.IsZero()) {
		err = fmt.Errorf("an admin's role is neither lent nor given on terms")
	}
	if do == "delegate" && len(c.Who) > op.MaxDelegates {
		err = fmt.Errorf("who may be %d at most", op.MaxDelegates)
	}
	if err != nil {
		return d, fmt.Errorf("%s: %w", do, err)
	}
	return rights.Change("rights."+do, c), nil
}

func (f *rightsFields) change(gives bool) (c op.Change, err error) {
	if len(f.Who) == 0 {
		return c, fmt.Errorf("who is missing")
	}
	for _, w := range f.Who {
		if len(w) != 32 {
			return c, fmt.Errorf("who must be identity keys of 32 bytes")
		}
		c.Who = append(c.Who, op.Key(w))
	}
	if !gives {
		return c, nil
	}
	if c.Role = op.Role(f.Role); c.Role < op.Guest || c.Role > op.Admin {
		return c, fmt.Errorf("role %d is not guest (1), member (2) or admin (3)", f.Role)
	}
	c.Terms = op.Terms{Until: f.Until, Epoch: f.Epoch}
	for _, x := range f.Policy {
		clause := op.Clause{Kinds: x.Kinds, Types: x.Types, Fields: x.Fields}
		if max(len(f.Policy), len(x.Kinds), len(x.Types), len(x.Fields)) > op.MaxClauses {
			return c, fmt.Errorf("a policy has %d clauses at most, and a clause as many kinds, types and fields", op.MaxClauses)
		}
		if x.Under != nil {
			if clause.Under, err = element("under", x.Under); err != nil {
				return c, err
			}
		}
		c.Terms.Policy = append(c.Terms.Policy, clause)
	}
	return c, nil
}

// keepTime has a timekeeper attest its clock, once that has passed the end of a pass (I21). It comes first in a step: what
// the step brings is late, unless the last attestation is younger than flushDelay, or not on the disk yet.
func (n *Node) keepTime() {
	if n.cfg.Timekeeper == nil || n.now.Mono < n.attestAt {
		return
	}
	now := op.Tick(max(0, n.now.Wall.Milliseconds()))
	for _, l := range n.journal.Logs() {
		if len(n.journal.Pending(l)) == 0 && n.rights.Overdue(l, n.keys.Identity(), now) {
			_ = n.author(l.ID, &op.Draft{Kind: op.RightsTime, Args: now.Args()}, replica.Unasked) // what fails is still overdue
			n.attestAt = n.now.Mono + flushDelay
		}
	}
}
