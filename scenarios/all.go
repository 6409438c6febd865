package scenarios

import "slices"

// All lists every scenario. To add one, write a function in the file of its family, call it here, and give it a topic
// in internal/catalog. The first sentence of its description must fit on one line of `lgos-sim list`.
func All() []Scenario {
	return append(portable(),
		twoWriters(),
		duels(), coup(), backdaters(),
		sealedDay(), evictions(), thieves(), sealedForks(),
		subscriptions(), paywall(), proxies(), poachers(), overstayers(), falseTime(),
		replayers(), shufflers(), timewarpers(), flooders(), quotas(), accomplices(), usurpers(), mutiny(), impostors(), framers(), twins(), sleepers(), censors(), cartel(),
		sybilRing(), eclipseOne(), eclipseBeacon(), forgetfulBeacon(), staleBeacon(), middlemen(), dividedHouse(), badRelays(), pandemonium(),
		signalingDown(), relayFamine(), relayRations(), natHell(),
		beaconLoss(), beaconAmnesia(), allBeaconsDown(), allClientsClosed(), minority(), spaceMigration(), beaconReplacement(), twoBeaconsDie(), falseSuspicion(),
		wideGraph(), priorityBeacons(), keepersCutOff(), bareLies(), nothingNew(), longFetch(),
		longPartition(), lateJoiner(), boasters(),
		churn(), flashCrowd(), sleepyTabs(), bridgePartition(), flapping(), oceanCable(), siege(), surrounded(), hyparviewPaper(),
		SteadyGossip(), slowUplinks(), plumtreePaper(),
	)
}

// Portable reports whether the named scenario also passes with --set kernel=2, because it needs no later protocol.
func Portable(name string) bool {
	return slices.ContainsFunc(portable(), func(s Scenario) bool { return s.Name == name })
}

func portable() []Scenario {
	return []Scenario{
		calmDay(), partitionHeal(), halved(), fourReceipts(), severed(), offline(), oldInvitations(), households(), halves(), pairs(), cramped(), movedOn(), manyCircles(), longHistory(), silence(), oneWayCut(), badLinks(), shuffled(), slowGossip(), drafting(), documents(), editingSprint(),
		crashStorm(), lendersLeave(), lendersReturn(), dismissed(), powerLoss(), blackout(), tornWrite(), lostDisk(), backups(), readBack(), fullDisk(), badDisk(), tornRecords(), wornDisk(), reopened(), wornCaches(), schemaChange(), clockJump(), clockAnarchy(), tabs(), longOffline(),
		equivocators(), lateTwins(), turncoats(), forgers(), trespassers(), misfits(), withholders(), hoarders(), squatters(), lyingWorkers(), secondRound(), meddlers(), devices(), colludingWorkers(),
		mixedKernels(), crowd(), rolesChange(), revoked(), purge(), overreach(), clumsy(), sharedDevices(), comebacks(), coAuthors(), treeWars(), knots(), seekers(), demoted(), chatDay(), refiled(), lendingDay(), fewLenders(), lateHome(), slowLenders(), lentTwice(), manySpaces(), allAtOnce(), canary(),
	}
}

// Find returns the built-in scenario with the given name.
func Find(name string) (Scenario, bool) {
	all := All()
	i := slices.IndexFunc(all, func(s Scenario) bool { return s.Name == name })
	if i < 0 {
		return Scenario{}, false
	}
	return all[i], true
}
