//go:build !wasm

package live

import (
	"crypto/ed25519"
	"encoding/base64"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The files of a data folder. A beacon that runs alone needs only its own two.
const (
	serverFile   = "server.json"
	beaconFile   = "beacon.json"
	beaconStore  = "beacon.db"
	ownerStore   = "owner.db" // of the node that knows the roles when the beacon runs elsewhere
	gatewayStore = "gun.db"
	lockFile     = "server.lock"
)

// fileFormat is that of a new data folder. One of format 1 has none of the optional keys, and keeps its format.
const fileFormat = 2

// keys is the content of serverFile.
type keys struct {
	Format  int    `json:"format"`
	Secret  secret `json:"secret"`  // from which all keys and tokens of the server derive
	Genesis []byte `json:"genesis"` // nil until the owner has founded a sealed space
	Links   uint32 `json:"links"`   // how often the invitation links have been replaced

	Sealed     *setup.Offer `json:"sealed,omitempty"`      // the space that the first admin founds, if the server does not
	BeaconURLs []string     `json:"beacon_urls,omitempty"` // of the further servers

	Unstarted []step.Addr `json:"unstarted,omitempty"` // the further beacons that have not asked for their first start
	VoterKey  string      `json:"voter_key,omitempty"` // see chooseVoterKey; set by an upgrade

	Kind setup.Kind `json:"kind,omitempty"` // of a space that a member has founded beside the first
	Name string     `json:"name,omitempty"` // of such a space, if its founder has renamed it

	// Founded names the folders of all founded spaces that this server has had. One that is named and gone was removed by the
	// operator, and must stay away. One that is not named is newer than the backup from which this file comes.
	Founded []string `json:"founded,omitempty"`

	// Deleted names those whose founders have deleted them, each with the signature of that request.
	Deleted map[string][]byte `json:"deleted,omitempty"`
}

// readKeys reads a data folder's keys. It returns nil if the folder is new.
func readKeys(dir string) (*keys, error) {
	k := new(keys)
	path := filepath.Join(dir, serverFile)
	err := keyfile.Read(path, k, k.check)
	if !errors.Is(err, fs.ErrNotExist) {
		return k, err
	}
	for _, other := range []string{beaconFile, beaconStore, ownerStore, gatewayStore, spacesFolder} {
		_, err := os.Lstat(filepath.Join(dir, other))
		if err == nil {
			return nil, &keyfile.Damage{Path: path, Problem: "is missing, but " + other + " is there", Fix: "restore it, or choose another --data folder"}
		}
	}
	return nil, nil
}

// newKeys founds a space or, if it is to be sealed, prepares the offer from which a user will.
func newKeys(seed secret, name string, o *Options) (k *keys, err error) {
	k = &keys{Format: fileFormat, Secret: seed, BeaconURLs: o.BeaconURLs}
	offer := &setup.Offer{Name: name, Nonce: k.Secret.derive("nonce")[:16], Quota: o.Quota}
	if o.Sealed {
		k.Sealed = offer
	}
	for server := range 1 + len(k.BeaconURLs) {
		timekeeper := op.KeyOf(ed25519.NewKeyFromSeed(k.identityOf(server)))
		offer.Timekeepers = append(offer.Timekeepers, timekeeper[:])
		voter := timekeeper
		if o.NoBeacon {
			voter = op.KeyOf(ed25519.NewKeyFromSeed(k.ownIdentityOf(server)))
		}
		offer.Voters = append(offer.Voters, setup.Voter{Key: voter[:], Address: beaconOf(server)})
		if server > 0 {
			k.Unstarted = append(k.Unstarted, beaconOf(server))
		}
	}
	if !o.Sealed {
		k.Genesis, err = offer.Genesis(k.identityOf(0), op.Plain)
	}
	return k, err
}

func (k *keys) save(dir string) error { return writeKeyFile(filepath.Join(dir, serverFile), k) }

// writeKeyFile writes a file of a data folder.
func writeKeyFile(path string, value any) error {
	err := keyfile.Write(path, value)
	if err != nil {
		return keyfile.ExplainDenial(err)
	}
	leaveToFolderOwner(path)
	return nil
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// hasContent is exists, but false for an empty file.
func hasContent(path string) bool {
	info, err := os.Stat(path)
	if err != nil {
		return !errors.Is(err, fs.ErrNotExist)
	}
	return info.Size() > 0
}

// leaveToFolderOwner keeps one start as root, as for --new-links, from locking the service out. A failure does not stop this
// server, which can use the file either way.
func leaveToFolderOwner(path string) { _ = keyfile.InheritOwner(path) }

// check verifies that the secret belongs to the space.
func (k *keys) check() error {
	err := checkFormat(k.Format)
	switch {
	case err != nil:
		return err
	case k.VoterKey != "" && k.VoterKey != ownersKey && k.VoterKey != ownKey:
		return fmt.Errorf("voter_key: %q, want %q or %q", k.VoterKey, ownersKey, ownKey)
	case len(k.BeaconURLs) >= setup.MaxServers:
		return fmt.Errorf("beacon_urls: %d, want fewer than %d", len(k.BeaconURLs), setup.MaxServers)
	case k.Name != "" && !setup.IsFoundedName(k.Name):
		return setup.ErrFoundedName
	case slices.ContainsFunc(slices.Collect(maps.Keys(k.Deleted)), isNoSpaceFolder):
		return errors.New("deleted: each key must be the 16 digits that name a space's folder")
	case k.Sealed != nil && !slices.Equal(k.Sealed.Nonce, k.Secret.derive("nonce")[:16]):
		return errors.New("secret: it did not make the offer in sealed")
	case k.Sealed != nil && k.Genesis == nil:
		return nil
	}
	s, err := k.space("")
	switch {
	case err != nil:
		return err
	case k.Sealed != nil && len(s.Members) == 1:
		return k.Sealed.CheckSealed(k.Genesis, s.Members[0].Identity)
	case len(s.Members) != 1 || s.Members[0].Identity != k.Secret.publicKey("owner"):
		return errors.New("secret: it did not found the space in genesis")
	}
	return nil
}

func checkFormat(format int) error {
	if format < 1 || format > fileFormat {
		return fmt.Errorf("it has format %d, and this release reads formats 1 to %d", format, fileFormat)
	}
	return nil
}

// identityOf returns the seed of the identity under which a server keeps time. That of the first also owns a space that is
// not sealed.
func (k *keys) identityOf(server int) []byte {
	if server == 0 && k.Sealed == nil {
		return k.Secret.derive("owner")
	}
	return k.ownIdentityOf(server)
}

// ownIdentityOf returns the seed of a server's identity that has no role.
func (k *keys) ownIdentityOf(server int) []byte {
	return k.Secret.derive(fmt.Sprint("timekeeper ", server))
}

// hasOwnKey reports whether a server's beacon has another identity than the owner. A node has only one, so in a plain space the
// first beacon has the owner's, unless --no-beacon kept it apart at the founding or at the upgrade.
func (k *keys) hasOwnKey(s *space, server int, noBeacon bool) bool {
	if k.chooseVoterKey(s, noBeacon) == ownKey {
		return true
	}
	return server > 0 || k.Sealed != nil || s.Voters.Has(op.KeyOf(ed25519.NewKeyFromSeed(k.ownIdentityOf(server))))
}

// issuer returns the secret that all servers of the space have.
func (k *keys) issuer() secret {
	if len(k.BeaconURLs) == 0 {
		return k.Secret
	}
	return k.Secret.derive("servers")
}

// space returns the founded space, whose first server has a URL.
func (k *keys) space(url string) (*space, error) {
	var servers []setup.Server
	if len(k.BeaconURLs) > 0 {
		for i, u := range slices.Concat([]string{url}, k.BeaconURLs) {
			servers = append(servers, setup.Server{Service: serviceOf(i), URL: u})
		}
	}
	s, err := newSpace(k.Genesis, k.Kind, k.issuer(), servers)
	if err == nil && k.Name != "" {
		s.renamed.Store(new(k.Name))
	}
	return s, err
}

// token returns the token of a role's invitation link.
func (k *keys) token(role op.Role) string {
	return base64.RawURLEncoding.EncodeToString(k.Secret.derive(fmt.Sprintf("token %d %d", role, k.Links))[:18])
}

func (k *keys) addressSeedOf(addr step.Addr) secret {
	return k.Secret.derive(fmt.Sprintf("address key %d", addr))
}

// ownSetup returns the setup of the node at one of the servers' own addresses.
func (k *keys) ownSetup(s *space, addr step.Addr, iceServers []string) *setup.Setup {
	seed := k.addressSeedOf(addr)
	return &setup.Setup{
		Admission:   s.admission(addr, op.KeyOf(ed25519.NewKeyFromSeed(seed)), iceServers),
		AddressSeed: seed,
		Beacon:      slices.Contains(s.beacons(), addr),
	}
}
