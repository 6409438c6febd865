package holdings

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Keys says who can decrypt what, by the requests and key shares of a run so far. A share counts whether or not it has effect
// or has reached its recipient, who could fetch it from any replica.
type Keys struct {
	history *model.History
	users   map[sim.HostID][]decode.Key
}

// NewKeys returns the keys that hosts hold now.
func NewKeys(h *model.History) *Keys {
	k := &Keys{history: h, users: map[sim.HostID][]decode.Key{}}
	for i := range h.Truth.Hosts {
		k.addUser(sim.HostID(i+1), h.Truth.Hosts[i].Identity)
	}
	for _, r := range h.Requests {
		k.addUser(r.Host, r.Identity)
	}
	return k
}

func (k *Keys) addUser(h sim.HostID, user decode.Key) {
	if user != (decode.Key{}) && !slices.Contains(k.users[h], user) {
		k.users[h] = append(k.users[h], user)
	}
}

// UsersOf returns the identities whose private keys a host has had: its own, and all that signed in there.
func (k *Keys) UsersOf(h sim.HostID) []decode.Key { return k.users[h] }

// ShareFor returns a key share that a user made or can open, or nil.
func (k *Keys) ShareFor(user decode.Key, key *model.KeyEpoch) *model.Operation {
	for _, share := range key.Shares {
		if k.Gives(share, user) {
			return share
		}
	}
	return nil
}

// Gives reports whether a user made a key share or can open it. The envelopes of honest hosts are not opened again, since the
// checker confidentiality does that.
func (k *Keys) Gives(share *model.Operation, user decode.Key) bool {
	if share.Honest {
		return share.Signer == user || share.KeyShare.Envelopes[user] != nil
	}
	return share.Author == user && share == share.KeyShare.Epoch.Shares[0] || k.history.ShareGivesKey(share, user)
}

// CanRead reports whether a host that has the bytes of a find can read it.
func (k *Keys) CanRead(h sim.HostID, f Find) bool {
	return f.Key == nil || slices.ContainsFunc(k.users[h], func(user decode.Key) bool { return k.ShareFor(user, f.Key) != nil })
}
