//go:build !wasm

package server

import (
	"crypto/ed25519"
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
)

// join serves POST /join, for the links that the server itself has printed.
func (s *Server) join(c *call) (any, error) {
	var r setup.JoinRequest
	err := c.decode(&r, "token, identity and address_key")
	switch {
	case err != nil:
		return nil, err
	case r.Token == "":
		return nil, malformed{errors.New("token is missing: it follows #join= in the invitation link")}
	case len(r.Identity) != ed25519.PublicKeySize:
		return nil, malformed{fmt.Errorf("identity has %d bytes, want an Ed25519 public key of 32", len(r.Identity))}
	case len(r.AddressKey) != ed25519.PublicKeySize:
		return nil, malformed{fmt.Errorf("address_key has %d bytes, want an Ed25519 public key of 32", len(r.AddressKey))}
	}
	return s.config.Admit(c.ctx, &r)
}

// firstStart serves POST /first-start.
func (s *Server) firstStart(c *call) (any, error) {
	var r setup.FirstStartRequest
	err := c.decode(&r, "beacon and proof")
	if err != nil {
		return nil, err
	}
	return s.spaceWith(r.Space).FirstStart(c.ctx, &r)
}
