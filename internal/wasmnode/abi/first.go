//go:build lgos_first

package abi

import "github.com/lifegraph-os/lgos-sim/node/step"

// These stand in for later.go in a revision that has only the vocabulary of release 4c0cc62.

func (c *coder) later(any, *uint8)     {}
func newLaterInput(uint8) step.Input   { return nil }
func newLaterEffect(uint8) step.Effect { return nil }
