package workload

import (
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload/internal/appuser"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Focus has users work on a few objects of one or two subjects, such as a map or the rooms. They look before they write, and in
// each run prefer other kinds of requests. Every user opens the subjects' views midway, and again 12 s after the duration.
type Focus struct {
	Groups     []string      `yaml:"groups"`             // groups whose hosts have a client, if their node release has the subjects
	Subjects   []string      `yaml:"subjects"`           // any of register, values, counter, set, map, list, tree, text, relations, messages, rights, rooms, chat, hub, goals, learn, editor, coediting, subscription, invitations, links, headings, trash, calls, files, own-files, ingestion, storage, finality, quorum, compute and tasks; a repeated one gets more moves
	Operations int           `yaml:"operations"`         // total number of moves outside the phases, each of which makes a few requests
	Until      time.Duration `yaml:"until,omitempty"`    // when those moves end; 0 means the duration
	Phases     []Phase       `yaml:"phases,omitempty"`   // periods in which certain users make further moves
	Canaries   bool          `yaml:"canaries,omitempty"` // texts have markers that must not appear in plaintext outside a sealed space's members
	Final      float64       `yaml:"final,omitempty"`    // fraction of the writes of prose that ask for the reply final, if the space has checkpoints
	Space      string        `yaml:"space,omitempty"`    // name of the space in which the users work; empty means the first of each host

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// Phase is a period in which certain users of the workload focus are sure to act.
type Phase struct {
	Groups []string      `yaml:"groups"` // groups whose users act, among those of the workload
	Begin  time.Duration `yaml:"begin"`  // start of the period
	End    time.Duration `yaml:"end"`    // end of the period, within the scenario's duration
	Moves  int           `yaml:"moves"`  // moves of each user, at random times
}

const (
	focusSetupTime = 300 * time.Millisecond // when the first user creates the objects
	finalViewDelay = 12 * time.Second       // after the last fault, so that most hosts have merged their work
	maxPhaseMoves  = 1000
)

// Ledger counts of the workload focus.
const (
	focusedAccepted = "focused writes accepted"
	focusedDenied   = "focused requests denied"
	focusedViews    = "rounds of views"
)

func (*Focus) Kind() string { return "focus" }

func (*Focus) abilities(a args) Abilities {
	return (&Focus{Subjects: strings.Fields(a.text("subjects"))}).may()
}

func (f *Focus) may() (may Abilities) {
	for _, request := range f.Requests() {
		may |= AbilitiesFor(request)
	}
	return may
}

// Requests lists the requests that belong to its subjects.
func (f *Focus) Requests() (names []string) {
	subjects, _ := subjectsNamed(f.Subjects) // Deeds reports an unknown one
	for _, s := range subjects {
		names = append(names, s.RequestNames()...)
	}
	return names
}

func (f *Focus) size() *int { return &f.Operations }

func (f *Focus) needs() (feature string, schema uint8) {
	subjects, _ := subjectsNamed(f.Subjects)
	for _, s := range subjects {
		if s.Release > schema {
			feature, schema = "the subject "+s.Name, s.Release
		}
	}
	return feature, schema
}

func subjectsNamed(names []string) (subjects []appuser.Subject, err error) {
	all := appuser.Subjects()
	var known []string
	for _, s := range all {
		known = append(known, s.Name)
	}
	for _, name := range names {
		i := slices.Index(known, name)
		if i < 0 {
			return nil, errors.New("subjects: " + suggest.Unknown("subject", name, known))
		}
		subjects = append(subjects, all[i])
	}
	if len(subjects) == 0 {
		return nil, errors.New("subjects: name at least one, such as map")
	}
	return subjects, nil
}

func (f *Focus) Deeds() (int, error) {
	_, err := subjectsNamed(f.Subjects)
	errs := []error{err, checkFinal(f.Final), checkRange("operations", f.Operations, MaxDeeds)}
	moves := f.Operations
	for i, p := range f.Phases {
		errs = append(errs, checkRange(fmt.Sprintf("phases[%d].moves", i), p.Moves, maxPhaseMoves))
		moves += p.Moves * len(p.Groups)
	}
	return moves, cmp.Or(errs...)
}

func (f *Focus) Scripts(env *Env, r *rand.Rand) (scripts []sim.Script, err error) {
	seats, err := f.users(env)
	if err != nil {
		return nil, err
	}
	times, err := f.moveTimes(env, seats, r)
	if err != nil {
		return nil, err
	}
	var users []string
	for _, s := range seats[:min(len(seats), acquaintances)] {
		users = append(users, hex.EncodeToString(identityOf(s.Seed)))
	}
	first := slices.IndexFunc(seats, func(s Seat) bool { return s.Liar == "" && s.Role != "" && s.Role != "guest" })
	taste := strconv.FormatUint(r.Uint64(), 10)
	for i, s := range seats {
		if i == first {
			times[i] = append(times[i], focusSetupTime)
		}
		slices.Sort(times[i])
		var list argList
		list.addWords("subjects", f.Subjects...)
		list.addWords("users", users...)
		list.addWords("taste", taste)
		list.addWords("role", s.Role)
		list.addCount("release", int(cmp.Or(s.Kernel, wire.Newest)))
		for _, flag := range []struct {
			name string
			set  bool
		}{{"first", i == first}, {"byzantine", s.Liar != ""}, {"device", s.Device != "" && s.Liar == ""}, {"canaries", f.Canaries}} {
			if flag.set {
				list.addWords(flag.name, "yes")
			}
		}
		space := cmp.Or(env.Spaces[f.Space], s.Spaces[0])
		list = append(list, env.finalArgs(space, f.Final)...)
		midway := env.Duration*2/5 + time.Duration(r.Int64N(int64(env.Duration/5)+1))
		list = append(list, sim.Arg{Name: "views", Value: writeTimes([]time.Duration{midway})}, sim.Arg{Name: "times", Value: writeTimes(times[i])})
		scripts = append(scripts, script(s, f.Kind(), space, list...))
	}
	return scripts, nil
}

// users returns the hosts that get a client.
func (f *Focus) users(env *Env) ([]Seat, error) {
	seats, err := env.group("groups", f.Groups...)
	if err != nil {
		return nil, err
	}
	if f.Space != "" {
		space, exists := env.Spaces[f.Space]
		if !exists {
			return nil, errors.New("space: " + suggest.Unknown("space", f.Space, slices.Sorted(maps.Keys(env.Spaces))))
		}
		seats = slices.DeleteFunc(seats, func(s Seat) bool { return !slices.Contains(s.Spaces, space) })
		if len(seats) == 0 {
			return nil, fmt.Errorf("groups: no host in %q replicates the space %q", f.Groups, f.Space)
		}
	}
	feature, release := f.needs()
	seats = slices.DeleteFunc(seats, func(s Seat) bool { return s.Kernel != 0 && s.Kernel < release })
	if len(seats) == 0 {
		return nil, fmt.Errorf("groups: no host in %q runs node release %d, which %s needs", f.Groups, release, feature)
	}
	return seats, nil
}

// moveTimes returns the times of each user's moves, in no order.
func (f *Focus) moveTimes(env *Env, seats []Seat, r *rand.Rand) ([][]time.Duration, error) {
	until := cmp.Or(f.Until, env.Duration)
	if until < 0 || until > env.Duration {
		return nil, fmt.Errorf("until: %v is not within the duration, %v", until, env.Duration)
	}
	times, err := (&Env{Duration: until, Stop: env.Stop}).sampleTimes(seats, f.Operations, r)
	if err != nil {
		return nil, err
	}
	for n, p := range f.Phases {
		field := fmt.Sprintf("phases[%d]", n)
		if p.Begin < firstOpTime || p.End < p.Begin || p.End > env.Duration {
			return nil, fmt.Errorf("%s: from %v to %v is no period between %v and the duration, %v", field, p.Begin, p.End, firstOpTime, env.Duration)
		}
		acting, err := env.group(field+".groups", p.Groups...)
		if err != nil {
			return nil, err
		}
		for i, s := range seats {
			if !slices.ContainsFunc(acting, func(other Seat) bool { return other.Host == s.Host }) {
				continue
			}
			for range p.Moves {
				times[i] = append(times[i], p.Begin+time.Duration(r.Int64N(int64(p.End-p.Begin)+1)))
			}
		}
	}
	return times, nil
}
