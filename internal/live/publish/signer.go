//go:build !wasm

package publish

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/bounded"
	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

const keyFormat = 1

// rootKey is the file of the offline key. It signs no manifest, and only appoints signing keys.
type rootKey struct {
	Format int    `json:"lgos-root-key"`
	Seed   []byte `json:"seed"`
}

// signingKey is the file of the key that signs manifests. It has the last of them, so that publishing never builds on what
// a static host returns.
type signingKey struct {
	Format   int    `json:"lgos-signing-key"`
	Seed     []byte `json:"seed"`
	Root     []byte `json:"root"` // the offline key's public half
	Manifest []byte `json:"manifest"`
}

// signer signs the next manifest.
type signer struct {
	signingKey
	last      launcher.Manifest // zero before the first
	rotations []launcher.Rotation
	newRoot   *rootKey // if its file is yet to be written
}

func checkKey(format int, seed []byte, name string) error {
	if format != keyFormat || len(seed) != ed25519.SeedSize {
		return fmt.Errorf("it is not %s of format %d", name, keyFormat)
	}
	return nil
}

func newSeed() []byte {
	seed := make([]byte, ed25519.SeedSize)
	rand.Read(seed)
	return seed
}

// openSigner reads the signing key or, given the offline key, appoints a new one.
func openSigner(o *Options) (*signer, error) {
	for _, path := range []string{o.Key, o.RootKey} {
		if path != "" && isWithin(path, o.To) {
			return nil, fmt.Errorf("%s is in %s, from which anyone could download it: keep it elsewhere", path, o.To)
		}
	}
	if o.RootKey != "" && isWithin(o.RootKey, o.Key) {
		return nil, errors.New("--key and --root-key must be two files")
	}
	s := new(signer)
	err := keyfile.Decode(o.Key, &s.signingKey, s.check)
	missing := errors.Is(err, fs.ErrNotExist)
	switch {
	case missing && o.RootKey == "":
		return nil, fmt.Errorf("there is no signing key %s: name it with --key, or have --root-key FILE appoint a new one", o.Key)
	case err != nil && !missing:
		return nil, fmt.Errorf("--key %s cannot be used: %w", o.Key, err)
	}
	if o.RootKey != "" {
		err = s.appoint(o)
	}
	if err != nil {
		return nil, err
	}
	published, err := bounded.ReadFile(filepath.Join(o.To, rootFile), descriptionLimit)
	if err == nil && strings.TrimSpace(string(published)) != hex.EncodeToString(s.Root) {
		return nil, fmt.Errorf("%s names another offline key, and tabs trust only that: use it, or delete the file to start anew", filepath.Join(o.To, rootFile))
	}
	return s, nil
}

// isWithin reports whether a path is a folder or is below it.
func isWithin(path, folder string) bool {
	path, _ = filepath.Abs(path)
	folder, _ = filepath.Abs(folder)
	relative, err := filepath.Rel(folder, path)
	return err == nil && filepath.IsLocal(relative)
}

func (s *signer) check() (err error) {
	err = checkKey(s.Format, s.Seed, "a signing key")
	if err != nil {
		return err
	}
	if len(s.Root) != ed25519.PublicKeySize {
		return fmt.Errorf("root: %d bytes, want %d", len(s.Root), ed25519.PublicKeySize)
	}
	s.last, s.rotations, err = launcher.Open(s.Manifest, [32]byte(s.Root))
	return err
}

// appoint replaces the signing key. It creates the offline key only if nothing has been signed yet.
func (s *signer) appoint(o *Options) error {
	root := new(rootKey)
	err := keyfile.Decode(o.RootKey, root, func() error { return checkKey(root.Format, root.Seed, "an offline key") })
	if errors.Is(err, fs.ErrNotExist) && s.Root == nil {
		root = &rootKey{Format: keyFormat, Seed: newSeed()}
		s.newRoot, err = root, nil
	}
	if err != nil {
		return fmt.Errorf("--root-key %s cannot be used: %w", o.RootKey, err)
	}
	private := ed25519.NewKeyFromSeed(root.Seed)
	public := private.Public().(ed25519.PublicKey)
	if s.Root != nil && !bytes.Equal(s.Root, public) {
		return fmt.Errorf("--root-key %s did not appoint the signing key %s", o.RootKey, o.Key)
	}
	if s.Root == nil && s.newRoot == nil {
		err = s.continuePublished(o.To, [32]byte(public))
	}
	if err != nil {
		return err
	}
	if len(s.rotations) == launcher.MaxRotations {
		return fmt.Errorf("the offline key has appointed %d signing keys, and a manifest holds no more", launcher.MaxRotations)
	}
	s.Format, s.Seed, s.Root = keyFormat, newSeed(), public
	s.rotations = launcher.Appoint(s.rotations, private, ed25519.NewKeyFromSeed(s.Seed))
	return nil
}

// continuePublished takes the earlier appointments from the page, since the signing key's file is lost. It takes none of the
// releases, which a thief of that key may have signed.
func (s *signer) continuePublished(page string, root [32]byte) error {
	path := filepath.Join(page, step.UpdateManifestKey)
	file, err := bounded.ReadFile(path, descriptionLimit)
	if err == nil {
		_, s.rotations, err = launcher.Open(file, root)
	}
	if err != nil {
		return fmt.Errorf("without the signing key, %s must be the last manifest that was published: %w", path, err)
	}
	return nil
}

// sign returns the manifest's file, once the keys and that file are stored.
func (s *signer) sign(m *launcher.Manifest, o *Options) ([]byte, error) {
	s.Manifest = launcher.Sign(m, s.rotations, ed25519.NewKeyFromSeed(s.Seed))
	_, _, err := launcher.Open(s.Manifest, [32]byte(s.Root))
	if err != nil {
		return nil, fmt.Errorf("tabs would refuse the manifest: %w", err)
	}
	if s.newRoot != nil {
		err = keyfile.Write(o.RootKey, s.newRoot)
	}
	if err != nil {
		return nil, fmt.Errorf("--root-key %s cannot be written: %w", o.RootKey, err)
	}
	err = keyfile.Write(o.Key, &s.signingKey)
	if err == nil {
		return s.Manifest, nil
	}
	if s.newRoot != nil {
		os.Remove(o.RootKey) // it has appointed nobody, so the next attempt must begin anew
	}
	return nil, fmt.Errorf("--key %s cannot be written: %w", o.Key, err)
}
