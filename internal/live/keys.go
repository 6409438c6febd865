//go:build !wasm

package live

import (
	"crypto/ed25519"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"

	"github.com/lifegraph-os/lgos-sim/internal/live/keyfile"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/overlay"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// The files of a data folder. A beacon that runs alone needs only its own two.
const (
	serverFile   = "server.json"
	beaconFile   = "beacon.json"
	beaconStore  = "beacon.db"
	ownerStore   = "owner.db" // of the node that grants roles when the beacon runs elsewhere
	gatewayStore = "gun.db"
	lockFile     = "server.lock"
)

const fileFormat = 1

// Addresses below firstAssigned are the server's own.
const (
	beaconAddress step.Addr = setup.Service + 1 + iota
	ownerAddress
	gatewayAddress
	firstAssigned = 16
)

// keys is the content of serverFile.
type keys struct {
	Format  int    `json:"format"`
	Secret  []byte `json:"secret"` // from which all keys and tokens of the server derive
	Genesis []byte `json:"genesis"`
	Links   uint32 `json:"links"` // how often the invitation links have been replaced

	name  string
	space op.SpaceID
}

// openKeys reads a data folder's keys. If it has none, it founds a space with the given name.
func openKeys(dir, name string) (k *keys, founded bool, err error) {
	k = new(keys)
	path := filepath.Join(dir, serverFile)
	if err := keyfile.Read(path, k, k.check); !errors.Is(err, fs.ErrNotExist) {
		return k, false, err
	}
	for _, other := range []string{beaconFile, beaconStore, ownerStore, gatewayStore} {
		if _, err := os.Lstat(filepath.Join(dir, other)); err == nil {
			return nil, false, fmt.Errorf("%s is missing, but %s is there: restore it, or choose another --data folder", path, other)
		}
	}
	k = &keys{Format: fileFormat, Secret: make([]byte, 32)}
	rand.Read(k.Secret)
	owner := [32]byte(k.derive("owner"))
	// Nobody signs in as the owner, so admins must be able to remove admins.
	founding := op.Founding{Name: name, Nonce: [16]byte(k.derive("nonce")), Charter: op.Charter{Delegation: true, Version: op.CharterV2}}
	founding.Members = []op.Membership{{Identity: k.publicKey("owner"), Role: op.Owner}}
	k.Genesis = rights.Genesis(founding, owner, [32]byte(k.derive("founding device")), 1)
	if err := k.check(); err != nil {
		return nil, false, err
	}
	return k, true, k.save(dir)
}

func (k *keys) save(dir string) error { return keyfile.Write(filepath.Join(dir, serverFile), k) }

// check verifies that the secret founded the space, and notes the space's name and id.
func (k *keys) check() error {
	if err := checkFormat(k.Format); err != nil {
		return err
	}
	genesis, err := op.NewStore(2 * op.MaxBytes).Open(k.Genesis)
	if err != nil {
		return fmt.Errorf("genesis: %w", err)
	}
	founding, ok := op.FoundingOf(genesis.Args)
	if !ok || len(founding.Members) != 1 || founding.Members[0].Identity != k.publicKey("owner") {
		return errors.New("secret: it did not found the space in genesis")
	}
	k.name, k.space = founding.Name, op.SpaceOf(genesis.Args)
	return nil
}

func checkFormat(format int) error {
	if format != fileFormat {
		return fmt.Errorf("it has format %d, and this release reads format %d", format, fileFormat)
	}
	return nil
}

// derive returns 32 secret bytes for a purpose.
func (k *keys) derive(purpose string) []byte {
	mac := hmac.New(sha256.New, k.Secret)
	mac.Write([]byte("lgos-live-1 " + purpose))
	return mac.Sum(nil)
}

func (k *keys) publicKey(purpose string) op.Key {
	return op.KeyOf(ed25519.NewKeyFromSeed(k.derive(purpose)))
}

// token returns the token of a role's invitation link.
func (k *keys) token(role op.Role) string {
	return base64.RawURLEncoding.EncodeToString(k.derive(fmt.Sprintf("token %d %d", role, k.Links))[:18])
}

// addressOf assigns an address by a keyed hash. So the server needs no table, and nobody can search offline for a key that
// takes another node's address.
func (k *keys) addressOf(key op.Key) step.Addr {
	hash := binary.BigEndian.Uint64(k.derive(fmt.Sprintf("address %x", key[:])))
	return step.Addr(firstAssigned + hash%(math.MaxUint32-firstAssigned))
}

func (k *keys) admission(addr step.Addr, key op.Key, iceServers []string) setup.Admission {
	issuer := ed25519.NewKeyFromSeed(k.derive("issuer"))
	public := op.KeyOf(issuer)
	return setup.Admission{
		Name: k.name, Space: k.space[:], Genesis: k.Genesis, Beacons: []step.Addr{beaconAddress}, Address: addr,
		Certificate: overlay.Certify(issuer, addr, key), Issuer: public[:], ICEServers: append([]string{}, iceServers...),
	}
}

// ownSetup returns the setup of the node at one of the server's own addresses.
func (k *keys) ownSetup(addr step.Addr, iceServers []string) *setup.Setup {
	purpose := fmt.Sprintf("address key %d", addr)
	return &setup.Setup{Admission: k.admission(addr, k.publicKey(purpose), iceServers), AddressSeed: k.derive(purpose), Beacon: addr == beaconAddress}
}
