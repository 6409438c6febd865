package spec

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// zeroMeaning is what a 0 or an empty list means where a user writes it. In a Go struct it stands for the key's default.
type zeroMeaning int

const (
	zeroPlain   zeroMeaning = iota // the struct's 0 means what the user does, or what the manual says of 0, or is refused
	zeroUnset                      // it stands for the default, with a warning
	zeroLiteral                    // it is noted in the struct's Zeros, which the code that applies the default reads
	zeroOff                        // it is noted likewise, and the whole group, workload, fault or strategy does nothing; see Active
	zeroInstant                    // it becomes 1ns, the shortest time that the layers below do not take for their default
)

// zeroRule gives some keys a meaning of 0. Its lists are separated by spaces.
type zeroRule struct {
	in      string // a topic of the reference, for all its kinds, or TOPIC/NAME
	keys    string
	meaning zeroMeaning
	unless  string // the rule does not apply if one of these keys is set
}

// zeroRules returns the rules, of which the first that applies counts. Without one, 0 gets a warning if the reference gives its
// key a default, so a new key needs a rule only to do better than that.
func zeroRules() []zeroRule {
	const selectors = "share hosts groups sites"
	return []zeroRule{
		{"key/scenario", "durable", zeroLiteral, ""},
		{"key/scenario", "tail node_range", zeroPlain, ""},
		{"key/scenario", "edges seed", zeroUnset, ""},
		{"key/groups", "count share", zeroOff, "count share"},
		{"key/groups", "count share", zeroUnset, ""},
		{"key/groups.relay", "circuits time bytes", zeroPlain, ""},
		{"key/network", "collect_after", zeroInstant, ""},
		{"key/node", "rollback_window", zeroInstant, ""},
		{"key/disk", "strict", zeroInstant, ""},
		{"key/placements", "beacons", zeroUnset, ""},
		{"key/charters", "quota", zeroUnset, ""},
		{"key/steps", "at", zeroPlain, ""},
		{"key/assert", "eventually", zeroUnset, "at"},
		{"key/rollout.publish", "percent", zeroUnset, "release"},
		{"key/rollout.publish", "percent", zeroLiteral, ""},
		{"key/trigger", "hosts groups", zeroUnset, "hosts groups"},
		{"key/trigger", "hosts", zeroPlain, ""},

		{"workload", "operations edits changes tasks authors until end " + clientKeys, zeroOff, ""},
		{"workload/apps workload/coediting workload/calls workload/crosslinks", "users", zeroOff, ""},
		{"workload/agents", "messages", zeroLiteral, ""},
		{"workload/history", "reads", zeroLiteral, ""},
		{"workload/history", "poll", zeroPlain, ""},
		{"workload/trace", "concurrent", zeroLiteral, ""},
		{"workload/trace", "limit near far", zeroPlain, ""},
		{"workload/broadcasts", "senders", zeroPlain, ""},
		{"workload/compute", "size quorum", zeroUnset, ""},
		{"workload/tasks", "workers", zeroLiteral, ""},
		{"workload/tasks", "steps priorities", zeroUnset, ""},

		{"fault", selectors, zeroOff, selectors},
		{"fault", "share", zeroUnset, ""},
		{"fault", "to other", zeroOff, "to other"},
		{"fault", "count length times at_once loss dup corrupt reorder hold", zeroOff, ""},
		{"fault/slow", "extra", zeroOff, "factor bandwidth"},
		{"fault/slow", "factor", zeroUnset, ""},
		{"fault/clock-skew", "most", zeroPlain, ""},
		{"fault/clock-jump", "most", zeroOff, "least"},
		{"fault/clock-jump", "least", zeroPlain, ""},
		{"fault/full-disk", "reclaim", zeroPlain, ""},

		{"strategy/cheater", "rate", zeroOff, ""},
		{"strategy/hoarder", "orphans", zeroOff, "refused pages"},
		{"strategy/hoarder", "orphans", zeroLiteral, ""},
		{"strategy/hoarder", "bytes", zeroPlain, ""},
		{"workload/contests", "at", zeroLiteral, ""},
		{"strategy/sleeper", "at", zeroLiteral, ""},
	}
}

// clientKeys are the keys under which workloads name the groups that do their work.
const clientKeys = "groups by among givers requesters writers"

func (r zeroRule) appliesTo(m mapping, key string) bool {
	in := strings.Fields(r.in)
	isInside := slices.Contains(in, m.topic) || slices.Contains(in, m.topic+"/"+m.name)
	return isInside && slices.Contains(strings.Fields(r.keys), key) && !slices.ContainsFunc(strings.Fields(r.unless), m.isSet)
}

// meaningOfZero returns what it means that the user set a key to 0.
func (m mapping) meaningOfZero(key string) zeroMeaning {
	for _, r := range zeroRules() {
		if r.appliesTo(m, key) {
			return r.meaning
		}
	}
	if m.name == "node.limits" || m.structDefault(key) != "" {
		return zeroUnset
	}
	return zeroPlain
}

// structDefault returns, in words, the default for which a key's 0 stands in a struct, or "" if the reference gives none.
func (m mapping) structDefault(key string) string {
	for _, e := range reference.All() {
		if e.Topic != m.topic || e.Name != m.name {
			continue
		}
		for _, f := range e.Fields {
			onlyInFiles := func(d FileDefault) bool { return d.Doc == f.Default && slices.Contains(d.Keys, key) }
			if f.Key == key && !slices.ContainsFunc(FileDefaults(), onlyInFiles) {
				return f.Default
			}
		}
	}
	return ""
}

// zeroText returns how a file writes a number or list that is zero, and "" for any other value.
func zeroText(v reflect.Value) string {
	switch {
	case !isZero(v):
		return ""
	case v.CanInt() || v.CanUint() || v.CanFloat():
		return "0"
	case v.Kind() == reflect.Slice || v.Type() == reflect.TypeFor[netsim.HostSet]():
		return "[]"
	}
	return ""
}

// readZeros gives each 0 and empty list of a file its meaning. It precedes fillDefaults.
func readZeros(s *Scenario, doc *yamlfile.Document) {
	for _, m := range s.mappings() {
		for _, f := range m.fields() {
			if doc.Has(m.path+f.Key) && zeroText(f.Value) != "" {
				m.readZero(f, doc)
			}
		}
	}
}

func (m mapping) readZero(f yamlfile.Field, doc *yamlfile.Document) {
	if m.setSynonym(f.Key) {
		return
	}
	switch m.meaningOfZero(f.Key) {
	case zeroLiteral, zeroOff:
		explicit.Add(explicit.Of(m.value), f.Key)
	case zeroInstant:
		f.Value.SetInt(int64(time.Nanosecond))
	case zeroUnset:
		doc.Warn(m.path+f.Key, "%s", unsetWarning(zeroText(f.Value), m.structDefault(f.Key)))
	}
}

// setSynonym sets the other key that says what this key's 0 does, and reports whether there is one.
func (m mapping) setSynonym(key string) bool {
	switch v := m.value.Addr().Interface().(type) {
	case *Broadcast:
		if key == "batch" {
			v.Unbatched = true
			return true
		}
	case *workload.Tasks:
		if key == "tolerance" && slices.Contains([]string{"", step.CompareExact, step.CompareTolerance}, v.Compare) {
			v.Compare = step.CompareExact
			return true
		}
	}
	return false
}

func unsetWarning(written, byDefault string) string {
	if byDefault != "" {
		byDefault = " (default: " + strings.ReplaceAll(byDefault, "`", "") + ")"
	}
	return fmt.Sprintf("%s is read as if the key were left out%s; remove the key, or give another value", written, byDefault)
}
