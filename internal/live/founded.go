//go:build !wasm

package live

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/server"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Each space that a member has founded is a data folder of its own below spacesFolder, and a Server of its own runs it. That
// Server uses the ports, the routes and the relay of its parent, which runs the first space.

const spacesFolder = "spaces"

// folderOf names a founded space's folder. The whole id would make the path of its socket too long for some systems.
func folderOf(id op.SpaceID) string { return id.String()[:16] }

var isSpaceFolder = regexp.MustCompile(`^[0-9a-f]{16}$`).MatchString

func isNoSpaceFolder(name string) bool { return !isSpaceFolder(name) }

// FoundedFolders returns the paths of the founded spaces' folders, relative to their data folder.
func FoundedFolders(data string) (folders []string, err error) {
	entries, err := os.ReadDir(filepath.Join(data, spacesFolder))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, keyfile.ExplainDenial(err)
	}
	for _, e := range entries {
		if isSpaceFolder(e.Name()) {
			folders = append(folders, filepath.Join(spacesFolder, e.Name()))
		}
	}
	return folders, nil
}

// FoundedSpace describes a space that a member has founded.
type FoundedSpace struct {
	Name    string
	Kind    setup.Kind
	Founder op.Key
	Folder  string
}

func (f FoundedSpace) String() string {
	return fmt.Sprintf("%q, a %s space of %.8s, in %s", f.Name, f.Kind, f.Founder, f.Folder)
}

// FoundedSpaces returns the spaces beside the first.
func (s *Server) FoundedSpaces() (all []FoundedSpace) {
	for _, f := range s.foundedServers() {
		all = append(all, f.describe())
	}
	return all
}

func (s *Server) describe() FoundedSpace {
	return FoundedSpace{Name: s.space.name(), Kind: s.space.kind, Founder: s.space.founder(), Folder: s.options.Data}
}

func (s *Server) foundedServers() []*Server {
	s.listing.Lock()
	defer s.listing.Unlock()
	return slices.Clip(s.founded)
}

// foundedWith returns the server of a founded space, or nil.
func (s *Server) foundedWith(id op.SpaceID) *Server {
	for _, f := range s.foundedServers() {
		if f.space.id == id {
			return f
		}
	}
	return nil
}

// idleCause says why a server does not have the keys of a founded space. It is zero for a space that runs, or is unknown.
type idleCause int

const (
	damagedKeys idleCause = 1 + iota // the file stays as it is, until the operator acts
	lostKeys                         // the server takes them from whoever has them
	removed                          // the operator has deleted the folder, and a member has tried to return the space
	deleted                          // by its founder
)

func (s *Server) idleCauseOf(folder string) idleCause {
	s.listing.Lock()
	defer s.listing.Unlock()
	return s.idle[folder]
}

// noteIdle records why a space does not run. It logs a line if that is news.
func (s *Server) noteIdle(folder string, cause idleCause, line string) {
	s.listing.Lock()
	isNews := s.idle[folder] != cause
	s.idle[folder] = cause
	s.listing.Unlock()
	if isNews {
		s.options.log("space " + folder + ": " + line)
	}
}

func (s *Server) idleFolders(cause idleCause) (folders []string) {
	s.listing.Lock()
	defer s.listing.Unlock()
	for folder, c := range s.idle {
		if c == cause {
			folders = append(folders, folder)
		}
	}
	return folders
}

// usedFolders returns the names of the folders that have keys, usable or not.
func (s *Server) usedFolders() []string {
	folders := s.idleFolders(damagedKeys)
	for _, f := range s.foundedServers() {
		folders = append(folders, folderOf(f.space.id))
	}
	return folders
}

func (s *Server) pathOf(folder string) string {
	return filepath.Join(s.options.Data, spacesFolder, folder)
}

// readFounded reads the keys of all founded spaces. It must precede the routes: until those know a space they refuse its
// members, and a tab does not repeat a request that was refused.
func (s *Server) readFounded() error {
	s.finishDeletions()
	folders, err := FoundedFolders(s.options.Data)
	keyFile := serverFile
	if s.isFurther() {
		keyFile = beaconFile
	}
	for _, folder := range folders {
		dir, name := filepath.Join(s.options.Data, folder), filepath.Base(folder)
		if s.idleCauseOf(name) == deleted { // and it could not be removed
			continue
		}
		if !exists(filepath.Join(dir, keyFile)) {
			s.noteIdle(name, lostKeys, keyFile+" is missing: the server waits to get it back")
			continue
		}
		_, failure := s.addFounded(dir)
		if damage, isDamage := errors.AsType[*keyfile.Damage](failure); isDamage {
			damage.Fix = "move that file away, but not its folder, and the next start gets the keys back"
		}
		if failure != nil {
			s.noteIdle(name, damagedKeys, stoppedText+failure.Error())
		}
	}
	return err
}

const stoppedText = "it has stopped until the server's next start: "

// addFounded lists the space in a folder, and does not start it.
func (s *Server) addFounded(dir string) (*Server, error) {
	o := Options{NodeOptions: s.options.NodeOptions, Relay: s.options.Relay}
	o.Data, o.Files = dir, s.options.foundedFiles()
	o.Log = func(line string) { s.options.log("space " + filepath.Base(dir) + ": " + line) }
	if o.Record != "" {
		o.Record = filepath.Join(o.Record, filepath.Base(dir))
	}
	f := newServer(o)
	f.parent, f.service, f.relay, f.port = s, s.service, s.relay, s.port
	f.URL, f.LocalURL, f.Loopback, f.Sealed = s.URL, s.LocalURL, s.Loopback, true
	err := f.readFoundedKeys()
	if err != nil {
		return nil, err
	}
	s.listing.Lock()
	defer s.listing.Unlock()
	s.founded = append(s.founded, f)
	delete(s.idle, filepath.Base(dir))
	return f, nil
}

// readFoundedKeys sets the space of a founded one. Its servers are those of the first space, wherever they have moved.
func (s *Server) readFoundedKeys() error {
	dir, first := s.options.Data, s.parent
	if s.isFurther() {
		k, err := readBeaconKeys(dir)
		if err != nil {
			return err
		}
		s.returnable = returnOf(k)
		s.space, err = k.space(first.servers)
		return cmp.Or(err, checkFolder(filepath.Join(dir, beaconFile), k.Genesis, k.Kind))
	}
	k, err := readKeys(dir)
	path := filepath.Join(dir, serverFile)
	switch {
	case err != nil:
		return err
	case k == nil || first.keys != nil && len(k.BeaconURLs) != len(first.BeaconURLs):
		return &keyfile.Damage{Path: path, Problem: "has no space that was founded on these servers"}
	case len(k.BeaconURLs) == len(first.BeaconURLs):
		k.BeaconURLs = first.BeaconURLs
	}
	err = checkFolder(path, k.Genesis, k.Kind)
	if err != nil {
		return err
	}
	s.keys = k
	s.space, err = k.space(s.URL)
	if err == nil && first.keys != nil {
		s.space.escrow = first.keys.escrowOf(s.space.id, k)
	}
	return err
}

// checkFolder verifies that a key file with a genesis and a kind is that of the founded space after which its folder is named.
func checkFolder(path string, genesis []byte, kind setup.Kind) error {
	space, err := newSpace(genesis, kind, nil, nil)
	if err != nil || kind == "" || folderOf(space.id) != filepath.Base(filepath.Dir(path)) {
		return &keyfile.Damage{Path: path, Problem: "does not have the keys of the founded space of that name"}
	}
	return nil
}

// startAllFounded starts the spaces that readFounded has listed.
func (s *Server) startAllFounded() {
	s.onClose(s.closeFounded)
	for _, f := range s.foundedServers() {
		f.startFounded()
	}
}

// startFounded starts the beacon of a founded space. Any member can found one and write to it, so its failure must leave the
// other spaces running.
func (s *Server) startFounded() {
	var err error
	if s.isFurther() {
		err = s.startFurtherNode()
	} else {
		err = s.startSpace(false)
	}
	if err != nil {
		s.fail(err)
	}
}

// createFounded has write fill the folder of a space that is new or has lost its keys, and starts that. The caller holds s.founding.
func (s *Server) createFounded(id op.SpaceID, write func(dir string) error) (*Server, error) {
	if s.isClosed() {
		return nil, errors.New("the server is stopping")
	}
	dir := s.pathOf(folderOf(id))
	var err error
	if exists(dir) {
		err = write(dir)
	} else {
		err = createWhole(dir, write)
	}
	if err != nil {
		return nil, fmt.Errorf("%s cannot be written: %w", dir, err)
	}
	f, err := s.addFounded(dir)
	if err != nil {
		return nil, err
	}
	s.routes.Host(id, f.hosted(f.space.issuer))
	f.startFounded()
	return f, nil
}

// createWhole lets a folder appear with all its files. After a kill between two of them, a new beacon would otherwise start as
// one that has lost its votes, and the space would never get a checkpoint.
func createWhole(dir string, write func(dir string) error) error {
	parent := filepath.Dir(dir)
	temp := filepath.Join(parent, ".new") // one name, so that the next founding removes what a kill has left
	err := cmp.Or(os.RemoveAll(temp), os.MkdirAll(temp, 0o700))
	if err != nil {
		return err
	}
	defer os.RemoveAll(temp)
	leaveToFolderOwner(parent)
	leaveToFolderOwner(temp)
	err = write(temp)
	if err == nil {
		err = os.Rename(temp, dir)
	}
	if err != nil {
		return err
	}
	return errors.Join(keyfile.SyncEntry(dir), keyfile.SyncEntry(parent))
}

// closeFounded stops all founded spaces at once, since each may wait for its peers.
func (s *Server) closeFounded() error {
	s.founding.Lock()
	defer s.founding.Unlock()
	all := s.foundedServers()
	errs := make([]error, len(all))
	var closing sync.WaitGroup
	for i, f := range all {
		closing.Go(func() { errs[i] = f.Close() })
	}
	closing.Wait()
	return errors.Join(errs...)
}

// hosted returns what the routes need of the server's own space.
func (s *Server) hosted(issuer secret) server.Hosted {
	h := server.Hosted{Issuer: issuer.publicKey("issuer"), Space: members{s}, Charter: charter{s}}
	if !s.isFurther() {
		h.FirstStart = s.grantFirstStart
	}
	return h
}
