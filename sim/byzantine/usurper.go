package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Usurper is an admin, where admins make admins. When it is removed it back-dates the making of a puppet, who was never removed: the puppet
// writes, removes the members who wrote last, and makes the usurper admin again, with and without knowing of the revoke (SEC-1; I19, I20).
type Usurper struct{}

func (*Usurper) Kind() string { return "usurper" }

func (*Usurper) Lies() []string { return []string{"puppet admin", "puppet's deed"} }

func (*Usurper) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return seat(inner, env, func() strategy { return usurper{} })
}

type usurper struct{ honest }

func (usurper) after(l *liar, _ step.Input, out *step.Effects) {
	for log, e := range l.news() {
		if e.Op.Kind != op.RightsRevoke || !l.named(e.Op) {
			continue
		}
		own, puppet := l.pen(log), l.puppet(log)
		own.tell("puppet admin", own.draft(rights.Grant([]op.Key{puppet.key()}, op.Admin), causes(e.Op)...), out)
		back := rights.Grant([]op.Key{own.key()}, op.Admin)
		puppet.tell("puppet's deed", puppet.draft(note("note", "in charge")).follow(own), out)
		if whom := writers(log); whom != nil {
			puppet.tell("puppet's deed", puppet.draft(rights.Revoke(whom)), out)
		}
		puppet.tell("puppet's deed", puppet.draft(back), out)
		puppet.tell("puppet's deed", puppet.draft(back, e.Op.ID), out)
	}
}
