package spec

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/input/excuses"
	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// KeyDoc describes one key of --set.
type KeyDoc struct{ Name, Doc, Default string }

// key is a key of --set, with the function that applies a value.
type key struct {
	KeyDoc
	apply setter
}

type setter func(s *Scenario, value string) error

// Keys returns the keys that --set accepts for a scenario.
func Keys(s Scenario) []KeyDoc {
	var docs []KeyDoc
	for _, k := range keys(&s) {
		docs = append(docs, k.KeyDoc)
	}
	return docs
}

// Apply returns a copy of the scenario with the overrides applied, and without optional workloads that no host could run.
// The copy has its own Work slice. An error names an unknown key or a key with a bad value.
func Apply(s Scenario, set map[string]string) (Scenario, error) {
	s.Work = slices.Clone(s.Work)
	known := keys(&s)
	hadCongestion := s.Network.Congestion
	followedBrowsers := followsBrowsers(&s.Network)
	if !hasClaims(&s) { // a folder may mix stories with other scenarios, and a shrunk plan may have lost its assertions
		set = maps.Clone(set)
		delete(set, ChecksKey)
	}
	for _, name := range slices.Sorted(maps.Keys(set)) {
		if name == spanKey && hasSpan(&s, set[name]) {
			continue
		}
		if name == liarsKey && isHonestAlready(&s, set[name]) {
			continue
		}
		i := slices.IndexFunc(known, func(k key) bool { return k.Name == name })
		if i < 0 {
			var names []string
			for _, k := range known {
				names = append(names, k.Name)
			}
			return s, fmt.Errorf("--set %s: scenario %s has no such key%s; it has %s", name, s.Name, suggest.Hint(name, names), strings.Join(names, ", "))
		}
		if err := known[i].apply(&s, set[name]); err != nil {
			return s, fmt.Errorf("--set %s: %w", name, err)
		}
	}
	if !hadCongestion && s.Network.Transport == "" { // a plan's overrides are applied again, and must leave it its transport
		s.Network.Transport = defaultTransport(&s.Network)
	}
	if !hadCongestion && s.Network.Unreliable == "" {
		s.Network.Unreliable = defaultUnreliable(&s.Network)
	}
	if !followedBrowsers && s.Network.TabTimeout == 0 {
		s.Network.TabTimeout = defaultTabTimeout(&s.Network)
	}
	s.Work = slices.DeleteFunc(s.Work, func(w Work) bool {
		_, schema := workload.Needs(w.Spec)
		clients := workload.ClientsOfOptional(w.Spec)
		// Another build may speak a protocol without having the features of this build's release of that number.
		supports := func(g Group) bool {
			isClient := len(clients) == 0 || slices.Contains(clients, g.Name)
			return isClient && g.Build == "" && Release(&s, g) >= max(schema, wire.V3)
		}
		isUnknown := func(name string) bool { return !slices.Contains(GroupNames(&s), name) } // the workload reports that
		return workload.Optional(w.Spec) && !slices.ContainsFunc(clients, isUnknown) && !slices.ContainsFunc(s.Groups, supports)
	})
	return s, nil
}

func keys(s *Scenario) []key {
	var all []key
	add := func(name, doc string, current any, apply setter) {
		all = append(all, key{KeyDoc{name, doc, fmt.Sprint(current)}, apply})
	}
	add("store", "shared: all nodes use one table of verified operations; private: each has its own. The digest is the same",
		"shared", checkStore)
	add("duration", "virtual time during which clients work and faults are injected",
		s.Duration, setDuration(func(s *Scenario) *time.Duration { return &s.Duration }))
	add("sample", "interval at which checkers sample node state",
		s.Sample, setDuration(func(s *Scenario) *time.Duration { return &s.Sample }))
	add("gossip", "anti-entropy interval: how often nodes compare heads",
		GossipPeriod(s.Node), setDuration(func(s *Scenario) *time.Duration { return &s.Node.Gossip }))
	add("fanout", "sets the default number of a node's neighbours; only before protocol 3, also how many of them get a new operation pushed", Fanout(s.Node), setFanout)
	add("kernel", "node release for groups that do not specify one", Release(s, Group{}), setRelease)
	add("limits", "keys of node.limits, as in quorum_writes:1,tasks_kept:2; usual: lower none", limitsSetting(s.Node.Limits), setLimits)
	add("page", "records in a page of the disk at boot, from node release 4 on", Page(s.Node), setPage)
	add("latency", "one-way latency between all hosts; it makes the network's kind fixed", latencySetting(&s.Network), setLatency)
	add("loss", "fraction of packets that the network drops", s.Network.Loss, setLoss)
	add("bandwidth", "on: the network's usual rates; a rate, or UP:DOWN, as in 2Mbit:20Mbit; off: no rates and no congestion control",
		bandwidthSetting(s), setBandwidth)
	add("congestion", "SCTP's congestion control: on, off, or keep-window, which is the transport rfc4960 without restart after idling",
		congestionSetting(&s.Network), setCongestion)
	add("transport", "with congestion control, webrtc: tabs follow Chromium and beacons pion; rfc4960: all hosts follow the RFC",
		transportSetting(&s.Network), setTransport)
	add(UnreliableKey, "with congestion control, shared: unreliable messages wait for the window too; bypass: they are sent at once",
		unreliableSetting(&s.Network), setUnreliable)
	add("sealed", "shared or joined: seal every space in that mode; off: seal none", "as in the charters", setSealed)
	add(excuses.Key, "excuses of checkers to turn off, as --no-excuse does; none: allow all", noExcuseSetting(s), setNoExcuse)
	add(conformance.Key, "conformance rules that fail the run, as with --enforce: all, none or their ids", enforceSetting(s), setEnforce)
	if len(s.Gaps) > 0 {
		add(spanKey, "the duration with the gaps, which all grow or shrink by one factor", AfterGaps(s, s.Duration), setSpan)
	}
	if s.hasDevices() {
		add("device", "compute device of the groups that have one: a built-in profile, or a file from bench gpu", "as in the groups", setDevice)
	}
	if s.hasByzantine() {
		add(liarsKey, "off: run the same workload with every Byzantine node made honest", "on", setByzantine)
	}
	if hasClaims(s) {
		add(ChecksKey, "invariants: only the checkers and the assertions with invariant: true count", checkAll, checkChecks)
	}
	add("strategy", "broadcast strategy of node release 3: plumtree, flood or gossipsub", s.Node.strategy(), setStrategy)
	if UsesBroadcast(s) {
		add("threshold", "hops that a link must save to replace a link of the Plumtree tree; 0 turns this off",
			s.Node.Broadcast.Threshold, setThreshold)
		add("idontwant", "whether GossipSub sends IDONTWANT for operations above 1 KiB: true or false",
			!s.Node.Broadcast.NoIDontWant, setIDontWant)
		add("timeout", "how long a node waits for an announced operation before requesting it",
			BroadcastFigures(s.Node).Timeout, setDuration(func(s *Scenario) *time.Duration { return &s.Node.Broadcast.Timeout }))
		mesh := MeshOf(s.Node)
		add("mesh", "GossipSub's mesh size D", mesh.Degree, setMeshSize(func(b *Broadcast) *int { return &b.Mesh }))
		add("mesh-low", "GossipSub's D_lo; by default two thirds of mesh", mesh.Low, setMeshSize(func(b *Broadcast) *int { return &b.MeshLow }))
		add("mesh-high", "GossipSub's D_hi; by default twice mesh", mesh.High, setMeshSize(func(b *Broadcast) *int { return &b.MeshHigh }))
		add("mesh-lazy", "GossipSub's D_lazy; by default mesh", mesh.Lazy, setMeshSize(func(b *Broadcast) *int { return &b.MeshLazy }))
		add("heartbeat", "GossipSub's heartbeat interval; by default gossip", cmp.Or(s.Node.Broadcast.Heartbeat, GossipPeriod(s.Node)),
			setDuration(func(s *Scenario) *time.Duration { return &s.Node.Broadcast.Heartbeat }))
		add("flood-publish", "whether an author under GossipSub sends to all its neighbours: true or false",
			!s.Node.Broadcast.NoFloodPublish, setFloodPublish)
	}
	add("validation", "CPU time that a node spends on each operation from a peer before it forwards it", s.Node.Validation, setValidation)
	if External(s) {
		general := []string{ChecksKey, "duration", "sample", "fanout", "latency", "loss", "bandwidth", "congestion", "transport", UnreliableKey}
		all = slices.DeleteFunc(all, func(k key) bool { return !slices.Contains(general, k.Name) })
	}
	for _, o := range workload.Options(s.workloads()) {
		add(o.Name, o.Doc, o.Default, func(s *Scenario, v string) error {
			specs := s.workloads()
			err := o.Set(specs, v)
			for i := range specs {
				s.Work[i].Spec = specs[i]
			}
			return err
		})
	}
	return all
}

// WorkloadValues returns the present value of a key of --set, once for each workload or set of workloads that offers it.
func WorkloadValues(s *Scenario, key string) (values []string) {
	for _, o := range workload.Options(s.workloads()) {
		if o.Name == key {
			values = append(values, o.Default)
		}
	}
	return values
}

func (s *Scenario) workloads() []workload.Spec {
	specs := make([]workload.Spec, len(s.Work))
	for i, w := range s.Work {
		specs[i] = w.Spec
	}
	return specs
}

// checkStore only validates the value: the builder reads it from Settings.Set.
func checkStore(_ *Scenario, v string) error {
	if v != "shared" && v != "private" {
		return fmt.Errorf("%q must be shared or private", v)
	}
	return nil
}

func setDuration(field func(*Scenario) *time.Duration) setter {
	return func(s *Scenario, v string) error {
		d, err := quantity.Duration(v)
		if err != nil || d <= 0 {
			return fmt.Errorf("%q is not a positive duration such as 30s", v)
		}
		*field(s) = d
		return nil
	}
}

func setFanout(s *Scenario, v string) error {
	n, err := quantity.Int(v)
	if err != nil || n < 1 || n > 64 {
		return fmt.Errorf("%q is not a count in 1..64", v)
	}
	s.Node.Fanout = n
	return nil
}

func setRelease(s *Scenario, v string) error {
	n, err := quantity.Int(v)
	if err != nil || n < 1 || n > wire.Newest {
		return fmt.Errorf("%q is not a node release in 1..%d", v, wire.Newest)
	}
	s.Node.Kernel = uint8(n)
	return nil
}

func latencySetting(n *Network) string {
	if n.Kind == "fixed" {
		return n.Latency.String()
	}
	return "as in the network"
}

func setLatency(s *Scenario, v string) error {
	d, err := quantity.Duration(v)
	placed := slices.IndexFunc(s.Groups, func(g Group) bool { return g.Site != "" })
	switch {
	case err != nil || d <= 0:
		return fmt.Errorf("%q is not a positive duration such as 50ms", v)
	case d >= DialTimeout/2:
		return fmt.Errorf("%v lets no connection open, since a dial fails after %v; give less than half of that", d, DialTimeout)
	case placed >= 0:
		return fmt.Errorf("group %s has a site, and a network with one latency has none; remove the site or the setting", s.Groups[placed].Name)
	}
	n := &s.Network
	n.Kind, n.Latency = "fixed", d
	n.File, n.Unit, n.Times, n.FileRates = "", "", "", false
	return nil
}

func setLoss(s *Scenario, v string) error {
	p, err := quantity.Number(v)
	if err != nil || !(p >= 0 && p < 1) {
		return fmt.Errorf("%q is not a fraction from 0 to below 1", v)
	}
	s.Network.Loss = p
	return nil
}

const liarsKey = "liars"

// isHonestAlready reports whether v turns off the Byzantine nodes of a scenario that has none left, as that of a plan.
func isHonestAlready(s *Scenario, v string) bool {
	on, err := quantity.Bool(v)
	return err == nil && !on && !s.hasByzantine()
}

func setByzantine(s *Scenario, v string) error {
	on, err := quantity.Bool(v)
	if err != nil {
		return fmt.Errorf("%q must be on or off", v)
	}
	if !on {
		s.Groups = slices.Clone(s.Groups)
		for i := range s.Groups {
			s.Groups[i].Liar = nil
		}
	}
	return nil
}

// setStrategy accepts any name: BroadcastPolicy checks it, since it may be a custom strategy.
func setStrategy(s *Scenario, v string) error {
	s.Node.Strategy = v
	return nil
}

// setThreshold leaves the range check to CheckBounds.
func setThreshold(s *Scenario, v string) (err error) {
	if s.Node.Broadcast.Threshold, err = quantity.Int(v); err != nil {
		return fmt.Errorf("%q is not a count", v)
	}
	return nil
}

func setIDontWant(s *Scenario, v string) error {
	on, err := quantity.Bool(v)
	s.Node.Broadcast.NoIDontWant = !on
	return err
}

func setFloodPublish(s *Scenario, v string) error {
	on, err := quantity.Bool(v)
	s.Node.Broadcast.NoFloodPublish = !on
	return err
}

// setMeshSize leaves the upper bound, which depends on the other sizes, to CheckBounds.
func setMeshSize(field func(*Broadcast) *int) setter {
	return func(s *Scenario, v string) error {
		n, err := quantity.Int(v)
		if err != nil || n < 1 {
			return fmt.Errorf("%q is not a positive count", v)
		}
		*field(&s.Node.Broadcast) = n
		return nil
	}
}

func setValidation(s *Scenario, v string) error {
	d, err := quantity.Duration(v)
	if err != nil || d < 0 {
		return fmt.Errorf("%q is not a duration such as 12ms", v)
	}
	s.Node.Validation = d
	return nil
}
