package rightsapi

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// LinkModule returns the module of the request by which a key becomes a linked device.
func LinkModule() module.Module {
	m := module.Stateless("links", module.Handlers[Host]{"accept_link": acceptLink})
	m.MinProtocol = feature.LinkedDevices.Release()
	return m
}

func acceptLink(h Host, r module.Request) error {
	var f struct {
		codec.Header
		User []byte `cbor:"user"`
	}
	err := r.Decode(&f)
	if err != nil {
		return err
	}
	switch {
	case len(f.User) != len(op.Key{}):
		return r.Wrap(errors.New("user must be an identity key of 32 bytes"))
	case !feature.LinkedDevices.InCharter(r.Log.Charter().Version):
		return r.Wrap(errNeedsV3())
	}
	return h.Author(r, rights.Change(op.RightsAccept, op.Change{Who: []op.Key{op.Key(f.User)}}))
}

func errNeedsV3() error {
	return step.DenyUnsupported.Errorf("linked devices need a charter of version 3; an owner can upgrade the space")
}

func errLastOwner() error {
	return step.DenyRights.Errorf("you are the last owner of this space; appoint another first")
}

func (f *rightsFields) hasV3() bool { return f.roster.Charter().Version >= op.CharterV3 }

func (f *rightsFields) hasTerms() bool { return f.Until != 0 || f.Epoch != 0 || len(f.Policy) > 0 }

func (f *rightsFields) namesOnlySelf() bool {
	return len(f.Who) > 0 && !slices.ContainsFunc(f.Who, func(key []byte) bool { return !bytes.Equal(key, f.me[:]) })
}

func (f *rightsFields) isLastOwner() bool {
	return f.roster.Role(f.me) == op.Owner && len(f.roster.Owners()) == 1
}

// appoint drafts a grant of the role of owner.
func appoint(f *rightsFields) (op.Draft, error) {
	who, err := f.identities()
	if err != nil {
		return op.Draft{}, err
	}
	if f.hasTerms() {
		return op.Draft{}, errors.New("the owner role cannot be granted with conditions")
	}
	for i, user := range who {
		if f.roster.Role(user) == op.None {
			return op.Draft{}, fmt.Errorf("who[%d] has no role in this space; grant one before you appoint it", i)
		}
	}
	return rights.Grant(who, op.Owner), nil
}

// resign drafts the demotion of an owner to admin.
func resign(f *rightsFields) (op.Draft, error) {
	switch {
	case !f.namesOnlySelf() || f.hasTerms():
		return op.Draft{}, errors.New("role 3 is for an owner who resigns: who must name only you, without conditions")
	case f.isLastOwner():
		return op.Draft{}, errLastOwner()
	}
	return rights.Change(op.RightsRevoke, op.Change{Who: []op.Key{f.me}, Role: op.Admin}), nil
}
