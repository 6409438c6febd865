package op

import (
	"cmp"
	"time"
)

// Charter holds a space's rules about rights. Only an Upgrade changes any.
type Charter struct {
	Resolver   Resolver
	Delegation bool // admins may appoint and remove admins, like owners
	Secrecy    Secrecy
	Quota      uint64 // bytes that an identity may write, and again in each epoch; 0 is unlimited

	Timekeepers []Key // ascending; scoped grants expire by the median of their clocks

	Version CharterVersion

	// From CharterV3 on.
	Voters      Voters // who certifies the first checkpoint; without any, the space has no checkpoints
	RetentionMS uint64 // see Retention; 0 means DefaultRetention
}

// The default and the limit of Charter.Retention.
const (
	DefaultRetention = 30 * 24 * time.Hour
	MaxRetention     = 3650 * 24 * time.Hour
)

// Retention returns for how long what was deleted can be restored.
func (c *Charter) Retention() time.Duration {
	return cmp.Or(time.Duration(c.RetentionMS)*time.Millisecond, DefaultRetention)
}

// CharterVersion selects the rules of node/rights for a space. A node refuses the genesis of a version that it does not
// know, so nodes never apply different rules to one space.
type CharterVersion uint8

const (
	// CharterV1 is the version that every node release knows. Its genesis states no version.
	CharterV1 CharterVersion = iota
	// CharterV2 adds demotions, renewals that cover concurrent writes, and quotas in sealed spaces.
	CharterV2
	// CharterV3 adds checkpoints, the trash, and the order of values and messages by time.
	CharterV3
)

// Number returns the version as a genesis and a scenario state it, counted from 1.
func (v CharterVersion) Number() uint8 { return uint8(v) + 1 }

// Resolver selects how a cycle of revocations that would invalidate each other is settled. See node/rights.
type Resolver uint8

const (
	StrongRemoval Resolver = iota
	Seniority
	Power
)

func (r Resolver) String() string {
	return [...]string{"strong-removal", "seniority", "power", "invalid"}[min(r, 3)]
}

// governance decodes the resolver, the delegation flag and, unless it is the first, the version.
func (r *reader) governance(c *Charter) {
	elements := r.array()
	if elements != 2 && elements != 3 {
		r.fail("a charter has two or three elements")
		return
	}
	resolver := r.uint()
	if resolver > uint64(Power) {
		r.fail("no such resolver")
	}
	c.Resolver = Resolver(resolver)
	c.Delegation = r.bool()
	if elements == 3 {
		version := r.uint()
		c.Version = CharterVersion(version - 1)
		if version < uint64(CharterV2.Number()) || version > uint64(CharterV3.Number()) {
			r.fail("no such charter version")
		}
	}
}

// finality decodes key 7 or 8 of a genesis, which versions before CharterV3 ignore.
func (r *reader) finality(key uint64, c *Charter) {
	switch {
	case c.Version < CharterV3:
		r.raw()
	case key == 7:
		c.Voters = r.voters()
	default:
		c.RetentionMS = r.uint()
		if c.RetentionMS > uint64(MaxRetention.Milliseconds()) {
			r.fail("retention too long")
		}
	}
}
