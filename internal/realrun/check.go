package realrun

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Report is the result of checking a Run.
type Report struct {
	Verdicts []sim.Verdict // with only the properties that apply
	Omitted  []Omission
}

// Omission lists the checkers or properties that cannot apply to a run for one reason.
type Omission struct {
	Why   string
	Names []string
}

// Outcome returns the worst outcome of a checker that had something to check.
func (r *Report) Outcome() sim.Outcome {
	if slices.ContainsFunc(r.Verdicts, func(v sim.Verdict) bool { return v.Outcome == sim.Fail }) {
		return sim.Fail
	}
	return sim.Pass
}

func (r *Report) omit(name, why string) {
	i := slices.IndexFunc(r.Omitted, func(o Omission) bool { return o.Why == why })
	if i < 0 {
		i = len(r.Omitted)
		r.Omitted = append(r.Omitted, Omission{Why: why})
	}
	r.Omitted[i].Names = append(r.Omitted[i].Names, name)
}

// The reasons why something cannot apply.
const (
	whyDeadlines  = "deadlines need a known network and a quiescent end"
	whyOneClock   = "it needs one clock for all hosts"
	whyTraffic    = "it needs the whole network's traffic and timing"
	whyReleases   = "it needs to know every release that was built and published"
	whyDevices    = "it needs to know each host's device and jobs"
	whyWorkload   = "it needs the simulator's clients"
	whyRights     = "it checks nothing after a change of rights, and each admission is one"
	whyPageFields = "the checkers do not know the fields that the page adds to the editor's requests"
	whyLostEnd    = "the recording of a boot may lack its last steps"
	whyGap        = "some nodes made steps that no recording holds"
	whyBeaconGap  = "a beacon made steps that no recording holds"
)

// whyNotChecker returns why a checker cannot apply to recordings, or "" if it can.
func (r *Run) whyNotChecker(name string) string {
	switch name {
	case "convergence", "policy", "agreement", "no-framing", "durability", "confidentiality":
		return ""
	case "kept":
		return whyDeadlines
	case "intent":
		return whyRights
	case "linearizability":
		return whyOneClock
	case "compute", "agents":
		return whyDevices
	case "history", "evidence", "secret", "gone":
		return whyWorkload
	case "compatibility", "migration", "rollout", "upgrade":
		return whyReleases
	}
	return whyTraffic
}

// whyNotProperty is whyNotChecker for a property of a checker that applies.
func (r *Run) whyNotProperty(p sim.Property) string {
	if p.Class != sim.Safety {
		return whyDeadlines
	}
	beaconHasGap := slices.ContainsFunc(r.Hosts, func(h *Host) bool { return h.Beacon && h.Gap && len(h.Boots) > 0 })
	switch p.ID {
	case "convergence/no-invented-operations":
		if len(r.unsigned) > 0 {
			return whyGap
		}
	case "convergence/invalid-requests-denied", "convergence/no-spurious-denial", "convergence/denial-reason",
		"convergence/editor-views", "convergence/editor-requests":
		if slices.ContainsFunc(r.boots(), func(b *Boot) bool { return b.pageFields }) {
			return whyPageFields
		}
	case "durability/pending-count":
		if slices.ContainsFunc(r.Hosts, func(h *Host) bool { return len(h.Boots) > 1 && (h.Gap || !h.Beacon) }) {
			return whyLostEnd
		}
	case "durability/genuine-receipts", "durability/receipt-quorum", "durability/beacon-quorum", "durability/no-loss", "durability/holder-retention":
		if beaconHasGap {
			return whyBeaconGap
		}
	}
	return ""
}

// Check applies the safety properties that recordings can decide.
func (r *Run) Check(ctx context.Context) (_ *Report, err error) {
	defer func() {
		panicked := recover()
		if panicked != nil { // the files may be forged, and the checkers trust honest nodes and drivers
			err = fmt.Errorf("the checkers cannot follow these recordings: %v", panicked)
		}
	}()
	report := &Report{}
	for _, name := range checkers.Names() {
		if r.whyNotChecker(name) != "" {
			report.omit(name, r.whyNotChecker(name))
		}
	}
	truth := r.truth()
	running := slices.DeleteFunc(checkers.All(truth), func(c sim.Checker) bool { return r.whyNotChecker(c.Name()) != "" })
	running = checkers.AllWithoutLaunchers(running, truth)
	r.introduce(running, sim.HostID(len(truth.Hosts)))
	view, err := r.Play(ctx, Forever, running...)
	if err != nil {
		return nil, err
	}
	verdicts := []sim.Verdict{r.driverVerdict()}
	for _, c := range running {
		verdicts = append(verdicts, c.Verdict(sim.End{At: r.End(), View: view, Ledger: &sim.Ledger{}, Cut: "the recordings end"}))
	}
	for _, v := range verdicts {
		report.Verdicts = append(report.Verdicts, r.applicable(v, report))
	}
	return report, nil
}

// applicable returns a verdict by the properties that apply, and adds the others to the report's omissions.
func (r *Run) applicable(all sim.Verdict, report *Report) sim.Verdict {
	v := sim.Verdict{Checker: all.Checker, Outcome: sim.Vacuous}
	for _, p := range all.Properties {
		why := r.whyNotProperty(p.Property)
		if why != "" {
			report.omit(p.ID, why)
			continue
		}
		v.Properties = append(v.Properties, p)
		v.Checked += p.Checked
	}
	for _, x := range all.Violations {
		if slices.ContainsFunc(v.Properties, func(p sim.PropertyResult) bool { return p.ID == x.Property }) {
			v.Violations = append(v.Violations, x)
		}
	}
	switch {
	case len(v.Violations) > 0:
		v.Outcome = sim.Fail
	case v.Checked > 0:
		v.Outcome = sim.Pass
	}
	return v
}

// Locate returns the file and the number of the input in which a violation happened, if it names an event.
func (r *Run) Locate(v sim.Violation) (file string, input uint32, ok bool) {
	i := slices.IndexFunc(r.order, func(m *moment) bool { return strings.HasPrefix(v.Event, m.at.String()+".") })
	if i < 0 {
		return "", 0, false
	}
	return r.order[i].boot.File, r.order[i].Key.N, true
}
