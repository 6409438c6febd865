package latencyfile

import (
	"cmp"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// Rates is what a node of a GML graph says about the rates of its hosts. It stays text until a scenario asks for rates, so
// that a mistake in it stops no other run.
type Rates struct {
	up, down string
	line     int
}

// ratesOf returns the rates of a node, whose keys may lack the prefix host_.
func ratesOf(node *value) Rates {
	return Rates{
		up:   cmp.Or(node.field("host_bandwidth_up"), node.field("bandwidth_up")),
		down: cmp.Or(node.field("host_bandwidth_down"), node.field("bandwidth_down")),
		line: node.line,
	}
}

// ParseRates returns the rates in bit/s, and 0 for one that is not given.
func ParseRates(r Rates) (up, down float64, err error) {
	up, err = parseRate(r.up, r.line)
	if err != nil {
		return 0, 0, err
	}
	down, err = parseRate(r.down, r.line)
	return up, down, err
}

func parseRate(text string, line int) (float64, error) {
	if text == "" {
		return 0, nil
	}
	rate, err := quantity.Rate(text)
	if err != nil || rate < 1e3 || rate > 1e13 {
		return 0, fmt.Errorf("line %d: the node's bandwidth %s is not a rate from 1 Kbit to 10 Tbit, such as \"100 Mbit\"", line, quote(text))
	}
	return rate, nil
}
