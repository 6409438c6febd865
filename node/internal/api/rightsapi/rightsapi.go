// Package rightsapi handles the requests that change who may do what in a space (APP-SUB). It validates their fields;
// whether the user may make the change is decided by node/rights when the operation is signed.
package rightsapi

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Host is what the module needs from the node.
type Host interface {
	module.Writer
	module.Rosters
	Identity() op.Key
	// Rekey brings the keys of a sealed space in line with its membership. It does nothing in other spaces.
	Rekey(*journal.Log)
}

// Module returns the module.
func Module() module.Module {
	m := module.Stateless("rights", module.Handlers[Host]{
		"grant":       change(grant).serve,
		"revoke":      change(revoke).serve,
		"delegate":    change(delegate).serve,
		"recall":      change(recall).serve,
		"begin_epoch": change(beginEpoch).serve,
	})
	m.Mode = codec.AnyCase // grant and delegate deny unknown keys: a misspelt condition must not be taken for none
	m.Lenient = map[string][]string{"revoke": {"who"}, "recall": {"who"}, "begin_epoch": {"epoch"}}
	return m
}

// DemotionModule returns the module of the requests that lower rights without ending them.
func DemotionModule() module.Module {
	m := module.Stateless("demotion", module.Handlers[Host]{
		"demote": lower(op.RightsRevoke),
		"narrow": lower(op.RightsRecall),
	})
	m.MinProtocol = wire.V5
	return m
}

// lower returns the handler of a revoke or a recall that leaves a role in place.
func lower(kind string) func(Host, module.Request) error {
	return func(h Host, r module.Request) error {
		draft := change(func(f *rightsFields) (op.Draft, error) {
			switch {
			case r.Log.Charter().Version == op.CharterV1:
				return op.Draft{}, step.DenyUnsupported.Errorf("the space's charter has version 1, which can only end rights")
			case kind == op.RightsRevoke && f.Role == uint8(op.Admin) && f.hasV3():
				return resign(f)
			case f.Role != uint8(op.Guest) && f.Role != uint8(op.Member):
				return op.Draft{}, fmt.Errorf("role %d is not guest (1) or member (2)", f.Role)
			}
			c, err := f.roleChange()
			return rights.Change(kind, c), err
		})
		return draft.serve(h, r)
	}
}

// rightsFields holds the fields of all rights requests.
type rightsFields struct {
	codec.Header
	Who    [][]byte `cbor:"who"`
	Role   uint8    `cbor:"role"`
	Until  uint64   `cbor:"until"` // Unix milliseconds
	Epoch  uint64   `cbor:"epoch"` // the epoch to begin, or the one with which the grant expires
	Policy []struct {
		Kinds  []string `cbor:"kinds"`
		Types  []string `cbor:"types"`
		Fields []string `cbor:"fields"`
		Under  []byte   `cbor:"under"`
	} `cbor:"policy"`
	Device bool `cbor:"device"`

	me     op.Key // the requester
	roster rights.Roster
}

// change drafts the operation of a rights request.
type change func(*rightsFields) (op.Draft, error)

func (draft change) serve(h Host, r module.Request) error {
	var f rightsFields
	if err := r.Decode(&f); err != nil {
		return err
	}
	f.me, f.roster = h.Identity(), h.Roster(r.Log)
	if f.Device && slices.Contains([]string{"grant", "demote", "narrow"}, r.Name) {
		return r.Wrap(errors.New("only delegate takes the field device"))
	}
	d, err := draft(&f)
	if err != nil {
		return r.Wrap(err)
	}
	if err := h.Author(r, d); err != nil {
		return err
	}
	h.Rekey(r.Log)
	return nil
}

const adminIsUnconditional = "the admin role cannot be delegated or granted with conditions"

func grant(f *rightsFields) (d op.Draft, err error) {
	if f.Role == uint8(op.Owner) && f.hasV3() {
		return appoint(f)
	}
	c, err := f.roleChange()
	if err != nil {
		return d, err
	}
	if c.Role > op.Member && !c.Terms.IsZero() {
		return d, errors.New(adminIsUnconditional)
	}
	return rights.Change(op.RightsGrant, c), nil
}

func delegate(f *rightsFields) (d op.Draft, err error) {
	c, err := f.roleChange()
	switch {
	case len(c.Who) > op.MaxDelegates:
		return d, fmt.Errorf("who may name at most %d identities", op.MaxDelegates)
	case err != nil:
		return d, err
	case c.Role > op.Member:
		return d, errors.New(adminIsUnconditional)
	case f.Device && !f.hasV3():
		return d, errNeedsV3()
	}
	c.Device = f.Device
	return rights.Change(op.RightsDelegate, c), nil
}

func revoke(f *rightsFields) (op.Draft, error) {
	if f.hasV3() && f.namesOnlySelf() && f.isLastOwner() {
		return op.Draft{}, errLastOwner()
	}
	if f.namesOnlySelf() { // with any other name it would be no departure
		return f.withdrawal(op.RightsRevoke)
	}
	who, err := f.identities()
	if err != nil {
		return op.Draft{}, err
	}
	// A device's delegation outlasts its user's role, so the next grant would let a stolen one back in.
	devices := f.roster.DevicesOfAny(who)
	room := max(maxRevoked-len(who), 0)
	who = append(who, devices[:min(len(devices), room)]...)
	return rights.Change(op.RightsRevoke, op.Change{Who: who}), nil
}

// maxRevoked is the number of names up to which a revocation takes in devices. Without it, a user could link so many that no
// operation can hold its removal.
const maxRevoked = 1024

func recall(f *rightsFields) (op.Draft, error) { return f.withdrawal(op.RightsRecall) }

func beginEpoch(f *rightsFields) (op.Draft, error) {
	if f.Epoch == 0 {
		return op.Draft{}, errors.New("epoch is missing")
	}
	return op.Draft{Kind: op.RightsEpoch, Args: op.Tick(f.Epoch).Args()}, nil
}

// withdrawal drafts an operation that names only identities.
func (f *rightsFields) withdrawal(kind string) (op.Draft, error) {
	who, err := f.identities()
	if err != nil {
		return op.Draft{}, err
	}
	return rights.Change(kind, op.Change{Who: who}), nil
}

// identities converts the field "who". With an error it returns the keys that precede the invalid one.
func (f *rightsFields) identities() (who []op.Key, err error) {
	if len(f.Who) == 0 {
		return nil, errors.New("who is missing")
	}
	for _, key := range f.Who {
		if len(key) != len(op.Key{}) {
			return who, errors.New("who must be identity keys of 32 bytes")
		}
		who = append(who, op.Key(key))
	}
	return who, nil
}

// roleChange converts the identities, the role and the terms of a grant or a delegation.
func (f *rightsFields) roleChange() (c op.Change, err error) {
	if c.Who, err = f.identities(); err != nil {
		return c, err
	}
	if c.Role = op.Role(f.Role); c.Role < op.Guest || c.Role > op.Admin {
		return c, fmt.Errorf("role %d is not guest (1), member (2) or admin (3)", f.Role)
	}
	c.Terms = op.Terms{Until: f.Until, Epoch: f.Epoch}
	for _, x := range f.Policy {
		clause := op.Clause{Kinds: x.Kinds, Types: x.Types, Fields: x.Fields}
		if max(len(f.Policy), len(x.Kinds), len(x.Types), len(x.Fields)) > op.MaxClauses {
			return c, fmt.Errorf("a policy may have at most %d clauses, and a clause as many kinds, types and fields", op.MaxClauses)
		}
		if x.Under != nil {
			if clause.Under, err = module.Element("under", x.Under); err != nil {
				return c, err
			}
		}
		c.Terms.Policy = append(c.Terms.Policy, clause)
	}
	return c, nil
}
