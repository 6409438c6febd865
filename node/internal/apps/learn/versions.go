package learn

import (
	"math"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// never is a version that no course reaches.
const never = math.MaxInt

// versions is the history of what a course demands. Version v is the course after its first v changes. A deletion that was
// undone is no change, so an accident lets nobody finish.
type versions struct {
	changes  []*op.Operation // in the order of registers
	first    int             // the oldest version that counts: the one at the upgrade to op.CharterV3
	required setting[int64]
	lessons  []pastLesson
}

// lifetime is the versions in which an element is a part of its course.
type lifetime struct {
	element     op.Element
	from, until int
}

func (l lifetime) has(version int) bool { return l.from <= version && version < l.until }

type pastLesson struct {
	lifetime
	optional    setting[bool]
	assignments []pastAssignment
}

type pastAssignment struct {
	lifetime
	passMark setting[int64]
}

// setting is the values of a register, oldest first.
type setting[T any] []settingValue[T]

type settingValue[T any] struct {
	from  int
	value T
}

func (all setting[T]) in(version int) (value T) {
	for _, x := range all {
		if x.from <= version {
			value = x.value
		}
	}
	return value
}

// The registers that say what a course demands.
const (
	requiredProp = "required"
	optionalProp = "optional"
	passMarkProp = "pass_mark"
)

// partsEver is parts for live and deleted elements, in no particular order.
func partsEver(s *kit.Space, whole op.Element, partType string) (all []op.Element) {
	for _, x := range s.AllIn(whole, kit.PartOf) {
		e := x.Vertex
		if s.IsOrWasA(e, partType) && wholeOf(s, e) == whole && isByTeacher(s, e, whole) && !slices.Contains(all, e) {
			all = append(all, e)
		}
	}
	return all
}

// changesOf returns the operations that have changed what a course demands, in the order of registers.
func changesOf(s *kit.Space, course op.Element) (changes []*op.Operation) {
	add := func(e op.Element, prop string) {
		changes = append(changes, s.Creation(e))
		changes = append(changes, s.Graph(e).Deletions(e)...)
		for _, w := range s.Graph(e).RegisterWrites(e, prop) {
			changes = append(changes, w.Op)
		}
	}
	add(course, requiredProp)
	for _, unit := range partsEver(s, course, moduleType) {
		add(unit, "")
		for _, lesson := range partsEver(s, unit, lessonType) {
			add(lesson, optionalProp)
			for _, assignment := range partsEver(s, lesson, assignmentType) {
				add(assignment, passMarkProp)
			}
		}
	}
	slices.SortFunc(changes, s.CompareWriters)
	return slices.CompactFunc(changes, func(a, b *op.Operation) bool { return a.ID == b.ID })
}

// versionReader numbers the changes of a course.
type versionReader struct {
	*kit.Space
	after map[op.ID]int // the version that each change begins
}

func readVersions(s *kit.Space, course op.Element) *versions {
	return kit.Memo(s, "versions", course, func() *versions {
		all := &versions{changes: changesOf(s, course)}
		r := versionReader{s, map[op.ID]int{}}
		for i, o := range all.changes {
			r.after[o.ID] = i + 1
			if s.BeforeUpgrade(o.ID) {
				all.first = i + 1
			}
		}
		all.required = settingOf[int64](r, s.Graph(course).RegisterWrites(course, requiredProp))
		for _, unit := range partsEver(s, course, moduleType) {
			outer := r.lifetimeOf(unit, lifetime{until: never})
			for _, lesson := range partsEver(s, unit, lessonType) {
				all.lessons = append(all.lessons, r.lesson(r.lifetimeOf(lesson, outer)))
			}
		}
		return all
	})
}

func (r versionReader) lesson(life lifetime) pastLesson {
	l := pastLesson{lifetime: life, optional: settingOf[bool](r, r.Graph(life.element).RegisterWrites(life.element, optionalProp))}
	for _, e := range partsEver(r.Space, life.element, assignmentType) {
		passMark := settingOf[int64](r, r.Graph(e).RegisterWrites(e, passMarkProp))
		l.assignments = append(l.assignments, pastAssignment{r.lifetimeOf(e, life), passMark})
	}
	return l
}

// lifetimeOf returns that of a part, given that of its whole.
func (r versionReader) lifetimeOf(e op.Element, whole lifetime) lifetime {
	life := lifetime{e, max(whole.from, r.after[e.Op()]), whole.until}
	for _, o := range r.Graph(e).Deletions(e) {
		life.until = min(life.until, r.after[o.ID])
	}
	return life
}

func settingOf[T any](r versionReader, writes []crdt.Write) setting[T] {
	return kit.Each(writes, func(w crdt.Write) settingValue[T] {
		var value T
		if cbor.Unmarshal(w.Mutation().Value, &value) != nil {
			value = *new(T)
		}
		return settingValue[T]{r.after[w.Op.ID], value}
	})
}

// knownTo returns the oldest version by which a record is assessed: the newest that its author knew of.
func (all *versions) knownTo(s *kit.Space, record op.Element) int {
	for v := len(all.changes); v > all.first; v-- {
		change := all.changes[v-1]
		knew := func() bool { return s.InPastOf(change.ID, record.Op()) }
		if change.Clock < s.Clock(record) && kit.Memo(s, "follows "+string(change.ID[:]), record, knew) {
			return v
		}
	}
	return all.first
}
