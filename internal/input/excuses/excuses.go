// Package excuses looks up the checkers' excuses by the ids that users type.
package excuses

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	// Key is the flag, and the key of --set, that turns excuses off. Its value is ids with commas between them.
	Key = "no-excuse"
	// None is the value of the key that turns none off.
	None = "none"
)

var all = sync.OnceValue(checkers.Excuses)

// Of lists the excuses of a checker.
func Of(checker string) []sim.Excuse {
	return slices.DeleteFunc(slices.Clone(all()), func(e sim.Excuse) bool { return !strings.HasPrefix(e.ID, checker+"/") })
}

// Find returns the excuse with an id. An error lists those of the same checker, or else those with a similar name.
func Find(id string) (sim.Excuse, error) {
	checker, name, hasChecker := strings.Cut(id, "/")
	if !hasChecker {
		name = id
	}
	var owners, ofChecker, similar []string
	for _, e := range all() {
		owner, own, _ := strings.Cut(e.ID, "/")
		owners = append(owners, owner)
		switch {
		case e.ID == id:
			return e, nil
		case owner == checker:
			ofChecker = append(ofChecker, e.ID)
		case suggest.Nearest(name, []string{own}) != "":
			similar = append(similar, e.ID)
		}
	}
	switch {
	case len(ofChecker) > 0:
		return sim.Excuse{}, errors.New(suggest.Unknown("excuse", id, ofChecker))
	case len(similar) > 0:
		return sim.Excuse{}, fmt.Errorf("unknown excuse %q (did you mean %s?)", id, strings.Join(similar, " or "))
	}
	return sim.Excuse{}, fmt.Errorf("unknown excuse %q; lgos-sim describe checker NAME lists those of %s", id, strings.Join(slices.Compact(owners), ", "))
}

// Add returns some ids together with those in a value of Key, sorted and each once.
func Add(ids []string, value string) ([]string, error) {
	ids = slices.Clone(ids)
	for id := range strings.SplitSeq(value, ",") {
		e, err := Find(strings.TrimSpace(id))
		if err != nil {
			return nil, err
		}
		ids = append(ids, e.ID)
	}
	slices.Sort(ids)
	return slices.Compact(ids), nil
}
