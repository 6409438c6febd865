// Package checkertest lets tests outside checkers/ add applications to the checkers. It is under testdata so that it is
// neither public API nor part of any build but a test's.
package checkertest

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/suite"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// All is checkers.All with further applications, such as the example in checkers/testdata/poll.
func All(t *truth.Truth, extra ...apps.App) []sim.Checker { return suite.For(t, all.Catalog(extra...)) }
