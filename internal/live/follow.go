//go:build !wasm

package live

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Members found spaces at any time, so no operator can copy their files to the further servers. Each of those fetches them from
// the first server. The files hold secrets, and the connection may lack TLS or end at a proxy, so they are encrypted. The key and
// the beacon's proof derive from its address key in the first space, which only the two have.

const (
	followTimeout = 40 * time.Second // longer than a server lets a request wait
	followRetry   = 3 * time.Second
	keysPerReply  = 16 // which keeps a reply below the limit of native.Post
)

func followerProof(addressSeed secret) []byte { return addressSeed.derive("founded spaces, proof") }

func followerCipher(addressSeed secret) cipher.AEAD {
	block, _ := aes.NewCipher(addressSeed.derive("founded spaces, key")) // it has 32 bytes
	aead, _ := cipher.NewGCMWithRandomNonce(block)
	return aead
}

// keysForFollower serves POST /founded.
func (s *Server) keysForFollower(r *setup.FoundedRequest) (setup.Founded, error) {
	if !s.isReady() || !s.started.Load() {
		return setup.Founded{}, errStarting
	}
	number := slices.Index(s.space.beacons(), r.Beacon)
	seed := s.keys.addressSeedOf(r.Beacon)
	if number < 1 || !hmac.Equal(r.Proof, followerProof(seed)) {
		return setup.Founded{}, errNoFurtherBeacon
	}
	var lacking []*beaconKeys
	for _, f := range s.foundedServers() {
		// A space that is not ready cannot grant the beacon its first start.
		if f.isReady() && !slices.Contains(r.Have, folderOf(f.space.id)) && len(lacking) < keysPerReply {
			lacking = append(lacking, beaconKeysOf(&f.options, f.keys, f.space, number))
		}
	}
	if len(lacking) == 0 {
		return setup.Founded{}, nil
	}
	plain, err := json.Marshal(lacking)
	return setup.Founded{Keys: followerCipher(seed).Seal(nil, nil, plain, nil)}, err
}

var errNoFurtherBeacon = &server.Refusal{Why: "that is not a further beacon of this space"}

// follow has a further server run each space that is founded on the first, until it closes. It never drops one, since the first
// server may lack a space only because it was restored from an older backup.
func (s *Server) follow(own *beaconKeys) {
	ctx, cancel := context.WithCancel(context.Background())
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		for failing := false; ; {
			err := s.fetchFounded(ctx, own)
			if ctx.Err() != nil {
				return
			}
			if err != nil && !failing {
				s.options.log("this beacon does not learn of new spaces until the first server answers: " + err.Error())
			}
			failing = err != nil
			if failing {
				s.knowsAll.Store(false)
				sleep(ctx, followRetry)
			}
		}
	}()
	s.onClose(func() error {
		cancel()
		<-stopped
		return nil
	})
}

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

// fetchFounded asks the first server once, and starts the spaces in its reply.
func (s *Server) fetchFounded(ctx context.Context, own *beaconKeys) error {
	ctx, cancel := context.WithTimeout(ctx, followTimeout)
	defer cancel()
	request := setup.FoundedRequest{Beacon: own.Address, Proof: followerProof(own.AddressSeed), Wait: s.knowsAll.Load()}
	for _, f := range s.foundedServers() {
		request.Have = append(request.Have, folderOf(f.space.id))
	}
	var reply setup.Founded
	_, err := native.Post(ctx, s.space.servers[0].URL, setup.FoundedPath, request, &reply)
	if err != nil {
		return err
	}
	if reply.Keys == nil {
		s.knowsAll.Store(true)
		return nil
	}
	var files []*beaconKeys
	plain, err := followerCipher(own.AddressSeed).Open(nil, nil, reply.Keys, nil)
	if err == nil {
		err = json.Unmarshal(plain, &files)
	}
	for _, k := range files {
		if err == nil {
			err = s.adoptFetched(k)
		}
	}
	if err != nil {
		return fmt.Errorf("its keys of a founded space cannot be used: %w", err)
	}
	return nil
}

func (s *Server) adoptFetched(k *beaconKeys) error {
	err := k.check()
	if err != nil {
		return err
	}
	s.founding.Lock()
	defer s.founding.Unlock()
	f, err := s.createFounded(op.SpaceID(k.Space), func(dir string) error { return writeKeyFile(filepath.Join(dir, beaconFile), k) })
	if err == nil {
		s.options.log("this beacon now also stores " + f.describe().String())
	}
	return err
}
