package model

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// An upgrade is a rights.checkpoint by which a founding owner moves a space of charter version 1 or 2 to version 3. It proves
// the checkpoint of height 1, and may name voters. Such a space has no checkpoint, not even of height 0, before the first is known.

// The version that an upgrade gives, and the default and the limit of a retention.
const (
	upgradedVersion  = 3
	defaultRetention = 30 * 24 * time.Hour
	MaxRetention     = 3650 * 24 * time.Hour
)

// upgradeArgs is the arguments of an upgrade.
type upgradeArgs struct {
	_           struct{} `cbor:",toarray"`
	Version     int
	Value       CheckpointValue
	RetentionMS uint64
}

// upgrades is what a space knows of its upgrades. They raise the charter of the genesis, which so is the newest of any host.
type upgrades struct {
	all     []*Operation
	founded int // the version of the genesis, once there is any
}

// decodeUpgrade returns the arguments of a well-formed upgrade as a certificate without precommits, or nil.
func (b *History) decodeUpgrade(args []byte) *Certificate {
	var u upgradeArgs
	switch v := &u.Value; {
	case b.CBOR.Unmarshal(args, &u) != nil, !bytes.Equal(decode.Encode(&u), args), !v.wellFormed():
	case u.Version != upgradedVersion, u.RetentionMS > uint64(MaxRetention.Milliseconds()):
	case v.Height != 1, v.Previous != decode.Key{}, v.TimeMS != 0, v.Term != 0:
	default:
		return &Certificate{Value: u.Value, upgrade: &u}
	}
	return nil
}

// IsUpgrade reports whether an operation is a well-formed upgrade.
func (o *Operation) IsUpgrade() bool { return o.Certificate != nil && o.Certificate.upgrade != nil }

// StatedRetention returns the retention that an upgrade states.
func (o *Operation) StatedRetention() time.Duration {
	return cmp.Or(time.Duration(o.Certificate.upgrade.RetentionMS)*time.Millisecond, defaultRetention)
}

// IsUpgradeBytes reports whether an encoded operation is an upgrade. It is cheap for most others.
func IsUpgradeBytes(raw []byte) (space decode.Key, is bool) {
	if !bytes.Contains(raw, []byte(CheckpointKind)) {
		return space, false
	}
	b := History{CBOR: decode.NewDecMode(decode.MaxDepth+4, 1<<17)}
	var parts [][]byte
	var h header
	var inside body
	switch {
	case b.CBOR.Unmarshal(raw, &parts) != nil, len(parts) < 3:
	case b.CBOR.Unmarshal(parts[0], &h) != nil, b.CBOR.Unmarshal(parts[1], &inside) != nil:
	default:
		return decode.ToKey(h.Space), inside.Kind == CheckpointKind && b.decodeUpgrade(inside.Args) != nil
	}
	return space, false
}

// upgradeError returns why an upgrade whose heads are in its causal past is inadmissible, or "".
func (s *Space) upgradeError(o *Operation) string {
	switch {
	case s.FoundedVersion() >= upgradedVersion || len(o.CheckpointsPast.Members()) > 0:
		return "the space has charter version 3 in its causal past"
	case s.RightsOps[0].Roles[o.Author] != RoleOwner:
		return "only an owner may upgrade a space"
	}
	return ""
}

// addUpgrade records an admissible upgrade, before its checkpoint.
func (s *Space) addUpgrade(o *Operation) {
	genesis := s.RightsOps[0]
	if len(s.upgrades.all) == 0 {
		s.upgrades.founded = s.CharterVersion()
		s.appendCheckpoint(&Checkpoint{Cut: s.Closure(nil, []*Operation{genesis.Op})})
	}
	s.upgrades.all = append(s.upgrades.all, o)
	genesis.Charter.Second, genesis.Charter.Third = true, true
	genesis.retention = min(cmp.Or(genesis.retention, o.StatedRetention()), o.StatedRetention())
}

// Upgrades returns the admissible upgrades that any host may have. There are several only if they are concurrent.
func (s *Space) Upgrades() []*Operation { return s.upgrades.all }

// FoundedVersion returns the charter version of the genesis, from 1.
func (s *Space) FoundedVersion() int { return cmp.Or(s.upgrades.founded, s.CharterVersion()) }

// CharterVersion returns the version of the charter at a replica with this set, from 1.
func (k *OpSet) CharterVersion() int {
	if slices.ContainsFunc(k.Space.upgrades.all, func(u *Operation) bool { return k.Members.Has(u.Index) }) {
		return upgradedVersion
	}
	return k.Space.FoundedVersion()
}

// AwaitsUpgrade reports whether a replica with a chain still has the charter of version 1 or 2 that an upgrade replaces.
func (s *Space) AwaitsUpgrade(chain Chain) bool { return len(s.upgrades.all) > 0 && len(chain) < 2 }

// HasTrash reports whether a replica with this set has the trash.
func (k *OpSet) HasTrash() bool { return feature.Trash.InCharter(k.CharterVersion()) }

// Retention returns the retention at a replica with this set. Of concurrent upgrades, the shortest counts.
func (k *OpSet) Retention() time.Duration {
	var stated []time.Duration
	for _, u := range k.Space.upgrades.all {
		if k.Members.Has(u.Index) {
			stated = append(stated, u.StatedRetention())
		}
	}
	if len(stated) == 0 {
		return k.Space.Retention()
	}
	return slices.Min(stated)
}

// Inherited returns the indexes of the operations in the causal past of the set's upgrades.
func (k *OpSet) Inherited() (past container.Bitset) {
	for _, u := range k.Space.upgrades.all {
		if k.Members.Has(u.Index) {
			past = past.Union(k.Space.PastOf(u))
		}
	}
	return past
}

// CharterVersion returns the version of the charter in a resolved operation's causal past, from 1. An admissible upgrade has the
// new one.
func (o *Operation) CharterVersion() int {
	provesAny := o.Proves != nil || slices.ContainsFunc(o.CheckpointsPast, func(word uint64) bool { return word != 0 })
	if provesAny {
		return upgradedVersion
	}
	return o.Space.FoundedVersion()
}

// BeforeUpgrade reports whether a resolved operation was written under charter version 1 or 2. That includes the writes that are
// concurrent with an upgrade, and all of a space that has had none.
func (o *Operation) BeforeUpgrade() bool { return o.CharterVersion() < upgradedVersion }

// MayBeBeforeUpgrade is BeforeUpgrade for any operation of a space. If an ancestor is unknown, it goes by the genesis.
func (s *Space) MayBeBeforeUpgrade(o *Operation) bool {
	if len(s.upgrades.all) > 0 && s.history.Resolve(o) && o.Index >= 0 {
		return o.BeforeUpgrade()
	}
	return s.FoundedVersion() < upgradedVersion
}

// RequestedBeforeUpgrade returns the founding version of a space, and whether a request that a host got at a time led to an
// operation under that version although the space was upgraded.
func (b *History) RequestedBeforeUpgrade(space decode.Key, h sim.HostID, at time.Duration) (founded int, before bool) {
	s := b.SpaceByID[space]
	return s.FoundedVersion(), len(s.Upgrades()) > 0 && slices.ContainsFunc(b.Requests, func(r *Request) bool {
		return r.Host == h && r.At == at && b.Ops[r.Op] != nil && s.MayBeBeforeUpgrade(b.Ops[r.Op])
	})
}

// notUnderFirstVersion reports whether an operation has charter version 2 or later in its causal past.
func (s *Space) notUnderFirstVersion(o *Operation) bool {
	if o.Resolved && o.Space == s { // it may be in the middle of its admission, and have no index yet
		return o.CharterVersion() > 1
	}
	return s.FoundedVersion() > 1 || !s.MayBeBeforeUpgrade(o)
}

// IsUpgrade reports whether a checkpoint is that of an upgrade, which no voter has certified.
func (c *Checkpoint) IsUpgrade() bool {
	return len(c.Certificates) > 0 && c.Certificates[0].IsUpgrade()
}

// ElectionIn identifies the voters' agreement on a checkpoint's successor. Upgrades with the same voters share one.
func (c *Checkpoint) ElectionIn(space decode.Key) decode.Key {
	if !c.IsUpgrade() {
		return c.ID
	}
	return (&CheckpointValue{Height: 1, Heads: []decode.Key{}, Next: c.Next, Nonces: [][16]byte{}}).IDIn(space)
}

// contenders returns the successors of a checkpoint, among some, that lay claim to the chain. An upgrade does only if it has a
// successor itself or, while no checkpoint follows any, is the greatest.
func (s *Space) contenders(c *Checkpoint, proven container.Bitset) []*Checkpoint {
	isProven := func(x *Checkpoint) bool { return proven.Has(x.Number) }
	var certified []*Checkpoint
	var greatest *Checkpoint
	for _, x := range c.Children {
		switch {
		case !isProven(x):
		case !x.IsUpgrade() || slices.ContainsFunc(x.Children, isProven):
			certified = append(certified, x)
		case greatest == nil || s.compareUpgrades(x, greatest) > 0:
			greatest = x
		}
	}
	if certified == nil && greatest != nil {
		return []*Checkpoint{greatest}
	}
	return certified
}

func (s *Space) compareUpgrades(a, b *Checkpoint) int {
	x, y := a.ElectionIn(s.ID), b.ElectionIn(s.ID)
	hasVoters := func(c *Checkpoint) int { return min(len(c.Voters.Members), 1) }
	return cmp.Or(cmp.Compare(hasVoters(a), hasVoters(b)), bytes.Compare(x[:], y[:]), bytes.Compare(a.ID[:], b.ID[:]))
}
