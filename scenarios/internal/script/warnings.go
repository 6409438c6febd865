package script

import (
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A misspelt name selects nothing, and then a count of 0 or a lacks holds for the wrong reason. So a run looks for each
// name that its queries and assertions use, and warns about those that it never finds.

// term is a name that a query or an assertion uses.
type term struct{ kind, name string }

// The kinds of term.
const (
	typeTerm     = "type"
	relationTerm = "relation"
	propertyTerm = "property"
	fieldTerm    = "field" // of a view or of a property's value
)

// maxViewsSearched limits the hosts on which a view is read again to look for a field.
const maxViewsSearched = 50

// vocabulary holds the terms that a run has found. It only looks while some that are used are missing.
type vocabulary struct {
	found   map[term]bool
	missing map[term]bool
}

func (w *vocabulary) add(kind, name string) {
	w.found[term{kind, name}] = true
	delete(w.missing, term{kind, name})
}

// lacks reports whether a field is missing or, if fields is false, a term of the graph.
func (w *vocabulary) lacks(fields bool) bool {
	for t := range w.missing {
		if (t.kind == fieldTerm) == fields {
			return true
		}
	}
	return false
}

// addFields adds the keys of a value.
func (w *vocabulary) addFields(v any) {
	if w.lacks(true) {
		for _, key := range keysIn(v) {
			w.add(fieldTerm, key)
		}
	}
}

// addGraph adds the terms of a host's graph.
func (w *vocabulary) addGraph(v sim.View, h sim.HostID, space *Space) {
	if !w.lacks(false) {
		return
	}
	elements, _ := decodeState(inspect(v, h, step.InspectState, space, nil)) // a host that is down has none
	for _, e := range elements {
		w.add(typeTerm, e.Type)
		if len(e.From) > 0 {
			w.add(relationTerm, e.Type)
		}
		for name := range e.Props {
			w.add(propertyTerm, name)
		}
	}
}

// keysIn returns the keys of all mappings in a value.
func keysIn(v any) (keys []string) {
	switch x := v.(type) {
	case []any:
		for _, item := range x {
			keys = append(keys, keysIn(item)...)
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(x)) {
			keys = append(append(keys, key), keysIn(x[key])...)
		}
	}
	return keys
}

func termsOf(kind string, names []string) (terms []term) {
	for _, name := range names {
		terms = append(terms, term{kind, name})
	}
	return terms
}

// termsInQuery returns the terms of a graph query, whose names need not have values.
func termsInQuery(env *Env, query string) []term {
	unresolved := resolver{env: env, lookup: func(string) (result, error) { return result{}, errNotYetKnown }}
	text, _ := unresolved.expandQuery(query)
	q, err := graph.ParseQuery(text)
	if err != nil {
		return nil
	}
	types, relations, properties := q.Names()
	return slices.Concat(termsOf(typeTerm, types), termsOf(relationTerm, relations), termsOf(propertyTerm, properties))
}

// termsIn returns the terms of the query among the fields of a request.
func termsIn(env *Env, with map[string]any) []term {
	if env.External {
		return nil
	}
	query, _ := with["query"].(string)
	return termsInQuery(env, query)
}

// terms returns the terms that an assertion uses.
func (a *assertion) terms(env *Env) []term {
	terms := append(termsInQuery(env, a.Query), termsIn(env, a.With)...)
	path := splitPath(a.Field)
	if a.Query != "" && len(path) > 0 {
		terms = append(terms, term{propertyTerm, path[0]})
		path = path[1:]
	}
	fields := keysInPath(path)
	for _, c := range comparisonsOf(&a.Assertion) {
		if c.isMembership() {
			want, _ := normalize(c.want, 0)
			fields = append(fields, keysIn(want)...)
		}
	}
	return append(terms, termsOf(fieldTerm, fields)...)
}

// newVocabulary returns one in which all terms of the steps and assertions are missing.
func (r *Run) newVocabulary() *vocabulary {
	w := &vocabulary{found: map[term]bool{}, missing: map[term]bool{}}
	var used []term
	for _, c := range r.clients {
		used = append(used, termsIn(r.env, c.With)...)
	}
	for _, a := range r.assertions {
		used = append(used, a.terms(r.env)...)
	}
	for _, t := range used {
		w.missing[t] = true
	}
	return w
}

// searchAtEnd looks for the missing terms in every distinct replica, and in the assertions' views on other hosts.
func (r *Run) searchAtEnd(v sim.View) {
	for i := range r.env.Spaces {
		space := &r.env.Spaces[i]
		searched := map[string]bool{} // by heads
		for j := 0; j < len(r.env.Hosts) && r.vocabulary.lacks(false); j++ {
			h := r.env.Hosts[j].ID
			heads := string(inspect(v, h, step.InspectHeads, space, nil))
			if !searched[heads] && (!space.Sealed || r.signedIn[h]) {
				searched[heads] = true
				r.vocabulary.addGraph(v, h, space)
			}
		}
	}
	for _, a := range r.assertions {
		for j := 0; a.Metric == "" && j < min(len(r.env.Hosts), maxViewsSearched) && r.vocabulary.lacks(true); j++ {
			r.read(a, r.env.Hosts[j].ID, v)
		}
	}
}

// warning is a reason to doubt that an assertion checks what its author meant.
type warning struct{ topic, text string }

// warn adds a warning, unless the assertion has one about the topic.
func (a *assertion) warn(topic, format string, args ...any) {
	if !slices.ContainsFunc(a.warnings, func(w warning) bool { return w.topic == topic }) {
		a.warnings = append(a.warnings, warning{topic, fmt.Sprintf(format, args...)})
	}
}

// warnOfWholeItems warns if an assertion holds only because contains and lacks compare whole items.
func (a *assertion) warnOfWholeItems(c comparison, x reading) {
	instead := "lacks_text"
	if a.mode == never {
		instead = "contains_text"
	}
	if c.operator+"_text" != instead {
		return
	}
	for _, item := range c.operands() {
		text, isText := item.(string)
		if isText && !c.findsIn(x, item, a.mode) && containsText(x.value, text) {
			a.warn(c.operator, "an item contains %q, but %s compares whole items; to search inside items, write %s", text, c.operator, instead)
		}
	}
}

// Warnings returns the reasons to doubt the steps and assertions, each after the name of its property. It follows
// Verdicts. A run that was cut short may not have reached its terms, and gets no warning about them.
func (r *Run) Warnings(cut bool, v sim.View) (list []string) {
	if !cut {
		r.searchAtEnd(v)
	}
	add := func(property string, terms []term) {
		for i, t := range terms {
			if !cut && r.vocabulary.missing[t] && !slices.Contains(terms[:i], t) {
				list = append(list, fmt.Sprintf("%s: nothing in the run has the %s %q%s", property, t.kind, t.name, r.vocabulary.hint(t)))
			}
		}
	}
	for _, c := range r.clients {
		add(results.StepsChecker+"/"+c.Label, termsIn(r.env, c.With))
	}
	for _, a := range r.assertions {
		add(a.property.ID, a.terms(r.env))
		for _, w := range a.warnings {
			list = append(list, a.property.ID+": "+w.text)
		}
	}
	return list
}

// hint suggests the nearest term of the same kind.
func (w *vocabulary) hint(t term) string {
	var names []string
	for other := range w.found {
		if other.kind == t.kind {
			names = append(names, other.name)
		}
	}
	slices.Sort(names)
	return suggest.Hint(t.name, names)
}
