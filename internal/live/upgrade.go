//go:build !wasm

package live

import (
	"context"
	"errors"

	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The keys with which the first beacon of a plain space may vote after an upgrade. It keeps the one that it had then.
const (
	ownersKey = "owner"
	ownKey    = "own"
)

// chooseVoterKey returns that of the first beacon of a plain space that was founded before op.CharterV3, and "" for any other.
// Until the upgrade, a beacon that runs apart gets a key of its own.
func (k *keys) chooseVoterKey(s *space, noBeacon bool) string {
	switch {
	case k.Sealed != nil || s.Version >= op.CharterV3:
		return ""
	case k.VoterKey != "":
		return k.VoterKey
	case noBeacon:
		return ownKey
	}
	return ownersKey
}

// charter implements server.Charter. The routes call it only once the server is ready.
type charter struct{ *Server }

func (c charter) Version(ctx context.Context) (version uint8, olderPeers []step.Addr, err error) {
	var view struct {
		Version    uint8       `cbor:"version"`
		OlderPeers []step.Addr `cbor:"older_peers"`
	}
	err = c.node.Read(ctx, "view_charter", nil, &view)
	return view.Version, view.OlderPeers, err
}

func (c charter) Upgrade(ctx context.Context) (*setup.Upgraded, error) {
	if c.keys == nil || c.Sealed {
		return nil, &server.Refusal{Why: "this server does not own the space: only an owner can upgrade it"}
	}
	ctx = context.WithoutCancel(ctx) // the keys must follow the result
	c.granting.Lock()
	defer c.granting.Unlock()
	version, _, err := c.Version(ctx)
	if err != nil || version >= op.CharterV3.Number() {
		return &setup.Upgraded{}, err
	}
	err = c.keepVoterKey(c.keys.chooseVoterKey(c.space, c.options.NoBeacon))
	if err != nil {
		return nil, err
	}
	var reply struct {
		Unknown bool        `cbor:"unknown"`
		Silent  []step.Addr `cbor:"silent"`
	}
	err = c.node.Read(ctx, "upgrade_space", nil, &reply)
	denial, denied := errors.AsType[*step.Denial](err)
	switch {
	case denied:
		return nil, &server.Refusal{Why: denial.Why}
	case err != nil:
		return nil, err
	case reply.Unknown:
		c.options.log("the space was not upgraded: every beacon must run this release, with its current " + beaconFile)
		return &setup.Upgraded{Silent: max(len(reply.Silent), 1)}, c.keepVoterKey("")
	}
	c.options.log("upgraded the space to charter version 3 at an admin's request")
	return &setup.Upgraded{}, nil
}

func (s *Server) keepVoterKey(key string) error {
	s.keys.VoterKey = key
	return s.keys.save(s.options.Data)
}
