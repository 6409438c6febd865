// Package appview shows the applications of one host: as text for `lgos-sim show`, and as HTML for the viewer.
//
// Each application has a file that reads its views from a Replica and arranges them as a Page. The two renderers know only
// the Page. They alone escape what users wrote.
package appview

import (
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// firstSchema is the schema version that introduced the applications.
const firstSchema = 4

// Host is one host at one moment of a run.
type Host struct {
	id      sim.HostID
	up      bool
	inspect func(query string) []byte
	users   map[[32]byte]int // the run's hosts, by the identities of their users
	spaces  []scenarios.StageSpace
	as      []byte // see As; may be nil
}

// NewHost returns a host of a run. inspect answers the queries of sim.Process.Inspect.
func NewHost(stage *scenarios.Stage, id sim.HostID, up bool, inspect func(query string) []byte) Host {
	h := Host{id: id, up: up, inspect: inspect, users: map[[32]byte]int{}, spaces: stage.Spaces}
	for i, host := range slices.Backward(stage.Hosts) { // a user with several hosts is named after the first
		h.users[host.Identity] = i + 1
	}
	return h
}

// As returns the host as a user would see it after signing in.
func (h Host) As(user [32]byte) Host {
	h.as = user[:]
	return h
}

// Replica is a space as the user of a host sees it. Reading it does not change the host.
type Replica struct {
	host   Host
	space  scenarios.StageSpace
	spaces []string // the names of all that the host replicates
	user   string   // in hexadecimal

	summaries map[string]Value // view_links, by element
	err       error            // of the first view that failed while a page was built
}

// Open returns a host's replica of the space with a name, or of its first space if the name is empty. The error says why
// the host has no applications to show.
func Open(h Host, space string) (*Replica, error) {
	r := &Replica{host: h, summaries: map[string]Value{}}
	version := r.inspect(step.InspectVersion)
	switch {
	case !h.up:
		return nil, fmt.Errorf("host %d is down at that time", h.id)
	case len(version) != 2:
		return nil, fmt.Errorf("host %d runs no node at that time, or is still opening its disk", h.id)
	case version[1] < firstSchema:
		return nil, fmt.Errorf("host %d runs an older release (schema %d); the applications need schema %d", h.id, version[1], firstSchema)
	}
	r.user = hex.EncodeToString(r.inspect(step.InspectUser))
	if h.as != nil {
		r.user = hex.EncodeToString(h.as)
	}
	if strings.Trim(r.user, "0") == "" {
		return nil, fmt.Errorf("nobody is signed in on host %d at that time", h.id)
	}
	replicated := slices.Collect(slices.Chunk(r.inspect(step.InspectSpaces), 32))
	for _, s := range h.spaces {
		if slices.ContainsFunc(replicated, func(id []byte) bool { return slices.Equal(id, s.ID[:]) }) {
			r.spaces = append(r.spaces, s.Name)
			if space = cmp.Or(space, s.Name); space == s.Name {
				r.space = s
			}
		}
	}
	if len(r.spaces) == 0 {
		return nil, fmt.Errorf("host %d replicates no space at that time", h.id)
	}
	if !slices.Contains(r.spaces, space) {
		return nil, fmt.Errorf("host %d: %s", h.id, suggest.Unknown("space", space, r.spaces))
	}
	return r, nil
}

// inspect returns the host's answer without its version byte.
func (r *Replica) inspect(query string) []byte {
	if answer := r.host.inspect(query); len(answer) > 0 {
		return answer[1:]
	}
	return nil
}

func (r *Replica) inspectSpace(name string, argument []byte) []byte {
	return r.inspect(fmt.Sprintf("%s %x%x", name, r.space.ID[:], argument))
}

// Fields are the fields of a request.
type Fields = map[string]any

// View returns the reply to a request that only reads.
func (r *Replica) View(name string, fields Fields) (Value, error) {
	request := Fields{}
	maps.Copy(request, fields)
	request["do"], request["space"] = name, r.space.ID[:]
	body, err := cbor.Marshal(request)
	if err != nil {
		return Value{}, err
	}
	query := step.InspectView
	if r.host.as != nil {
		query, body = step.InspectViewAs, slices.Concat(r.host.as, body)
	}
	answer := r.inspectSpace(query, body)
	if len(answer) == 0 {
		return Value{}, fmt.Errorf("host %d did not answer %s", r.host.id, name)
	}
	if step.Status(answer[0]) == step.Denied {
		var d step.Denial
		if err := cbor.Unmarshal(answer[1:], &d); err != nil {
			return Value{}, err
		}
		return Value{}, fmt.Errorf("host %d denied %s: %s", r.host.id, name, escape(strings.TrimPrefix(d.Why, name+": ")))
	}
	return Value{decode(answer[1:])}, nil
}

// view is View for the builder of a page, which goes on after a failure. The arguments are names and values in turn.
func (r *Replica) view(name string, arguments ...any) Value {
	fields := Fields{}
	for pair := range slices.Chunk(arguments, 2) {
		fields[pair[0].(string)] = pair[1]
	}
	v, err := r.View(name, fields)
	r.err = cmp.Or(r.err, err)
	return v
}

// raw returns the bytes of an id, or as many as it has before a wrong digit.
func raw(id string) []byte {
	b, _ := hex.DecodeString(id)
	return b
}

// query returns the elements that a graph query finds.
func (r *Replica) query(format string, args ...any) (ids []string) {
	for _, item := range (Value{decode(r.inspectSpace(step.InspectQuery, fmt.Appendf(nil, format, args...)))}).items() {
		ids = append(ids, item.asID())
	}
	return ids
}

// summary returns view_links of any element.
func (r *Replica) summary(element string) Value {
	if _, known := r.summaries[element]; !known && len(element) == elementDigits {
		r.summaries[element] = r.view("view_links", "element", raw(element))
	}
	return r.summaries[element]
}

// shortID abbreviates an element's id: the first digits of its operation's id, and its index unless that is 0.
func shortID(element string) string {
	if len(element) != elementDigits {
		return ""
	}
	return strings.TrimSuffix(element[:8]+"."+element[64:], ".00")
}

var elementSyntax = regexp.MustCompile(`^#?((?:[0-9a-f]{2}){1,33})(?:(?:\.|…)([0-9a-f]{2}))?$`)

// CheckElement returns the syntax error in the name of an element, if any.
func CheckElement(name string) error {
	if !elementSyntax.MatchString(name) {
		return errors.New("give an id in hexadecimal, or an even number of its first digits, as in 51421635 or 51421635.02")
	}
	return nil
}

// IsElementID reports whether a text is the whole id of an element.
func IsElementID(text string) bool {
	return len(text) == elementDigits && hex.EncodeToString(raw(text)) == text
}

// ID is Element, but also takes a whole id of 32 bytes, such as a user's key.
func (r *Replica) ID(name string) ([]byte, error) {
	if id, err := hex.DecodeString(strings.TrimPrefix(name, "#")); err == nil && len(id) == identityDigits/2 {
		return id, nil
	}
	return r.Element(name)
}

// Element returns the id of the element that a name abbreviates, as shortID and the command query do.
func (r *Replica) Element(name string) ([]byte, error) {
	m := elementSyntax.FindStringSubmatch(name)
	if m == nil {
		return nil, CheckElement(name)
	}
	if len(m[1]) == elementDigits {
		return raw(m[1]), nil
	}
	index := cmp.Or(m[2], "00")
	found := slices.DeleteFunc(r.query("#%s", m[1]), func(id string) bool { return !strings.HasSuffix(id, index) })
	switch len(found) {
	case 0:
		return nil, fmt.Errorf("host %d has no live element %s at that time", r.host.id, name)
	case 1:
		return raw(found[0]), nil
	}
	return nil, fmt.Errorf("%s is the beginning of %d ids: give more digits", name, len(found))
}

// person names a user after the host on which it signs in.
func (r *Replica) person(identity string) Person {
	if len(identity) != identityDigits || strings.Trim(identity, "0") == "" {
		return Person{}
	}
	key := [32]byte(raw(identity))
	p := Person{Name: "user " + identity[:8], Initials: identity[:2], Colour: int(key[0]) % colours, Me: identity == r.user}
	if h := r.host.users[key]; h != 0 {
		p.Name, p.Initials, p.Colour = fmt.Sprint("host ", h), fmt.Sprint(h), h%colours
	}
	return p
}

// names lists the first few of some users.
func (r *Replica) names(identities []string) string {
	const most = 8
	var names []string
	for _, identity := range identities[:min(len(identities), most)] {
		names = append(names, r.person(identity).Name)
	}
	if more := len(identities) - most; more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(names, ", "), more)
	}
	return strings.Join(names, ", ")
}
