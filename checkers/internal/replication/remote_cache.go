package replication

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// cachedHead is a head of a host's copy of a remote space, at a sample.
type cachedHead struct {
	at   time.Duration
	host sim.HostID
	id   decode.Key
}

// checkCachedHeads reports the inadmissible heads at the end. The history learns a Byzantine node's operation only when a sample
// finds it at an honest replica, and a cache may have it earlier.
func (a *Availability) checkCachedHeads() {
	for _, head := range a.remote.unexplained {
		var why string
		switch o := a.History.Ops[head.id]; {
		case o == nil:
			why = "no honest replica has ever had it"
		case !a.History.Resolve(o):
			why = "no honest replica has ever had all its ancestors"
		case o.RefuseReason != "":
			why = o.RefuseDetail
		default:
			continue
		}
		a.props.admissibleCache.Fail(report.At(head.at, head.host).Ops(head.id),
			"host %d cached inadmissible operation %s of a remote space: %s", head.host, decode.ShortID(head.id), why)
	}
}

// checkCache checks that a host's cached copies of remote spaces and priority subgraphs are admissible, and returns
// their volume.
func (a *Availability) checkCache(at time.Duration, v sim.View, h sim.HostID) (cached model.OpVolume) {
	for _, query := range [...]string{step.InspectShelf, step.InspectParts} {
		var heads []decode.Key
		if answer := v.Inspect(h, query); len(answer) > 0 {
			for id := range slices.Chunk(answer[1:], len(decode.Key{})) {
				heads = append(heads, decode.ToKey(id))
			}
		}
		parts, sound := a.setsOfHeads(heads)
		a.props.admissibleCache.Check()
		if !sound {
			for _, id := range heads {
				a.remote.unexplained = append(a.remote.unexplained, cachedHead{at, h, id})
			}
		}
		for _, k := range parts {
			for _, o := range k.Ops {
				cached.Add(o)
			}
			if query == step.InspectParts {
				cached.Bytes -= a.omittedBytes(k)
			}
		}
	}
	return cached
}

// Sample implements sim.Checker. It checks that a host with no waiting view keeps its cache within the quota.
func (a *Availability) Sample(at time.Duration, v sim.View) {
	var viewers, busy container.Bitset
	for _, x := range a.attempts {
		if x.Kind == "view_across" && !x.HostDown {
			if viewers.Add(int(x.Host)); x.FirstStatus == 0 {
				busy.Add(int(x.Host))
			}
		}
	}
	for _, h := range viewers.Members() {
		cached := a.checkCache(at, v, sim.HostID(h))
		if busy.Has(h) && cached.Bytes > a.History.Truth.Node.Shelf {
			a.props.cacheQuota.Skip("view waiting")
		} else if a.props.cacheQuota.Check(); cached.Bytes > a.History.Truth.Node.Shelf {
			a.props.cacheQuota.Fail(report.At(at, sim.HostID(h)).Want("at most %d bytes", a.History.Truth.Node.Shelf).Got("%d", cached.Bytes),
				"host %d cached more of remote spaces than its quota allows", h)
		}
	}
}

// largestShare returns the largest percentage of all operations that one host replicates or caches.
func (a *Availability) largestShare(s *model.Snapshot, v sim.View) float64 {
	has, all := make([]int, v.Hosts()+1), 0
	for _, k := range s.Replicas {
		if has[k.Host] == 0 {
			has[k.Host] = a.checkCache(s.At, v, k.Host).Ops
		}
		if k.Set != nil {
			has[k.Host] += k.Set.Size()
		}
	}
	for _, sp := range a.History.Spaces {
		all += len(sp.StoredOps())
	}
	most := report.Percent(slices.Max(has), all)
	a.Metric("greatest share of the graph at one host", most, "%")
	return most
}
