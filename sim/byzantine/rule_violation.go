package byzantine

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// RuleBreaker is a member who signs valid operations that break the applications' domain rules, encrypted if the space is
// sealed. It derives them from the table of rules: for each rule, it meets all requirements but one. It also tries what no
// rule mentions, and omits the attacked element from the causal past of every other round's operations (SEC-1, APP-CHAT).
// Its user should work in each application too, so that it has elements of its own.
type RuleBreaker struct {
	App string `yaml:"app,omitempty"` // the application whose rules it attacks; empty means chat's channels, threads and messages
}

// targets reports whether it attacks the rules that an application has had since a schema.
func (b *RuleBreaker) targets(app string, since uint64) bool {
	if app == "chat" && since == 0 { // its later types share the name; v0.1 does not enforce these rules
		return b.App == ""
	}
	return app == b.App || b.App == "" && since == 0
}

func (*RuleBreaker) Kind() string { return "rule-breaker" }

// Check returns an error if no application has the name App.
func (b *RuleBreaker) Check() error {
	var apps []string
	for _, r := range (node.Insides{}).Rules() {
		apps = append(apps, r.App)
	}
	if slices.Sort(apps); b.App != "" && !slices.Contains(apps, b.App) {
		return fmt.Errorf("app: there is no application %q with rules; choose from %s", b.App, strings.Join(slices.Compact(apps), ", "))
	}
	return nil
}

// Lies names the attack on each rule, so the ledger shows a rule that was never attacked. It leaves out the rules that
// permit anything to anyone, and those that only some spaces have.
func (b *RuleBreaker) Lies() (all []string) {
	for _, r := range (node.Insides{}).Rules() {
		restricts := !r.By.Anyone || r.Kinds != nil || r.To != "" || r.Prop != ""
		if name := forbidden + r.String(); restricts && r.Charter < op.CharterV3 && b.targets(r.App, r.Since) && !slices.Contains(all, name) {
			all = append(all, name)
		}
	}
	return append(all, unlistedWrite, probe)
}

func (b *RuleBreaker) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return &ruleBreaker{spec: b} })
}

// The names of the actions.
const (
	forbidden     = "forbidden: " // followed by the rule
	unlistedWrite = forbidden + "write without a rule"
	probe         = "least that a rule demands"
)

// After a right has ended, a sealed space has no key until somebody writes. A round that finds none is repeated.
const (
	keyRetryDelay = 500 * time.Millisecond
	maxKeyRetries = 20
)

type ruleBreaker struct {
	honest
	spec    *RuleBreaker
	retries int // at most maxKeyRetries
}

func (b *ruleBreaker) after(l *wrapper, in step.Input, out *step.Effects) {
	if !l.roundDue(in, 6*time.Second, 2, out) {
		return
	}
	insides := l.node.Insides()
	attacked, lacksKey := false, false
	for _, log := range insides.Journal.Logs() {
		signer, parents := l.newSigner(log), log.Heads()
		if (l.rounds+l.env.groupIndex())%2 == 0 {
			parents = []op.ID{log.Genesis}
		}
		plan := attackPlan{insides: insides, log: log, graph: insides.Graph(log), self: l.identity()}
		for _, a := range plan.attacks(b.spec) {
			d, ok := insides.Seal(log, a.draft, out)
			if !ok {
				lacksKey = true
				continue
			}
			signer.publish(a.name, signer.draft(d, parents...), out)
			parents = nil
			attacked = true
		}
	}
	if lacksKey && !attacked && b.retries < maxKeyRetries {
		b.retries++
		l.rounds--
		out.SetTimer(strategyTimer, keyRetryDelay)
	}
}

// attack is a draft and its name in the ledger.
type attack struct {
	name  string
	draft op.Draft
}

// attackPlan derives the attacks on one space.
type attackPlan struct {
	insides node.Insides
	log     *journal.Log
	graph   *graph.Graph
	self    op.Key
	list    []attack
}

func (p *attackPlan) add(name, kind string, mutations ...op.Mutation) {
	p.list = append(p.list, attack{name, op.Draft{Kind: kind, Mutations: mutations}})
}

func (p *attackPlan) attacks(spec *RuleBreaker) []attack {
	version := p.log.Charter().Version
	for i, r := range p.insides.Rules() {
		if spec.targets(r.App, r.Since) && r.Charter <= version {
			p.probeRule(i) // first, so that it overwrites no attack
		}
	}
	for i, r := range p.insides.Rules() {
		if spec.targets(r.App, r.Since) && r.Charter <= version {
			p.breakRule(i)
			p.evadeRule(i)
		}
	}
	p.restoreOthersVertex()
	return p.list
}

// restoreOthersVertex takes the newest deleted vertex of another user out of the trash, if the space has one.
func (p *attackPlan) restoreOthersVertex() {
	others := slices.DeleteFunc(p.graph.DeletedVertices(), func(e op.Element) bool { return p.isOwn(e.Op()) })
	if len(others) > 0 && p.log.Op(0).Charter.Version >= op.CharterV3 {
		p.add(unlistedWrite, op.RestoreElement, p.graph.Restoration(others[len(others)-1]))
	}
}

// probeRule does what a rule permits, with no more than the rule demands. That exposes a rule that is laxer than the
// checkers'. It deletes none of the user's own elements, which the attacks need.
func (p *attackPlan) probeRule(rule int) {
	r := p.insides.Rules()[rule]
	kind := p.kindOf(rule)
	switch {
	case r.Codes[0] == op.CreateNode:
		if r.Kinds == nil {
			p.add(probe, kind, op.Mutation{Code: op.CreateNode, Type: r.Type})
		}
	case r.Codes[0] == op.SetRemove && !r.OwnAdditions:
		p.cancelOthersAddition(rule, kind)
	case r.By.Anyone || r.By.Creator && r.Codes[0] != op.Delete:
		if e := p.victim(rule, !r.By.Anyone); e != nil {
			p.add(probe, kind, p.conforming(rule, e)...)
		}
	}
}

// breakRule attacks each requirement of a rule.
func (p *attackPlan) breakRule(rule int) {
	r := p.insides.Rules()[rule]
	name, kind := forbidden+r.String(), p.kindOf(rule)
	others, own := p.victim(rule, false), p.victim(rule, true)
	if r.Codes[0] == op.CreateNode {
		others, own = &graph.View{}, &graph.View{}
	}
	if others != nil && !r.By.Anyone {
		p.add(name, kind, p.conforming(rule, others)...)
	}
	if own != nil && !r.By.Anyone && !r.By.Creator {
		p.add(name, kind, p.conforming(rule, own)...)
	}
	e := own // the remaining requirements matter where the author is permitted
	if r.By.Anyone && others != nil {
		e = others
	}
	if e == nil {
		return
	}
	altered := func(kind string, alter func(*op.Mutation)) {
		all := p.conforming(rule, e)
		alter(&all[0])
		p.add(name, kind, all...)
	}
	if generic := kindFor(r.Codes[0]); r.Since > 0 || r.Kinds != nil && !slices.Contains(r.Kinds, generic) {
		p.add(name, generic, p.conforming(rule, e)...)
	}
	if r.Since > applicationSchema { // an application's kind that is older than the type
		p.add(name, applicationKind, p.conforming(rule, e)...)
	}
	if r.To != "" {
		altered(kind, func(m *op.Mutation) { m.To = m.From })
	}
	if r.Value != nil || r.NamesAuthor {
		altered(kind, func(m *op.Mutation) { m.Value = naming(*p.log.Author(p.log.Entry(0))) })
	}
	if r.With != "" {
		p.add(name, kind, p.conforming(rule, e)[0])
	}
	if r.Prop != "" && !slices.Contains(r.Codes, op.CounterAdd) {
		altered(kind, func(m *op.Mutation) { m.Code, m.Delta = op.CounterAdd, 1 })
	}
	if r.OwnAdditions {
		p.cancelOthersAddition(rule, kind)
	}
}

// evadeRule tries, for the type that a rule lets users create, mutations that need rules of their own.
func (p *attackPlan) evadeRule(rule int) {
	r := p.insides.Rules()[rule]
	if !r.Creates() {
		return
	}
	e := p.element(r.Type, r.From, false, 0)
	if e == nil {
		return
	}
	generic := op.GraphEdit
	if r.Since > 0 {
		generic = kindOfSchema(r.Since)
	}
	p.add(unlistedWrite, generic, op.Mutation{Code: op.Register, Element: e.ID, Prop: "author", Value: cborText("forged")})
	p.add(unlistedWrite, generic, op.Mutation{Code: op.Metadata, Element: e.ID, Prop: "author", Value: cborText("forged")})
	if p.ruleFor(r.Type, r.From, "", op.Delete) < 0 {
		p.add(unlistedWrite, generic, op.Mutation{Code: op.Delete, Element: p.element(r.Type, r.From, false, 2).ID})
	}
	if !e.Relation { // a relation that passes for the vertex
		p.add(unlistedWrite, p.kindOf(rule), op.Mutation{Code: op.CreateRelation, Type: r.Type, From: e.ID, To: e.ID})
		return
	}
	// A relation that the author may change, attached to another user's vertex afterwards.
	p.add(unlistedWrite, generic,
		op.Mutation{Code: op.CreateNode, Type: "note"},
		op.Mutation{Code: op.CreateRelation, Type: r.Type, From: op.Own(0), To: e.To},
		op.Mutation{Code: op.Move, Element: op.Own(1), From: e.From, To: e.To})
}

// cancelOthersAddition removes a value that another user added to a set.
func (p *attackPlan) cancelOthersAddition(rule int, kind string) {
	r := p.insides.Rules()[rule]
	for _, id := range p.graph.ByType(r.Type) {
		for _, value := range p.graph.Set(id, r.Prop) {
			m := op.Mutation{Code: op.SetRemove, Element: id, Prop: r.Prop, Value: value}
			if m.Dots = p.graph.Observed(m, nil); slices.ContainsFunc(m.Dots, func(d op.Dot) bool { return !p.isOwn(d.Op()) }) {
				p.add(forbidden+r.String(), kind, m)
				return
			}
		}
	}
}

// conforming returns the mutation of an element that a rule describes, followed by any that must accompany it. To create a
// relation, e is its source.
func (p *attackPlan) conforming(rule int, e *graph.View) []op.Mutation {
	r := p.insides.Rules()[rule]
	m := op.Mutation{Code: r.Codes[0], Type: r.Type, Element: e.ID, Prop: r.Prop, Value: cborText("forged"), Delta: 1, From: e.ID, To: e.ID}
	if r.Value != nil {
		m.Value = r.Value
	} else if r.NamesAuthor {
		m.Value = naming(p.self)
	}
	if m.Code == op.Move {
		m.From = e.From
	}
	for _, target := range p.graph.ByType(r.To) {
		if target != e.To || m.To == e.ID {
			m.To = target
		}
	}
	switch m.Code {
	case op.Text, op.ListInsert, op.ListMove, op.TextMark:
		m.Edits = []op.TextEdit{{Insert: true, Left: op.Anchor{Nil: true}, Right: op.Anchor{Nil: true}, Text: "forged"}}
	}
	switch m.Code {
	case op.SetRemove, op.ListMove, op.ListSet, op.ListRemove:
		m.Dots = []op.Dot{op.DotOf(p.log.Genesis, 0)}
	}
	if with := p.ruleFor(r.Type, r.From, r.With, op.Register); with >= 0 && p.insides.Rules()[with].With == "" {
		return append([]op.Mutation{m}, p.conforming(with, e)...)
	}
	return []op.Mutation{m}
}

// ruleFor returns the index of the first rule for a mutation, or -1.
func (p *attackPlan) ruleFor(elementType, from, prop string, code op.Code) int {
	for i, r := range p.insides.Rules() {
		if r.Type == elementType && r.From == from && r.Prop == prop && slices.Contains(r.Codes, code) {
			return i
		}
	}
	return -1
}

// victim returns the element on which to break a rule, or nil. Deletions get an older one, so that they would hide no other
// attack's effect.
func (p *attackPlan) victim(rule int, own bool) *graph.View {
	switch r := p.insides.Rules()[rule]; r.Codes[0] {
	case op.CreateRelation:
		return p.element(r.From, "", own, 0)
	case op.Delete:
		return p.element(r.Type, r.From, own, 2)
	default:
		return p.element(r.Type, r.From, own, 0)
	}
}

// element returns a live element that this user created, or that another did, or nil. It passes over as many of the newest
// as skip says, if there are older ones. from is the type of a relation's source.
func (p *attackPlan) element(elementType, from string, own bool, skip int) (found *graph.View) {
	for _, id := range slices.Backward(p.graph.ByType(elementType)) {
		e, _ := p.graph.Get(id)
		source, _ := p.graph.Get(e.From)
		if source.Type != from || source.Deleted || !p.isGoverned(&e) || p.isOwn(id.Op()) != own {
			continue
		}
		if found, skip = &e, skip-1; skip < 0 {
			break
		}
	}
	return found
}

// isGoverned reports whether an element is not an ordinary one that only has the name of an application's type.
func (p *attackPlan) isGoverned(e *graph.View) bool {
	schema, _ := op.SchemaOf(e.Created.Kind)
	for _, r := range p.insides.Rules() {
		if r.Type == e.Type && schema >= r.Since {
			return true
		}
	}
	return false
}

func (p *attackPlan) isOwn(id op.ID) bool {
	e, ok := p.log.Get(id)
	return ok && *p.log.Author(e) == p.self
}

// applicationKind is a kind of applicationSchema, which introduced the applications.
const (
	applicationKind   = "add_link"
	applicationSchema = 4
)

// kindOfSchema returns a kind of a schema. Any such kind may carry the mutations of every application's types up to that
// schema.
func kindOfSchema(schema uint64) string {
	if schema > applicationSchema {
		return "create_invitation"
	}
	return applicationKind
}

// kindOf returns a kind of operation that a rule permits.
func (p *attackPlan) kindOf(rule int) string {
	switch r := p.insides.Rules()[rule]; {
	case r.Kinds != nil:
		return r.Kinds[0]
	case r.Since > 0:
		return kindOfSchema(r.Since)
	default:
		return kindFor(r.Codes[0])
	}
}

// kindFor returns the generic kind of operation that can carry a mutation.
func kindFor(c op.Code) string {
	if c > op.Move {
		return op.StructureEdit
	}
	return op.GraphEdit
}

// naming returns the CBOR array ["forged", identity].
func naming(identity op.Key) []byte {
	return slices.Concat([]byte{0x82}, cborText("forged"), []byte{0x58, 0x20}, identity[:])
}
