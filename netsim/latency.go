package netsim

import (
	"slices"
	"time"
)

// Sites is a location-based latency model. A site is a region with many hosts, or a measured machine with one.
type Sites struct {
	Names    []string
	Share    []float64         // fraction of hosts per site; nil assigns hosts round-robin to the sites in random order
	OneWay   [][]time.Duration // indexed [from][to]; the diagonal is the latency within a site
	Up, Down []float64         // bit/s, or nil
}

// Fixed returns a model with the same latency between all hosts.
func Fixed(oneWay time.Duration) *Sites {
	return &Sites{Names: []string{"all"}, OneWay: [][]time.Duration{{oneWay}}}
}

// Regions returns the six regions of SimBlock 2019 (RESEARCH §8), with their latencies, host shares and bandwidths.
func Regions() *Sites {
	s := &Sites{
		Names: []string{"NA", "EU", "SA", "AP", "JP", "AU"},
		Share: []float64{0.3316, 0.4998, 0.0090, 0.1177, 0.0224, 0.0195},
		Down:  []float64{52e6, 40e6, 18e6, 22.8e6, 22.8e6, 29.9e6},
		Up:    []float64{19.2e6, 20.7e6, 5.8e6, 15.7e6, 10.2e6, 11.3e6},
	}
	for _, row := range [][]int{
		{32, 124, 184, 198, 151, 189},
		{124, 11, 227, 237, 252, 294},
		{184, 227, 88, 325, 301, 322},
		{198, 237, 325, 85, 58, 198},
		{151, 252, 301, 58, 12, 126},
		{189, 294, 322, 198, 126, 16},
	} {
		var out []time.Duration
		for _, ms := range row {
			out = append(out, time.Duration(ms)*time.Millisecond)
		}
		s.OneWay = append(s.OneWay, out)
	}
	return s
}

// maxLatency limits configured latencies, so that their sums cannot overflow.
const maxLatency = time.Hour

func (s *Sites) check() error {
	k := len(s.OneWay)
	if k == 0 || k > 1<<12 {
		return errorf("Sites.OneWay has %d rows, not 1..%d", k, 1<<12)
	}
	if len(s.Names) != k {
		return errorf("Sites.Names has %d entries for %d sites", len(s.Names), k)
	}
	if (s.Up == nil) != (s.Down == nil) || s.Up != nil && (len(s.Up) != k || len(s.Down) != k) {
		return errorf("Sites.Up and Sites.Down need %d entries each, or none", k)
	}
	for i := range s.Up {
		if !(s.Up[i] >= minRate && s.Down[i] >= minRate) {
			return errorf("Sites.Up[%d] or Sites.Down[%d] is below %v bit/s", i, i, minRate)
		}
	}
	for i, row := range s.OneWay {
		if len(row) != k {
			return errorf("Sites.OneWay[%d] has %d columns for %d sites", i, len(row), k)
		}
		for j, d := range row {
			if d <= 0 || d > maxLatency {
				return errorf("Sites.OneWay[%d][%d] = %v must be above 0 and at most %v", i, j, d, maxLatency)
			}
		}
	}
	if s.Share != nil {
		if len(s.Share) != k {
			return errorf("Sites.Share has %d entries for %d sites", len(s.Share), k)
		}
		sum := 0.0
		for i, v := range s.Share {
			if !(v >= 0 && v <= 1) {
				return errorf("Sites.Share[%d] = %v is not in 0..1", i, v)
			}
			sum += v
		}
		if sum < 0.99 || sum > 1.01 {
			return errorf("Sites.Share adds up to %v, not 1", sum)
		}
	}
	return nil
}

// assignSites assigns every host to a site.
func (n *Network) assignSites(seed uint64, s *Sites) error {
	if err := s.check(); err != nil {
		return err
	}
	k := len(s.OneWay)
	n.names, n.sites, n.site = s.Names, k, make([]uint16, n.hosts+1)
	for _, row := range s.OneWay {
		for _, d := range row {
			n.base = append(n.base, int64(d))
		}
	}
	if s.Share != nil {
		for h := 1; h <= n.hosts; h++ {
			n.site[h] = uint16(pickWeighted(s.Share, unit(keyedHash(seed, 1, uint64(h)))))
		}
	} else {
		order := make([]uint16, k)
		for i := range order {
			j := uniformBelow(keyedHash(seed, 2, uint64(i)), int64(i)+1)
			order[i], order[j] = order[j], uint16(i)
		}
		for h := 1; h <= n.hosts; h++ {
			n.site[h] = order[(h-1)%k]
		}
	}
	if k == 1 {
		n.fixedLatency = n.base[0]
	}
	n.findMinLatency()
	return nil
}

// findMinLatency computes the least latency between the sites that have hosts.
func (n *Network) findMinLatency() {
	k := n.sites
	count := make([]int, k)
	for _, site := range n.site[1:] {
		count[site]++
	}
	n.minLatency = int64(maxLatency)
	for i := range k {
		for j := range k {
			if count[i] > 0 && count[j] > 0 && (i != j || count[i] > 1 || n.hosts == 1) {
				n.minLatency = min(n.minLatency, n.base[i*k+j])
			}
		}
	}
}

// SiteNames returns the names of the network's sites. It has none if latencies are sampled for each pair.
func (n *Network) SiteNames() []string { return slices.Clone(n.names) }

// Place moves hosts to a site, with its latencies and, under Config.SiteBandwidth, its rates. Other hosts stay where they
// are. It must be called before the first packet departs.
func (n *Network) Place(hosts HostSet, site string) error {
	i := slices.Index(n.names, site)
	switch {
	case i < 0:
		return errorf("there is no site %q", site)
	case int(hosts.Max()) > n.hosts:
		return errorf("there is no host %d", hosts.Max())
	}
	for h := range hosts.All() {
		n.site[h] = uint16(i)
		if s := n.siteRates; s != nil {
			n.uplinks[h].ps, n.downlinks[h].ps = picosPerByte(s.Up[i]), picosPerByte(s.Down[i])
		}
	}
	n.findMinLatency()
	return nil
}

// pickWeighted maps u in (0, 1) to an index, with probability proportional to its share.
func pickWeighted(shares []float64, u float64) int {
	sum := 0.0
	for _, v := range shares {
		sum += v
	}
	u = float64(u * sum)
	last := 0
	for i, v := range shares {
		if v == 0 {
			continue
		}
		last = i
		if u < v {
			return i
		}
		u -= v
	}
	return last
}

// Pairs is a latency model that samples each host pair's base latency from a lognormal distribution. Latency is
// symmetric.
type Pairs struct {
	Median time.Duration // one way
	Sigma  float64       // standard deviation of the natural logarithm
	Floor  time.Duration // minimum latency; 0 means 1 ms
}

// PersonalDevices returns the lognormal fit of round-trip times between personal devices, halved to one-way latency
// (Seattle data, RESEARCH §8; in ln s, mean -1.607 and sigma 1.090).
func PersonalDevices() *Pairs {
	return &Pairs{Median: time.Duration(Exp(-1.607) / 2 * 1e9), Sigma: 1.090}
}

// maxPairLatency caps the base latency sampled for a pair.
const maxPairLatency = time.Minute

func (n *Network) initPairLatency(l *Pairs) error {
	floor := l.Floor
	if floor == 0 {
		floor = time.Millisecond
	}
	switch {
	case floor < 0 || floor > maxPairLatency:
		return errorf("Pairs.Floor %v is not in 0..%v", l.Floor, maxPairLatency)
	case l.Median <= 0 || l.Median > maxPairLatency:
		return errorf("Pairs.Median %v must be above 0 and at most %v", l.Median, maxPairLatency)
	case !(l.Sigma >= 0 && l.Sigma <= 5):
		return errorf("Pairs.Sigma %v is not in 0..5", l.Sigma)
	}
	median, sigma := float64(l.Median), l.Sigma
	n.minLatency = int64(floor)
	n.pairLatency = newQuantiles(func(p float64) int64 {
		d := float64(median * Exp(float64(sigma*NormalQuantile(p))))
		return int64(min(max(d, float64(floor)), float64(maxPairLatency)))
	})
	return nil
}
