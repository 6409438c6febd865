// Package remedy says why a checker, a fault or a Byzantine strategy may have nothing to do in a run, and what the
// scenario's author can change. Its test fails for a built-in one that has no entry.
package remedy

import "slices"

// Remedies that do not depend on a kind.
const (
	Script   = "correct the steps or assertions so that each can be checked; run -v shows what was skipped"
	Workload = "give the workload more operations or a longer duration, shorten the faults, " +
		"or add a workload that writes what it reads"
	Trace   = "raise the trace's near, or lower its concurrent"
	Trigger = "lower nth or widen the fault's period; trace shows the events that the host has"
	Mix     = "raise --against-share or --nodes, or run this scenario without --against"
)

// entry is the advice for one or more names.
type entry struct {
	names         []string
	cause, remedy string
}

func find(table []entry, name string) (entry, bool) {
	i := slices.IndexFunc(table, func(e entry) bool { return slices.Contains(e.names, name) })
	if i < 0 {
		return entry{}, false
	}
	return table[i], true
}

func names(list ...string) []string { return list }

// Checker returns why a checker had nothing to check, and the remedy. The cause is empty for one added from Go.
func Checker(name string) (cause, remedy string) {
	e, ok := find(checkers(), name)
	if !ok {
		e.remedy = "add a workload or steps that it observes"
	}
	return e.cause, e.remedy + "; or list " + name + " under waive, with a reason"
}

// Fault returns why a kind of fault had no effect, and the remedy.
func Fault(kind string) (cause, remedy string) {
	e, ok := find(faults(), kind)
	if !ok {
		return "it counted none in the ledger", "lengthen its period, select more hosts, or make it count what it does"
	}
	return e.cause, e.remedy
}

// Strategy returns when a Byzantine strategy acts, as the end of a sentence that starts with "it acts", and the remedy.
func Strategy(kind string) (when, remedy string) {
	e, ok := find(strategies(), kind)
	if !ok {
		return "only if it counts one of its actions", "add the workload that it attacks, or lengthen duration"
	}
	return e.cause, e.remedy
}

func checkers() []entry {
	const connect = "add nodes that share a space, or shorten the faults that isolate them"
	return []entry{
		{names("compatibility"), "no frame or operation passed between two releases",
			"let groups of different releases share a space in which a workload writes"},
		{names("convergence", "policy", "no-framing"), "no honest replica was up when state was read",
			"add an honest group that replicates a space"},
		{names("agreement"), "no honest replica could be compared with another", "add honest hosts that share a space"},
		{names("evidence"), "no honest replica held both sides of a fork",
			"name the Byzantine group in a workload's groups, and raise operations"},
		{names("confidentiality"), "nothing was written to a sealed space or a private room", "add a workload or a step that writes to one"},
		{names("compute"), "no worker took a task",
			"give a group a device and make it the workload's lenders or workers, and submit tasks well before the end"},
		{names("delivery"), "no request was answered and no operation was delivered",
			"add a workload or steps for honest hosts that have a role"},
		{names("durability"), "no write got the receipts that make it durable",
			"add hosts to the space or lower node.receipts (default 2), and see that writers have a role and free disk space"},
		{names("linearizability"), "no quorum read or write was made", "add a quorum workload in a space that has a placement"},
		{names("availability"), "no request went to beacons or to a remote space",
			"place a space on beacons and write to it, or add a workload across or visits"},
		{names("finality"), "no space with checkpoints was checked", "place a space on beacons, and let all hosts run node release 6"},
		{names("upgrade"), "no host of an older release wrote in a space that was upgraded", "let such hosts write, and all beacons answer the owner who upgrades"},
		{names("overlay"), "no honest node gained or lost a neighbour", connect},
		{names("eclipse"), "no honest host was up in a settled network", "add honest hosts, or remove node.unvetted"},
		{names("conservation"), "no operation was broadcast between connected nodes",
			"raise the workload's operations, or shorten the faults that isolate its writers"},
		{names("reconciliation"), "no two nodes compared their operations", connect},
		{names("bounds"), "no honest node opened a connection", connect},
		{names("signaling"), "no connection offer was carried", connect},
		{names("rollout"), "no launcher booted a release or stored a manifest", "give the rollout a group of honest hosts"},
		{names("agents"), "no agent was started",
			"let a group with a device and a role run the agents, and lengthen duration: runs start from 6s"},
		{names("history"), "no client read an object that had been written",
			"give the workload history more operations, time without faults, and a type that the nodes support; " +
				"if they lack a kind of write by design, leave progress out of promises"},
		{names("intent"), "no user was shown a document that a client had created", "give the workload coediting more operations, and no changes of rights"},
		{names("kept"), "no saved text was left with a reader", "let clients write in an application, on enough hosts for that to become durable"},
		{names("secret"), "no text had an audience", "let clients write in a closed room or a sealed space, or answer an assignment"},
		{names("gone"), "no deleted text was due to be erased", "let clients delete in a space with beacons, and give it a retention that ends before the run, or a tail"},
		{names("migration"), "no host of release 4 committed to its disk", "let such hosts replicate a space in which a workload writes"},
	}
}

func faults() []entry {
	const widen = "lengthen its period or select more hosts"
	return []entry{
		{names("partition", "one-way-cut", "partial-partition", "offline", "slow", "hold"),
			"no packet was sent on its links in its period", widen + ", and see that its two sides share a space"},
		{names("lossy", "corrupt", "reorder"), "it hit none of the packets on its links", "raise its fraction of packets, " + widen},
		{names("duplicate"), "it hit no packet of an unreliable channel", "raise dup, " + widen},
		{names("tab-crash", "power-loss", "closed-tab", "late-tab", "lost-disk"),
			"it took down no host that was up", widen + ", and keep it apart from other faults that take hosts down"},
		{names("torn-step"), "no step with two effects ran while it was armed", "raise length or times, or the workload's operations"},
		{names("full-disk"), "no commit needed more space than was free", "move its period to when the workload writes, or lower room"},
		{names("bad-disk"), "it damaged no record", "raise records, or begin it later, when the disks hold more"},
		{names("restored-disk"), "it never began", "lengthen its period, or remove its trigger"},
		{names("stalled-disk"), "none of its hosts committed anything in its period", "move its period to when the workload writes, or select more hosts"},
		{names("newer-disk", "sleep"), "none of its hosts was up when it began", "set begin to a time after the hosts have booted, such as 2s"},
		{names("clock-skew", "clock-jump"), "it changed no clock that a host read", "raise most, " + widen},
		{names("hidden-tab", "frozen-tab"), "it delayed no timer or input", "raise least, " + widen},
		{names("nat-rebinding"), "none of its hosts had a connection through a NAT",
			"add a group with signaling: true, set network.nat, and select more hosts"},
		{names("gpu-loss"), "none of its hosts ran a compute job in its period",
			"add a workload compute, tasks or agents, and select its workers with groups"},
		{names("poisoned-model"), "none of its hosts downloaded a model in its period",
			"add tasks or agents that use a model, and let the period cover their workers' first inference"},
		{names("bad-hosting"), "none of its hosts fetched a manifest or an artefact in its period",
			"let its period cover a release of the rollout, and select the rollout's hosts"},
	}
}

func strategies() []entry {
	const more = "raise the workload's operations, or lengthen duration"
	return []entry{
		{names("equivocator", "twin"), "when its own client writes", "name its group in a workload's groups, and raise operations"},
		{names("forger", "withholder", "replayer", "shuffler", "impostor", "framer", "amnesiac"),
			"on the operations that honest nodes write in its spaces", more},
		{names("trespasser", "hoarder", "squatter", "boaster", "sybil", "sleeper"),
			"after some time, through connections to honest nodes", "lengthen duration, and shorten the faults that isolate it"},
		{names("misfit", "timewarper", "flooder", "glutton", "rule-breaker", "later-release"),
			"after some time, by writing to a space", "give its group role: member, and lengthen duration"},
		{names("eclipser", "censor", "fragmenter"), "on the group that its key of names",
			"let that group share a space with it and write there, and lengthen duration"},
		{names("meddler"), "on public compute tasks", "add a compute workload in its space"},
		{names("lying-worker", "colluder", "copier"), "as a worker of public compute tasks",
			"give its group a device, name it in the lenders of a compute workload, and raise tasks"},
		{names("cheater", "staller"), "as a worker of private tasks",
			"give its group a device, name it in the workers of a tasks workload, and raise tasks"},
		{names("false-accuser"), "from 12s on, on the results of its own private tasks",
			"name its group in the requesters of a tasks workload with verify: validator"},
		{names("freeloader"), "on neighbours that are workers of private tasks", "add a tasks workload in its space"},
		{names("backdater", "thief", "usurper"), "once it is removed from a space",
			"add a roles workload with revoke: 1 and its group in of; a thief also needs a sealed space, and a usurper the role admin"},
		{names("accomplice"), "as an admin, when others remove a member", "give its group role: admin, and add a roles workload with revoke: 1"},
		{names("mutineer"), "as one of several admins", "give its group role: admin and at least two hosts, and lengthen duration"},
		{names("soothsayer"), "as a timekeeper, after some time", "make its group the timekeepers of a charter, and lengthen duration"},
		{names("overstayer"), "when its grant ends", "add a passes workload with epochs: 1 and its group in to"},
		{names("poacher"), "under a grant with a policy", "add a passes workload with policies: true and its group in to"},
		{names("interceptor", "divider", "downgrader"), "on the connection offers that it relays",
			"give its group signaling: true, beside a group of honest signaling services"},
		{names("laggard"), "as a beacon, on writes and quorum reads", "give its group beacon: true, place a space on it, and add a quorum workload"},
		{names("double-voter"), "as a beacon, when checkpoints are certified", "give its group beacon: true, place a space on it, and add a finality workload"},
		{names("tamperer"), "on its own messages about tasks, receipts and votes",
			"name its group in the workers of a tasks workload or the lenders of a compute workload, or make it a beacon of a space in which users write"},
		{names("poisoner"), "on launchers that fetch a release from their peers", "add a bad-hosting fault that makes the static host fail while a release is published"},
	}
}
