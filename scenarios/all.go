package scenarios

import "slices"

// All lists every scenario. A new one is a value in a file of its family, and a word here.
func All() []Scenario {
	return []Scenario{
		calmDay(), partitionHeal(), halved(), fourReceipts(), severed(), offline(), oldInvitations(), households(), halves(), pairs(), movedOn(), manyCircles(), longHistory(), silence(), oneWayCut(), badLinks(), shuffled(), slowGossip(), drafting(), documents(), editingSprint(),
		crashStorm(), lendersLeave(), lendersReturn(), dismissed(), powerLoss(), blackout(), tornWrite(), lostDisk(), backups(), readBack(), fullDisk(), badDisk(), tornRecords(), wornDisk(), reopened(), wornCaches(), schemaChange(), clockJump(), clockAnarchy(), tabs(), longOffline(),
		signalingDown(), relayFamine(), relayRations(), natHell(),
		beaconLoss(), beaconAmnesia(), allBeaconsDown(), allClientsClosed(), minority(), spaceMigration(), beaconReplacement(), falseSuspicion(), wideGraph(), priorityBeacons(), nothingNew(),
		longPartition(), lateJoiner(), boasters(),
		equivocators(), lateTwins(), turncoats(), forgers(), trespassers(), misfits(), withholders(), hoarders(), squatters(), lyingWorkers(), secondRound(), meddlers(), devices(), colludingWorkers(),
		churn(), flashCrowd(), sleepyTabs(), bridgePartition(), flapping(), oceanCable(), siege(), surrounded(), hyparviewPaper(),
		SteadyGossip(), slowUplinks(), plumtreePaper(),
		mixedKernels(), crowd(), rolesChange(), revoked(), purge(), overreach(), clumsy(), sharedDevices(), comebacks(), coAuthors(), treeWars(), knots(), seekers(), demoted(), chatDay(), refiled(), lendingDay(), fewLenders(), lateHome(), slowLenders(), lentTwice(), manySpaces(), twoWriters(), allAtOnce(), canary(),
	}
}

// Find finds a scenario by name.
func Find(name string) (Scenario, bool) {
	all := All()
	i := slices.IndexFunc(all, func(s Scenario) bool { return s.Name == name })
	if i < 0 {
		return Scenario{}, false
	}
	return all[i], true
}
