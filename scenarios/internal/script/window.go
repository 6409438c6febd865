package script

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// endOfRun is the time of an assertion that is checked at the end.
const endOfRun = time.Duration(math.MaxInt64)

// mode is how an assertion must hold over time. Its value is its key in a file.
type mode string

const (
	once       mode = "at"
	eventually mode = "eventually"
	always     mode = "always"
	never      mode = "never"
	sometimes  mode = "sometimes"
)

// window is when an assertion is checked.
type window struct {
	mode        mode
	from, until time.Duration // from <= until; endOfRun stands for the end
	afterSteps  bool          // it begins once the steps up to from have taken effect, so until moves
}

func (w window) isPeriod() bool { return w.mode != once && w.mode != eventually }

// isInvariant reports whether the assertion is a claim about every instant of a period.
func (w window) isInvariant() bool { return w.mode == always || w.mode == never }

func isEnd(at string) bool { return strings.EqualFold(strings.TrimSpace(at), "end") }

// windowOf returns when an assertion is checked. An error starts with the key that is wrong.
func windowOf(a *Assertion, steps []Step) (window, error) {
	var given []window
	periods := []string{a.Always, a.Never, a.Sometimes}
	for i, m := range []mode{always, never, sometimes} {
		if periods[i] == "" {
			continue
		}
		w, err := parsePeriod(m, periods[i])
		if err != nil {
			return w, fmt.Errorf("%s: %w", m, err)
		}
		given = append(given, w)
	}
	switch {
	case len(given) > 1 || len(given) == 1 && (a.At != "" || a.After != "" || a.Eventually != 0):
		return window{}, fmt.Errorf("%s: a period excludes at, after, eventually and other periods; write one assertion for each", given[0].mode)
	case len(given) == 1:
		return given[0], nil
	case a.Eventually < 0:
		return window{}, fmt.Errorf("eventually: %v is negative", a.Eventually)
	case a.After != "" && (a.At != "" || a.Eventually == 0):
		return window{}, errors.New("after: it needs eventually, and excludes at")
	case isEnd(a.At) && a.Eventually != 0:
		return window{}, errors.New("at: nothing follows the end; give eventually a time to start from, or remove one of them")
	case isEnd(a.At) || a.At == "" && a.Eventually == 0:
		return window{mode: once, from: endOfRun, until: endOfRun}, nil
	}
	return timedWindow(a, steps)
}

// timedWindow returns the window of an assertion with a time or a deadline.
func timedWindow(a *Assertion, steps []Step) (window, error) {
	w := window{mode: once, afterSteps: a.At == ""}
	var err error
	switch {
	case a.At != "":
		w.from, err = quantity.Duration(a.At)
		if err != nil || w.from < 0 {
			return w, fmt.Errorf("at: %q is neither a time, such as 10s, nor end; for a deadline, write eventually: 10s", a.At)
		}
	case a.After != "":
		w.from, err = quantity.Duration(a.After)
		if err != nil || w.from < 0 {
			return w, fmt.Errorf("after: %q is not a time, such as 10s", a.After)
		}
	default:
		for _, s := range steps {
			w.from = max(w.from, s.At)
		}
	}
	if a.Eventually > 0 {
		w.mode = eventually
	}
	w.until = addTimes(w.from, a.Eventually)
	return w, nil
}

// addTimes adds two times that are not negative, up to endOfRun.
func addTimes(a, b time.Duration) time.Duration { return a + min(b, endOfRun-a) }

// parsePeriod reads FROM..TO, in which TO may be end, or true for the whole run.
func parsePeriod(m mode, text string) (window, error) {
	w := window{mode: m, until: endOfRun}
	if strings.EqualFold(text, "true") {
		return w, nil
	}
	malformed := fmt.Errorf("%q is not a period; write 5s..12s, 5s..end, or true for the whole run", text)
	from, until, isRange := strings.Cut(text, "..")
	var err error
	w.from, err = quantity.Duration(strings.TrimSpace(from))
	if !isRange || err != nil || w.from < 0 {
		return w, malformed
	}
	if isEnd(until) {
		return w, nil
	}
	w.until, err = quantity.Duration(strings.TrimSpace(until))
	if err != nil {
		return w, malformed
	}
	if w.until <= w.from {
		return w, fmt.Errorf("the period %s must end after it begins", text)
	}
	return w, nil
}

// Pin returns the assertions with the start of each that defaults to the last step, so that it stays when steps are
// removed from a plan.
func Pin(assertions []Assertion, steps []Step) []Assertion {
	assertions = slices.Clone(assertions)
	for i := range assertions {
		w, err := windowOf(&assertions[i], steps)
		if err == nil && w.afterSteps {
			assertions[i].After = w.from.String()
		}
	}
	return assertions
}
