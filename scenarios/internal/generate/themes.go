package generate

import (
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// theme is a part of the node at which a focused run aims.
type theme struct {
	name  string
	since int                 // the first version of the generator that has it, if that is later than FocusedVersion
	add   func(*focusedDraft) // chooses the subjects, and requires what every run of the theme has

	strategies []string // some of its runs have one of these
	work       []string // and one of these workloads
	faults     []string // and up to two of these
	pattern    string   // that half of its runs have
	apps       []string // that the strategy rule-breaker may attack
	messages   string   // that the strategy tamperer alters
	requests   []string // that its workloads and steps make, beside those of its subjects
}

var words = strings.Fields

// themes lists the themes. A recipe holds an index of this list, so new ones go at its end.
func themes() []theme {
	const (
		diskFaults = "tab-crash power-loss torn-step lost-disk full-disk bad-disk newer-disk restored-disk stalled-disk"
		linkFaults = "lossy slow duplicate corrupt reorder hold one-way-cut partial-partition"
		tabFaults  = "hidden-tab frozen-tab closed-tab late-tab sleep"
	)
	clocks := words("clock-skew clock-jump")
	verification := func(name string) theme {
		return theme{name: name, add: verifiedBy(name), strategies: words("cheater cheater cheater tamperer tamperer staller freeloader"),
			messages: "private-tasks", faults: words("tab-crash power-loss slow frozen-tab")}
	}
	application := func(name string, subjects ...string) theme {
		return theme{name: name, add: inApplication(subjects...), strategies: words("rule-breaker"), apps: []string{name}}
	}
	validator := verification("validator")
	validator.strategies = append(validator.strategies, "false-accuser")
	freivalds := verification("freivalds")
	freivalds.since, freivalds.add = 7, (*focusedDraft).testedProducts
	chat := application("chat", "chat")
	chat.apps, chat.work = []string{"chat", ""}, words("chat readers visits")
	subscription := application("subscription")
	subscription.add = (*focusedDraft).subscriptions

	hub := application("hub")
	hub.add = (*focusedDraft).hub
	links := application("links")
	links.add = (*focusedDraft).links

	return []theme{
		// Value types.
		{name: "register", add: onOneOf("register", "values", "counter"), work: words("history"), faults: clocks, strategies: words("timewarper")},
		{name: "set", add: onOneOf("set")},
		{name: "map", add: onOneOf("map")},
		{name: "list", add: onOneOf("list")},
		{name: "tree", add: onOneOf("tree")},
		{name: "text", add: onOneOf("text")},
		{name: "graph", add: (*focusedDraft).graph, work: words("queries clumsy graph"), strategies: words("misfit")},

		// Rights and keys, and rooms.
		{name: "rights", add: (*focusedDraft).rights, work: words("duels membership"),
			strategies: words("trespasser backdater accomplice usurper mutineer")},
		{name: "grants", add: (*focusedDraft).grants, faults: clocks, strategies: words("soothsayer overstayer poacher glutton")},
		{name: "keys", add: (*focusedDraft).keys, work: words("membership visits"), strategies: words("thief"), requests: words("sign_in")},
		{name: "forks", add: onAnyValue, strategies: words("equivocator equivocator twin forger impostor framer replayer")},
		{name: "rooms", add: (*focusedDraft).rooms, strategies: words("rule-breaker"), apps: words("messenger")},

		// Applications, and files.
		chat,
		hub,
		application("goals", "goals"),
		application("learn", "learn"),
		application("editor", "editor"),
		{name: "coediting", add: inApplication("coediting")},
		subscription,
		links,
		{name: "trash", add: (*focusedDraft).trash, strategies: words("withholder")},
		{name: "calls", add: inApplication("calls"), faults: words("lossy reorder duplicate")},
		{name: "agents", add: (*focusedDraft).agents, requests: words("run_agent")},
		{name: "files", add: (*focusedDraft).files, faults: words("full-disk slow lossy tab-crash bad-disk")},

		// Strategies of verification.
		verification("quorum"),
		verification("adaptive"),
		verification("spot-check"),
		validator,
		verification("bisection"),
		{name: "jobs", add: (*focusedDraft).jobs, requests: append(workload.Analyses(), "search_index")},
		{name: "public-tasks", add: (*focusedDraft).publicTasks, strategies: words("lying-worker colluder copier meddler tamperer"), messages: "task-operations"},

		// Storage.
		{name: "disk", add: (*focusedDraft).disk, work: words("backups"), faults: words(diskFaults)},
		{name: "beacons", add: (*focusedDraft).beacons, faults: words(diskFaults), strategies: words("amnesiac laggard tamperer"), messages: "receipts",
			pattern: lostDiskInRound, requests: words("place_space view_quorum view_across")},
		{name: "checkpoints", add: (*focusedDraft).checkpoints, faults: words("power-loss torn-step restored-disk stalled-disk clock-jump"),
			strategies: words("double-voter tamperer"), messages: "votes", requests: words("force_checkpoint")},

		// Catching up, and rollouts.
		{name: "catch-up", add: (*focusedDraft).catchUp, work: words("broadcasts history"), faults: words(linkFaults + " " + tabFaults),
			strategies: words("withholder hoarder boaster shuffler flooder censor sleeper squatter tamperer"), messages: "receipts"},
		{name: "connections", add: (*focusedDraft).connections, faults: words("nat-rebinding offline " + linkFaults + " " + tabFaults),
			strategies: words("sybil eclipser interceptor divider downgrader fragmenter")},
		{name: "rollout", add: (*focusedDraft).rollout, faults: words("bad-hosting bad-hosting full-disk bad-disk torn-step"), strategies: words("poisoner")},
		{name: "releases", add: (*focusedDraft).releases, faults: words("power-loss torn-step full-disk newer-disk"),
			strategies: words("later-release"), requests: words("upgrade_space")},

		freivalds,
		operandsTheme(),
		{name: "leaves", since: 7, add: (*focusedDraft).leaves, work: words("broadcasts"), faults: words("offline full-disk " + linkFaults + " " + tabFaults),
			strategies: words("withholder sleeper")},
		trashedFilesTheme(),
		lateKeysTheme(),
		headingsTheme(),
		{name: "departures", since: 7, add: (*focusedDraft).departures},
		{name: "tables", since: 7, add: (*focusedDraft).tables},
		{name: "erasure", since: 7, add: (*focusedDraft).erasure},
		{name: "ingestion", since: 7, add: (*focusedDraft).ingestion, faults: words("tab-crash full-disk")},
		{name: "across", since: 7, add: (*focusedDraft).across, requests: words("view_across")},
		transfersTheme(),
		{name: "erased-jobs", since: 7, add: (*focusedDraft).erasedJobs, faults: words("tab-crash")},
		{name: "private-agents", since: 7, add: (*focusedDraft).privateAgents},
	}
}

// Themes lists the names of the themes that a version of the generator has, in their fixed order.
func Themes(version int) (names []string) {
	for _, t := range themes() {
		if t.since <= version {
			names = append(names, t.name)
		}
	}
	return names
}

// FirstVersionOf returns the first version of the generator that has a theme.
func FirstVersionOf(themeName string) int { return max(FocusedVersion, themeNamed(themeName).since) }

func themeNamed(name string) *theme { return &themes()[slices.Index(Themes(NewestVersion), name)] }

// drawStrategy returns the kind of a run's strategy, or "". The more strategies a theme lists, the more of its runs have one.
func (t *theme) drawStrategy(d needs.Dice) string {
	const honestLots = 4
	lot := d.Int("strategy", 0, len(t.strategies)+honestLots-1)
	if lot >= len(t.strategies) {
		return ""
	}
	return t.strategies[lot]
}

func valueSubjects() []string {
	return words("register values counter set map list tree text relations")
}

func onOneOf(subjects ...string) func(*focusedDraft) {
	return func(x *focusedDraft) { x.workOn(needs.Pick(x, "subject", subjects...)) }
}

func onAnyValue(x *focusedDraft) { onOneOf(valueSubjects()...)(x) }

func inApplication(subjects ...string) func(*focusedDraft) {
	return func(x *focusedDraft) {
		x.workOn(subjects...)
		x.focus.Operations = x.Int("moves", 6, 16)      // each makes several requests
		x.hostCounts = []int{2, 2, 3, 3, 3, 3, 4, 4, 5} // checking the users' views costs most
		x.adminOneIn = 2
	}
}

// then has the theme change the scenario once its hosts and patterns are known.
func (x *focusedDraft) then(finish func(*spec.Scenario)) { x.finish = append(x.finish, finish) }

func (x *focusedDraft) subscriptions() {
	inApplication("subscription", needs.Pick(x, "subject", "subscription", "invitations"))(x)
	x.adminOneIn = 1 // few of its requests are open to members
	x.sometimes(needs.Beacons, 3)
}

func (x *focusedDraft) hub() {
	inApplication("hub", "hub", needs.Pick(x, "activity", "chat", "chat", "goals", "editor"))(x)
	if x.OneIn("digests of beacons", 3) {
		x.Require(needs.Beacons)
		x.then(func(s *spec.Scenario) {
			beacons := groupNamed(s, needs.BeaconGroup)
			if x.releaseOf(beacons) >= wire.V4 { // older ones run no services
				beacons.Service, beacons.Role = true, "member"
			}
		})
	}
}

func (x *focusedDraft) graph() {
	x.workOn("relations", "relations", needs.Pick(x, "values", "register", "counter", "set", "text"))
}

// changeRights has users change each other's rights, while they write something whose fate shows who may.
func (x *focusedDraft) changeRights(written string) {
	x.workOn("rights", "rights", written)
	x.focus.Operations = x.Int("moves", 16, 40)
	x.hostCounts = []int{3, 4, 4, 5, 5, 6} // a dispute needs parties, and witnesses who learn of it in another order
	x.adminOneIn = 2
	x.sometimes(needs.Delegation, 3)
	x.sometimes(needs.Beacons, 5)
	x.sometimes(needs.Quota, 6)
	if !x.OneIn("no outsider", 3) {
		x.Add(needs.Group{Name: "outsider", Count: 1, Parts: []needs.Part{needs.Writers}})
	}
}

func (x *focusedDraft) rights() {
	x.changeRights(needs.Pick(x, "written", "register", "set", "map", "text"))
}

func (x *focusedDraft) keys() {
	x.Require(needs.Sealed)
	x.changeRights(needs.Pick(x, "written", "messages", "messages", "register"))
	x.People = 2
}

func (x *focusedDraft) grants() {
	x.workOn(needs.Pick(x, "written", "register", "messages"))
	if x.Has(needs.Quota) || x.strategy == nil && x.OneIn("quota", 4) {
		x.Require(needs.Quota)
		x.workOn("files")
		return
	}
	x.RequireWork("passes")
}

func (x *focusedDraft) rooms() {
	inApplication("rooms", "rooms", "rooms")(x)
	if x.OneIn("changes of rights", 2) {
		x.workOn("rights")
	}
	x.sometimes(needs.Beacons, 3) // checkpoints fix who is in a room
	x.People = 2
}

// trash has users delete, restore and erase in one application. With checkpoints, the retention may end within the run.
func (x *focusedDraft) trash() {
	inApplication("trash", needs.Pick(x, "application", "chat", "goals", "learn", "editor", "coediting", "rooms", "files", "hub"))(x)
	x.focus.Operations += 8
	if x.strategy == nil && x.OneIn("no checkpoints", 5) {
		return
	}
	x.Require(needs.Beacons)
	x.then(func(s *spec.Scenario) {
		s.Charters[0].Retention = time.Minute
		x.supplyErasure(s)
		if x.OneIn("tail", 2) {
			s.Tail = erasureTail
		}
	})
}

func (x *focusedDraft) agents() {
	x.workOn("messages")
	x.addWork("agents")
	agents := x.work[len(x.work)-1].(*workload.Agents)
	if len(agents.Agents) == 0 { // the hostile ones are cheap, and need their runs
		agents.Operations = x.Int("runs", 1, 2)
	}
}

func (x *focusedDraft) files() {
	inApplication(needs.Pick(x, "subject", "files", "files", "files", "files", "files", "ingestion"))(x)
	x.sometimes(needs.Beacons, 3)
	x.sometimes(needs.Bandwidth, 3)
	x.sometimesLoseDisksInTurn()
}

// disk lets hosts boot again and again from snapshots, packs and indexes.
func (x *focusedDraft) disk() {
	written := needs.Pick(x, "written", append(valueSubjects(), "text", "messages", "messages")...)
	x.workOn(written, written, written, "storage")
	x.then(func(s *spec.Scenario) {
		if !x.OneIn("usual thresholds", 4) {
			x.lowerThresholds(s)
		}
		groupNamed(s, needs.People).Index = x.OneIn("index", 2)
		x.restart(s, needs.People, x.Time("restart", s.Duration/3, s.Duration*2/3), x.Int("restarts", 1, 3))
	})
	x.sometimesLoseDisksInTurn()
}

// beacons has users write to a space on beacons, and read it from a quorum or from outside, or while it moves.
func (x *focusedDraft) beacons() {
	x.Require(needs.Beacons)
	onAnyValue(x)
	x.sometimesReadFromQuorum()
	switch use := needs.Pick(x, "use", "quorum", "quorum", "move", "across", "across", "spares", "backlog", ""); {
	case x.strategy != nil:
	case use == "":
		x.sometimesLoseDisksInTurn()
	case use == "backlog":
		x.addPhones()
	case use == "spares":
		x.addSetting(needs.Spares)
	default:
		x.RequireWork(use)
	}
}

// sometimesReadFromQuorum has the users read what they work on from the beacons, which cannot read a sealed space.
func (x *focusedDraft) sometimesReadFromQuorum() {
	if x.Version < everySettingVersion || x.Has(needs.Sealed) || x.OneIn("only local reads", 4) {
		return
	}
	x.Exclude(needs.Sealed)
	x.workOn("quorum")
}

// checkpoints has users wait for their writes to be final, while rights change or an operator forces checkpoints.
func (x *focusedDraft) checkpoints() {
	x.Require(needs.Beacons)
	x.workOn("messages", "messages", "finality")
	switch use := needs.Pick(x, "use", "finality", "rights", "operator"); {
	case x.strategy != nil:
	case use == "rights":
		x.workOn("rights", "rights")
	case use == "operator":
		x.Require(withOperator)
		x.Last(24 * time.Second)
	default:
		x.RequireWork(use)
	}
}

// catchUp has hosts miss writes, in one long absence or in many short ones, and perhaps get them only over several hops.
func (x *focusedDraft) catchUp() {
	onOneOf("register", "register", "set", "text", "messages")(x)
	x.focus.Operations = x.Int("moves", 16, 50)
	x.sometimes(needs.Bandwidth, 4)
	x.sometimes(needs.TwoSpaces, 8)
	absences := 0
	if x.strategy == nil && x.OneIn("many absences", 3) {
		absences = x.Int("absences", 6, 30)
		x.Last(time.Duration(absences) * x.Time("interval", 3*time.Second, 7*time.Second))
		x.focus.Operations = 3 * absences
	} else if x.strategy == nil && x.OneIn("backlog", 4) {
		x.addPhones()
	}
	x.then(func(s *spec.Scenario) {
		if absences > 0 {
			x.supplyAbsences(s, absences)
		}
		onlyPeers := x.strategy == nil && len(s.Placements) == 0 && len(s.Spaces) == 1 && !x.hasOldHosts() && !x.Has(leaves)
		if onlyPeers && s.Nodes > 2 && !x.OneIn("own peers", 3) {
			s.Topology = needs.Pick(x, "topology", "line", "line", "ring", "star")
			s.Node.Receipts, s.Node.Gone = 1, 0
			if x.Version >= 7 && x.Has(slowLinks) { // all that the others write may have to cross a phone's uplink
				s.Tail = tailLength
			}
		}
	})
}

// supplyAbsences takes one user away again and again, while the links among the others last.
func (x *focusedDraft) supplyAbsences(s *spec.Scenario, times int) {
	who := fault.Who{Groups: []string{needs.Pick(x, "absent", x.focus.Groups...)}}
	when := fault.When{Begin: earliestPattern, End: s.Duration}
	length := (when.End - when.Begin) / time.Duration(2*times)
	s.Faults = append(s.Faults, spec.Fault{Spec: needs.Pick[fault.Spec](x, "absence",
		&fault.TabCrashSpec{Who: who, When: when, Times: times, Restart: fault.Restart{Least: length / 2, Most: length}},
		&fault.TabCrashSpec{Who: who, When: when, Times: times, Restart: fault.Restart{Least: length / 2, Most: length}},
		&fault.OfflineSpec{Who: who, When: when, Spells: fault.Spells{Count: times, Length: length}},
	)})
}

func (x *focusedDraft) connections() {
	x.workOn("register")
	x.sometimes(needs.Signaling, 2)
	x.then(func(s *spec.Scenario) {
		if x.strategy == nil && !x.Has(needs.Signaling) && !x.hasOldHosts() && x.OneIn("small views", 2) { // as in a large space
			s.Node.Membership.Active = 3
		}
	})
}

func (x *focusedDraft) rollout() {
	x.addSetting(needs.Rollout)
	x.Exclude(needs.OldRelease)
	onAnyValue(x)
	if x.Version >= 7 && x.OneIn("busy links", 4) { // the launcher shares their send credit with the node
		broadcasts := requiredWork(x, &workload.Broadcasts{})
		x.then(func(*spec.Scenario) { broadcasts.Bytes = 16 << 10 })
	}
}

// releases has hosts of old releases work with the newest, and change to it, while an owner may upgrade the space.
func (x *focusedDraft) releases() {
	upgrades := x.OneIn("upgrade", 2)
	if upgrades {
		x.RequireWork(upgradeKind)
		x.sometimes(needs.Beacons, 2)
	}
	if !upgrades || !x.OneIn("only new hosts", 3) {
		x.addSetting(needs.OldRelease)
	}
	x.workOn(needs.Pick(x, "value", valueSubjects()...), needs.Pick(x, "subject", "messages", "messages", "rights", "chat", "editor", "goals"))
}
