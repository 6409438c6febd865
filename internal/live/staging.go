//go:build !wasm

package live

import (
	"encoding/hex"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/native"
)

// Backup and Restore both copy each space into a staging folder, and prepare it there with the same code. So whatever a backup
// holds has passed the checks of a restore.

// damagedSuffix ends the name of a file that has failed those checks. No server reads it.
const damagedSuffix = ".damaged"

// Report says what Backup has saved, or Restore has written.
type Report struct {
	Names   []string // of the first space's files, and spacesFolder if there are founded spaces
	LeftOut []error  // one for each file that is of no use
}

// staging is a folder with the layout of a data folder.
type staging struct {
	dir  string
	data string // the real data folder, by which messages name the files

	leftOut []error
	hasKeys bool // some space has a usable key file
}

// prepare checks the files of the space in a folder below the staging folder, and sets the damaged ones aside. It keeps the
// beacon from vouching for what it acknowledges after the backup, and the server from granting a first start twice.
func (s *staging) prepare(folder string) error {
	c := spaceCopy{dir: filepath.Join(s.dir, folder), isFounded: folder != "."}
	if c.isFounded {
		c.space = filepath.Base(folder)
	}
	steps := map[string]func(path string) error{serverFile: c.prepareServer, beaconFile: c.prepareBeacon, beaconStore: c.prepareStore}
	for _, name := range savedFiles {
		path := filepath.Join(c.dir, name)
		if !exists(path) {
			continue
		}
		err := steps[name](path)
		if damage, isDamage := errors.AsType[*keyfile.Damage](err); isDamage {
			s.leftOut = append(s.leftOut, &keyfile.Damage{Path: filepath.Join(s.data, folder, name), Problem: damage.Problem})
			err = os.Rename(path, path+damagedSuffix)
		}
		if err != nil {
			return writeError{err}
		}
		crashPoint()
	}
	s.hasKeys = s.hasKeys || hasKeyFile(c.dir)
	return nil
}

func hasKeyFile(dir string) bool {
	return slices.ContainsFunc(keyFiles, func(name string) bool { return exists(filepath.Join(dir, name)) })
}

// names returns what the staging folder has of savedFiles, for the space in a folder below it.
func (s *staging) names(folder string) []string {
	return slices.DeleteFunc(slices.Clone(savedFiles), func(name string) bool { return !exists(filepath.Join(s.dir, folder, name)) })
}

// spaceCopy is the copy of one space in a staging folder.
type spaceCopy struct {
	dir       string
	isFounded bool
	space     string // its id in hexadecimal, or a beginning of it, as far as that is known
}

func (c *spaceCopy) prepareServer(path string) error {
	k, err := readKeys(c.dir)
	if err == nil && c.isFounded {
		err = checkFolder(path, k.Genesis, k.Kind)
	}
	if err != nil {
		return err
	}
	if k.Genesis != nil {
		space, _ := k.space("") // readKeys has checked the genesis
		c.space = space.id.String()
	}
	if len(k.Unstarted) == 0 {
		return nil
	}
	k.Unstarted = nil
	return keyfile.Write(path, k)
}

func (c *spaceCopy) prepareBeacon(path string) error {
	k, err := readBeaconKeys(c.dir)
	if err == nil && c.isFounded {
		err = checkFolder(path, k.Genesis, k.Kind)
	}
	if err != nil {
		return err
	}
	own := hex.EncodeToString(k.Space)
	if !strings.HasPrefix(own, c.space) {
		return anotherSpaces(path)
	}
	c.space = own
	if !k.FirstStart {
		return nil
	}
	k.FirstStart = false
	return keyfile.Write(path, k)
}

func (c *spaceCopy) prepareStore(path string) error {
	if !hasContent(path) { // see backup.addSpace
		return os.Remove(path)
	}
	return native.MarkRestored(path, c.space)
}
