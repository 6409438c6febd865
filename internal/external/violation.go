package external

import (
	"errors"
	"fmt"
	"regexp"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxWhy is how many characters of a violation's reason a failure shows.
const maxWhy = 1000

var invariantName = regexp.MustCompile(`^[\pL\pN][\pL\pN _./-]{0,99}$`)

// violation is a program's report that one of its own invariants does not hold.
type violation struct{ invariant, why string }

// readViolation returns the violation that an effect reports, or another error if the effect is malformed.
func readViolation(e *effect) error {
	if !invariantName.MatchString(e.Invariant) {
		return errors.New("invariant must be a name of at most 100 characters, such as one-leader; put the details in why")
	}
	return violation{e.Invariant, e.Why}
}

func (v violation) Error() string { return "the invariant " + v.invariant + " is violated" }

// breach returns the run's problem. Its rule has only the name, by which shrinking and sweeps recognise the same failure.
func (v violation) breach() sim.Breach {
	b := sim.Breach{Rule: v.Error(), Detail: v.Error()}
	if v.why != "" {
		b.Detail += fmt.Sprintf(": %.*q", maxWhy, v.why)
	}
	return b
}
