package model

import "slices"

// From charter version 3 on, policies do not decide whether an encrypted operation or a key share is admitted or invalidated.
// Whoever can read the plaintext applies them to that, as it does the domain rules.

// isOpaque reports whether that holds for an operation.
func (o *Operation) isOpaque() bool {
	if o.Sealed == nil {
		isOfSecrets := slices.Contains([]string{sealedKind, privateKind, shareKind, privateShareKind}, o.Kind)
		if !isOfSecrets || len(o.Space.history.Mutations(o)) > 0 {
			return false
		}
	}
	return !o.BeforeUpgrade()
}

// plaintext is what the policies see of a decrypted operation.
type plaintext struct {
	kind   string
	scopes []mutationScope
	sealed bool // its space is
}

// permitsPlaintext is Permits for a plaintext. In a sealed space, a clause with only kinds permits everything if `sealed` is
// among them.
func (t *GrantTerms) permitsPlaintext(p *plaintext) bool {
	permitsAll := func(c policyClause) bool { return p.sealed && slices.Contains(c.Kinds, sealedKind) && c.hasOnlyKinds() }
	return len(t.Policy) == 0 || slices.ContainsFunc(t.Policy, permitsAll) || t.permitsScopes(p.kind, p.scopes)
}

// HasPolicyForReaders reports whether an operation is encrypted, and its readers may have to apply a policy to it.
func (o *Operation) HasPolicyForReaders() bool {
	if o.Sealed == nil || o.Index < 0 || !o.Space.hasPolicies {
		return false
	}
	return o.Sealed.Opened && o.Space.HasScopedGrant(o.Author) && !o.BeforeUpgrade() && len(o.Changes()) > 0
}

// plaintextUse returns the use of a grant by an encrypted operation, for one who reads some of the others.
func plaintextUse(o *Operation, reads func(*Operation) bool) GrantUse {
	legible := func(x *Operation) bool {
		inScope := !x.Private() || x.Sealed.Epoch.Scope == o.Sealed.Epoch.Scope
		return x.Sealed == nil || x.Sealed.Opened && inScope && reads(x)
	}
	use := useOf(o)
	use.inside = &plaintext{o.Kind, plaintextScopes(o, legible), o.Space.Sealed()}
	return use
}

// knownScopes are the scopes of an operation for every reader to whom the same of its ancestors are legible.
type knownScopes struct {
	scopes    []mutationScope
	ancestors []legibility // on which they depend
}

type legibility struct {
	op      *Operation
	legible bool
}

func (k knownScopes) holdsFor(legible func(*Operation) bool) bool {
	return !slices.ContainsFunc(k.ancestors, func(was legibility) bool { return legible(was.op) != was.legible })
}

// plaintextScopes is scopesSeen, but keeps its results: every reference state asks again.
func plaintextScopes(o *Operation, legible func(*Operation) bool) []mutationScope {
	kept := Decoded[[]knownScopes](o)
	i := slices.IndexFunc(*kept, func(k knownScopes) bool { return k.holdsFor(legible) })
	if i >= 0 {
		return (*kept)[i].scopes
	}
	var known knownScopes
	known.scopes = o.Space.history.scopesSeen(o, func(x *Operation) bool {
		answer := legibility{x, legible(x)}
		if !slices.Contains(known.ancestors, answer) {
			known.ancestors = append(known.ancestors, answer)
		}
		return answer.legible
	})
	*kept = append(*kept, known)
	return known.scopes
}

func readsAll(*Operation) bool { return true }

// exceedsPolicy reports whether an operation that is not invalidated has a plaintext that its author's policies do not permit.
func (v *AuthzResult) exceedsPolicy(o *Operation, reads func(*Operation) bool) bool {
	if !o.HasPolicyForReaders() || v.IsVoid(o) {
		return false
	}
	v, use := v.deciding(o), plaintextUse(o, reads)
	return !v.allows(o.RightsPast, use) && !v.renewalAllowsUse(use)
}

// VoidOrBeyondPolicy reports whether the rights leave an operation without effect for one who can read everything.
func (v *AuthzResult) VoidOrBeyondPolicy(o *Operation) bool {
	return v.IsVoid(o) || v.exceedsPolicy(o, readsAll)
}

// PermittedByItsPast reports whether the policies in its causal past permit an operation for which HasPolicyForReaders holds.
func (o *Operation) PermittedByItsPast() bool {
	return o.Space.admissionOf(o).allows(o.RightsPast, plaintextUse(o, readsAll))
}

// beyondPolicy returns all mutations of an operation if it exceeds its author's policies for the hosts of a state.
func (k *OpSet) beyondPolicy(s *ReferenceState, o *Operation) (breaches []Breach) {
	if !k.Authz.exceedsPolicy(o, s.reads) {
		return nil
	}
	for _, x := range o.Changes() {
		breaches = append(breaches, Breach{x, "thing outside its author's policy"})
	}
	return breaches
}
