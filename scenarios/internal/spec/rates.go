package spec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// BitRate is a data rate in bit/s. In a file it may have a unit, as in 20 Mbit/s.
type BitRate float64

// The rates that Network.Bandwidth gives a host whose site has none.
const (
	DefaultUp   BitRate = 20e6
	DefaultDown BitRate = 50e6
)

const (
	minRate  BitRate = 1e3
	maxRate  BitRate = 1e13
	maxRates         = 5000 // entries of Scenario.Rates
)

func (r BitRate) String() string { return quantity.FormatRate(float64(r)) }

// MarshalText implements encoding.TextMarshaler.
func (r BitRate) MarshalText() ([]byte, error) { return []byte(r.String()), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (r *BitRate) UnmarshalText(b []byte) error {
	rate, err := quantity.Rate(string(b))
	*r = BitRate(rate)
	return err
}

// Rate sets the rates of the hosts at a site, or of the links between two sets of hosts. A later entry overrides an earlier one.
type Rate struct {
	Site string   `yaml:"site,omitempty"` // a region, or a site of the latency file, each of whose hosts gets these rates
	Link []string `yaml:"link,omitempty"` // instead of Site: two groups, sites or host numbers; each pair of hosts, one from either, gets these rates
	Up   BitRate  `yaml:"up,omitempty"`   // rate of the uplink, or from the link's first end to its second, as in 2 Mbit/s; 0 means unchanged
	Down BitRate  `yaml:"down,omitempty"` // rate of the downlink, or from the link's second end to its first; 0 means unchanged
}

// HasRates reports whether any link of a scenario has a finite rate outside its faults.
func HasRates(s *Scenario) bool {
	n := &s.Network
	return n.Bandwidth || n.FileRates || n.Up != 0 || n.Down != 0 || len(s.Rates) > 0 ||
		slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Up != 0 || g.Down != 0 })
}

// RemoveRates makes all links unlimited. It does not modify the slices that the scenario may share.
func RemoveRates(s *Scenario) {
	n := &s.Network
	n.Bandwidth, n.FileRates = false, false
	n.Up, n.Down = 0, 0
	s.Rates = nil
	s.Groups = slices.Clone(s.Groups)
	for i := range s.Groups {
		s.Groups[i].Up, s.Groups[i].Down = 0, 0
	}
}

func checkRatePair(path string, up, down BitRate) error {
	check := func(key string, r BitRate) error {
		if r == 0 || r >= minRate && r <= maxRate {
			return nil
		}
		return fmt.Errorf("%s.%s: %v is not in %v..%v; a number without a unit is in bit/s", path, key, r, minRate, maxRate)
	}
	return errors.Join(check("up", up), check("down", down))
}

// checkRates checks all but the names in Scenario.Rates, which depend on the network's sites.
func (s *Scenario) checkRates() error {
	errs := []error{checkRatePair("network", s.Network.Up, s.Network.Down), InRange("rates", len(s.Rates), 0, maxRates), checkTransport(&s.Network)}
	for i, g := range s.Groups {
		errs = append(errs, checkRatePair(itemPath("groups", i), g.Up, g.Down))
	}
	for i, r := range s.Rates {
		at := itemPath("rates", i)
		switch {
		case (r.Site == "") == (len(r.Link) == 0):
			errs = append(errs, fmt.Errorf("%s: give either a site or a link, as in {site: EU, up: 5 Mbit/s}; a group has its own keys up and down", at))
		case r.Site == "" && len(r.Link) != 2:
			errs = append(errs, fmt.Errorf("%s.link: a link is a pair of groups, sites or host numbers, as in link: [west, east]", at))
		case r.Up == 0 && r.Down == 0:
			errs = append(errs, fmt.Errorf("%s: set up, down or both", at))
		}
		errs = append(errs, checkRatePair(at, r.Up, r.Down))
	}
	return errors.Join(errs...)
}

// bandwidthSetting returns the value of --set bandwidth that comes closest to the scenario.
func bandwidthSetting(s *Scenario) string {
	if HasRates(s) {
		return "on"
	}
	return "off"
}

func setBandwidth(s *Scenario, v string) error {
	on, err := quantity.Bool(v)
	switch {
	case err == nil && on:
		s.Network.Bandwidth = true
		return nil
	case err == nil:
		RemoveRates(s)
		s.Network.Congestion, s.Network.KeepWindow = false, false
		return nil
	}
	up, down, both := strings.Cut(v, ":")
	if !both {
		down = up
	}
	n := &s.Network
	err = cmp.Or(n.Up.UnmarshalText([]byte(up)), n.Down.UnmarshalText([]byte(down)))
	if err != nil || min(n.Up, n.Down) < minRate || max(n.Up, n.Down) > maxRate {
		return fmt.Errorf("%q must be on, off, a rate from 1kbit such as 10Mbit, or UP:DOWN such as 2Mbit:20Mbit", v)
	}
	return nil
}

// keepWindow is the value of --set congestion that also sets Network.KeepWindow.
const keepWindow = "keep-window"

func congestionSetting(n *Network) string {
	switch {
	case !n.Congestion:
		return "off"
	case n.KeepWindow:
		return keepWindow
	}
	return "on"
}

func setCongestion(s *Scenario, v string) error {
	on, err := quantity.Bool(v)
	if err != nil && v != keepWindow {
		return fmt.Errorf("%q must be on, off or %s", v, keepWindow)
	}
	s.Network.KeepWindow = v == keepWindow
	s.Network.Congestion = on || s.Network.KeepWindow
	if s.Network.KeepWindow && s.Network.Transport == WebRTC {
		s.Network.Transport = RFC4960
	}
	return nil
}
