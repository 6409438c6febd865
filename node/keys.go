package node

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// deviceRecord is the disk key of the device key's seed.
const deviceRecord = "device"

// In disk format 2, each device key that is created on a disk also has an empty record: devicePrefix and the public key
// in hex. When two first boots create keys at once, later boots sign with the one that was saved last, and ask for the
// missing receipts of both.
const devicePrefix = deviceRecord + "/"

// keyCommit identifies the commit that writes the device key.
const keyCommit = uint64('K') << 56

// keys holds the device key, which is stored on the disk, and the identity key, which is not: the user supplies it at
// every sign-in. It implements journal.Signer.
type keys struct {
	store       *op.Store // derives keys and signs; nil before the boot
	device      ed25519.PrivateKey
	identity    ed25519.PrivateKey
	certificate [64]byte
}

// boot loads the device key from the disk, or derives a new one from the boot entropy. The caller must save a new key.
func (k *keys) boot(in *step.Boot, store *op.Store) (isNew bool) {
	k.store = store
	for _, r := range in.Disk {
		if r.Key == deviceRecord && len(r.Value) == ed25519.SeedSize {
			k.device = store.Ed25519().NewKeyFromSeed(r.Value)
			return false
		}
	}
	seed := sha256.Sum256(append([]byte("lgos-device-key-1"), in.Entropy[:]...))
	k.device = store.Ed25519().NewKeyFromSeed(seed[:])
	return true
}

// signIn sets the identity key and certifies the device with it.
func (k *keys) signIn(seed []byte) {
	k.identity = k.store.Ed25519().NewKeyFromSeed(seed)
	k.certificate = k.store.Certify(k.identity, op.KeyOf(k.device))
}

func (k *keys) Device() ed25519.PrivateKey { return k.device }

func (k *keys) Identity() op.Key {
	if k.identity == nil {
		return op.Key{} // nobody has signed in
	}
	return op.KeyOf(k.identity)
}

func (k *keys) Certificate() [64]byte { return k.certificate }

// saveDeviceKey commits the device key. It must reach the disk before anything that is signed with it.
func (n *Node) saveDeviceKey(strict bool) {
	n.keyUnsaved = false
	put := []step.Record{{Key: deviceRecord, Value: n.keys.device.Seed()}}
	if public := op.KeyOf(n.keys.device); n.cfg.Kernel.DiskFormat() >= 2 {
		put = append(put, step.Record{Key: devicePrefix + hex.EncodeToString(public[:])})
	}
	n.out.Commit(keyCommit, strict, put, nil)
}

// devicesOn returns the device keys that were created on a disk of format 2.
func (n *Node) devicesOn(disk []step.Record) (devices []op.Key) {
	for _, r := range disk {
		if name, ok := strings.CutPrefix(r.Key, devicePrefix); ok && n.cfg.Kernel.DiskFormat() >= 2 {
			if b, err := hex.DecodeString(name); err == nil && len(b) == len(op.Key{}) {
				devices = append(devices, op.Key(b))
			}
		}
	}
	return devices
}

// signIn changes the node's user, and starts the work that needs an identity.
func (n *Node) signIn(seed []byte) {
	previous := n.keys.Identity()
	n.keys.signIn(seed)
	for _, k := range n.keyrings {
		if n.keys.Identity() != previous && k.HoldsPlaintext() {
			n.graphs[k.Log].Clear() // it reads the plaintext that SignIn forgets; rebuildSealedGraphs fills it again
		}
		k.SignIn(n.keys.identity)
	}
	if n.keys.Identity() != previous && len(n.subscriptions) > 0 { // the applications' views depend on the user
		n.scheduler.Soon(refreshViews, viewDelay, n.out)
	}
	n.scheduleKeySharing(n.keyrings...)
	n.probeBeacons()
}
