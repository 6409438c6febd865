//go:build !wasm

package live

import (
	"crypto/aes"
	"crypto/cipher"
	"errors"
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// The first server alone has the secret of a founded space, from which its beacon's identity and all addresses derive. A backup
// that is older than the space lacks it, and no copy of the space's operations could replace it. So each member and each further
// server keeps an escrow: that secret, encrypted with a key of the first space, which every backup has. Whoever presents one makes
// the server run the space again. Its beacon starts as one that has lost its disk: it fetches the operations from its peers, and
// neither vouches for them nor votes before the usual rules let it.

// escrowCipher returns the cipher of one space's escrow. An id stands for one secret and one kind, so the key encrypts only one
// text. That allows a fixed nonce, with which the escrow is the same at every start.
func (k *keys) escrowCipher(id op.SpaceID) (aead cipher.AEAD, nonce []byte) {
	block, _ := aes.NewCipher(k.Secret.derive("escrow " + id.String())) // it has 32 bytes
	aead, _ = cipher.NewGCM(block)
	return aead, make([]byte, aead.NonceSize())
}

// escrowOf returns the escrow of a founded space's keys. Its receiver has those of the first space.
func (k *keys) escrowOf(id op.SpaceID, founded *keys) []byte {
	aead, nonce := k.escrowCipher(id)
	return aead.Seal(nil, nonce, slices.Concat(founded.Secret, secret(founded.Kind)), nil)
}

var errForeignEscrow = &server.Refusal{Why: "that space was not founded on this server"}

// openEscrow returns the keys of a founded space as they were at its founding, but without any first start to grant.
func (k *keys) openEscrow(r *setup.ReturnRequest) (op.SpaceID, *keys, error) {
	space, err := newSpace(r.Genesis, "", nil, nil)
	if err != nil {
		return op.SpaceID{}, nil, &server.Refusal{Why: err.Error()}
	}
	aead, nonce := k.escrowCipher(space.id)
	plain, err := aead.Open(nil, nonce, r.Escrow, nil)
	if err != nil || len(plain) < secretBytes {
		return op.SpaceID{}, nil, errForeignEscrow
	}
	founded, err := newKeys(plain[:secretBytes], space.Name, &Options{Sealed: true, Quota: space.Quota, BeaconURLs: k.BeaconURLs})
	if err != nil {
		return op.SpaceID{}, nil, err
	}
	founded.Genesis, founded.Kind, founded.Unstarted = r.Genesis, setup.Kind(plain[secretBytes:]), nil
	if founded.check() != nil { // such as a genesis that another identity has signed again
		return op.SpaceID{}, nil, errForeignEscrow
	}
	return space.id, founded, nil
}

// returnOf returns the request that gives a beacon's space back to its first server, or nil if its file has no escrow.
func returnOf(k *beaconKeys) *setup.ReturnRequest {
	if k.Escrow == nil {
		return nil
	}
	return &setup.ReturnRequest{Genesis: k.Genesis, Escrow: k.Escrow}
}

// serveReturn serves POST /return.
func (s *Server) serveReturn(r *setup.ReturnRequest) error {
	if !s.started.Load() || s.keys == nil {
		return errStopped
	}
	return s.takeBack(r)
}

// takeBack runs a founded space again, unless it runs already or the operator has removed it. The limits on foundings do not
// apply, since lowering them stops no space either.
func (s *Server) takeBack(r *setup.ReturnRequest) error {
	id, k, err := s.keys.openEscrow(r)
	if err != nil {
		return err
	}
	s.founding.Lock()
	defer s.founding.Unlock()
	folder := folderOf(id)
	switch {
	case slices.Contains(s.usedFolders(), folder):
		return nil
	case s.idleCauseOf(folder) == deleted:
		return server.ErrDeleted
	case s.wasRemoved(folder):
		s.noteIdle(folder, removed, "a member still has this space, whose folder was deleted. To get it back, create the empty folder "+s.pathOf(folder))
		return &server.Refusal{Why: "the operator has removed this space from the server"}
	case len(s.foundedServers()) >= maxFounded:
		s.noteIdle(folder, lostKeys, fmt.Sprintf("it cannot come back while the server has %d founded spaces", maxFounded))
		return errors.New("the server has too many spaces")
	}
	f, err := s.createFounded(id, k.save)
	if err != nil {
		s.options.log("cannot take a space back: " + err.Error())
		return err
	}
	s.recordFounded()
	s.options.log("the server has got back the keys of " + f.describe().String())
	return nil
}

// takeBackFromBeaconFiles starts the spaces that have lost only their serverFile.
func (s *Server) takeBackFromBeaconFiles() {
	for _, folder := range s.idleFolders(lostKeys) {
		k, err := readBeaconKeys(s.pathOf(folder))
		if err == nil && k.Escrow != nil {
			_ = s.takeBack(returnOf(k)) // the space then waits for another copy, as the log has said
		}
	}
}

// wasRemoved reports whether the operator has deleted the folder of a space, or its founder the space.
func (s *Server) wasRemoved(folder string) bool {
	s.granting.Lock()
	defer s.granting.Unlock()
	_, isDeleted := s.keys.Deleted[folder]
	return isDeleted || slices.Contains(s.keys.Founded, folder) && !exists(s.pathOf(folder))
}

// recordFounded adds the spaces that have keys to keys.Founded. Their folders exist by then, so a kill makes none look removed.
func (s *Server) recordFounded() {
	s.granting.Lock()
	defer s.granting.Unlock()
	k := s.keys
	all := slices.Compact(slices.Sorted(slices.Values(slices.Concat(k.Founded, s.usedFolders()))))
	if slices.Equal(all, k.Founded) {
		return
	}
	k.Founded = all
	err := k.save(s.options.Data)
	if err != nil {
		s.options.log("cannot record the founded spaces, so one that you remove before the next start may come back: " + err.Error())
	}
}
