package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/remedy"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// By default Settings.Against gives its build to half of the hosts, and to about this many in a larger run: a compiled
// node costs about ten native ones.
const (
	defaultAgainstShare = 0.5
	defaultAgainstHosts = 24
)

// mix is the result of Settings.Against.
type mix struct {
	release *release
	hosts   netsim.HostSet // those that run it
	notes   []string       // what could not be mixed, and why
}

// pathOf returns the releases that a host runs.
func (b *builder) pathOf(m *hostInfo) upgradePath {
	if b.mix != nil && b.mix.hosts.Has(m.host) {
		return upgradePath{b.mix.release}
	}
	return b.paths[m.groupIndex]
}

// mixReleases chooses the hosts that run the build of Settings.Against, unless a plan names them.
func (b *builder) mixReleases(seed sim.Seed, planned bool) error {
	set := &b.settings
	switch {
	case set.Against == "" && set.AgainstShare != 0:
		return errors.New("--against-share needs --against")
	case set.Against == "":
		return nil
	case !(set.AgainstShare >= 0 && set.AgainstShare <= 1):
		return fmt.Errorf("--against-share %v is not a fraction in 0..1", set.AgainstShare)
	}
	r, err := b.openBuild(set.Against, "")
	if err != nil {
		return fmt.Errorf("--against: %w", err)
	}
	b.mix = &mix{release: r}
	if err := cmp.Or(b.checkRunnable(r), b.checkOpensAnySpace(r), b.checkLinksSuit(r)); err != nil {
		b.mix.notes = []string{err.Error()}
		return nil
	}
	if planned || !set.AgainstHosts.IsZero() {
		err = b.takeNamedHosts()
	} else {
		err = b.chooseHosts(seed)
	}
	for h := range b.mix.hosts.All() {
		m := &b.layout.hosts[h-1]
		g := *m.group
		g.Kernel, m.group = r.Protocol, &g
	}
	return err
}

// checkOpensAnySpace returns why a release can open none of the run's spaces, or nil.
func (b *builder) checkOpensAnySpace(r *release) error {
	byVersion := func(x, y space) int { return cmp.Compare(x.charter, y.charter) }
	return r.checkOpens(slices.MinFunc(b.layout.spaces, byVersion))
}

// checkLinksSuit returns why a release is kept out of a generated run with slow links, or nil.
func (b *builder) checkLinksSuit(r *release) error {
	const slowRate = 1e6
	isSlow := func(g Group) bool { return g.Up != 0 && g.Up <= slowRate || g.Down != 0 && g.Down <= slowRate }
	if b.scenario.About == spec.GeneratedAbout && slices.ContainsFunc(b.scenario.Groups, isSlow) && r.Has(checkers.FloodsSlowLinks) {
		return fmt.Errorf("%s would flood the slow links of this run, and so delay other hosts", r.Name)
	}
	return nil
}

// closedSpace returns why the build cannot open a space that a host replicates or may fetch, or "".
func (b *builder) closedSpace(m *hostInfo) string {
	for k, sp := range b.layout.spaces {
		opens := slices.Contains(m.spaces, k) || b.scenario.Node.Shelf > 0
		if err := b.mix.release.checkOpens(sp); opens && err != nil {
			return err.Error()
		}
	}
	return ""
}

// takeNamedHosts gives the build to those of Settings.AgainstHosts that take part.
func (b *builder) takeNamedHosts() error {
	for h := range b.settings.AgainstHosts.All() {
		if int(h) > len(b.layout.hosts) {
			return fmt.Errorf("against: there is no host %d", h)
		}
		m := &b.layout.hosts[h-1]
		isHonestNode := !m.absent && m.group.Liar == nil && !spec.Nodeless(m.group)
		if isHonestNode && b.closedSpace(m) == "" {
			b.mix.hosts.Add(h)
		}
	}
	return nil
}

// candidate is a host that may run the build.
type candidate struct {
	host   sim.HostID
	duties string // the kinds of its clients, and whether a space is placed on it; empty if it only replicates
	space  int
}

// chooseHosts takes a share of each honest group that runs the default release. Groups of one host count as one group.
func (b *builder) chooseHosts(seed sim.Seed) error {
	scripts, err := b.scripts(seed)
	if err != nil {
		return err
	}
	duties, needs := b.duties(scripts), b.needsNewer(scripts)
	pools, sizes := make([][]candidate, len(b.scenario.Groups)+1), make([]int, len(b.scenario.Groups)+1)
	kept, groups := map[string]int{}, b.layout.groups()
	var reasons []string
	for _, i := range seed.Stream("against").Perm(len(b.layout.hosts)) {
		m := &b.layout.hosts[i]
		if m.absent || m.group.Liar != nil || spec.Nodeless(m.group) {
			continue
		}
		pool, why := m.groupIndex, cmp.Or(b.closedSpace(m), needs[m.host])
		if groups[m.group.Name].Len() == 1 {
			pool = len(b.scenario.Groups)
		}
		if !b.runsDefault(m) {
			why = "the scenario chooses their releases"
		} else if sizes[pool]++; m.group.Beacon && b.mix.release.Protocol < 3 {
			why = "beacons need release 3"
		}
		if why == "" {
			pools[pool] = append(pools[pool], candidate{m.host, duties[m.host], slices.Min(slices.Concat(m.spaces, m.keeps))})
		} else if kept[why]++; kept[why] == 1 {
			reasons = append(reasons, why)
		}
	}
	share := cmp.Or(b.settings.AgainstShare, min(defaultAgainstShare, defaultAgainstHosts/float64(len(b.layout.hosts))))
	for i, pool := range pools {
		b.mix.take(pool, min(portion(sizes[i], share), len(pool)), share)
	}
	slices.Sort(reasons)
	for _, why := range reasons {
		b.mix.notes = append(b.mix.notes, fmt.Sprintf("%s left alone: %s", plural.Count(kept[why], "host"), why))
	}
	return nil
}

// runsDefault reports whether a host runs the scenario's default release in every boot. The earlier ones from release 4
// on count as defaults too, since the examples and plans of their time spell them out, and so do the files copied from those.
func (b *builder) runsDefault(m *hostInfo) bool {
	g := b.scenario.Groups[m.groupIndex]
	runsAs := func(other Group) bool {
		return slices.Equal(spec.Builds(&b.scenario, g), spec.Builds(&b.scenario, other))
	}
	formerDefault := false
	for former := uint8(wire.V4); former < spec.Release(&b.scenario, Group{}); former++ {
		formerDefault = formerDefault || runsAs(Group{Kernel: former})
	}
	return len(g.Command) == 0 && !spec.HasLauncher(&b.scenario, g) && (runsAs(Group{}) || formerDefault)
}

// portion returns a share of n: at least one and, unless the share is 1, not all of several.
func portion(n int, share float64) int {
	k := max(1, int(math.Round(share*float64(n))))
	if share < 1 && n > 1 {
		k = min(k, n-1)
	}
	return min(k, n)
}

// take gives the build to n hosts of a pool. Hosts with duties get their share first, so that clients and placed beacons
// are on both sides.
func (x *mix) take(pool []candidate, n int, share float64) {
	slices.SortStableFunc(pool, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(b.duties, a.duties), cmp.Compare(a.space, b.space))
	})
	busy := len(pool)
	if i := slices.IndexFunc(pool, func(c candidate) bool { return c.duties == "" }); i >= 0 {
		busy = i
	}
	ofBusy := min(n, max(portion(busy, share), n-(len(pool)-busy)))
	x.takeEvenly(pool[:busy], ofBusy)
	x.takeEvenly(pool[busy:], n-ofBusy)
}

// takeEvenly takes n hosts at equal distances.
func (x *mix) takeEvenly(sorted []candidate, n int) {
	for k := range n {
		x.hosts.Add(sorted[k*len(sorted)/n].host)
	}
}

// duties describes what each host does beyond replicating.
func (b *builder) duties(scripts []sim.Script) map[sim.HostID]string {
	all := map[sim.HostID]string{}
	for _, s := range scripts {
		if !strings.Contains(all[s.Host], s.Kind+",") {
			all[s.Host] += s.Kind + ","
		}
	}
	for _, sp := range b.layout.spaces {
		for _, h := range hostsAt(b.layout.replication.Placements[sp.id].Beacons) {
			all[h] += "beacon,"
		}
	}
	return all
}

// needsNewer says for each host whose clients or assertions need what the build lacks what that is.
func (b *builder) needsNewer(scripts []sim.Script) map[sim.HostID]string {
	r, needs := b.mix.release, map[sim.HostID]string{}
	lacks := func(h sim.HostID, what string) { needs[h] = cmp.Or(needs[h], r.Name+" lacks "+what) }
	for i, w := range b.scenario.Work {
		if feature, schema := workload.Needs(w.Spec); schema > r.Schema {
			for _, s := range b.drawn.byWorkload[i] {
				lacks(s.Host, feature)
			}
		}
	}
	if r.Has(checkers.SignInPanics) {
		for _, h := range b.sealedHostsOf(workload.SwitchesUsers) {
			needs[h] = cmp.Or(needs[h], r.Name+" panics when users take turns in a sealed space")
		}
	}
	if r.Schema < op.SealedComputeSchema {
		for _, h := range b.sealedHostsOf(workload.RunsTasks) {
			lacks(h, "tasks in sealed spaces")
		}
	}
	for _, s := range scripts {
		if workload.AsksForFreivalds(s) && r.Has(checkers.NoFreivalds) {
			lacks(s.Host, "Freivalds' test")
		}
		if s.Kind != script.StepKind {
			continue
		}
		step, _ := script.ParseStep(s) // it was generated a moment ago
		feature, schema := script.Needs(step.Step)
		switch {
		case schema > r.Schema:
			lacks(s.Host, feature)
		case r.Schema < op.SealedComputeSchema && script.RunsTasks(step.Step) && b.inSealedSpace(s.Host):
			lacks(s.Host, "tasks in sealed spaces")
		case script.AsksForFreivalds(step.Step) && r.Has(checkers.NoFreivalds):
			lacks(s.Host, "Freivalds' test")
		case script.ExpectsCode(step.Step) && r.Has(checkers.NoDenialCodes):
			lacks(s.Host, "the denial codes that steps expect")
		}
	}
	unreadable := func(view string) bool { return lacksView(r.Release, view) }
	for _, h := range script.Witnesses(b.scriptEnv(), b.scenario.Assert, unreadable) {
		lacks(h, "the views that assertions read")
	}
	return needs
}

// sealedHostsOf returns the hosts of sealed spaces that have clients of some workloads.
func (b *builder) sealedHostsOf(matches func(workload.Spec) bool) (hosts []sim.HostID) {
	for i, w := range b.scenario.Work {
		for _, s := range b.drawn.byWorkload[i] {
			if matches(w.Spec) && b.inSealedSpace(s.Host) {
				hosts = append(hosts, s.Host)
			}
		}
	}
	return hosts
}

// inSealedSpace reports whether a host replicates a sealed space.
func (b *builder) inSealedSpace(h sim.HostID) bool {
	return slices.ContainsFunc(b.scenario.Charters, func(c Charter) bool {
		return c.Sealed != "" && slices.Contains(b.layout.hosts[h-1].spaces, slices.Index(b.scenario.Spaces, c.Space))
	})
}

// addMix describes the mix in a record. A run in which no host ran the build says nothing about it, and is vacuous.
func (b *builder) addMix(r *results.Record) {
	if b.mix == nil {
		return
	}
	x := b.mix
	r.Against = results.Against{Build: x.release.source, Share: b.settings.AgainstShare, Notes: x.notes}
	for h := range x.hosts.All() {
		r.Against.Hosts = append(r.Against.Hosts, int(h))
	}
	if x.hosts.IsZero() && b.mixed() {
		r.Against.Notes = append([]string{"the scenario's own groups already run it"}, x.notes...)
	}
	if !b.mixed() && r.Grade().Outcome == results.Pass {
		r.Outcome, r.Problem = results.Vacuous, results.Problem{Code: results.Unmixed, Subject: x.release.Name}
		r.Why = b.unmixedReason()
	}
}

// mixed reports whether any host may run the build of Settings.Against, be it because its group names that build.
func (b *builder) mixed() bool {
	same := func(r *release) bool { return artefactName(r) == artefactName(b.mix.release) }
	for i := range b.layout.hosts {
		m := &b.layout.hosts[i]
		if !m.absent && !spec.Nodeless(m.group) && slices.ContainsFunc(b.pathOf(m), same) {
			return true
		}
	}
	return false
}

func (b *builder) unmixedReason() string {
	return strings.Join(append([]string{"no host runs " + b.mix.release.Name}, b.mix.notes...), "; ") + ". Remedy: " + remedy.Mix
}

// Unmixable returns why no host of a run would run the build of Settings.Against, or "" if some would. Such a run is
// vacuous.
func Unmixable(s Scenario, set Settings) (string, error) {
	b, err := prepare(s, set, nil, nil)
	if err != nil || b.mix == nil || b.mixed() {
		return "", err
	}
	return b.unmixedReason(), nil
}

// knownPanic returns a warning if a run ended in what may be the known panic of a released build. The run still fails,
// since nothing after the panic was checked.
func (b *builder) knownPanic(res *sim.Result) []string {
	h := res.Problem.Host
	if res.Problem.Code != sim.Panicked || h == 0 {
		return nil
	}
	switchesUsers := slices.ContainsFunc(b.scenario.Work, func(w Work) bool {
		return workload.SwitchesUsers(w.Spec) &&
			slices.ContainsFunc(b.config.Plan.Scripts, func(s sim.Script) bool { return s.Host == h && s.Kind == w.Kind() })
	})
	for _, r := range b.truth.Hosts[h-1].Releases {
		if switchesUsers && r.Has(checkers.SignInPanics) {
			return []string{r.Name + " has a known defect: it panics if another user signs in while a client watches a sealed space"}
		}
	}
	return nil
}
