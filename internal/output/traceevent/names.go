package traceevent

import (
	"math/bits"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The categories of slices.
const (
	inputCategory     = "input"
	effectCategory    = "effect"
	simulatorCategory = "simulator" // crashes, panics, unissued requests and the log of an external node
	faultCategory     = "fault"
	violationCategory = "violation"
)

// describe returns the name and the category of an event's slice. Viewers colour and sum slices by their names, so a name
// has the kind of an event and of its frame, request or note, but no number.
func describe(e *sim.Event, line string) (name, category string) {
	kinds, kind := sim.EventNames(), bits.TrailingZeros64(uint64(e.Kind))
	switch {
	case kind >= len(kinds):
		return "log", simulatorCategory
	case e.Kind&(sim.OnCrash|sim.OnPanic|sim.OnUnissued) != 0:
		return kinds[kind], simulatorCategory
	}
	name = kinds[kind]
	switch effect := e.Effect.(type) {
	case nil:
		return name + contentName(e, line), inputCategory
	case *step.Note:
		name = effect.Kind.String()
	case *step.Reply:
		name += " " + effect.Status.String()
	}
	return name + contentName(e, line), effectCategory
}

// contentName returns a space and the word with which a line names its frame or request, or "" if it has none. The line of an
// external node has the content itself in that place.
func contentName(e *sim.Event, line string) string {
	if e.Kind&(sim.OnSend|sim.OnPacket|sim.OnRequest) == 0 {
		return ""
	}
	_, rest, _ := strings.Cut(line, " B ") // the size, before the hash
	words := strings.Fields(rest)
	if len(words) < 2 || words[1][0] < 'a' || words[1][0] > 'z' {
		return ""
	}
	return " " + words[1]
}
