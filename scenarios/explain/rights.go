package explain

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// maxChanges limits how many changes of rights a story shows.
const maxChanges = 4

// addRightsChanges adds the latest changes of the rights of the user whose operation or request the violation is about, and
// says where each stands in the causal order, which decides whether it counts.
func (w *storyBuilder) addRightsChanges(ops *operations) {
	var write *op.Operation
	if len(w.s.ops) > 0 {
		write = ops.byID[w.s.ops[0].id]
	}
	var changes []*op.Operation
	request := w.t.request(w.s.requestHost, w.s.request)
	switch {
	case write != nil:
		changes = w.changesFor(ops, ops.author(write), func(o *op.Operation) bool { return o.Space == write.Space && o != write })
	case request != nil:
		changes = w.changesFor(ops, w.userAt(request), func(o *op.Operation) bool { return bytes.Contains(request.body, o.Space[:]) })
	}
	for _, o := range changes {
		w.addRelated(o)
		change := nameOf(o) + w.byAuthor(o)
		if write == nil {
			w.conclude("rights", "%s %s", change, w.describeChange(o))
			continue
		}
		w.conclude("rights", "%s %s %s, which %s", nameOf(write), ops.relation(write, o), change, w.describeChange(o))
	}
}

// userAt returns the user who was signed in when a host received a request.
func (w *storyBuilder) userAt(request *clientRequest) op.Key {
	for _, r := range slices.Backward(w.t.requests) {
		if r.host != request.host || r.step > request.step {
			continue
		}
		if user, signsIn := userOf(&r); signsIn {
			return user
		}
	}
	return op.Key{}
}

// changesFor returns the latest rights operations that name a user, or someone from whom the user has rights. If one of them
// expires, it also returns the latest epoch or attested time.
func (w *storyBuilder) changesFor(ops *operations, user op.Key, relevant func(*op.Operation) bool) []*op.Operation {
	rights := slices.DeleteFunc(slices.Clone(ops.all), func(o *op.Operation) bool { return !o.IsRights() || !relevant(o) || !w.signedInTime(o) })
	chosen := map[*op.Operation]bool{}
	expiresBy := map[string]bool{}
	for users := []op.Key{user}; len(users) > 0; users = users[1:] {
		for _, o := range slices.Backward(rights) {
			c := changeOf(o)
			if chosen[o] || len(chosen) == maxChanges || !slices.Contains(c.Who, users[0]) {
				continue
			}
			chosen[o] = true
			users = append(users, ops.author(o))
			if c.Terms.Until > 0 {
				expiresBy[op.RightsTime] = true
			}
			if c.Terms.Epoch > 0 {
				expiresBy[op.RightsEpoch] = true
			}
		}
	}
	for _, o := range slices.Backward(rights) {
		if expiresBy[o.Kind] && w.appliedIn(w.failingHost(), o.ID) >= 0 {
			chosen[o] = true
			delete(expiresBy, o.Kind)
		}
	}
	return slices.DeleteFunc(rights, func(o *op.Operation) bool { return !chosen[o] })
}

// changeOf returns whom an operation names, and the role that it gives or leaves them.
func changeOf(o *op.Operation) (c op.Change) {
	switch o.Kind {
	case op.RightsGrant, op.RightsDelegate:
		c, _ = op.ChangeOf(o.Kind, o.Args)
	case op.RightsRevoke, op.RightsRecall:
		c, _ = op.ChangeOf(o.Kind, o.Args)
		c.Role, c.Terms = op.RemainderOf(o.Args)
	case op.RightsAccept:
		c, _ = op.ChangeOf(op.RightsRecall, o.Args)
	}
	return c
}

// describeChange says what a rights operation does.
func (w *storyBuilder) describeChange(o *op.Operation) string {
	c := changeOf(o)
	users := w.x.hosts.users()
	var names []string
	for _, key := range c.Who {
		names = append(names, cmp.Or(users[key], "user "+shortBytes(key[:])))
	}
	who := clip(strings.Join(names, " and "), 80)
	role := c.Role.String() + w.describeTerms(c.Terms)
	switch {
	case o.Kind == op.RightsTime:
		return "attests the time"
	case o.Kind == op.RightsEpoch:
		return "begins an epoch"
	case o.Kind == op.RightsGrant:
		return "grants " + who + " the role " + role
	case o.Kind == op.RightsDelegate:
		return "delegates to " + who + " the role " + role
	case o.Kind == op.RightsAccept:
		return "becomes a linked device of " + who
	case o.Kind == op.RightsRevoke && op.Resigns(o.Args):
		return "ends the ownership of " + who
	case o.Kind == op.RightsRevoke && c.Role == 0:
		return "revokes the role of " + who
	case o.Kind == op.RightsRevoke:
		return "demotes " + who + " to " + role
	case c.Role == 0:
		return "recalls the delegation to " + who
	}
	return "narrows the delegation to " + who + " to " + role
}

func (w *storyBuilder) describeTerms(t op.Terms) (text string) {
	if t.Until > 0 {
		text += " until " + time.UnixMilli(int64(t.Until)).Sub(w.x.start).String()
	}
	if t.Epoch > 0 {
		text += fmt.Sprintf(" until epoch %d", t.Epoch)
	}
	var clauses []string
	for _, c := range t.Policy {
		clauses = append(clauses, describeClause(c))
	}
	if len(clauses) > 0 {
		text += ", with a policy that permits only " + clip(strings.Join(clauses, " or "), 240)
	}
	return text
}

func describeClause(c op.Clause) string {
	var parts []string
	add := func(key string, list []string) {
		if len(list) > 0 {
			parts = append(parts, key+": ["+strings.Join(list, ", ")+"]")
		}
	}
	add("kinds", c.Kinds)
	add("types", c.Types)
	add("fields", c.Fields)
	if c.Under != (op.Element{}) {
		parts = append(parts, "under: "+shortBytes(c.Under[:]))
	}
	return "{" + strings.Join(parts, ", ") + "}"
}
