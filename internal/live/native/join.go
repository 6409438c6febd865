//go:build !wasm

package native

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

const maxAdmission = 256 << 10 // bytes of JSON

// Join presents an invitation's token to a server, as a tab does, and returns the setup of a node with the given address
// key. With the same arguments it returns the same setup.
func Join(ctx context.Context, server, token string, identity op.Key, addressSeed []byte) (*setup.Setup, error) {
	if len(addressSeed) != ed25519.SeedSize {
		return nil, fmt.Errorf("the address seed has %d bytes, want %d", len(addressSeed), ed25519.SeedSize)
	}
	addressKey := op.KeyOf(ed25519.NewKeyFromSeed(addressSeed))
	body, err := json.Marshal(setup.JoinRequest{Token: token, Identity: identity[:], AddressKey: addressKey[:]})
	if err != nil {
		return nil, err
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(server, "/")+"/join", bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	var reply struct {
		setup.Admission
		Error string `json:"error"`
	}
	err = json.NewDecoder(io.LimitReader(response.Body, maxAdmission)).Decode(&reply)
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s refused the invitation (%s): %s", server, response.Status, reply.Error)
	}
	s := &setup.Setup{Admission: reply.Admission, AddressSeed: addressSeed}
	if err == nil {
		_, err = s.Config()
	}
	if err != nil {
		return nil, fmt.Errorf("%s sent an invalid admission: %w", server, err)
	}
	return s, nil
}
