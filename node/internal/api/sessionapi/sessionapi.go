// Package sessionapi handles sign_in, with which a user gives the node an identity key to sign with,
// refresh_views and end_subscription.
package sessionapi

import (
	"crypto/ed25519"
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/internal/module"
)

// Host is what the module needs from the node.
type Host interface {
	module.Replier
	// SignIn makes the identity with this Ed25519 seed the node's user.
	SignIn(seed []byte)
}

// Module returns the module.
func Module() module.Module {
	m := module.Stateless("session", module.Handlers[Host]{"sign_in": signIn})
	m.Spaceless = true
	m.Lenient = map[string][]string{"sign_in": {"seed"}}
	return m
}

func signIn(h Host, r module.Request) error {
	var f struct {
		Seed []byte `cbor:"seed"`
	}
	if err := r.Decode(&f); err != nil {
		return err
	}
	if len(f.Seed) != ed25519.SeedSize {
		return errors.New("seed must be 32 bytes")
	}
	h.SignIn(f.Seed)
	h.Show(r.ID, map[string]any{"signed_in": true})
	return nil
}
