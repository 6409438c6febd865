//go:build !wasm

// Package publish signs releases of the node for browsers, and writes them into the folder of a page, where each tab's
// launcher fetches them.
package publish

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The files of a page that concern releases. The launcher names the manifest and the artefacts.
const (
	nodeFile    = "node.wasm.gz"
	releaseFile = "node.json"
	rootFile    = step.UpdatePrefix + "root"
)

// Action is what a new manifest changes.
type Action int

const (
	Release  Action = iota // tabs are to run the node in From
	Rollback               // they are to leave the newest release for good
	Renew                  // nothing but the expiry and the signing key
)

// Options says what to publish, and where.
type Options struct {
	Action  Action
	To      string // the folder from which the page is served
	From    string // a built page, whose node is released; To if empty
	Percent int    // of the tabs that get the release, from 1 to 100

	Key     string // the file of the signing key
	RootKey string // the file of the offline key, if that is to appoint a new signing key

	Now      time.Time
	Lifetime time.Duration // of the manifest
}

// Result is what was published.
type Result struct {
	launcher.Manifest
	Withdrawn     launcher.Hash // by a rollback
	NewRoot       bool          // the offline key was created
	NewSigningKey bool
	Root          [32]byte
}

// Run signs the next manifest and writes it. Nothing is written unless the options can be carried out.
func Run(o Options) (*Result, error) {
	_, err := readRelease(o.To)
	if err != nil {
		return nil, fmt.Errorf("--to: %w", err)
	}
	s, err := openSigner(&o)
	if err != nil {
		return nil, err
	}
	r := &Result{Manifest: s.last, NewRoot: s.newRoot != nil, NewSigningKey: o.RootKey != "", Root: [32]byte(s.Root)}
	m := &r.Manifest
	var artefact []byte
	switch {
	case o.Action == Release:
		artefact, err = release(m, &o)
	case m.Sequence == 0:
		err = errors.New("nothing has been published with this key yet")
	case o.Action == Rollback:
		r.Withdrawn, err = rollBack(m, o.To)
	}
	if err != nil {
		return nil, err
	}
	// With the time in it, the sequence also outruns manifests that were signed from a copy of the key's file.
	m.Sequence = max(m.Sequence+1, uint64(o.Now.Unix()))
	m.Issued = time.Duration(o.Now.UnixNano())
	m.Expires = m.Issued + o.Lifetime
	manifest, err := s.sign(m, &o)
	if err != nil {
		return nil, err
	}
	if artefact != nil {
		err = writeFile(artefactPath(o.To, sha256.Sum256(artefact)), artefact)
	}
	if err == nil {
		err = writeFile(filepath.Join(o.To, step.UpdateManifestKey), manifest)
	}
	if err == nil {
		err = writeFile(filepath.Join(o.To, rootFile), []byte(hex.EncodeToString(s.Root)+"\n"))
	}
	return r, err
}

// release makes the node of a built page the stable release or, for a part of the tabs, the candidate. It returns its file.
func release(m *launcher.Manifest, o *Options) ([]byte, error) {
	from := cmp.Or(o.From, o.To)
	described, err := readRelease(from)
	if err != nil {
		return nil, fmt.Errorf("--from: %w", err)
	}
	path := filepath.Join(from, nodeFile)
	file, err := bounded.ReadFile(path, bounded.Limit{Bytes: 256 << 20, Of: "a built node"})
	if err != nil {
		return nil, err
	}
	a := launcher.Artefact{Hash: sha256.Sum256(file), Size: uint32(len(file)), Release: described.Release, DiskFormat: described.DiskFormat}
	listed := slices.IndexFunc(m.Artefacts, func(x launcher.Artefact) bool { return x.Hash == a.Hash })
	switch {
	case o.Percent < 1 || o.Percent > 100:
		return nil, fmt.Errorf("--percent %d is not in 1..100", o.Percent)
	case len(file) > launcher.MaxArtefact:
		return nil, fmt.Errorf("%s has %d bytes, and a release at most %d", path, len(file), launcher.MaxArtefact)
	case !slices.Equal(a.Hash[:], described.Hash):
		return nil, fmt.Errorf("%s is not the file that %s describes: build the page again", path, releaseFile)
	case listed >= 0 && m.Artefacts[listed].Withdrawn:
		return nil, fmt.Errorf("the node in %s was rolled back, and tabs never start it again: publish another build", from)
	case a.Hash == m.Candidate && o.Percent < int(m.Percent), a.Hash == m.Stable && o.Percent < 100:
		return nil, fmt.Errorf("--percent %d: more tabs have this release already; to take it back, use --rollback", o.Percent)
	}
	// The list is in the order of publication, which a rollback follows.
	m.Artefacts = append(slices.DeleteFunc(m.Artefacts, func(x launcher.Artefact) bool { return x.Hash == a.Hash }), a)
	if o.Percent == 100 {
		m.Stable, m.Candidate, m.Percent = a.Hash, launcher.Hash{}, 0
	} else {
		m.Candidate, m.Percent = a.Hash, uint8(o.Percent)
	}
	if len(m.Artefacts) > launcher.MaxArtefacts { // a launcher starts no download that its manifest does not list
		oldest := slices.IndexFunc(m.Artefacts, func(x launcher.Artefact) bool { return x.Hash != m.Stable })
		m.Artefacts = slices.Delete(m.Artefacts, oldest, oldest+1)
	}
	return file, nil
}

// rollBack withdraws the candidate, or else the stable release. It refuses if tabs would then have nothing to run.
func rollBack(m *launcher.Manifest, page string) (launcher.Hash, error) {
	hash := cmp.Or(m.Candidate, m.Stable)
	i := slices.IndexFunc(m.Artefacts, func(x launcher.Artefact) bool { return x.Hash == hash })
	if i < 0 {
		return hash, errors.New("tabs run the page's own node already, so there is no release to roll back")
	}
	m.Artefacts[i].Withdrawn = true
	m.Candidate, m.Percent = launcher.Hash{}, 0
	if m.Stable == hash {
		m.Stable = launcher.Hash{}
		for _, earlier := range m.Artefacts[:i] {
			_, err := os.Stat(artefactPath(page, earlier.Hash))
			if err == nil && !earlier.Withdrawn {
				m.Stable = earlier.Hash
			}
		}
	}
	bundled, err := readRelease(page)
	if err != nil {
		return hash, err
	}
	next := launcher.Artefact{Hash: cmp.Or(m.Stable, launcher.Hash(bundled.Hash)), DiskFormat: bundled.DiskFormat}
	for _, a := range m.Artefacts {
		if a.Hash == next.Hash {
			next = a
		}
	}
	switch {
	case next.Withdrawn:
		return hash, fmt.Errorf("no earlier release is in %s, and the page's own node is ruled out too: publish another build", page)
	case next.DiskFormat < m.Artefacts[i].DiskFormat:
		return hash, errors.New("the earlier release cannot read the disks that this one has migrated: publish another build")
	}
	return hash, nil
}

func artefactPath(page string, h launcher.Hash) string {
	return filepath.Join(page, step.UpdateArtefactKey+hex.EncodeToString(h[:]))
}

func readRelease(page string) (r setup.Release, err error) {
	path := filepath.Join(page, releaseFile)
	b, err := bounded.ReadFile(path, descriptionLimit)
	if err != nil {
		return r, fmt.Errorf("%s is not a built page: %w", page, err)
	}
	err = json.Unmarshal(b, &r)
	if err != nil || len(r.Hash) != sha256.Size || r.Release == 0 || r.DiskFormat == 0 {
		return r, fmt.Errorf("%s must have hash, release and disk_format: build the page again", path)
	}
	return r, nil
}

// writeFile replaces a public file atomically, so that no tab fetches a part of it.
func writeFile(path string, content []byte) error {
	err := os.MkdirAll(filepath.Dir(path), 0o755)
	if err != nil {
		return err
	}
	return keyfile.Replace(path, content, 0o644)
}

// descriptionLimit is the limit of the small files of a page.
var descriptionLimit = bounded.Limit{Bytes: 1 << 20, Of: "a manifest or a description"}
