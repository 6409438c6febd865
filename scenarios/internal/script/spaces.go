package script

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
)

// A name brings its space. A node looks for an element only in the space of the request, so in any other space a write is denied
// and a view is empty. "Bob may not write there" and "Bob never sees it" would then hold whatever Bob can do. So a step or an
// assertion is placed in the space of the names that it uses, and one that cannot be in the space of all of them is refused.

// viewAcross is the request that reads the spaces that it lists, whichever it is made in.
const viewAcross = "view_across"

// spaceSuffix turns the name of a link's target into that of the field that gives the target's space.
const spaceSuffix = "_space"

// role says how a step or an assertion uses a name.
type role int

const (
	asSubject  role = iota // the node looks it up
	asExpected             // a result is searched for it, and can show it through a link
	asData                 // if it is the result of a read, it is a plain value, which means the same in any space
	asTarget               // of a link, which may be in any space
)

// use is one use of a name.
type use struct {
	name string
	key  string // the path of the field that has it
	role role
}

func usesOf(names []string, key string, r role) (uses []use) {
	for _, name := range names {
		uses = append(uses, use{name, key, r})
	}
	return uses
}

// provenance is where the result of a step is from.
type provenance struct {
	spaces []string // one, unless it read several
	isRead bool
}

// link says that an element of one space refers to one of another.
type link struct{ from, to string }

// placer finds the spaces of steps and assertions.
type placer struct {
	env   *Env
	named map[string]provenance // by name, of the steps that are placed so far
	links map[link]bool
}

func newPlacer(env *Env) *placer { return &placer{env, map[string]provenance{}, map[link]bool{}} }

// Place returns valid steps and assertions with the spaces that their names bring. The error lists the conflicts, each after its
// field's path; an assertion with a conflict is returned as it is. The environment must have its hosts.
func Place(env *Env, steps []Step, assertions []Assertion) ([]Step, []Assertion, error) {
	if len(env.Spaces) < 2 {
		return steps, assertions, nil
	}
	steps, assertions = slices.Clone(steps), slices.Clone(assertions)
	p := newPlacer(env)
	errs := make([]error, len(steps))
	for _, i := range byTime(steps) {
		if err := p.placeStep(&steps[i]); err != nil && !steps[i].Unchecked {
			errs[i] = fmt.Errorf("steps[%d].%w; to send it all the same, give its space and add unchecked: true", i, err)
		}
	}
	for i := range assertions {
		if err := p.placeAssertion(&assertions[i]); err != nil {
			errs = append(errs, fmt.Errorf("assert[%d].%w", i, err))
		}
	}
	return steps, assertions, errors.Join(errs...)
}

// byTime returns the indexes of steps in an order in which each name is given before it is used.
func byTime(steps []Step) []int {
	order := make([]int, len(steps))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(i, j int) int { return cmp.Compare(steps[i].At, steps[j].At) })
	return order
}

// placeStep sets a step's space, even if it has a conflict.
func (p *placer) placeStep(s *Step) (err error) {
	if isFault(s) {
		return nil
	}
	info := requestNamed(s.Do)
	uses := usesInFields(info, s.With)
	if info.Name == viewAcross {
		listed := p.spacesIn(fieldIn(s.With, "spaces"))
		p.named[s.As] = provenance{listed, true}
		return p.checkAmong(listed, uses)
	}
	s.Space, err = p.choose(s.Space, uses)
	if s.Space == "" {
		s.Space = p.firstSpaceOf(s.By)
	}
	p.named[s.As] = provenance{[]string{s.Space}, info.ReadOnly || isLongWork(info.Name)}
	for _, u := range uses {
		if u.role == asTarget {
			err = cmp.Or(err, p.placeTarget(s, u))
		}
	}
	return err
}

// firstSpaceOf returns the first space of a step's host, or "". Scripts reports a host without one.
func (p *placer) firstSpaceOf(by string) string {
	h, err := p.env.host(by)
	if err != nil || len(h.Spaces) == 0 {
		return ""
	}
	return h.Spaces[0]
}

// placeTarget fills in the space of a link's target, or checks the one that the step gives.
func (p *placer) placeTarget(s *Step, u use) error {
	field := strings.TrimPrefix(u.key, "with.") + spaceSuffix
	written := fieldIn(s.With, field)
	given := p.spacesIn(written)
	if written != nil && len(given) == 0 { // an id, which only the run can resolve
		return nil
	}
	given = append(given, "")
	target, err := p.choose(given[0], []use{{u.name, u.key, asSubject}})
	if target == "" || target == s.Space {
		return err
	}
	p.links[link{s.Space, target}] = true
	if written == nil && !s.Unchecked {
		s.With = maps.Clone(s.With)
		s.With[field] = target
	}
	return err
}

func (p *placer) placeAssertion(a *Assertion) error {
	if a.Metric != "" {
		return nil
	}
	uses := usesInAssertion(a)
	if a.Step != "" {
		return p.checkAmong(p.named[strings.TrimPrefix(a.Step, "$")].spaces, uses)
	}
	space, err := p.choose(a.Space, uses)
	if err == nil {
		a.Space = space
	}
	return err
}

// choose returns the space for something that uses names: the given one, or else that of its names, or else "".
func (p *placer) choose(given string, uses []use) (space string, err error) {
	uses = slices.DeleteFunc(slices.Clone(uses), func(u use) bool { return len(p.named[u.name].spaces) == 0 })
	if given != "" || len(uses) == 0 {
		return given, p.checkAmong([]string{given}, uses)
	}
	first := slices.MinFunc(uses, func(a, b use) int { return cmp.Compare(p.roleOf(a), p.roleOf(b)) })
	candidates := p.named[first.name].spaces
	for _, u := range uses {
		narrowed := slices.DeleteFunc(slices.Clone(candidates), func(space string) bool { return !p.fits(u, space, p.roleOf(first)) })
		if len(narrowed) == 0 {
			return candidates[0], fmt.Errorf("%s: %s, but %s; use the names of one space", u.key, p.describe(u), p.describe(first))
		}
		candidates = narrowed
	}
	if len(candidates) > 1 {
		return candidates[0], fmt.Errorf("%s: %s; say which with space", first.key, p.describe(first))
	}
	return candidates[0], nil
}

// checkAmong reports the first name that belongs to none of some spaces.
func (p *placer) checkAmong(spaces []string, uses []use) error {
	for _, u := range uses {
		isKnown := len(spaces) > 0 && len(p.named[u.name].spaces) > 0
		if isKnown && !slices.ContainsFunc(spaces, func(space string) bool { return p.fits(u, space, asSubject) }) {
			return fmt.Errorf("%s: %s, so it cannot be found in %s; use the same space for both", u.key, p.describe(u), strings.Join(spaces, " or "))
		}
	}
	return nil
}

// roleOf returns the role of a use. What a step has written is an element, and never plain data.
func (p *placer) roleOf(u use) role {
	if u.role == asData && !p.named[u.name].isRead {
		return asExpected
	}
	return u.role
}

// fits reports whether a use of a name makes sense in a space that was chosen for a name of some role.
func (p *placer) fits(u use, space string, chosenFor role) bool {
	o, role := p.named[u.name], p.roleOf(u)
	if role >= asData && role > chosenFor {
		return true
	}
	return slices.ContainsFunc(o.spaces, func(own string) bool {
		showsLinked := o.isRead && p.links[link{own, space}]
		isLinked := role == asExpected && p.links[link{space, own}]
		return own == space || showsLinked || isLinked
	})
}

func (p *placer) describe(u use) string {
	return fmt.Sprintf("$%s is of the space %s", u.name, strings.Join(p.named[u.name].spaces, " or "))
}

// spacesIn returns the spaces that a field names, or nil if it has anything else, such as an id.
func (p *placer) spacesIn(written any) (names []string) {
	v, _ := normalize(written, 0)
	for _, item := range asList(v) {
		name, _ := scalarText(item)
		if _, err := p.env.space(name); err != nil {
			return nil
		}
		names = append(names, name)
	}
	return names
}

// fieldIn returns the value of a request's field, however its key is spelt, or nil.
func fieldIn(with map[string]any, field string) any {
	for _, key := range slices.Sorted(maps.Keys(with)) {
		if yamlfile.Match(key, []string{field}) != "" {
			return with[key]
		}
	}
	return nil
}

// usesInFields returns the uses of names in the fields of a request.
func usesInFields(info checkers.RequestInfo, with map[string]any) (uses []use) {
	known := fieldsOf(info, with)
	for _, key := range slices.Sorted(maps.Keys(with)) {
		f := checkers.FieldInfo{Name: key, Type: checkers.FieldAny}
		if i := slices.IndexFunc(known, func(f checkers.FieldInfo) bool { return yamlfile.Match(key, []string{f.Name}) != "" }); i >= 0 {
			f = known[i]
		}
		names := namesIn(with[key])
		if query, isText := with[key].(string); isText && f.Name == "query" {
			names = namesInQuery(query)
		}
		uses = append(uses, usesOf(names, "with."+f.Name, roleOfField(f, known))...)
	}
	return uses
}

func roleOfField(f checkers.FieldInfo, all []checkers.FieldInfo) role {
	givesItsSpace := func(other checkers.FieldInfo) bool { return other.NamesSpace && other.Name == f.Name+spaceSuffix }
	switch {
	case slices.ContainsFunc(all, givesItsSpace):
		return asTarget
	case slices.Contains([]string{"query", "task", "edit"}, f.Name): // the texts and bytes that the node looks up
		return asSubject
	case isUserField(f.Name), slices.Contains([]string{"members", "mentions", "value"}, f.Name):
		return asData
	case slices.Contains([]checkers.FieldType{checkers.FieldElement, checkers.FieldIDs, checkers.FieldList, checkers.FieldAny}, f.Type):
		return asSubject
	}
	return asData
}

// usesInAssertion returns the uses of names in an assertion about state.
func usesInAssertion(a *Assertion) []use {
	uses := slices.Concat(
		usesOf(namesInQuery(a.Query), "query", asSubject),
		usesInFields(requestNamed(a.View), a.With),
		usesOf(namesInPath(splitPath(a.Field)), "field", asExpected),
	)
	for _, c := range comparisonsOf(a) {
		r := asExpected
		if c.isOrder() || c.searchesText() || c.is("equals") && a.Never == "" { // an id of another space cannot make these hold
			r = asData
		}
		uses = append(uses, usesOf(namesIn(c.want), c.operator, r)...)
	}
	return uses
}

// markMisplaced lets transcribed steps be sent as they were recorded, although they use a name of another space.
func markMisplaced(env *Env, steps []Step) {
	p := newPlacer(env)
	for _, i := range byTime(steps) {
		placed := steps[i]
		err := p.placeStep(&placed)
		steps[i].Unchecked = steps[i].Unchecked || err != nil || len(placed.With) != len(steps[i].With)
	}
}
