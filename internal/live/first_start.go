//go:build !wasm

package live

import (
	"context"
	"crypto/hmac"
	"errors"
	"os"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
)

// A further beacon with an empty store cannot tell whether it is new or replaces one that was lost. In doubt it has forgotten
// its votes, and votes again only after a checkpoint of the others. Two new beacons of three would then wait for each other for
// good. So the first server grants each beacon one first start.

const firstStartTimeout = 10 * time.Second

// firstStartSuffix names a file beside a beacon's store, which lets the beacon trust that store while it is empty. It stays until
// the store has the records of the first start, so that a crash before does not look like a lost disk. No backup has it.
const firstStartSuffix = ".first-start"

func beginFirstStart(store string) error { return keyfile.Write(store+firstStartSuffix, struct{}{}) }

// openNative starts a node, and ends its first start, so that it never vouches for a store that is lost later.
func openNative(o native.Options) (*native.Node, error) {
	n, err := native.Open(o) // it waits for the commits of a first start
	if err != nil || !o.Setup.FirstStart {
		return n, err
	}
	err = os.Remove(o.Store + firstStartSuffix)
	if err != nil {
		return nil, errors.Join(err, n.Close())
	}
	return n, nil
}

func firstStartProof(identitySeed secret) []byte { return identitySeed.derive("first start") }

// askForFirstStart reports whether the first server vouches that a further beacon has never served.
func (s *Server) askForFirstStart(space *space, own *setup.Setup, firstServer string) bool {
	var reply setup.FirstStart
	if !space.Voters.IsZero() {
		ctx, cancel := context.WithTimeout(context.Background(), firstStartTimeout)
		defer cancel()
		request := setup.FirstStartRequest{Beacon: own.Address, Proof: firstStartProof(own.Identity), Space: own.Space}
		_, err := native.Post(ctx, firstServer, setup.FirstStartPath, request, &reply)
		if err != nil {
			s.options.log("the first server cannot say whether this beacon is new, so it votes only after a checkpoint of the others: " + err.Error())
		}
	}
	if !reply.Granted {
		s.options.log("this beacon starts empty, and counts once it has caught up with the others")
	}
	return reply.Granted
}

// grantFirstStart serves POST /first-start. It stores that the beacon has asked before it answers. After the first checkpoint it
// grants nothing, since a beacon may have begun without asking, and have been given its vote by that.
func (s *Server) grantFirstStart(ctx context.Context, r *setup.FirstStartRequest) (*setup.FirstStart, error) {
	if !s.isReady() {
		return nil, errStarting
	}
	s.granting.Lock()
	defer s.granting.Unlock()
	k := s.keys
	number := slices.Index(s.space.beacons(), r.Beacon)
	if number < 1 || !hmac.Equal(r.Proof, firstStartProof(k.ownIdentityOf(number))) {
		return nil, errNoFurtherBeacon
	}
	i := slices.Index(k.Unstarted, r.Beacon)
	if i < 0 {
		return &setup.FirstStart{}, nil
	}
	finality, err := s.node.Finality(ctx)
	if err != nil {
		return nil, err
	}
	k.Unstarted = slices.Delete(k.Unstarted, i, i+1)
	return &setup.FirstStart{Granted: finality.Height == 0}, k.save(s.options.Data)
}
