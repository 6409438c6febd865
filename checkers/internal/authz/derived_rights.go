package authz

import (
	"bytes"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// checkInvalidated compares a replica's invalidated operations with those that follow from its set. It reports the
// first difference only.
func (p *Policy) checkInvalidated(at time.Duration, k model.Replica, v sim.View) {
	got, ok := model.InspectSpace(v, k.Host, step.InspectVoid, k.Space.ID)
	if len(k.Set.Invalid) > 0 {
		p.props.skipInvalidation(skipInvalidOps)
		return
	}
	p.invalidationLists++
	p.props.completeInvalidation.Check()
	p.props.justifiedInvalidation.Check()
	p.props.canonicalReports.Check()
	want := k.Set.VoidIDs()
	if ok && bytes.Equal(got, want) {
		return
	}
	where, space := report.At(at, k.Host).Space(k.Space.ID), decode.ShortID(k.Space.ID)
	if id, found := firstAbsent(want, got); found {
		p.props.completeInvalidation.Fail(where.Ops(id),
			"host %d let operation %s (%s) of space %s take effect, although its %d operations invalidate it",
			k.Host, decode.ShortID(id), p.History.Ops[id].Kind, space, k.Set.Size())
	} else if id, found := firstAbsent(got, want); found {
		p.props.justifiedInvalidation.Fail(where.Ops(id),
			"host %d invalidated operation %s of space %s, although its %d operations leave it in effect",
			k.Host, decode.ShortID(id), space, k.Set.Size())
	} else {
		p.props.canonicalReports.Fail(where,
			"host %d did not list the invalidated operations of space %s in ascending order", k.Host, space)
	}
}

// skipInvalidation counts a replica whose invalidated operations are not checked.
func (p *policyProperties) skipInvalidation(reason string) {
	p.completeInvalidation.Skip(reason)
	p.justifiedInvalidation.Skip(reason)
	p.canonicalReports.Skip(reason)
}

// firstAbsent returns the first of some concatenated ids that is not in an ascending list of ids.
func firstAbsent(ids, from []byte) (id decode.Key, found bool) {
	set := &model.OpSet{IDs: from}
	for i := 0; i+32 <= len(ids); i += 32 {
		if id := decode.Key(ids[i:]); !set.Has(id) {
			return id, true
		}
	}
	return id, false
}

// checkRoles compares a replica's roles with those that follow from its set. It reports the first difference only.
func (p *Policy) checkRoles(at time.Duration, k model.Replica, v sim.View) {
	if len(k.Set.Invalid) > 0 {
		p.props.skipRoles(skipInvalidOps)
		return
	}
	p.roleTables++
	p.props.roles.Check()
	p.props.canonicalReports.Check()
	encoded, ok := model.InspectSpace(v, k.Host, step.InspectRights, k.Space.ID)
	expected := k.Set.Authz.EncodeRoles()
	if ok && bytes.Equal(encoded, expected) {
		return
	}
	where, space := report.At(at, k.Host).Space(k.Space.ID), decode.ShortID(k.Space.ID)
	var got, want map[decode.Key]int
	if p.History.CBOR.Unmarshal(encoded, &got) == nil && p.History.CBOR.Unmarshal(expected, &want) == nil {
		for _, id := range append(decode.SortedKeys(want), decode.SortedKeys(got)...) {
			if got[id] != want[id] || want[id] == 0 { // an identity without a role must not be listed
				p.props.roles.Fail(where.Want("%s", model.RoleName(want[id])).Got("%s", model.RoleName(got[id])),
					"host %d listed the wrong role for %s in space %s", k.Host, decode.ShortID(id), space)
				return
			}
		}
	}
	p.props.canonicalReports.Fail(where, "host %d did not report the roles of space %s in canonical form", k.Host, space)
}

// skipRoles counts a replica whose roles are not checked.
func (p *policyProperties) skipRoles(reason string) {
	p.roles.Skip(reason)
	p.canonicalReports.Skip(reason)
}
