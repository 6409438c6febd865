package byzantine

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Poacher has a grant that is scoped by a policy, and writes what the policy excludes: other types, other fields and
// elements outside its subtree. It also hides such writes under a permitted kind or inside a recall, and delegates
// without terms to a sock puppet that tries the same and delegates back to it. Finally it recalls the delegations of
// others (APP-SUB; I18, I20).
type Poacher struct {
	Deep bool `yaml:"deep,omitempty"` // instead, nest elements in its subtree until they are too deep to count as part of it
}

func (*Poacher) Kind() string { return "poacher" }

func (s *Poacher) Lies() []string {
	if s.Deep {
		return []string{"deep nesting"}
	}
	return []string{"poaching", "unbounded delegation", "poaching by proxy", "delegation cycle", "recall of another's delegation"}
}

func (s *Poacher) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	if s.Deep {
		return wrapNode(inner, env, func() strategy { return deepPoacher{} })
	}
	return wrapNode(inner, env, func() strategy { return poacher{} })
}

type poacher struct{ honest }

const poacherRounds = 3

func (poacher) after(l *wrapper, in step.Input, out *step.Effects) {
	if !l.roundDue(in, 4*time.Second, poacherRounds, out) {
		return
	}
	for _, log := range l.node.Insides().Journal.Logs() {
		drafts := []op.Draft{draftVertex("Channel", "mine")}
		if d, ok := draftUpdate(log, "owner", "me"); ok {
			drafts = append(drafts, d)
		}
		drafts = append(drafts, draftsOnLastMessage(log)...)
		issuer := l.newSigner(log)
		delegation := rights.Change(op.RightsDelegate, op.Change{Who: []op.Key{l.newPuppetSigner(log).key()}, Role: op.Member})
		issuer.publish("unbounded delegation", issuer.draft(delegation, log.Heads()...), out)
		back := l.newPuppetSigner(log)
		cycle := rights.Change(op.RightsDelegate, op.Change{Who: []op.Key{issuer.key()}, Role: op.Member})
		back.publish("delegation cycle", back.draft(cycle).follow(issuer), out)
		if l.rounds == poacherRounds {
			recallOthers(l.newSigner(log), out)
		}
		smuggler, recall := l.newSigner(log), drafts[0]
		recall.Kind, recall.Args = op.RightsRecall, (&op.Change{Who: []op.Key{smuggler.key()}}).Args()
		smuggler.publish("poaching", smuggler.draft(recall, log.Heads()...), out)
		mislabelled := drafts[0]
		mislabelled.Kind = op.SendMessage
		for _, d := range append(drafts, mislabelled) {
			own, puppet := l.newSigner(log), l.newPuppetSigner(log)
			own.publish("poaching", own.draft(d, log.Heads()...), out)
			puppet.publish("poaching by proxy", puppet.draft(d).follow(issuer), out)
			poachUnderSeal(l, log, d, out)
		}
	}
}

// poachUnderSeal publishes a draft in encrypted form, where only its readers can apply the policy.
func poachUnderSeal(l *wrapper, log *journal.Log, d op.Draft, out *step.Effects) {
	if log.Charter().Secrecy == op.Plain || log.Charter().Version < op.CharterV3 {
		return
	}
	box, hasKey := l.node.Insides().Seal(log, d, out)
	if hasKey {
		signer := l.newSigner(log)
		signer.publish("poaching", signer.draft(box, log.Heads()...), out)
	}
}

// draftsOnLastMessage drafts, for the newest message in each channel, a move of that message to the genesis, which is in
// no subtree. It also drafts a message under a kind that is not for messages.
func draftsOnLastMessage(log *journal.Log) (drafts []op.Draft) {
	var channels []op.Element
	for _, e := range slices.Backward(log.Entries) {
		for _, m := range e.Op.Mutations {
			if m.Code == op.CreateRelation && m.Type == "in_channel" && !slices.Contains(channels, m.To) {
				channels = append(channels, m.To)
				move := op.Mutation{Code: op.Move, Element: m.Element, From: m.From, To: op.ElementOf(log.Genesis, 0)}
				drafts = append(drafts, op.Draft{Kind: op.GraphEdit, Mutations: []op.Mutation{move}})
			}
		}
	}
	return append(drafts, draftVertex("Message", "of another kind"))
}

// recallOthers recalls the holders of the delegations that other identities have signed. Only an issuer can end one.
func recallOthers(p *chainSigner, out *step.Effects) {
	var holders []op.Key
	for _, e := range p.log.Entries {
		if e.Op.Kind == op.RightsDelegate && e.Op.Device != op.KeyOf(p.node.Insides().Signer.Device()) {
			c, _ := op.ChangeOf(e.Op.Kind, e.Op.Args)
			holders = append(holders, c.Who...)
		}
	}
	if len(holders) > 0 {
		p.publish("recall of another's delegation", p.draft(rights.Change(op.RightsRecall, op.Change{Who: holders}), p.log.Heads()...), out)
	}
}

// deepPoacher answers a grant for a subtree with a chain of nested vertices. The last one is linked by a relation that
// lies one level too deep.
type deepPoacher struct{ honest }

func (deepPoacher) after(l *wrapper, _ step.Input, out *step.Effects) {
	for log, e := range l.newEntries() {
		if e.Op.Kind != op.RightsGrant || !l.targetsSelf(e.Op) {
			continue
		}
		c, _ := op.ChangeOf(e.Op.Kind, e.Op.Args)
		for _, clause := range c.Terms.Policy {
			if clause.Under != (op.Element{}) {
				nestUnder(l.newSigner(log), clause.Under, e.Op.ID, out)
			}
		}
	}
}

// nestUnder publishes op.MaxLineage vertices, each under the one before.
func nestUnder(p *chainSigner, parent op.Element, grant op.ID, out *step.Effects) {
	for range op.MaxLineage {
		d := op.Draft{Kind: op.GraphEdit}
		child := d.Add(op.Mutation{Code: op.CreateNode, Type: "note"})
		d.Add(op.Mutation{Code: op.CreateRelation, Type: "part_of", From: child, To: parent})
		p.publish("deep nesting", p.draft(d, grant), out)
		parent = op.ElementOf(p.last, 0)
	}
}
