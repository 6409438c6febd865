package bench

import (
	"cmp"
	"fmt"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Usage says how busy one resource of a host was during the later half of the requests.
type Usage struct {
	Resource string     `json:"resource"` // uplink, downlink, disk or CPU
	Host     sim.HostID `json:"host"`
	Group    string     `json:"group"`
	Busy     float64    `json:"busy_percent"`
}

// fullPercent is the usage from which a resource has run out. Bursts make queues long well before it is always busy.
const fullPercent = 80

func (u *Usage) ranOut() bool { return u != nil && u.Busy >= fullPercent }

func (u *Usage) String() string {
	return fmt.Sprintf("the %s of host %d (%s), busy for %.0f %% of the time", u.Resource, u.Host, u.Group, u.Busy)
}

type resource int

const (
	uplink resource = iota
	downlink
	disk
	cpu
	resources
)

func (r resource) String() string { return [...]string{"uplink", "downlink", "disk", "CPU"}[r] }

// usageMeter is a sim.WorkObserver that sums the time for which each resource is busy within a period.
type usageMeter struct {
	begin, end time.Duration
	busy       [][resources]time.Duration // by host
}

func newUsageMeter(work *workload.Broadcasts) *usageMeter {
	length := time.Duration(work.Operations) * work.Every
	return &usageMeter{begin: work.Begin + length/2, end: work.Begin + length}
}

func (m *usageMeter) Start(c *sim.Config)    { m.busy = make([][resources]time.Duration, len(c.Seats)+1) }
func (*usageMeter) FaultActed(time.Duration) {}
func (*usageMeter) Sent(sim.LinkMessage)     {}
func (*usageMeter) Lost(sim.PacketLoss)      {}
func (*usageMeter) Ended(sim.ConnEnd)        {}

func (m *usageMeter) Passed(p sim.LinkPassage) {
	if p.Downlink {
		m.add(p.To, downlink, p.End-p.Occupied, p.End)
	} else {
		m.add(p.From, uplink, p.End-p.Occupied, p.End)
	}
}

func (m *usageMeter) Computed(h sim.HostID, begin, end time.Duration)  { m.add(h, cpu, begin, end) }
func (m *usageMeter) Committed(h sim.HostID, begin, end time.Duration) { m.add(h, disk, begin, end) }

func (m *usageMeter) add(h sim.HostID, r resource, begin, end time.Duration) {
	m.busy[h][r] += max(0, min(end, m.end)-max(begin, m.begin))
}

// busiest returns the resource that was busy for longest, or nil if none was used.
//
// A disk counts for no longer than its host had writes to save. Otherwise it can be busy all the time and delay no broadcast:
// a node forwards an operation without waiting for its disk, and stores all that has arrived meanwhile in its next commit.
func (m *usageMeter) busiest(saving map[sim.HostID]time.Duration, groups map[string]netsim.HostSet) *Usage {
	var u *Usage
	var longest time.Duration
	for i, busy := range m.busy {
		h := sim.HostID(i)
		busy[disk] = min(busy[disk], saving[h])
		for r := range resources {
			if busy[r] > longest {
				longest = busy[r]
				u = &Usage{Resource: r.String(), Host: h, Busy: min(100, 100*longest.Seconds()/(m.end-m.begin).Seconds())}
			}
		}
	}
	for name, hosts := range groups {
		if u != nil && hosts.Has(u.Host) {
			u.Group = name
		}
	}
	return u
}

// saving returns for how much of a period each host had a request that it had not saved yet.
func (t *gossipObserver) saving(begin, end time.Duration) map[sim.HostID]time.Duration {
	total, counted := map[sim.HostID]time.Duration{}, map[sim.HostID]time.Duration{}
	for _, s := range t.broadcasts {
		from, to := max(begin, s.asked, counted[s.host]), min(end, cmp.Or(s.saved, end))
		if from < to {
			total[s.host] += to - from
			counted[s.host] = to
		}
	}
	return total
}
