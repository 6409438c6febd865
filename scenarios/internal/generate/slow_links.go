package generate

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// slowLinks marks a run in which some hosts have the link of a phone, and return from an outage with a backlog.
const slowLinks needs.Feature = "slow links"

const (
	phonesGroup = "travellers"

	slowestRate       spec.BitRate = 64e3
	slowestPacketRate spec.BitRate = 128e3            // below it, the node promises no deadlines in the model of packets
	longestOutage                  = 14 * time.Second // neighbours give a silent link up after about 10 s
	maxBacklog                     = 500_000          // bytes
	maxBacklogSize                 = 8 << 10          // of one of its operations
)

// addSlowLinks adds phones to a tenth of the runs. Old releases would flood their links, and so delay others.
func (x *draft) addSlowLinks() {
	if x.Version < 5 || !x.OneIn("slow links", 10) {
		return
	}
	x.addPhones()
}

func (x *draft) addPhones() {
	x.try(func(x *draft) {
		x.Require(slowLinks)
		x.Exclude(needs.OldRelease, needs.Rollout)
		x.Last(longestOutage + 6*time.Second)
		x.Add(needs.Group{Name: phonesGroup, Role: "member", Count: needs.Pick(x, "phones", 1, 1, 2), Parts: []needs.Part{needs.Writers}})
	})
}

// supplySlowLinks gives the phones their rates, and cuts them off while they and the others write. The outage ends late, since a
// backlog is timed from the end of the last fault.
func (x *draft) supplySlowLinks(s *spec.Scenario) {
	if !x.Has(slowLinks) {
		return
	}
	phones := groupNamed(s, phonesGroup)
	phones.Up, phones.Down = x.slowRate(), x.slowRate()
	if x.Version >= 6 && s.Network.Transport == spec.WebRTC && min(phones.Up, phones.Down) >= slowestPacketRate {
		s.Network.Granularity = spec.ByPackets
	}
	end := x.Time("end of the outage", s.Duration-3*time.Second, s.Duration)
	outage := fault.When{Begin: end - x.Time("outage", 3*time.Second, longestOutage), End: end}
	s.Faults = append(s.Faults, spec.Fault{Spec: &fault.OfflineSpec{Who: fault.Who{Groups: []string{phonesGroup}}, When: outage}})

	writers := needs.Pick(x, "backlog", []string{phonesGroup}, []string{needs.People}, []string{phonesGroup, needs.People})
	for _, group := range writers {
		rate := phones.Down
		if group == phonesGroup {
			rate = phones.Up
		}
		s.Work = append(s.Work, spec.Work{Spec: x.backlog(group, rate, outage)})
	}
	if x.OneIn("photos", 2) {
		s.Work = append(s.Work, spec.Work{Spec: &workload.Apps{
			Groups: []string{needs.Owners, phonesGroup}, Apps: []string{"chat"}, Operations: x.Int("moves", 12, 30),
			Photos: 0.5, Tokens: true, Canaries: x.Has(needs.Sealed),
		}})
	}
}

// slowRate returns a rate from 64 kbit/s to 1 Mbit/s. Each doubling is equally likely.
func (x *draft) slowRate() spec.BitRate {
	return min(slowestRate*spec.BitRate(int(1)<<x.Int("rate", 0, 4)), 1e6)
}

// backlog returns writes of a group during an outage, which a link with the given rate carries in 4 to 20 s.
func (x *draft) backlog(group string, rate spec.BitRate, outage fault.When) *workload.Broadcasts {
	bytes := min(int(rate/8)*x.Int("seconds of backlog", 4, 20), maxBacklog)
	count := max(x.Int("operations", 20, 100), bytes/maxBacklogSize)
	return &workload.Broadcasts{
		Groups: []string{group}, Operations: count, Bytes: bytes / count,
		Begin: outage.Begin, Every: ((outage.End - outage.Begin) / time.Duration(count)).Truncate(time.Millisecond),
	}
}
