// Package conformance decides what the violation of a conformance rule means for a run: a failure, a warning or nothing.
//
// A rule describes today's protocol, so a correct change of the node may break it. The first of these that applies decides:
//
//  1. The scenario or the build waives the rule.
//  2. The rule protects users, or the scenario enforces it: the run fails. A scenario enforces all rules unless it says otherwise.
//  3. The violation is a warning.
//
// Promises, which are the safety and liveness properties, always fail.
package conformance

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	// Key is the flag, the key of --set and the key of a scenario that lists the enforced rules.
	Key = "enforce"
	// All stands for every rule.
	All = "all"
	// None stands for no rule but those that protect users.
	None = "none"
)

// protective lists the rules whose violation harms users, for example by a lost write, a wasted battery or a starved task. They are
// promises in all but their class, which must stay: users' files may waive them.
var protective = []string{
	"bounds/response-credit",
	"compute/task-audit-cost",
	"compute/task-priority-order",
	"compute/task-transfer-resumes",
	"durability/caches-evicted-first",
	"durability/separate-retry",
	"rollout/peer-limits",
	"rollout/poisoner-avoided",
	"signaling/client-lease",
}

// ProtectsUsers reports whether a rule fails every run unless it is waived.
func ProtectsUsers(rule string) bool { return slices.Contains(protective, rule) }

// IsEnforced reports whether a violation of a rule fails a scenario whose key enforce has this list.
func IsEnforced(list []string, rule string) bool {
	return len(list) == 0 || slices.Contains(list, All) || slices.Contains(list, rule) || ProtectsUsers(rule)
}

var properties = sync.OnceValue(checkers.Properties)

// Rules returns the ids of all conformance rules.
func Rules() (ids []string) {
	for _, p := range properties() {
		if p.Class == sim.Conformance {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// checkRule returns an error unless id is that of a conformance rule.
func checkRule(id string) error {
	var similar []string
	for _, p := range properties() {
		switch {
		case p.ID == id && p.Class == sim.Conformance:
			return nil
		case p.ID == id:
			return fmt.Errorf("%s is a %s property, a promise to users, which always fails a run; name a conformance rule", id, p.Class)
		case p.Class == sim.Conformance && strings.HasSuffix(p.ID, "/"+id):
			similar = append(similar, p.ID)
		}
	}
	hint := suggest.Hint(id, Rules())
	if len(similar) > 0 {
		hint = " (did you mean " + strings.Join(similar, " or ") + "?)"
	}
	return fmt.Errorf("unknown conformance rule %q%s; lgos-sim describe checker NAME lists the rules of a checker", id, hint)
}

// CheckList validates a list of enforced rules.
func CheckList(list []string) error {
	for _, id := range list {
		isKeyword := id == All || id == None
		switch {
		case isKeyword && len(list) > 1:
			return errors.New(id + " must stand alone; give " + All + ", " + None + " or rules")
		case isKeyword:
			return nil
		}
		err := checkRule(id)
		if err != nil {
			return err
		}
	}
	return nil
}

// ParseList reads a value of Key, which has commas between its rules.
func ParseList(value string) (list []string, err error) {
	for id := range strings.SplitSeq(value, ",") {
		list = append(list, strings.TrimSpace(id))
	}
	return list, CheckList(list)
}

// trailingFlag matches the flag at the end of a command line. No quoted argument can end like that.
var trailingFlag = regexp.MustCompile(` --` + Key + ` [a-z0-9/,-]+$`)

// Enforcing returns a command line that repeats the run of command under another value of Key, or "" if command is empty.
func Enforcing(command, value string) string {
	if command == "" {
		return ""
	}
	return trailingFlag.ReplaceAllString(command, "") + " --" + Key + " " + value
}
