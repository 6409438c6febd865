package secrets

import "github.com/lifegraph-os/lgos-sim/node/op"

// audienceIn returns the audience of a scope. That of coursework follows from the roles alone, so every ending of rights is a
// removal from it.
func (v *pendingView) audienceIn(scope op.Scope) (a Audience) {
	if !scope.IsCoursework() {
		return v.audienceOf(scope)
	}
	for _, who := range v.members {
		if scope.IsLearnerOrTeacher(who) || v.roles[who] == op.Owner {
			a.Members = append(a.Members, v.audienceOf(op.ScopeOfUser(who)).Members...) // with the user's devices
		}
	}
	return a
}

// confinable returns the mutations of a decrypted private operation that op.Confined must allow.
func (k *Keyring) confinable(o *op.Operation, index uint32) []op.Mutation {
	if o.Scope.IsCoursework() && !k.Log.BeforeUpgrade(index) {
		return op.WithoutRecords(o.Mutations)
	}
	return o.Mutations
}
