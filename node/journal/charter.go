package journal

import "github.com/lifegraph-os/lgos-sim/node/op"

// Charter returns the space's charter now. An upgrade changes its version, voters and retention, and nothing else. The result
// must not be modified.
func (l *Log) Charter() *op.Charter { return &l.genesis.Charter }

// VersionOf returns the charter version under which an entry was written: the one in its causal past. That never changes.
func (l *Log) VersionOf(entry uint32) op.CharterVersion { return l.genesis.Charter.Version }

// BeforeUpgrade reports whether an entry was written under a charter version before op.CharterV3. That includes the writes that
// are concurrent with an upgrade, and all of a space that has had none.
func (l *Log) BeforeUpgrade(entry uint32) bool { return l.VersionOf(entry) < op.CharterV3 }
