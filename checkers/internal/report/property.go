package report

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Table holds the properties of one checker, and their violations.
type Table struct {
	*declared
	topic string // of the properties that are declared through this value
}

// declared is what all topics of a table share.
type declared struct {
	builder    *Builder
	properties []*Property
	excuses    []*Excuse
	violated   []*Property     // those that are not waived, in the order of their first violations
	later      []sim.Violation // see LaterViolations
	known      []sim.KnownDefect
	pervasive  func(at time.Duration) *truth.KnownGap // see ExplainBy; may be nil
}

// Property is a declared property, and the counters of what its checker did about it. Only a Table makes one.
type Property struct {
	table   *Table
	result  sim.PropertyResult
	excuses []*Excuse // the only ones that FailUnless accepts
	first   sim.Violation
	quiet   bool // see OnlyCount
	known   int  // violations that known defects explain
}

// Declare gives a builder its properties. The function declares them in the table and returns them as the fields of a
// struct, which the checker keeps. Declare panics if a field is left nil, so every test that constructs the checker
// finds an undeclared property. The builder must not be copied afterwards.
func Declare[T any](b *Builder, declare func(*Table) T) T {
	if b.table != nil {
		panic(b.CheckerName + " declares its properties twice")
	}
	b.table = &Table{declared: &declared{builder: b}}
	properties := declare(b.table)
	requireDeclared(b.CheckerName, reflect.ValueOf(properties))
	return properties
}

// requireDeclared panics if v is a nil pointer, or holds one in a struct or an array.
func requireDeclared(path string, v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() {
			panic("property " + path + " is not declared")
		}
	case reflect.Struct:
		for i := range v.NumField() {
			requireDeclared(path+"."+v.Type().Field(i).Name, v.Field(i))
		}
	case reflect.Array:
		for i := range v.Len() {
			requireDeclared(fmt.Sprintf("%s[%d]", path, i), v.Index(i))
		}
	}
}

// Topic returns the same table, for declaring properties under a topic. Reports group a checker's properties by topic.
// A checker gives a topic to all its properties or to none.
func (t *Table) Topic(name string) *Table {
	return &Table{declared: t.declared, topic: name}
}

// Safety declares a promise to users that something never happens. As in the other classes, only the given excuses can apply to it.
func (t *Table) Safety(name, statement string, excuses ...*Excuse) *Property {
	return t.declare(name, sim.Safety, statement, excuses)
}

// Liveness declares a promise to users that something happens in time.
func (t *Table) Liveness(name, statement string, excuses ...*Excuse) *Property {
	return t.declare(name, sim.Liveness, statement, excuses)
}

// Conformance declares a rule of today's protocol. A scenario may waive it, so its violation must not imply that data
// is lost, wrong or leaked.
func (t *Table) Conformance(name, statement string, excuses ...*Excuse) *Property {
	return t.declare(name, sim.Conformance, statement, excuses)
}

// usualReasons is how many reasons for skipping a property has room for before it allocates.
const usualReasons = 6

// newID returns the id of a new property or excuse, which share their names.
func (t *Table) newID(kind, name string) string {
	id := t.builder.CheckerName + "/" + name
	switch {
	case name == "" || strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789-") != "":
		panic(kind + " " + id + ": a name is lower-case words joined by hyphens")
	case t.find(id) != nil || t.findExcuse(id) != nil:
		panic(kind + " " + id + " is declared twice")
	}
	return id
}

func (t *Table) declare(name string, class sim.PropertyClass, statement string, excuses []*Excuse) *Property {
	id := t.newID("property", name)
	if !strings.HasSuffix(statement, ".") {
		panic("property " + id + ": a statement is a sentence with a full stop")
	}
	p := &Property{table: t, excuses: excuses}
	p.result.Property = sim.Property{ID: id, Class: class, Statement: statement, Topic: t.topic}
	p.result.Skipped = make([]sim.Skip, 0, usualReasons)
	t.properties = append(t.properties, p)
	return p
}

func (t *Table) find(id string) *Property {
	if i := slices.IndexFunc(t.properties, func(p *Property) bool { return p.result.ID == id }); i >= 0 {
		return t.properties[i]
	}
	return nil
}

// Check counts one case that was decided, whether or not the property held in it.
func (p *Property) Check() { p.result.Checked++ }

// CheckN counts n decided cases.
func (p *Property) CheckN(n int) { p.result.Checked += n }

// Skip counts one case that the property covers and the checker leaves undecided. The reason is a short constant.
// For a violation that the checker accepts, see FailUnless.
func (p *Property) Skip(reason string) { p.SkipN(reason, 1) }

// SkipN counts n undecided cases.
func (p *Property) SkipN(reason string, n int) {
	p.result.Skipped = addSkips(p.result.Skipped, reason, n)
}

func addSkips(skips []sim.Skip, reason string, n int) []sim.Skip {
	for i := range skips {
		if skips[i].Reason == reason {
			skips[i].Count += n
			return skips
		}
	}
	if n > 0 {
		return append(skips, sim.Skip{Reason: reason, Count: n})
	}
	return skips
}

// OnlyCount makes the property's violations counted, but neither described nor failing. It must be called before the run.
func (p *Property) OnlyCount(why string) {
	p.result.Waived = why
	p.quiet = true
}

// IsViolated reports whether the property already has its first violation.
func (p *Property) IsViolated() bool { return p.result.Violated > 0 }

// Fail records a violation; the format says what happened. A property keeps its first few violations and counts the rest.
func (p *Property) Fail(v Violation, format string, args ...any) {
	if v.known != nil && slices.Contains(v.known.Properties, p.result.ID) {
		p.countKnown(v, format, args)
		return
	}
	if p.table.pervasive != nil {
		if defect := p.table.pervasive(v.fields.At); defect != nil {
			p.countKnown(v.Known(defect), format, args)
			return
		}
	}
	t, waived := p.table, p.result.Waived != ""
	if p.result.Violated++; p.result.Violated == 1 {
		p.first = v.fields
		p.first.Property, p.first.What = p.result.ID, fmt.Sprintf(format, args...)
		if !waived {
			t.violated = append(t.violated, p)
		}
	}
	if waived {
		return
	}
	if n := p.result.Violated; n > 1 && n <= 1+maxLater {
		v.fields.Property, v.fields.What = p.result.ID, fmt.Sprintf(format, args...)
		t.later = append(t.later, v.fields)
	}
	b := t.builder
	if b.Violations++; b.Violations == 1 {
		b.at, b.event, b.FirstViolation = p.first.At, p.first.Event, p.first.String()
		if p.result.Class == sim.Conformance {
			b.FirstViolation += conformanceNote
		}
	}
}

// maxLater is how many violations of a property are described after its first.
const maxLater = 20

// LaterViolations returns the violations that followed the first of their property, in the order in which they were found.
func (b *Builder) LaterViolations() []sim.Violation {
	return b.table.later
}

// ExplainBy sets a function that returns the known defect which explains every violation at a time, or nil.
func (b *Builder) ExplainBy(defect func(at time.Duration) *truth.KnownGap) {
	b.table.pervasive = defect
}

// countKnown counts a violation that a known defect explains, and keeps the first of each defect in each space.
func (p *Property) countKnown(v Violation, format string, args []any) {
	t, d := p.table, v.known
	p.known++
	for i := range t.known {
		k := &t.known[i]
		isSameDefect := k.Build == d.Build && k.Defect == string(d.Gap)
		if isSameDefect && k.First.Property == p.result.ID && k.First.Space == v.fields.Space {
			k.Count++
			return
		}
	}
	v.fields.Property, v.fields.What = p.result.ID, fmt.Sprintf(format, args...)
	t.known = append(t.known, sim.KnownDefect{Build: d.Build, Defect: string(d.Gap), What: d.What, FixedIn: d.FixedIn, Count: 1, First: v.fields})
}

// conformanceNote follows the violation of a conformance property.
const conformanceNote = " [conformance: the node departs from today's protocol, which alone does not mean lost data]"

// Properties lists the declared properties.
func (b *Builder) Properties() (list []sim.Property) {
	for _, p := range b.table.properties {
		list = append(list, p.result.Property)
	}
	return list
}

// Waive excuses the violations of a conformance property: they are counted and shown, but fail nothing. It must be
// called before the run, and does nothing if id is not a conformance property of this checker.
func (b *Builder) Waive(id, why string) {
	if p := b.table.find(id); p != nil && p.result.Class == sim.Conformance {
		p.result.Waived = why
	}
}

// fill adds the counts and the violations to a verdict.
func (t *Table) fill(v *sim.Verdict) {
	if t == nil {
		return
	}
	for _, p := range t.properties {
		r := p.counts()
		v.Properties = append(v.Properties, r)
		if r.Waived != "" && r.Violated > 0 && !p.quiet {
			v.Excused = append(v.Excused, p.first)
		}
	}
	v.Known = slices.Clone(t.known)
	for _, p := range t.violated {
		v.Violations = append(v.Violations, p.first)
	}
}

// alsoViolated names the violated properties after the first with their classes, so that a conformance failure cannot
// hide a later loss of data.
func (t *Table) alsoViolated() string {
	if t == nil || len(t.violated) < 2 {
		return ""
	}
	var names []string
	for _, p := range t.violated[1:] {
		names = append(names, string(p.result.Class)+" property "+p.result.ID)
	}
	return "; also violated: " + strings.Join(names, ", ")
}
