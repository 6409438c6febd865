package byzantine

import (
	"github.com/lifegraph-os/lgos-sim/node"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Usurper is an admin in a space where admins may appoint admins. When it is removed, it back-dates the appointment of
// a sock puppet, which has never been revoked. The puppet writes, revokes the most recent writers, and makes the
// Usurper an admin again, both concurrently with the revoke and after it (SEC-1; I19, I20).
type Usurper struct{}

func (*Usurper) Kind() string { return "usurper" }

func (*Usurper) Lies() []string { return []string{"puppet admin", "puppet's deed"} }

func (*Usurper) Seat(inner func(uint32) *node.Node, env Env) func(uint32) sim.Process {
	return wrapNode(inner, env, func() strategy { return usurper{} })
}

type usurper struct{ honest }

func (usurper) after(l *wrapper, _ step.Input, out *step.Effects) {
	for log, e := range l.newEntries() {
		if e.Op.Kind != op.RightsRevoke || !l.targetsSelf(e.Op) {
			continue
		}
		own, puppet := l.newSigner(log), l.newPuppetSigner(log)
		own.publish("puppet admin", own.draft(rights.Grant([]op.Key{puppet.key()}, op.Admin), parentsOf(e.Op)...), out)
		back := rights.Grant([]op.Key{own.key()}, op.Admin)
		puppet.publish("puppet's deed", puppet.draft(draftVertex("note", "in charge")).follow(own), out)
		if targets := recentWriters(log); targets != nil {
			puppet.publish("puppet's deed", puppet.draft(rights.Revoke(targets)), out)
		}
		puppet.publish("puppet's deed", puppet.draft(back), out)
		puppet.publish("puppet's deed", puppet.draft(back, e.Op.ID), out)
	}
}
