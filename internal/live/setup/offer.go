package setup

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Offer is a space that is yet to be founded: all of its genesis but the owner.
type Offer struct {
	Name        string   `json:"name"`
	Nonce       []byte   `json:"nonce"`
	Timekeepers [][]byte `json:"timekeepers"`
	Quota       uint64   `json:"quota,omitempty"`
	Voters      []Voter  `json:"voters,omitempty"` // an offer that v0.3 has stored has none, and keeps charter version 2
}

// MaxNameBytes limits the name of a space.
const MaxNameBytes = 100

// IsName reports whether a text is one line that is short enough to name a space.
func IsName(text string) bool {
	return len(text) <= MaxNameBytes && utf8.ValidString(text) && !strings.ContainsFunc(text, unicode.IsControl)
}

// Voter is a beacon that certifies checkpoints.
type Voter struct {
	Key     []byte    `json:"key"`
	Address step.Addr `json:"address"`
}

// Genesis returns the first operation of the offered space, as the identity with a seed signs it. It is the same every time.
func (o *Offer) Genesis(ownerSeed []byte, secrecy op.Secrecy) ([]byte, error) {
	err := checkKeys(field{"the owner's seed", ownerSeed})
	if err != nil {
		return nil, err
	}
	f, err := o.founding(op.KeyOf(ed25519.NewKeyFromSeed(ownerSeed)), secrecy)
	if err != nil {
		return nil, err
	}
	device := sha256.Sum256(slices.Concat([]byte("lgos-founding-device-1"), ownerSeed, o.Nonce))
	return rights.Genesis(f, [32]byte(ownerSeed), device, 1), nil
}

// CheckSealed verifies that an owner has signed the genesis of the offered space, and has sealed it.
func (o *Offer) CheckSealed(genesis []byte, owner op.Key) error {
	want, err := o.founding(owner, op.SharedHistory)
	if err != nil {
		return err
	}
	got, err := OpenGenesis(genesis)
	if err != nil {
		return err
	}
	if !bytes.Equal(got.Args, want.Args()) || got.Identity != owner {
		return errors.New("genesis: it does not found the offered space, with this identity as its owner")
	}
	return nil
}

func (o *Offer) founding(owner op.Key, secrecy op.Secrecy) (f op.Founding, err error) {
	if len(o.Nonce) != len(f.Nonce) {
		return f, fmt.Errorf("nonce: %d bytes, want %d", len(o.Nonce), len(f.Nonce))
	}
	// The owner may be away, or be a server, so admins must be able to remove admins.
	charter := op.Charter{Delegation: true, Secrecy: secrecy, Quota: o.Quota, Version: op.CharterV2}
	for _, key := range o.Timekeepers {
		err = checkKeys(field{"timekeepers", key})
		if err != nil {
			return f, err
		}
		charter.Timekeepers = append(charter.Timekeepers, op.Key(key))
	}
	slices.SortFunc(charter.Timekeepers, op.Key.Compare)
	if len(o.Voters) > 0 {
		charter.Version = op.CharterV3
		charter.Voters, err = o.voters()
	}
	if err != nil {
		return f, err
	}
	members := []op.Membership{{Identity: owner, Role: op.Owner}}
	return op.Founding{Name: o.Name, Nonce: [16]byte(o.Nonce), Members: members, Charter: charter}, nil
}

// voters returns the voters, of which a majority is a quorum.
func (o *Offer) voters() (v op.Voters, err error) {
	if len(o.Voters) > MaxServers {
		return v, fmt.Errorf("voters: %d, want at most %d", len(o.Voters), MaxServers)
	}
	for _, voter := range o.Voters {
		err = checkKeys(field{"voters", voter.Key})
		if err != nil {
			return v, err
		}
		if v.Has(op.Key(voter.Key)) {
			return v, errors.New("voters: two have the same key")
		}
		v.Members = append(v.Members, op.Voter{Key: op.Key(voter.Key), Addr: voter.Address})
	}
	slices.SortFunc(v.Members, func(a, b op.Voter) int { return a.Key.Compare(b.Key) })
	v.Quorum = len(v.Members)/2 + 1
	return v, nil
}

// OpenGenesis verifies and decodes the first operation of a space.
func OpenGenesis(b []byte) (*op.Operation, error) {
	genesis, err := op.NewStore(2 * op.MaxBytes).Open(b)
	if err != nil {
		return nil, fmt.Errorf("genesis: %w", err)
	}
	if !genesis.IsGenesis() || genesis.Fault != "" {
		return nil, errors.New("genesis: it is not the first operation of a space")
	}
	return genesis, nil
}
