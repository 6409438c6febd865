package script

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// transcriber turns recorded requests into steps. It is the inverse of resolver: ids become the names of the steps, users and
// spaces that they belong to, so that the steps mean the same in a run in which all ids differ.
type transcriber struct {
	env    *Env
	users  map[[keyBytes]byte]string
	ops    map[[keyBytes]byte]source // by the operation that a step wrote
	shown  map[string]source         // by bytes in what a step was shown
	latest map[sim.HostID]stepTime   // of each host's last step

	current stepTime // of the step that is being converted
}

// source is a reference to the result of a step, and the time from which it has a value.
type source struct {
	reference string
	known     time.Duration
	delay     time.Duration // of its step
}

// stepTime is when a request was made, and when its step is. A step is later, because its time is rounded and it must wait
// for its names. What follows from it is delayed as much.
type stepTime struct{ recorded, at time.Duration }

// followUp is the time within which a request is taken to depend on its host's previous one.
const followUp = 50 * time.Millisecond

// commitMargin is how much later than in the recorded run a write may be accepted, since it may wait for another commit.
const commitMargin = 10 * time.Millisecond

// stepResolution is the precision of a transcribed step's time.
const stepResolution = time.Millisecond

// Steps returns steps that make the recorded requests of a plan, each with any reply. env describes the recorded run, with the
// group that each host is to have in the story. A step of the plan stays as it is. omitted counts the requests that no step can
// make: those that are not maps with a name, or come from a host that does not have a group to itself.
func (t *Transcript) Steps(env *Env, plan *sim.Plan) (steps []Step, omitted int) {
	if env.External {
		return t.externalSteps(env, plan)
	}
	x := &transcriber{env: env, users: map[[keyBytes]byte]string{}, ops: map[[keyBytes]byte]source{}, shown: map[string]source{}}
	x.latest = map[sim.HostID]stepTime{}
	for _, h := range env.Hosts {
		_, err := env.host(h.Group)
		if err == nil && !h.Absent {
			x.users[h.Identity] = h.Group
		}
	}
	for _, p := range StepsOf(plan) {
		p.By, p.Line = env.Hosts[p.Host-1].Group, 0
		steps = append(steps, p.Step)
	}
	for i, c := range t.requests {
		host := &env.Hosts[c.Host-1]
		if Owns(plan.Scripts[c.request>>32-1].Kind) || t.isOwnSignIn(i, host.Identity) {
			continue
		}
		do, fields := decodeRequest(c.body)
		if do == "" || x.users[host.Identity] == "" {
			omitted++
			continue
		}
		steps = append(steps, x.step(c, do, fields, fmt.Sprintf("%s%d", placeholder, i)))
	}
	slices.SortStableFunc(steps, func(a, b Step) int { return cmp.Compare(a.At, b.At) })
	markInvalid(env, steps)
	markMisplaced(env, steps)
	return steps, omitted
}

// externalSteps is Steps for external nodes, whose requests have no ids. A host that shares its group is named by the number
// that it has without the absent hosts.
func (t *Transcript) externalSteps(env *Env, plan *sim.Plan) (steps []Step, omitted int) {
	names := map[sim.HostID]string{}
	for _, h := range env.Hosts {
		if h.Absent {
			continue
		}
		name := h.Group
		if _, err := env.host(name); err != nil {
			name = strconv.Itoa(len(names) + 1)
		}
		names[h.ID] = name
	}
	for _, p := range StepsOf(plan) {
		p.By, p.Line = names[p.Host], 0
		steps = append(steps, p.Step)
	}
	for _, c := range t.requests {
		do, fields := decodeRequest(c.body)
		switch {
		case Owns(plan.Scripts[c.request>>32-1].Kind):
		case do == "":
			omitted++
		default:
			at := (c.At + stepResolution - 1).Truncate(stepResolution)
			s := Step{At: at, By: names[c.Host], Do: do, With: fields, Reply: []string{AnyReply}}
			if name, required := t.required[c.request]; required {
				s.As, s.Reply = name, nil
			}
			steps = append(steps, s)
		}
	}
	slices.SortStableFunc(steps, func(a, b Step) int { return cmp.Compare(a.At, b.At) })
	return steps, omitted
}

// step converts one request, and makes its result available under a name.
func (x *transcriber) step(c *client, do string, fields map[string]any, name string) Step {
	host := &x.env.Hosts[c.Host-1]
	s := Step{By: host.Group, Do: do, As: name, Reply: []string{AnyReply}, With: map[string]any{}}
	space, _ := fields["space"].([]byte)
	if x.spaceName(space) != "" {
		s.Space = x.spaceName(space)
		delete(fields, "space")
	}
	previous := x.latest[c.Host]
	x.current = stepTime{c.At, max(c.At, previous.at+min(c.At-previous.recorded, followUp)) + 1}
	known := fieldsOf(requestNamed(do), fields)
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		f := checkers.FieldInfo{Name: key, Type: checkers.FieldAny}
		i := slices.IndexFunc(known, func(f checkers.FieldInfo) bool { return f.Name == key })
		if i >= 0 {
			f = known[i]
		}
		s.With[key] = x.field(f, fields[key])
	}
	s.At = (x.current.at + stepResolution - 1).Truncate(stepResolution)
	x.latest[c.Host] = stepTime{c.At, s.At}
	x.addResult(c, &s)
	return s
}

func (x *transcriber) spaceName(id []byte) string {
	i := slices.IndexFunc(x.env.Spaces, func(s Space) bool { return string(s.ID[:]) == string(id) })
	if i < 0 {
		return ""
	}
	return x.env.Spaces[i].Name
}

// addResult records the ids that later steps can take from a step.
func (x *transcriber) addResult(c *client, s *Step) {
	delay := s.At - c.At
	sourceOf := func(r *reply) source { return source{"$" + s.As, r.at + delay + stepResolution, delay} }
	op, shown := c.operation(), c.reply(step.Shown)
	if op != nil {
		written := sourceOf(c.reply(step.Accepted))
		written.known += commitMargin
		x.ops[[keyBytes]byte(op)] = written
	}
	if shown != nil && (op == nil || isLongWork(s.Do)) {
		view, _ := decodeValue(shown.body)
		x.addShown(resultOf(requestNamed(s.Do), view), sourceOf(shown))
	}
}

// minID is the size below which bytes are taken for data, and not for an id.
const minID = 8

var pathKey = regexp.MustCompile(`^[\w-]+$`)

// addShown records the path of all bytes in a view. The first step to show them keeps them.
func (x *transcriber) addShown(v any, at source) {
	below := func(segment string) source { return source{at.reference + "." + segment, at.known, at.delay} }
	switch v := v.(type) {
	case []byte:
		_, seen := x.shown[string(v)]
		if !seen && len(v) >= minID {
			x.shown[string(v)] = at
		}
	case []any:
		for i, item := range v {
			x.addShown(item, below(strconv.Itoa(i)))
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if pathKey.MatchString(key) {
				x.addShown(v[key], below(key))
			}
		}
	}
}

var selectedElement = regexp.MustCompile(`#[0-9a-f]{66}`)

// field returns what a person would write for a field.
func (x *transcriber) field(f checkers.FieldInfo, v any) any {
	number, isNumber := v.(int64)
	text, isText := v.(string)
	id, _ := v.([]byte)
	sinceStart := number - x.env.Wall0.Milliseconds()
	switch {
	case f.Name == "role" && isNumber && number >= 1 && number <= int64(len(x.env.Roles)):
		return x.env.Roles[number-1]
	case f.Name == "until" && f.Type == checkers.FieldInteger && isNumber && sinceStart > 0 && sinceStart < math.MaxInt32:
		return (time.Duration(sinceStart) * time.Millisecond).String()
	case f.Name == "seed" && len(id) == keyBytes:
		return cmp.Or(x.users[identityOf(id)], bytesPrefix+hex.EncodeToString(id))
	case f.Name == "query" && isText:
		return selectedElement.ReplaceAllStringFunc(text, func(selector string) string {
			element, _ := hex.DecodeString(selector[1:])
			return cmp.Or(x.reference(element), selector)
		})
	}
	converted, _ := mapLeaves(v, func(leaf any) (any, error) { return x.leaf(f, leaf), nil })
	return converted
}

func (x *transcriber) leaf(f checkers.FieldInfo, v any) any {
	switch v := v.(type) {
	case string:
		if strings.HasPrefix(v, "$") {
			return "$" + v
		}
	case int64:
		if f.Name == "beacons" && v >= 1 && v <= int64(len(x.env.Hosts)) {
			return x.env.Hosts[v-1].Group
		}
	case []byte:
		literal := hex.EncodeToString(v)
		if !slices.Contains([]checkers.FieldType{checkers.FieldBytes, checkers.FieldElement, checkers.FieldIDs}, f.Type) {
			literal = bytesPrefix + literal
		}
		return cmp.Or(x.key(f, v), x.reference(v), literal)
	}
	return v
}

// key returns the name of a user, a space or an operation in a field, or "".
func (x *transcriber) key(f checkers.FieldInfo, id []byte) string {
	if len(id) != keyBytes {
		return ""
	}
	user := x.users[[keyBytes]byte(id)]
	op, written := x.ops[[keyBytes]byte(id)]
	switch {
	case user != "" && (f.Type == checkers.FieldIDs || f.Type == checkers.FieldBytes && isUserField(f.Name)):
		return user
	case user != "":
		return "$" + user
	case f.Name == "spaces" || f.NamesSpace:
		return x.spaceName(id)
	case f.Type == checkers.FieldIDs && written:
		return x.use(op)
	}
	return ""
}

// reference returns the reference to an element or to other bytes that an earlier step produced, or "".
func (x *transcriber) reference(id []byte) string {
	if len(id) == elementBytes {
		op, written := x.ops[[keyBytes]byte(id)]
		switch {
		case written && id[keyBytes] == 0:
			return x.use(op)
		case written:
			return fmt.Sprintf("%s.%d", x.use(op), id[keyBytes])
		}
	}
	return x.use(x.shown[string(id)])
}

// use returns a reference, and postpones the current step until it has a value.
func (x *transcriber) use(s source) string {
	x.current.at = max(x.current.at, s.known, x.current.recorded+s.delay)
	return s.reference
}

// markInvalid lets the steps whose requests are invalid be sent all the same.
func markInvalid(env *Env, steps []Step) {
	for i := range steps {
		v := &validator{env: env, steps: steps}
		v.checkStep(i)
		steps[i].Unchecked = steps[i].Unchecked || len(v.errs) > 0
	}
}

// placeholder begins the name of a transcribed step, until WithReadableNames replaces it.
const placeholder = "request-"

var placeholderUse = regexp.MustCompile(`\$` + placeholder + `\d+`)

// KeepSteps returns the steps that keep selects, without those that use the name of one that is left out.
func KeepSteps(steps []Step, keep func(i int) bool) (kept []Step) {
	lost := map[string]bool{}
	for i, s := range steps {
		planned := Planned{Step: s}
		if keep(i) && !slices.ContainsFunc(planned.Uses(), func(name string) bool { return lost[name] }) {
			kept = append(kept, s)
		} else if s.As != "" {
			lost[s.As] = true
		}
	}
	return kept
}

// WithReadableNames names the result of each transcribed step that another uses after its request, as in message and
// message2, and leaves the others without a name. taken lists names that are in use.
func WithReadableNames(steps []Step, taken []string) []Step {
	steps, taken = slices.Clone(steps), slices.Clone(taken)
	var used []string
	for _, s := range steps {
		planned := Planned{Step: s}
		used = append(used, planned.Uses()...)
		taken = append(taken, s.As)
	}
	names := map[string]string{}
	rename := func(leaf any) (any, error) {
		text, isText := leaf.(string)
		if !isText || strings.HasPrefix(text, "$$") {
			return leaf, nil
		}
		return placeholderUse.ReplaceAllStringFunc(text, func(use string) string { return cmp.Or(names[use], use) }), nil
	}
	for i := range steps {
		s := &steps[i]
		renamed, _ := mapLeaves(s.With, rename)
		s.With = renamed.(map[string]any)
		if len(s.With) == 0 {
			s.With = nil
		}
		switch {
		case !strings.HasPrefix(s.As, placeholder):
		case slices.Contains(used, s.As):
			name := FreeName(resultNoun(s.Do), taken)
			taken = append(taken, name)
			names["$"+s.As] = "$" + name
			s.As = name
		default:
			s.As = ""
		}
	}
	return steps
}

// resultNoun returns a word for the result of a request, such as channel for create_channel.
func resultNoun(do string) string {
	words := strings.Split(do, "_")
	noun := words[len(words)-1]
	switch {
	case !validName.MatchString(noun):
		return "result"
	case requestNamed(do).ReadOnly && !isLongWork(do):
		return "shown"
	case words[0] == "graph":
		return "element"
	}
	return noun
}

// FreeName returns a word or, if that is taken, the word with the lowest number from 2 on that is not.
func FreeName(word string, taken []string) string {
	name := word
	for n := 2; slices.Contains(taken, name); n++ {
		name = word + strconv.Itoa(n)
	}
	return name
}

// Writes reports whether a step's request may change anything.
func Writes(s Step) bool { return !requestNamed(s.Do).ReadOnly }
