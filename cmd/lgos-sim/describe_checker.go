package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/input/excuses"
	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The topics of describe that come from the checkers' declarations.
const checkerTopic, propertyTopic = "checker", "property"

var classMeanings = map[sim.PropertyClass]string{
	sim.Safety:      "A safety property promises users that something never happens. It cannot be waived.",
	sim.Liveness:    "A liveness property promises users that something happens in time. It cannot be waived.",
	sim.Conformance: "A conformance property is a rule of today's protocol, which another correct protocol may break. A scenario can waive it.",
}

// describeCheck prints a checker or a property, as the topic says. A failure begins with the id of a property, which users
// take for a checker, so the topic checker accepts both.
func (p *printer) describeCheck(topic, name string) error {
	if topic == checkerTopic && p.checker(name) {
		return nil
	}
	if p.property(name) {
		return nil
	}
	if err := unknownPropertyOfChecker(name); err != nil {
		return err
	}
	hint := suggest.Hint(name, checkNames())
	if topic == propertyTopic {
		hint = cmp.Or(propertyHint(name, reference.Properties()), hint)
	}
	return fmt.Errorf("there is no %s %q%s; the checkers are %s", topic, name, hint, strings.Join(reference.Checkers(), ", "))
}

// unknownPropertyOfChecker returns the error for an unknown id that begins with a checker's name and a slash, or else nil.
func unknownPropertyOfChecker(id string) error {
	checker, name, hasChecker := strings.Cut(strings.ToLower(id), "/")
	if !hasChecker || !slices.Contains(reference.Checkers(), checker) {
		return nil
	}
	all := reference.Properties()
	own := slices.DeleteFunc(slices.Clone(all), func(x sim.Property) bool { return x.Checker() != checker })
	hint := cmp.Or(propertyHint(name, own), propertyHint(name, all))
	return fmt.Errorf("there is no property %q%s; lgos-sim describe checker %s lists its properties and excuses", id, hint, checker)
}

// propertyHint suggests the property whose name, without its checker, is nearest to a name, or returns "".
func propertyHint(name string, among []sim.Property) string {
	var names []string
	for _, x := range among {
		names = append(names, strings.TrimPrefix(x.ID, x.Checker()+"/"))
	}
	if i := slices.Index(names, suggest.Nearest(name, names)); i >= 0 {
		return " (did you mean " + among[i].ID + "?)"
	}
	return ""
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
		if found {
			fmt.Fprintln(p)
		}
		fmt.Fprintf(p, "%s %s (%s)\n", propertyTopic, x.ID, x.Class)
		p.row("  ", x.Statement)
		p.row("  ", classMeanings[x.Class])
		if x.Class == sim.Conformance {
			p.row("  ", consequenceOfRule(x.ID, conformance.WhyWaived(x.ID)))
		}
		files := reference.FilesOf(x.ID)
		p.exceptions(x, files)
		fmt.Fprintln(p, "\n  Decided in:")
		for _, file := range files {
			fmt.Fprintln(p, "    "+file)
		}
		found = true
	}
	return found
}

// consequenceOfRule says which runs the violation of a conformance rule fails. whyWaived is the reason of the build's waiver, or "".
func consequenceOfRule(id, whyWaived string) string {
	switch {
	case whyWaived != "":
		return "This build waives it in " + conformance.WaiversFile + ": " + whyWaived
	case conformance.ProtectsUsers(id):
		return "It protects users too, so a violation fails every run unless it is waived."
	}
	return "A violation is only a warning in generated runs from generator 6 on, in the repository's regression plans, and where " +
		"a scenario's key enforce leaves it out. It fails other runs, and those with --enforce " + id + "."
}

// oracleFolder holds the applications' oracles, which skip before they decide although their checker does not.
const oracleFolder = "checkers/internal/apps/"

// exceptions prints the excuses of a property. Excuses are not the only way in which a case escapes, so it never promises that there are none.
func (p *printer) exceptions(x sim.Property, files []string) {
	const counted = " Skipped cases, and violations that a known defect explains, fail nothing; run -v counts them."
	const skipsFirst = " may skip a case before it decides it, so the property may have exceptions that are not declared." + counted
	isOracle := slices.ContainsFunc(files, func(file string) bool { return strings.HasPrefix(file, oracleFolder) })
	own := reference.ExcusesOf(x.ID)
	fmt.Fprintln(p)
	switch {
	case len(own) > 0:
		p.row("  ", "It has only these excuses, which --no-excuse can turn off:")
		for _, e := range own {
			fmt.Fprintln(p, "    "+e.ID)
			p.row("      ", e.Reason)
		}
	case isOracle:
		p.row("  ", "It has no excuses, but its application's oracle"+skipsFirst)
		return
	case len(excuses.Of(x.Checker())) == 0:
		p.row("  ", "It has no excuses, but its checker"+skipsFirst)
		return
	default:
		p.row("  ", "It has no excuses.")
	}
	p.row("  ", "The checker may also skip a case, such as one that is not due or not observable."+counted)
}

// noteChecker points to a checker whose name something else has too.
func noteChecker(cmd *cobra.Command, name string) {
	if slices.Contains(reference.Checkers(), name) {
		fmt.Fprintln(cmd.ErrOrStderr(), "note    for the checker: lgos-sim describe checker "+name)
	}
}
