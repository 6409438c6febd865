package bridge

import (
	"crypto/ed25519"
	"encoding/json"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The functions here use a profile's keys before a node runs. Not every browser has Ed25519 in Web Crypto.

func privateKey(seed []byte) (ed25519.PrivateKey, error) {
	if len(seed) != ed25519.SeedSize {
		return nil, fmt.Errorf("a stored key has %d bytes, want %d; clear this site's data", len(seed), ed25519.SeedSize)
	}
	return ed25519.NewKeyFromSeed(seed), nil
}

// PublicKey returns the public half of a key.
func PublicKey(seed []byte) ([]byte, error) {
	key, err := privateKey(seed)
	if err != nil {
		return nil, err
	}
	return key.Public().(ed25519.PublicKey), nil
}

// Member returns a setup.Member in JSON.
func Member(identitySeed, space, addressKey []byte) ([]byte, error) {
	key, err := privateKey(identitySeed)
	if err != nil {
		return nil, err
	}
	return json.Marshal(setup.NewMember(key, space, addressKey))
}

// Application returns a setup.Application in JSON.
func Application(invitationSeed, space, identity []byte) ([]byte, error) {
	key, err := privateKey(invitationSeed)
	if err != nil {
		return nil, err
	}
	return json.Marshal(setup.NewApplication(key, space, identity))
}

// CheckApplication reports whether a setup.Application in JSON is signed for a space.
func CheckApplication(applicationJSON, space []byte) bool {
	var a setup.Application
	return json.Unmarshal(applicationJSON, &a) == nil && a.Check(space) == nil
}

// SignAsFounder returns a setup.FounderRequest in JSON with its identity and its signature.
func SignAsFounder(identitySeed, requestJSON []byte) ([]byte, error) {
	key, err := privateKey(identitySeed)
	if err != nil {
		return nil, err
	}
	var r setup.FounderRequest
	err = json.Unmarshal(requestJSON, &r)
	if err != nil {
		return nil, fmt.Errorf("the founder's request is invalid: %w", err)
	}
	r.Sign(key)
	return json.Marshal(r)
}

// Genesis founds the space of a setup.Offer in JSON. The space is sealed, whatever the server has offered.
func Genesis(ownerSeed, offerJSON []byte) ([]byte, error) {
	var offer setup.Offer
	err := json.Unmarshal(offerJSON, &offer)
	if err != nil {
		return nil, fmt.Errorf("the server's offer is invalid: %w", err)
	}
	return offer.Genesis(ownerSeed, op.SharedHistory)
}
