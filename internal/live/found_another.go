//go:build !wasm

package live

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// SpaceLimits bounds the spaces that members found. The zero value lets them found none. Lowering a number stops no space.
type SpaceLimits struct {
	Total     int    // beside the first space
	PerMember int    // that one identity has founded
	Quota     uint64 // of each new one; see op.Charter
	Files     int64  // the bytes of files that this server keeps for each; if zero, as many as for the first space
	Store     int64  // the bytes of each one's store on this server, whoever has written them; see foundedStore
}

// DefaultSpaceLimits returns the defaults of the command's flags.
func DefaultSpaceLimits() SpaceLimits {
	return SpaceLimits{Total: 16, PerMember: 3, Quota: 50e6, Files: 256 << 20}
}

// maxFounded bounds the work of a signaling handshake, which tries the issuer of each space.
const maxFounded = 100

// maxDeleted keeps keys.Deleted from growing the first space's serverFile beyond maxKeyFile.
const maxDeleted = 4000

func (l SpaceLimits) check() error {
	switch {
	case l.Total < 0 || l.Total > maxFounded:
		return fmt.Errorf("--max-spaces %d is not between 0 and %d", l.Total, maxFounded)
	case l.Total > 0 && l.PerMember < 1:
		return fmt.Errorf("--spaces-per-member %d must be at least 1: --max-spaces 0 lets nobody found a space", l.PerMember)
	case l.Quota != 0 && l.Quota < minQuota:
		return fmt.Errorf("--space-quota %d bytes would not hold a few messages: write a size such as 50MB", l.Quota)
	}
	return l.checkStore()
}

const (
	minStore        = 1_000_000
	defaultStoreOps = 1 << 30 // the room beside the files, unless the operator sets Store
)

func (l SpaceLimits) checkStore() error {
	if l.Store != 0 && l.Store < minStore {
		return fmt.Errorf("--space-store %d bytes is less than 1MB: write a size such as 500MB", l.Store)
	}
	return nil
}

// foundedStore returns the limit on the store of a founded space. No quota could replace it, since none binds an owner.
func (o *Options) foundedStore() int64 {
	return cmp.Or(o.Spaces.Store, o.foundedFiles().Kept+defaultStoreOps)
}

// foundedFiles returns the limits on the files of a founded space.
func (o *Options) foundedFiles() setup.FileLimits {
	l := o.Files.WithDefaults()
	kept := cmp.Or(o.Spaces.Files, l.Kept)
	return setup.FileLimits{File: min(l.File, kept), PerUser: min(l.PerUser, kept), Kept: kept}
}

// foundAnother serves POST /found, for a member whom the route has checked. It stores nothing for an offer. The server's keys
// for the space derive from the request and from a secret of this process, so it makes the same offer again to check the
// genesis. That secret must not outlast the process: an old genesis could then found a space again that the operator has removed
// or a restore has lost, with a beacon that takes itself for new and votes twice. For the same reason, a name that a deletion or a
// renaming has freed gets other keys.
func (s *Server) foundAnother(r *setup.FoundRequest) (setup.Pending, error) {
	switch {
	case s.isFurther():
		return setup.Pending{}, &server.Refusal{Why: "only the first server founds spaces"}
	case !s.started.Load():
		return setup.Pending{}, errStarting
	case s.Stopped: // the further servers would not get the space
		return setup.Pending{}, errStopped
	}
	s.founding.Lock()
	defer s.founding.Unlock()
	founder := op.Key(r.Identity)
	for _, f := range s.foundedBy(founder) {
		if f.space.isCalled(r.Name, r.Kind) {
			return f.answerFounder(founder)
		}
	}
	err := s.checkRoomFor(founder)
	if err != nil {
		return setup.Pending{}, err
	}
	seed := s.offers.derive(fmt.Sprintf("space %s %s %q %d", founder, r.Kind, r.Name, s.freedNames[founder]))
	k, err := newKeys(seed, r.Name, &Options{Sealed: true, Quota: s.options.Spaces.Quota, BeaconURLs: s.BeaconURLs})
	if err != nil {
		return setup.Pending{}, err
	}
	if r.Genesis == nil {
		return setup.Pending{Offer: k.Sealed}, nil
	}
	err = k.Sealed.CheckSealed(r.Genesis, founder)
	if err != nil {
		return setup.Pending{}, &server.Refusal{Why: err.Error() + ". If the server has restarted since its offer, try again"}
	}
	k.Genesis, k.Kind = r.Genesis, r.Kind
	f, err := s.adoptFounded(k)
	if err != nil {
		s.options.log("cannot found a space: " + err.Error())
		return setup.Pending{}, err
	}
	s.recordFounded()
	s.options.log("a member has founded " + f.describe().String())
	return f.answerFounder(founder)
}

func (s *Server) foundedBy(founder op.Key) (own []*Server) {
	for _, f := range s.foundedServers() {
		if f.space.founder() == founder {
			own = append(own, f)
		}
	}
	return own
}

func (s *Server) checkRoomFor(founder op.Key) error {
	limits := s.options.Spaces
	switch {
	case limits.Total == 0:
		return &server.Refusal{Why: "the operator of this server lets nobody found a space"}
	case len(s.foundedBy(founder)) >= limits.PerMember:
		why := "you have founded as many spaces as this server allows each member (%d): ask its operator for more"
		return &server.Refusal{Why: fmt.Sprintf(why, limits.PerMember)}
	case len(s.foundedServers()) >= limits.Total:
		why := "members have founded as many spaces as this server allows (%d): ask its operator for more"
		return &server.Refusal{Why: fmt.Sprintf(why, limits.Total)}
	case len(s.idleFolders(deleted)) >= maxDeleted:
		why := "founders have deleted as many spaces as this server can remember (%d): ask its operator to shorten that list in %s"
		return &server.Refusal{Why: fmt.Sprintf(why, maxDeleted, serverFile)}
	}
	return nil
}

// adoptFounded stores the keys of a space that has its genesis, and starts it.
func (s *Server) adoptFounded(k *keys) (*Server, error) {
	space, err := k.space(s.URL)
	if err != nil {
		return nil, err
	}
	return s.createFounded(space.id, func(dir string) error {
		o := Options{NodeOptions: NodeOptions{Data: dir, ICEServers: s.options.ICEServers}}
		return errors.Join(k.save(dir), writeBeaconFiles(&o, k, space, true))
	})
}

// answerFounder names a founded space to its founder, who is then to ask for an admission.
func (s *Server) answerFounder(founder op.Key) (setup.Pending, error) {
	switch {
	case !s.isRunning():
		return setup.Pending{}, errors.New("the space has stopped")
	case members{s}.Role(founder) == op.None:
		return setup.Pending{}, &server.Refusal{Why: "you have founded a space of this name here, and are no longer in it: choose another name"}
	}
	return setup.Pending{Space: s.space.id[:]}, nil
}
