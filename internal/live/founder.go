//go:build !wasm

package live

import (
	"cmp"
	"errors"
	"os"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A founder can rename and delete a space. Neither is an operation of the space: its id covers the name in the genesis, and a
// deleted space has no beacon that could pass one on. So the first server keeps the new name in the space's serverFile, and the
// deletion in its own. Members learn of both from that server.

// serveFounder serves POST /founder, for a request whose signature the route has checked.
func (s *Server) serveFounder(r *setup.FounderRequest) error {
	switch {
	case s.isFurther():
		return &server.Refusal{Why: "only the first server renames and deletes spaces"}
	case !s.started.Load():
		return errStarting
	case s.Stopped:
		return errStopped
	}
	s.founding.Lock()
	defer s.founding.Unlock()
	id := op.SpaceID(r.Space)
	if r.Delete && s.idleCauseOf(folderOf(id)) == deleted { // the founder may have missed the first reply
		return nil
	}
	f, err := s.checkFounder(id, op.Key(r.Identity))
	if err != nil {
		return err
	}
	s.freedNames[f.space.founder()]++
	if r.Delete {
		return s.deleteFounded(f, r.Signature)
	}
	return s.renameFounded(f, r.Name)
}

// checkFounder returns the server of a space that an identity has founded and still owns. A founder who has handed the space
// over, or was removed, must not be able to take it from the others.
func (s *Server) checkFounder(id op.SpaceID, identity op.Key) (*Server, error) {
	f := s.foundedWith(id)
	if f == nil {
		err := members{s}.Holds(id)
		if err == nil {
			err = &server.Refusal{Why: "this is the server's first space, which belongs to its operator"}
		}
		return nil, err
	}
	switch {
	case identity != f.space.founder():
		return nil, &server.Refusal{Why: "only its founder can rename or delete a space"}
	case !f.isRunning():
		return nil, errStopped
	case f.hasLostContent(): // the genesis alone names the founder as the owner
		return nil, server.ErrLost
	case f.node.Role(identity) != op.Owner:
		return nil, &server.Refusal{Why: "you have founded this space, but are no longer an owner of it"}
	}
	return f, nil
}

// renameFounded keeps a founder's names apart, since foundAnother recognizes a repeated request by its name and kind.
func (s *Server) renameFounded(f *Server, name string) error {
	isNamesake := func(other *Server) bool { return other != f && other.space.isCalled(name, f.space.kind) }
	if slices.ContainsFunc(s.foundedBy(f.space.founder()), isNamesake) {
		return &server.Refusal{Why: "you have founded another space of this name here"}
	}
	f.granting.Lock()
	defer f.granting.Unlock()
	old := f.keys.Name
	f.keys.Name = name
	err := f.keys.save(f.options.Data)
	if err != nil {
		f.keys.Name = old
		f.options.log("cannot rename it: " + err.Error())
		return err
	}
	f.space.renamed.Store(&name)
	return nil
}

// deleteFounded records a deletion, and then carries it out. After a kill between the two, readFounded does that.
func (s *Server) deleteFounded(f *Server, signature []byte) error {
	err := s.recordDeletion(folderOf(f.space.id), signature)
	if err != nil {
		f.options.log("cannot delete it: " + err.Error())
		return err
	}
	s.discardFounded(f)
	return nil
}

func (s *Server) recordDeletion(folder string, signature []byte) error {
	s.granting.Lock()
	defer s.granting.Unlock()
	k := s.keys
	if k.Deleted == nil {
		k.Deleted = map[string][]byte{}
	}
	k.Deleted[folder] = signature
	err := k.save(s.options.Data)
	if err != nil {
		delete(k.Deleted, folder)
	}
	return err
}

// deletionsAmong returns what keys.Deleted has for some folders.
func (s *Server) deletionsAmong(folders []string) map[string][]byte {
	s.granting.Lock()
	defer s.granting.Unlock()
	found := map[string][]byte{}
	for _, folder := range folders {
		signature, isDeleted := s.keys.Deleted[folder]
		if isDeleted {
			found[folder] = signature
		}
	}
	return found
}

// followDeletions has a further server delete the spaces whose founders have signed that. It trusts nothing else in the reply,
// since the connection to the first server may lack TLS.
func (s *Server) followDeletions(signatures map[string][]byte) error {
	s.founding.Lock()
	defer s.founding.Unlock()
	for _, f := range s.foundedServers() {
		signature, isDeleted := signatures[folderOf(f.space.id)]
		if !isDeleted {
			continue
		}
		r := setup.FounderRequest{Space: f.space.id[:], Identity: new(f.space.founder())[:], Delete: true, Signature: signature}
		if r.Check() != nil {
			return errors.New("it reports a deletion that the founder has not signed")
		}
		s.discardFounded(f)
	}
	return nil
}

// discardFounded stops a deleted space, and removes its folder. The caller holds s.founding.
func (s *Server) discardFounded(f *Server) {
	folder := folderOf(f.space.id)
	s.listing.Lock()
	s.founded = slices.DeleteFunc(slices.Clone(s.founded), func(other *Server) bool { return other == f })
	s.idle[folder] = deleted
	s.listing.Unlock()
	s.routes.Unhost(f.space.id)
	_ = f.Close() // nothing of its store is needed
	s.removeFolder(folder)
	s.options.log("the founder has deleted " + f.describe().String())
}

// discardedFolder is where a deleted space's folder goes at first. Half of one would look like a space that has lost its keys.
const discardedFolder = ".deleted"

// removeFolder removes the folder of a deleted space, if it is there.
func (s *Server) removeFolder(folder string) {
	if !exists(s.pathOf(folder)) {
		return
	}
	discarded := s.pathOf(discardedFolder)
	err := cmp.Or(os.RemoveAll(discarded), os.Rename(s.pathOf(folder), discarded), keyfile.SyncEntry(discarded), os.RemoveAll(discarded))
	if err != nil {
		s.options.log("cannot remove the folder of a deleted space: " + err.Error())
	}
}

// finishDeletions completes at a start what a kill has interrupted.
func (s *Server) finishDeletions() {
	_ = os.RemoveAll(s.pathOf(discardedFolder)) // the next deletion reports a failure
	if s.keys == nil {
		return
	}
	for folder := range s.keys.Deleted {
		s.idle[folder] = deleted
		s.removeFolder(folder)
	}
}
