//go:build !wasm

package live

import (
	"cmp"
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
	reply := setup.Founded{Lost: s.noteLost(r.Have), Deleted: s.deletionsAmong(r.Running)}
	var lacking []*beaconKeys
	for _, f := range s.foundedServers() {
		folder := folderOf(f.space.id)
		needsKeys := !slices.Contains(r.Have, folder) || slices.Contains(r.Unescrowed, folder)
		// A space that is not ready cannot grant the beacon its first start.
		if needsKeys && f.isReady() && len(lacking) < keysPerReply {
			lacking = append(lacking, beaconKeysOf(&f.options, f.keys, f.space, number))
		}
	}
	if len(lacking) == 0 {
		return reply, nil
	}
	plain, err := json.Marshal(lacking)
	reply.Keys = followerCipher(seed).Seal(nil, nil, plain, nil)
	return reply, err
}

// noteLost returns those of a further server's folders whose spaces the first server has lost, and counts them as missing.
func (s *Server) noteLost(folders []string) (lost []string) {
	s.founding.Lock()
	defer s.founding.Unlock()
	used := s.usedFolders()
	for _, folder := range folders[:min(len(folders), maxFounded)] {
		if isSpaceFolder(folder) && !slices.Contains(used, folder) && !s.wasRemoved(folder) {
			s.noteIdle(folder, lostKeys, "a further server has this space, and this one waits to get it back")
			lost = append(lost, folder)
		}
	}
	return lost
}

var errNoFurtherBeacon = &server.Refusal{Why: "that is not a further beacon of this space"}

// follow has a further server run each space that is founded on the first, until it closes. It drops one only if its founder
// has deleted it, since the first server may lack a space because it was restored from an older backup. It gives such a space back.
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

// fetchFounded asks the first server once, starts the spaces in its reply, and returns those that the reply asks for.
func (s *Server) fetchFounded(ctx context.Context, own *beaconKeys) error {
	ctx, cancel := context.WithTimeout(ctx, followTimeout)
	defer cancel()
	request := setup.FoundedRequest{Beacon: own.Address, Proof: followerProof(own.AddressSeed), Have: s.usedFolders(), Wait: s.knowsAll.Load()}
	for _, f := range s.foundedServers() {
		request.Running = append(request.Running, folderOf(f.space.id))
		if f.returnable == nil {
			request.Unescrowed = append(request.Unescrowed, folderOf(f.space.id))
		}
	}
	var reply setup.Founded
	_, err := native.Post(ctx, s.servers[0].URL, setup.FoundedPath, request, &reply)
	if err == nil {
		err = s.followDeletions(reply.Deleted)
	}
	if err != nil {
		return err
	}
	if reply.Keys != nil {
		err = s.adoptAllFetched(own, reply.Keys)
	}
	if err != nil {
		return fmt.Errorf("its keys of a founded space cannot be used: %w", err)
	}
	for _, f := range s.foundedServers() {
		if f.returnable != nil && slices.Contains(reply.Lost, folderOf(f.space.id)) {
			_, failure := native.Post(ctx, s.servers[0].URL, setup.ReturnPath, f.returnable, new(struct{}))
			err = cmp.Or(err, failure)
		}
	}
	if err == nil && reply.Keys == nil {
		s.knowsAll.Store(true)
	}
	return err
}

func (s *Server) adoptAllFetched(own *beaconKeys, encrypted []byte) error {
	var files []*beaconKeys
	plain, err := followerCipher(own.AddressSeed).Open(nil, nil, encrypted, nil)
	if err == nil {
		err = json.Unmarshal(plain, &files)
	}
	for _, k := range files {
		if err == nil {
			err = s.adoptFetched(k)
		}
	}
	return err
}

// adoptFetched starts a space. Of one that runs, it only replaces the file, which then has an escrow.
func (s *Server) adoptFetched(k *beaconKeys) error {
	err := k.check()
	if err != nil {
		return err
	}
	s.founding.Lock()
	defer s.founding.Unlock()
	write := func(dir string) error { return writeKeyFile(filepath.Join(dir, beaconFile), k) }
	f := s.foundedWith(op.SpaceID(k.Space))
	if f != nil {
		f.returnable = returnOf(k)
		return write(f.options.Data)
	}
	f, err = s.createFounded(op.SpaceID(k.Space), write)
	if err == nil {
		s.options.log("this beacon now also stores " + f.describe().String())
	}
	return err
}
