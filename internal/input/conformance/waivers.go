package conformance

import (
	_ "embed"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/results"
)

// WaiversFile is the file of the module that waives rules for the whole build.
const WaiversFile = "internal/input/conformance/waivers.txt"

// The file is compiled in, so that a waiver holds exactly for the node that needs it, in any folder and in every worker.
//
//go:embed waivers.txt
var waiversText string

var waivers = sync.OnceValues(func() ([]results.WaivedRule, error) { return ParseWaivers(waiversText) })

// Waivers returns the rules that this build waives. The caller must not change the list.
func Waivers() ([]results.WaivedRule, error) { return waivers() }

// WhyWaived returns the reason for which this build waives a rule, or "" if it does not. With a broken file, it waives none.
func WhyWaived(rule string) string {
	list, _ := Waivers() // every run reports the error
	return WhyIn(list, rule)
}

// WhyIn returns the reason that a list gives for waiving a rule, or "" if it has none.
func WhyIn(list []results.WaivedRule, rule string) string {
	i := slices.IndexFunc(list, func(w results.WaivedRule) bool { return w.Rule == rule })
	if i < 0 {
		return ""
	}
	return list[i].Why
}

// ParseWaivers reads a text in the format of WaiversFile. The error names each bad line.
func ParseWaivers(text string) (list []results.WaivedRule, err error) {
	var errs []error
	for i, line := range strings.Split(text, "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		w, err := parseWaiver(line)
		if err == nil && WhyIn(list, w.Rule) != "" {
			err = errors.New(w.Rule + " is waived twice; remove one line")
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%s:%d: %w", WaiversFile, i+1, err))
			continue
		}
		list = append(list, w)
	}
	if len(errs) > 0 {
		return nil, errors.Join(errs...)
	}
	return list, nil
}

func parseWaiver(line string) (results.WaivedRule, error) {
	rule, why, _ := strings.Cut(line, ":")
	w := results.WaivedRule{Rule: strings.TrimSpace(rule), Why: strings.TrimSpace(why)}
	if strings.ContainsAny(w.Rule, " \t") {
		return w, fmt.Errorf("%q is not a waiver; write CHECKER/RULE: REASON", line)
	}
	err := checkRule(w.Rule)
	if err == nil && w.Why == "" {
		err = fmt.Errorf("the waiver gives no reason; write %s: REASON", w.Rule)
	}
	return w, err
}
