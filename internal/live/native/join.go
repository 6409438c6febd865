//go:build !wasm

package native

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

const maxResponse = 256 << 10 // bytes of JSON

// Join presents an invitation's token to a server, as a tab does, and returns the setup of a node with the given address
// key. With the same arguments it returns the same setup.
func Join(ctx context.Context, server, token string, identity op.Key, addressSeed []byte) (*setup.Setup, error) {
	addressKey, err := publicKeyOf(addressSeed)
	if err != nil {
		return nil, err
	}
	var a setup.Admission
	pending, err := Post(ctx, server, "/join", setup.JoinRequest{Token: token, Identity: identity[:], AddressKey: addressKey}, &a)
	if err != nil {
		return nil, err
	}
	if pending {
		return nil, errors.New("the space is sealed, and this link founds it: use Found")
	}
	return setupOf(server, a, addressSeed)
}

// Found founds the sealed space that a server offers to the holder of its admin link, and returns the setup of the owner's node.
func Found(ctx context.Context, server, token string, owner ed25519.PrivateKey, addressSeed []byte) (*setup.Setup, error) {
	addressKey, err := publicKeyOf(addressSeed)
	if err != nil {
		return nil, err
	}
	request := setup.JoinRequest{Token: token, Identity: owner.Public().(ed25519.PublicKey), AddressKey: addressKey}
	return takeOffer(ctx, server, "/join", &request, &request.Genesis, owner, addressSeed)
}

// FoundAnother founds a sealed space on a server where its owner is a member of another, and returns the setup of the owner's node.
func FoundAnother(ctx context.Context, server string, memberOf []byte, owner ed25519.PrivateKey, addressSeed []byte, name string, kind setup.Kind) (*setup.Setup, error) {
	addressKey, err := publicKeyOf(addressSeed)
	if err != nil {
		return nil, err
	}
	request := setup.FoundRequest{Member: setup.NewMember(owner, memberOf, addressKey), Name: name, Kind: kind}
	return takeOffer(ctx, server, setup.FoundPath, &request, &request.Genesis, owner, addressSeed)
}

// takeOffer posts a request, and if that gets an offer, posts it again with its field genesis set. It then enters the space.
func takeOffer(ctx context.Context, server, path string, request any, genesis *[]byte, owner ed25519.PrivateKey, addressSeed []byte) (*setup.Setup, error) {
	var next setup.Pending
	_, err := Post(ctx, server, path, request, &next)
	if err == nil && next.Offer != nil {
		*genesis, err = next.Offer.Genesis(owner.Seed(), op.SharedHistory)
		if err == nil {
			_, err = Post(ctx, server, path, request, &next)
		}
	}
	if err != nil {
		return nil, err
	}
	return Enter(ctx, server, next.Space, owner, addressSeed, nil)
}

// Enter returns the setup of a node whose user has a role in a space, or gets one by an application. It waits for the decision
// on that.
func Enter(ctx context.Context, server string, space []byte, user ed25519.PrivateKey, addressSeed []byte, a *setup.Application) (*setup.Setup, error) {
	addressKey, err := publicKeyOf(addressSeed)
	if err != nil {
		return nil, err
	}
	request := setup.AdmissionRequest{Member: setup.NewMember(user, space, addressKey), Application: a, Wait: true, KnowsCharter: op.CharterV3.Number()}
	for {
		var admission setup.Admission
		pending, err := Post(ctx, server, "/admission", request, &admission)
		if err != nil {
			return nil, err
		}
		if !pending {
			return setupOf(server, admission, addressSeed)
		}
	}
}

// Post sends a request to one of a server's routes, and decodes the response. It reports whether that is a setup.Pending.
func Post(ctx context.Context, server, path string, body, result any) (pending bool, err error) {
	encoded, err := json.Marshal(body)
	if err != nil {
		return false, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(server, "/")+path, bytes.NewReader(encoded))
	if err != nil {
		return false, err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return false, err
	}
	defer response.Body.Close()
	decoder := json.NewDecoder(io.LimitReader(response.Body, maxResponse))
	if response.StatusCode != http.StatusOK && response.StatusCode != http.StatusAccepted {
		var refusal struct{ Error string }
		decoder.Decode(&refusal) // the status stands alone if it has no reason
		return false, fmt.Errorf("%s refused the request (%s): %s", server, response.Status, refusal.Error)
	}
	err = decoder.Decode(result)
	if err != nil {
		return false, fmt.Errorf("%s sent an invalid response: %w", server, err)
	}
	return response.StatusCode == http.StatusAccepted, nil
}

func publicKeyOf(addressSeed []byte) ([]byte, error) {
	if len(addressSeed) != ed25519.SeedSize {
		return nil, fmt.Errorf("the address seed has %d bytes, want %d", len(addressSeed), ed25519.SeedSize)
	}
	return ed25519.NewKeyFromSeed(addressSeed).Public().(ed25519.PublicKey), nil
}

func setupOf(server string, a setup.Admission, addressSeed []byte) (*setup.Setup, error) {
	s := &setup.Setup{Admission: a, AddressSeed: addressSeed}
	_, err := s.Config()
	if err != nil {
		return nil, fmt.Errorf("%s sent an invalid admission: %w", server, err)
	}
	return s, nil
}
