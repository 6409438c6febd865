package script

import (
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// reading is the value of an assertion's subject on one host.
type reading struct {
	value      any
	elements   bool  // the value lists the elements that a query found
	count      int   // of those elements
	properties bool  // it lists one property of each element that a query found
	selected   bool  // a query or a filter chose it, and could have chosen several
	numbers    any   // the value is a compute kernel's output, which has these numbers
	err        error // why there is no value, in words that can follow "got"
}

// valueFor returns the value to compare with an expected one. Against a number, elements are counted. The
// property of a single element stands for itself, unless a list of it is expected.
func (x reading) valueFor(c comparison, want any) any {
	_, isNumber := number(want)
	switch {
	case x.numbers != nil && !c.searchesText() && (c.isOrder() || meansNumbers(want)):
		return x.numbers
	case x.elements && isNumber && !c.isMembership():
		return int64(x.count)
	}
	got := x.value
	single := x.properties && len(asList(got)) == 1
	if single && (c.isMembership() || !equal(got, want)) {
		got = asList(got)[0]
	}
	if x.selected && isA[[]any](want) && !c.isMembership() {
		return asList(got)
	}
	return got
}

// meansNumbers reports whether an expected value is a list or a number, as opposed to bytes or their text.
func meansNumbers(want any) bool {
	switch want.(type) {
	case []any, int64, float64:
		return true
	}
	return false
}

// inspect asks a host about a space, and returns the answer without its version byte, or nil.
func inspect(v sim.View, h sim.HostID, name string, space *Space, argument []byte) []byte {
	answer := v.Inspect(h, name+" "+hex.EncodeToString(space.ID[:])+hex.EncodeToString(argument))
	if len(answer) == 0 {
		return nil
	}
	return answer[1:]
}

var errNoAnswer = errors.New("no answer from the host")

// read evaluates an assertion's subject on a host that is up.
func (r *Run) read(a *assertion, h sim.HostID, v sim.View) reading {
	x := r.readSubject(a, h, v)
	ref, _ := parseReference(a.Query)
	filtered := anyFilter.MatchString(a.Field) || slices.ContainsFunc(ref.path, anyFilter.MatchString)
	x.selected = filtered || a.Query != "" && a.Field != ""
	return x
}

func (r *Run) readSubject(a *assertion, h sim.HostID, v sim.View) (x reading) {
	switch {
	case r.env.External:
		return r.readExternalReply(r.named(a.Step), splitPath(a.Field))
	case a.Step != "":
		return r.readReply(r.named(a.Step), splitPath(a.Field))
	case a.View != "":
		x.value, x.err = r.readView(a, h, r.subscribed(a, h, v), v)
		return x
	}
	part, isPart := r.readPartOfReply(a)
	if isPart {
		return part
	}
	x.value, x.err = r.readQuery(a, h, v)
	list, isList := x.value.([]any)
	x.elements = isList && a.Field == ""
	x.count = len(list)
	x.properties = isList && len(splitPath(a.Field)) == 1
	return x
}

// readReply returns a part of the latest reply to a step: its denial, what it was shown, or the acceptance of its write.
func (r *Run) readReply(c *client, path []string) (x reading) {
	denied := r.finalClient(c).reply(step.Denied)
	var reply any
	switch {
	case denied != nil:
		reply, x.err = decodeValue(denied.body)
	case c.latest.body != nil:
		reply, x.err = r.latestView(c)
	case len(c.replies) > 0:
		reply, x.err = decodeValue(c.replies[0].body)
	default:
		x.err = fmt.Errorf("nothing: %w", c.noValue())
	}
	if x.err != nil {
		return x
	}
	x.value, x.err = r.partOf(reply, requestNamed(c.Do), path)
	if x.err != nil && c.unfinished() {
		x.err = absence{fmt.Errorf("%w, because %v has not ended", x.err, &c.Planned)}
	}
	if slices.Equal(path, []string{"output"}) {
		x.numbers, _ = r.resolver().pick(reply, []string{"numbers"})
	}
	return x
}

// readPartOfReply evaluates a query that is only a name, such as $sum.output, unless that stands for an element.
func (r *Run) readPartOfReply(a *assertion) (x reading, ok bool) {
	ref, isReference := parseReference(a.Query)
	c := r.named(ref.name)
	if !isReference || c == nil || a.Field != "" || len(ref.path) == 0 || c.latest.body == nil && !isLongWork(c.Do) {
		return x, false
	}
	if slices.Equal(ref.path, []string{"output"}) {
		return r.readReply(c, ref.path), true
	}
	_, isFilter := parseFilter(ref.path[len(ref.path)-1]) // then it is a condition of the query
	x.value, x.err = r.resolver().resolve(ref)
	id, _ := x.value.([]byte)
	return x, !isFilter && x.err == nil && len(id) != elementBytes
}

// partOf returns the part of a reply at a path, or without a path what the reply is about.
func (r *Run) partOf(reply any, info checkers.RequestInfo, path []string) (any, error) {
	r.vocabulary.addFields(reply)
	if len(path) == 0 {
		return resultOf(info, reply), nil
	}
	return r.resolver().pick(reply, path)
}

// readView returns a part of the view that the host's user was shown or, if that is nil, would be shown now.
func (r *Run) readView(a *assertion, h sim.HostID, shown []byte, v sim.View) (any, error) {
	var err error
	if shown == nil {
		shown, err = r.renderView(a, &r.env.Hosts[h-1], v)
	}
	if err != nil {
		return nil, err
	}
	view, err := decodeValue(shown)
	if err != nil {
		return nil, err
	}
	return r.partOf(view, requestNamed(a.View), splitPath(a.Field))
}

func (r *Run) renderView(a *assertion, h *Host, v sim.View) ([]byte, error) {
	with, _ := withSubscription(a.With, false)
	body, err := r.resolver().body(requestNamed(a.View).Name, a.space, with, false)
	if err != nil {
		return nil, fmt.Errorf("nothing: %w", err)
	}
	var answer []byte
	if hasUser(v, h.ID) {
		answer = inspect(v, h.ID, step.InspectView, a.space, body)
	} else {
		answer = inspect(v, h.ID, step.InspectViewAs, a.space, slices.Concat(h.Identity[:], body))
	}
	if len(answer) == 0 {
		return nil, errNoAnswer
	}
	if step.Status(answer[0]) != step.Denied {
		return answer[1:], nil
	}
	var d step.Denial
	err = cmp.Or(decodeCBOR(answer[1:], &d), fmt.Errorf("the denial %s: %s", d.Code, d.Why))
	if slices.Contains([]step.DenialCode{step.DenyNotFound, step.DenyRights, step.DenyAppRule}, d.Code) {
		return nil, absence{err}
	}
	return nil, err
}

// hasUser reports whether somebody is signed in on a host.
func hasUser(v sim.View, h sim.HostID) bool {
	answer := v.Inspect(h, step.InspectUser)
	return len(answer) > 1 && slices.Max(answer[1:]) != 0
}

// viewsAsAnyUser reports whether a host's build can render a view for a user who is not signed in.
func viewsAsAnyUser(v sim.View, h *Host, space *Space) bool {
	request, _ := encodeCBOR(map[string]any{"do": "list_channels", "space": space.ID[:]})
	return inspect(v, h.ID, step.InspectViewAs, space, slices.Concat(h.Identity[:], request)) != nil
}

func (r *Run) readQuery(a *assertion, h sim.HostID, v sim.View) (any, error) {
	query, err := r.resolver().query(a.Query)
	if err != nil {
		return nil, fmt.Errorf("nothing: %w", err)
	}
	answer := inspect(v, h, step.InspectQuery, a.space, []byte(query))
	if len(answer) == 0 {
		return nil, errNoAnswer
	}
	found, err := decodeValue(answer)
	if text, failed := found.(string); failed {
		return nil, errors.New("the error " + text)
	}
	elements, isList := found.([]any)
	path := splitPath(a.Field)
	if err != nil || !isList || len(path) == 0 {
		return r.pickOr(found, path, err)
	}
	values, err := propertyOf(inspect(v, h, step.InspectState, a.space, nil), elements, path[0])
	r.vocabulary.addFields(values)
	if len(values) == 1 && len(path) > 1 {
		return r.pickOr(values[0], path[1:], err)
	}
	return r.pickOr(values, path[1:], err)
}

// pickOr is pick unless there is already an error.
func (r *Run) pickOr(v any, path []string, err error) (any, error) {
	if err != nil {
		return nil, err
	}
	return r.resolver().pick(v, path)
}

// stateElement is an element in a host's canonical state.
type stateElement struct {
	_        struct{} `cbor:",toarray"`
	ID       []byte
	Type     string
	From, To []byte // of a relation
	Deleted  bool
	Props    map[string]map[string]cbor.RawMessage // by name, then by value type
	Meta     cbor.RawMessage
}

func decodeState(state []byte) (elements []stateElement, err error) {
	err = decodeCBOR(state, &elements)
	return elements, err
}

// propertyOf returns a property of each of some elements in a canonical state, or nil where an element lacks it.
func propertyOf(state []byte, elements []any, property string) ([]any, error) {
	all, err := decodeState(state)
	if err != nil {
		return nil, errNoAnswer
	}
	byID := map[string]map[string]cbor.RawMessage{}
	for i := range all {
		byID[string(all[i].ID)] = all[i].Props[property]
	}
	values := make([]any, len(elements))
	for i, e := range elements {
		id, _ := e.([]byte)
		if types := byID[string(id)]; len(types) > 0 {
			var err error
			if values[i], err = decodeValue(types[slices.Sorted(maps.Keys(types))[0]]); err != nil {
				return nil, err
			}
		}
	}
	return values, nil
}
