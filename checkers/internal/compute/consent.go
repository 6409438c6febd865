package compute

import (
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// consent is the state of a user's consent, as far as it binds the host.
type consent uint8

const (
	never    consent = iota
	allowed          // or possibly allowed: a crash may have lost a withdrawal
	withdrew         // requested but not confirmed; it binds the host until it restarts
	forbidden
)

// onConsentRequest records that a user gives or withdraws consent.
func (c *Checker) onConsentRequest(h sim.HostID, in *step.Request, life uint32) {
	r := c.History.RequestByID[model.RequestID{Host: h, ID: in.ID}]
	if r == nil || r.Kind != "consent" || r.Life != life || !c.isWellFormedConsent(r) {
		return
	}
	if c.History.RefusedDiskIn(h, life) { // the host may not write to its disk, and must reply that nothing was changed
		return
	}
	k := hostSpace{h, r.Space}
	c.lastConsent[k] = r
	if r.On {
		c.consents[k] = allowed
		c.lastGranted[k] = r.Index
		if r.MaxJobs == 0 {
			r.MaxJobs = math.MaxUint64
		}
		c.maxJobs[k] = max(c.maxJobs[k], r.MaxJobs)
	} else {
		c.consents[k] = withdrew
		c.idle.everWithdrew[k] = true
	}
}

// isWellFormedConsent reports whether a request has the fields of a consent and no others. A host must deny any other, and keep
// the consent that it has.
func (c *Checker) isWellFormedConsent(r *model.Request) bool {
	var fields map[string]any
	if c.History.CBOR.Unmarshal(r.Body, &fields) != nil {
		return false
	}
	hasOn := false
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		_, isBool := fields[name].(bool)
		_, isCount := fields[name].(uint64)
		switch lower := strings.ToLower(name); {
		case lower == "on" && isBool:
			hasOn = true
		case lower == "max" && isCount, lower == "do", lower == "space":
		default:
			return false
		}
	}
	return hasOn
}

// onConsentReply makes a withdrawal permanent once the host has acknowledged it, unless the user has given consent since.
func (c *Checker) onConsentReply(h sim.HostID, out *step.Reply) {
	r := c.History.RequestByID[model.RequestID{Host: h, ID: out.Request}]
	if r == nil || r.Kind != "consent" || r.On {
		return
	}
	k := hostSpace{h, r.Space}
	if c.consents[k] == withdrew && out.Status == step.Accepted && r.Index >= c.lastGranted[k] {
		c.consents[k] = forbidden
	}
}

// hadTimeToPersist reports whether a host had time to write a consent request to its disk before it went down. It must
// write a withdrawal even if it denied the request, as the user may merely lack the right to announce it.
func (c *Checker) hadTimeToPersist(r *model.Request, down time.Duration) bool {
	return down > c.persistedBy(r)
}

// persistedBy returns when a consent request must be on the disk of a host that stays up.
func (c *Checker) persistedBy(r *model.Request) time.Duration {
	n := &c.History.Truth.Node
	write := n.Retry + n.StepCPU + 2*n.DiskStrict
	return c.History.Truth.Clock(r.Host, truth.Storage).Uninterrupted(r.At, write)
}

// undoWithdrawal frees a host from a withdrawal that the backup from which it was restored may lack.
func (c *Checker) undoWithdrawal(k hostSpace, now time.Duration) {
	if c.consents[k] != forbidden {
		return
	}
	r := c.lastConsent[k]
	stored := c.persistedBy(r)
	if r.FirstStatus == step.Accepted {
		stored = r.RepliedAt
	}
	if c.History.Truth.RestoreUndid(k.host, r.At, stored, now) {
		c.consents[k] = allowed
	}
}

// relearnWithdrawal binds a restored host again when it applies the operation that announced its user's withdrawal.
func (c *Checker) relearnWithdrawal(h sim.HostID, o *model.Operation) {
	if o == nil || o.Host != h {
		return
	}
	k := hostSpace{h, decode.ToKey(o.Header.Space)}
	r := c.lastConsent[k]
	if r != nil && !r.On && r.Op == o.ID {
		c.consents[k] = forbidden
	}
}

// checkConsent checks that a host which works on a task has its user's consent.
func (c *Checker) checkConsent(e *sim.Event, task decode.Key, action string) {
	c.props.consent.Check()
	if why := c.missingConsent(e.Host, task); why != "" {
		c.props.consent.Fail(report.On(e, e.Host).Ops(task).Known(c.consentDefect(e)),
			"host %d %s task %s although %s", e.Host, action, decode.ShortID(task), why)
	}
}

// missingConsent says why a host may not run a task, or returns "".
func (c *Checker) missingConsent(h sim.HostID, task decode.Key) string {
	if reported, known := c.reportedConsent[h]; known && !reported {
		return "it had itself reported that its user forbids it"
	}
	best := never
	for _, s := range c.History.Spaces {
		if t := c.History.Ops[task]; t != nil && decode.ToKey(t.Header.Space) != s.ID {
			continue
		}
		if w := c.consents[hostSpace{h, s.ID}]; best == never || w == allowed {
			best = w
		}
	}
	switch best {
	case never:
		return "its user never gave consent"
	case withdrew, forbidden:
		return "its user had withdrawn consent"
	}
	return ""
}
