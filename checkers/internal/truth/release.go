package truth

import (
	"slices"
	"strconv"
)

// Release describes the code that a host runs in one boot.
type Release struct {
	Name     string // as a scenario names it: a number, a released commit, a revision or a file
	Protocol uint8  // the highest protocol version that it speaks, which is also the number of its release
	Schema   uint8  // the highest schema that it knows
	Compiled bool   // it is the code of another build; otherwise this build's node acts as the release
	Current  bool   // it is this build's node, as the newest release
	Fixed    bool   // it is this build's node, as release 5 or later, so the checkers may require every fix
}

// Describe names a release for a message.
func Describe(r Release) string {
	switch {
	case r.Current:
		return "this build"
	case r.Compiled:
		return r.Name
	}
	return "release " + r.Name
}

// DiskFormat returns the format of the disks that the release writes.
func (r Release) DiskFormat() uint8 {
	if r.Protocol >= 4 {
		return 2
	}
	return 1
}

// numbered returns this build's node, acting as a release.
func numbered(protocol, schema uint8) Release {
	return Release{Name: strconv.Itoa(int(protocol)), Protocol: protocol, Schema: schema}
}

// ReleaseIn returns the release that a host runs in a boot, counted from 1. Where nodes update themselves, it is known only
// once that boot has begun.
func ReleaseIn(h *Host, life uint32) Release {
	switch {
	case h.Booted != nil:
		return h.Booted(life)
	case life > 1 && h.Then != 0:
		return numbered(h.Then, h.Then)
	}
	return numbered(h.Protocol, h.Schema)
}

// ReleasesOf returns every release that a host may run.
func ReleasesOf(h *Host) []Release {
	if h.Releases != nil {
		return h.Releases
	}
	return slices.Compact([]Release{ReleaseIn(h, 1), ReleaseIn(h, 2)})
}

// SchemaIn returns the highest schema that a host knows in the given boot.
func SchemaIn(h *Host, life uint32) uint8 { return ReleaseIn(h, life).Schema }

// Speaks reports whether a host speaks a protocol version in the given boot.
func Speaks(h *Host, protocol uint8, life uint32) bool {
	return ReleaseIn(h, life).Protocol >= protocol
}

// AlwaysSpeaks reports whether a host speaks a protocol version in every boot.
func AlwaysSpeaks(h *Host, protocol uint8) bool {
	return !slices.ContainsFunc(ReleasesOf(h), func(r Release) bool { return r.Protocol < protocol })
}

// ProtocolInUse reports whether any honest host may speak a protocol version.
func (t Index) ProtocolInUse(protocol uint8) bool {
	return slices.ContainsFunc(t.Hosts, func(h Host) bool {
		return h.Honest && slices.ContainsFunc(ReleasesOf(&h), func(r Release) bool { return r.Protocol >= protocol })
	})
}
