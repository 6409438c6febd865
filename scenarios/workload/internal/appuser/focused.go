package appuser

import (
	"hash/fnv"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// FocusConfig describes a Focused.
type FocusConfig struct {
	Subjects  []Subject
	Release   uint8    // the node release whose requests it makes
	Users     [][]byte // the identities that requests may name
	HasDevice bool

	// Taste is the same for all users of a run. It decides which kinds of moves they prefer or never make, and on how many objects
	// (swarm testing). With all kinds in every run, a bug that needs one kind three times in a row would be rare.
	Taste uint64
}

// Focused is a user who works on a few objects of some subjects.
type Focused struct {
	FocusConfig
	activities []activity // by subject
	notes      [][]byte   // the elements that hold the values, once the user has seen them all

	pool     pool // of all its colliders
	lookedAt map[string]time.Duration
}

// activity is what a user does about one subject during one boot.
type activity struct {
	setUp    func(*Session) // creates the objects; nil if the subject has none
	move     func(*Session) // nil if all moves are the collider's
	views    func(*Session) // nil if the request tables describe them
	collider *Collider      // nil if the subject's own moves make all its requests
}

// NewFocused returns a user for one boot of a host.
func NewFocused(config FocusConfig) *Focused {
	f := &Focused{FocusConfig: config, pool: newPool(), lookedAt: map[string]time.Duration{}}
	for i, subject := range config.Subjects {
		first := slices.IndexFunc(config.Subjects, func(other Subject) bool { return other.Name == subject.Name })
		if first < i {
			f.activities = append(f.activities, f.activities[first])
			continue
		}
		a := subject.begin(f)
		if a.views == nil {
			a.views = f.collider(subject.rows(f.Release)).openViews
		}
		if subject.collides > 0 {
			a.collider = f.collider(f.preferredRows(subject))
		}
		f.activities = append(f.activities, a)
	}
	return f
}

func (f *Focused) collider(rows []request) *Collider {
	return &Collider{ColliderConfig: ColliderConfig{Release: f.Release, Users: f.Users}, rows: rows, pool: f.pool, lookedAt: f.lookedAt}
}

// preferredRows returns the requests of a subject, each as often as the run prefers it. Views are rare, since the rounds open them.
func (f *Focused) preferredRows(subject Subject) (rows []request) {
	all := subject.rows(f.Release)
	for _, row := range all {
		weight := f.weightOf(row.Name)
		if isView(row) {
			weight /= 3
		}
		rows = append(rows, slices.Repeat([]request{row}, weight)...)
	}
	if len(rows) == 0 {
		return all
	}
	return rows
}

// choice returns the run's number from 0 to n-1 for some purpose.
func (f *Focused) choice(purpose string, n int) int {
	hash := fnv.New64a()
	hash.Write([]byte(purpose))
	return rand.New(rand.NewPCG(f.Taste, hash.Sum64())).IntN(n)
}

// weightOf returns how much the run prefers a kind of move.
func (f *Focused) weightOf(kind string) int { return []int{0, 1, 1, 4}[f.choice(kind, 4)] }

// pickKind returns one of some kinds of moves, by the run's preferences. The first is in every run.
func (f *Focused) pickKind(s *Session, kinds ...string) string {
	lots := []string{kinds[0]}
	for _, kind := range kinds {
		lots = append(lots, slices.Repeat([]string{kind}, f.weightOf(kind))...)
	}
	kind, _ := Pick(s, lots)
	return kind
}

// eachOnce calls do with the activity of each subject, however often that is listed.
func (f *Focused) eachOnce(do func(activity)) {
	for i, a := range f.activities {
		if !slices.ContainsFunc(f.Subjects[:i], func(other Subject) bool { return other.Name == f.Subjects[i].Name }) {
			do(a)
		}
	}
}

// SetUp creates the objects on which all users work.
func (f *Focused) SetUp(s *Session) {
	f.eachOnce(func(a activity) {
		if a.setUp != nil {
			a.setUp(s)
		}
	})
}

// OpenViews opens every view of the subjects, on each of the few objects.
func (f *Focused) OpenViews(s *Session) { f.eachOnce(func(a activity) { a.views(s) }) }

// Move makes a move about one of the subjects.
func (f *Focused) Move(s *Session) {
	if s.Now() >= s.Calm() {
		return
	}
	i := s.Rand().IntN(len(f.activities))
	a := f.activities[i]
	percent := f.Subjects[i].collides * (1 + f.choice("collisions", 3)) / 2
	if a.move == nil || s.Rand().IntN(100) < percent {
		a.collider.Move(s, s.Rand())
		return
	}
	a.move(s)
	if f.Release >= wire.V6 && s.Rand().IntN(16) == 0 {
		CloseView(s)
	}
}

func isView(row request) bool {
	return !row.Remote && (strings.HasPrefix(row.Name, "view_") || row.Name == "list_channels" || row.Name == "compute_status")
}

// openViews opens each view among its requests with the required fields alone, so that no limit hides anything.
func (c *Collider) openViews(s *Session) {
	var views []request
	var types []string
	for _, row := range c.rows {
		if !isView(row) {
			continue
		}
		row.Fields = slices.DeleteFunc(slices.Clone(row.Fields), func(f checkers.FieldInfo) bool { return !f.Required })
		views = append(views, row)
		for _, f := range row.Fields {
			types = append(types, f.Types...)
		}
	}
	slices.Sort(types)
	c.lookFor(s, slices.Compact(types), func() {
		for _, row := range views {
			c.openView(s, row)
		}
	})
}

// openView opens a view once, or on each element that it may be about.
func (c *Collider) openView(s *Session, row request) {
	objects := []Fields{nil}
	i := slices.IndexFunc(row.Fields, func(f checkers.FieldInfo) bool { return f.Type == checkers.FieldElement })
	if i >= 0 {
		objects = nil
		for _, vertexType := range row.Fields[i].Types {
			for _, element := range c.pool.live[vertexType] {
				objects = append(objects, Fields{row.Fields[i].Name: element})
			}
		}
	}
	for _, given := range objects[:min(len(objects), poolSize)] {
		fields, ok := c.fill(s.Rand(), row, given)
		if ok {
			s.Read(row.Name, fields, ignoreView)
		}
	}
}

func ignoreView(View) {}
