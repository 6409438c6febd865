package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/excuses"
	"github.com/lifegraph-os/lgos-sim/internal/reference"
	"github.com/lifegraph-os/lgos-sim/internal/suggest"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The topics of describe that come from the checkers' declarations.
const checkerTopic, propertyTopic = "checker", "property"

var classMeanings = map[sim.PropertyClass]string{
	sim.Safety:      "A safety property promises users that something never happens. It cannot be waived.",
	sim.Liveness:    "A liveness property promises users that something happens in time. It cannot be waived.",
	sim.Conformance: "A conformance property is a rule of today's protocol, which another correct protocol may break. A scenario can waive it.",
}

// describeCheck prints a checker or a property, as the topic says.
func (p *printer) describeCheck(topic, name string) error {
	if topic == checkerTopic && p.checker(name) || topic == propertyTopic && p.property(name) {
		return nil
	}
	return fmt.Errorf("there is no %s %q%s; the checkers are %s", topic, name, suggest.Hint(name, checkNames()), strings.Join(reference.Checkers(), ", "))
}

// checkNames lists the ids of the properties, and then the names of the checkers.
func checkNames() (names []string) {
	for _, x := range reference.Properties() {
		names = append(names, x.ID)
	}
	return append(names, reference.Checkers()...)
}

// checker prints a checker with its properties and excuses, and reports whether there is one of that name.
func (p *printer) checker(name string) bool {
	name = strings.ToLower(name)
	if !slices.Contains(reference.Checkers(), name) {
		return false
	}
	fmt.Fprintln(p, checkerTopic+" "+name)
	p.row("  ", "Checks that "+properties[name]+".")
	fmt.Fprintln(p)
	for _, x := range reference.Properties() {
		if x.Checker() == name {
			fmt.Fprintf(p, "  %s (%s)\n", x.ID, x.Class)
			p.row("    ", x.Statement)
		}
	}
	for _, x := range excuses.Of(name) {
		fmt.Fprintf(p, "  %s (excuse)\n", x.ID)
		p.row("    ", "Accepts a violation: "+x.Reason+".")
	}
	return true
}

// excuse prints the excuse with an id, and reports whether there is one.
func (p *printer) excuse(id string) bool {
	x, err := excuses.Find(strings.ToLower(id))
	if err != nil {
		return false
	}
	fmt.Fprintln(p, "excuse "+x.ID)
	p.row("  ", "Accepts a violation: "+x.Reason+".")
	p.row("  ", "With --no-excuse "+x.ID+", such a violation fails the run.")
	return true
}

// property prints the properties with an id, which may lack the checker, and reports whether there is one.
func (p *printer) property(id string) (found bool) {
	id = strings.ToLower(id)
	for _, x := range reference.Properties() {
		if x.ID != id && x.ID != x.Checker()+"/"+id {
			continue
		}
		fmt.Fprintf(p, "%s %s (%s)\n", propertyTopic, x.ID, x.Class)
		p.row("  ", x.Statement)
		p.row("  ", classMeanings[x.Class])
		found = true
	}
	return found
}

// noteChecker points to a checker whose name something else has too.
func noteChecker(cmd *cobra.Command, name string) {
	if slices.Contains(reference.Checkers(), name) {
		fmt.Fprintln(cmd.ErrOrStderr(), "note    for the checker: lgos-sim describe checker "+name)
	}
}
