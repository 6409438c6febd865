package journal

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// upgrades is what the admitted upgrades of a log have changed. There are several only if they are concurrent.
type upgrades struct {
	charter   *op.Charter // nil before the first
	entries   []uint32
	refused   bool   // see RefuseUpgrades
	namer     op.ID  // the one whose voters the charter has
	followers bitset // they, and the entries that follow one
	inherited bitset // the entries that one of them follows
}

// Charter returns the space's charter now. An upgrade changes its version, voters and retention, and nothing else. The result
// must not be modified, and is another pointer after each upgrade.
func (l *Log) Charter() *op.Charter {
	if l.upgrades.charter != nil {
		return l.upgrades.charter
	}
	return &l.genesis.Charter
}

// VersionOf returns the charter version under which an entry was written: the one in its causal past. That never changes. An
// admitted upgrade has the new version. It also accepts the entry being validated.
func (l *Log) VersionOf(entry uint32) op.CharterVersion {
	u := &l.upgrades
	switch {
	case u.charter == nil:
	case u.followers.has(entry), int(entry) == len(l.Entries) && slices.ContainsFunc(l.nextParents, u.followers.has):
		return u.charter.Version
	}
	return l.genesis.Charter.Version
}

// BeforeUpgrade reports whether an entry was written under a charter version before op.CharterV3. That includes the writes that
// are concurrent with an upgrade, and all of a space that has had none.
func (l *Log) BeforeUpgrade(entry uint32) bool { return l.VersionOf(entry) < op.CharterV3 }

// Inherited reports whether an entry is in the causal past of an upgrade.
func (l *Log) Inherited(entry uint32) bool { return l.upgrades.inherited.has(entry) }

// Upgrades returns the entries of the admitted upgrades, ascending. The result must not be modified.
func (l *Log) Upgrades() []uint32 { return l.upgrades.entries }

// MayUpgrade reports whether the entry being validated could be an upgrade: it follows none, and the release knows them.
func (l *Log) MayUpgrade(e *Entry) bool { return !l.upgrades.refused && l.BeforeUpgrade(e.Index) }

// RefuseUpgrades makes the log that of a node release which does not know op.CharterV3.
func (l *Log) RefuseUpgrades() { l.upgrades.refused = true }

// trackUpgrades must be called for each entry once it is admitted.
func (l *Log) trackUpgrades(e *Entry) {
	u := &l.upgrades
	if e.Op.IsUpgrade() {
		l.adoptUpgrade(e)
	}
	if u.charter != nil && (e.Op.IsUpgrade() || slices.ContainsFunc(l.nextParents, u.followers.has)) {
		u.followers.set(e.Index)
	}
}

// adoptUpgrade merges an upgrade into the charter, in a way that does not depend on the order of arrival. The shortest retention
// counts, so that nothing which one upgrade has let a replica drop is missed under another.
func (l *Log) adoptUpgrade(e *Entry) {
	u, stated := &l.upgrades, &e.Op.Charter
	c := *l.Charter()
	u.entries = append(u.entries, e.Index)
	if u.charter == nil || stated.Retention() < c.Retention() {
		c.RetentionMS = stated.RetentionMS
	}
	if !stated.Voters.IsZero() && bytes.Compare(e.Op.ID[:], u.namer[:]) > 0 {
		u.namer = e.Op.ID
		c.Voters = stated.Voters
	}
	c.Version = stated.Version
	u.charter = &c
	for stack := l.AppendCauses(nil, e); len(stack) > 0; {
		i := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		if !u.inherited.has(i) {
			u.inherited.set(i)
			stack = l.AppendCauses(stack, l.Entries[i])
		}
	}
}

// WithUpgrade adds an upgrade to a version that follows none, since a node drafts its operations for the charter that it has.
func (l *Log) WithUpgrade(version []op.ID) []op.ID {
	u := &l.upgrades
	followsUpgrade := func(id op.ID) bool {
		entry, held := l.Number(id)
		return held && u.followers.has(entry)
	}
	if u.charter == nil || len(version) == 0 || followsUpgrade(l.local.last) || slices.ContainsFunc(version, followsUpgrade) {
		return version
	}
	return append(slices.Clip(version), l.Op(u.entries[0]).ID)
}
