package script

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// subscribeRetry is how often a subscriber tries again while a name has no value or the node denies the view.
const subscribeRetry = 100 * time.Millisecond

// subscriber keeps a view open for an assertion, so that the assertion sees what a user would be shown. It subscribes
// as early as it can in each boot. As with a client, the Run touches it only in probes.
type subscriber struct {
	host    sim.HostID
	view    string
	space   string
	with    map[string]any
	session *session

	body []byte // set by a probe once all names have values

	wakeAt   time.Duration
	life     uint32 // the boot of request and shown
	request  uint64 // 0 until it is issued, and again after a denial
	shown    []byte // the latest view
	received int
}

func (s *subscriber) Wake(now step.Now, h *sim.Hands) {
	s.session.Wake(now, h)
	if s.life != h.Life() {
		s.life = h.Life()
		s.request = 0
		s.shown = nil
	}
	switch {
	case s.request != 0 || h.Time() >= h.Calm():
	case s.body == nil:
		s.retry(h)
	default:
		id, issued := h.Ask(s.body)
		if issued { // otherwise the next boot wakes it
			s.request = id
		}
	}
}

func (s *subscriber) retry(h *sim.Hands) {
	if s.wakeAt <= h.Time() {
		s.wakeAt = h.Time() + subscribeRetry
		h.Wake(subscribeRetry)
	}
}

func (s *subscriber) See(_ step.Now, r *step.Reply, h *sim.Hands) {
	if r.Request != s.request {
		return
	}
	s.received++
	if r.Status == step.Shown {
		s.shown = bytes.Clone(r.Body)
		return
	}
	s.request = 0
	s.shown = nil
	s.retry(h)
}

// parseSubscriber reads a script of the kind SessionKind that has arguments.
func parseSubscriber(script sim.Script) (s *subscriber, err error) {
	s = &subscriber{host: script.Host}
	for _, a := range script.Args {
		switch a.Name {
		case "view":
			s.view = a.Value
		case "space":
			s.space = a.Value
		case "with":
			s.with, err = fieldsFromJSON(a.Value)
		default:
			err = errors.New("a session has no such argument")
		}
		if err != nil {
			return nil, fmt.Errorf("script session at host %d: %s=%q: %w", script.Host, a.Name, a.Value, err)
		}
	}
	return s, nil
}

// prepareSubscribers encodes the requests whose names have values by now, and reports whether any is left.
func (r *Run) prepareSubscribers() (waiting bool) {
	for _, s := range r.subscribers {
		space, err := r.env.space(s.space)
		if s.body == nil && err == nil {
			s.body, _ = r.resolver().body(s.view, space, s.with, false)
			waiting = waiting || s.body == nil
		}
	}
	return waiting
}

// withSubscription returns the fields of a request with subscribe set or left out, and whether it was set before.
func withSubscription(with map[string]any, subscribe bool) (fields map[string]any, was bool) {
	const key = "subscribe"
	fields = map[string]any{}
	maps.Copy(fields, with)
	for written, value := range with {
		if yamlfile.Match(written, []string{key}) != "" {
			was, _ = quantity.Bool(fmt.Sprint(value))
			delete(fields, written)
		}
	}
	if subscribe {
		fields[key] = true
	}
	return fields, was
}

// subscribed returns the view of an assertion as a host's user was last shown it, or nil if neither a step nor a
// subscriber has that view open there.
func (r *Run) subscribed(a *assertion, h sim.HostID, v sim.View) []byte {
	if a.subscription == nil {
		with, _ := withSubscription(a.With, true)
		a.subscription, _ = r.resolver().body(requestNamed(a.View).Name, a.space, with, false)
	}
	if a.subscription == nil {
		return nil
	}
	for _, c := range r.clients {
		if c.Host == h && c.life == v.Life(h) && c.latest.body != nil && bytes.Equal(c.body, a.subscription) && c.denial() == nil {
			return c.latest.body
		}
	}
	for _, s := range r.subscribers {
		if s.host == h && s.life == v.Life(h) && s.shown != nil && bytes.Equal(s.body, a.subscription) {
			return s.shown
		}
	}
	return nil
}

// Readers returns the scripts that assertions need beside the given ones: a subscriber on each host of a subscribed
// view, and a session on each host that cannot be read unless its user signs in.
func Readers(env *Env, scripts []sim.Script, assertions []Assertion) (added []sim.Script) {
	hasClient, hasSession := map[sim.HostID]bool{}, map[sim.HostID]bool{}
	for _, s := range scripts {
		hasClient[s.Host] = true
		hasSession[s.Host] = hasSession[s.Host] || Owns(s.Kind)
	}
	byHost := map[sim.HostID][]sim.Script{}
	r := &Run{env: env}
	for _, x := range assertions {
		a := &assertion{Assertion: x}
		if x.Query != "" || x.View != "" {
			r.selectHosts(a)
		}
		with, subscribes := withSubscription(x.With, true)
		fields, err := fieldsToJSON(with)
		for _, h := range a.hosts {
			script := sim.Script{Host: h.ID, Kind: SessionKind}
			switch {
			case subscribes && err == nil:
				script.Args = []sim.Arg{{Name: "view", Value: requestNamed(x.View).Name}, {Name: "space", Value: a.space.Name}, {Name: "with", Value: fields}}
			case hasSession[h.ID]:
				continue
			case a.space.Sealed && len(x.Groups) > 0 && !hasClient[h.ID]:
			case x.View != "" && h.NeedsSignIn:
			default:
				continue
			}
			if !slices.ContainsFunc(byHost[h.ID], func(s sim.Script) bool { return reflect.DeepEqual(s, script) }) {
				byHost[h.ID] = append(byHost[h.ID], script)
				added = append(added, script)
			}
			hasSession[h.ID] = true
		}
	}
	return added
}
