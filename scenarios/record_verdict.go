package scenarios

import (
	"encoding/hex"

	"github.com/lifegraph-os/lgos-sim/internal/measure/casecount"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// verdict converts a checker's verdict for the record.
func (b *builder) verdict(v sim.Verdict) results.Verdict {
	out := results.Verdict{
		Checker: v.Checker, Outcome: results.Outcome(v.Outcome.String()), Checked: v.Checked, Why: v.Why,
		Waived: b.waiverOf(v), At: results.Seconds(v.At), Event: v.Event,
		Violations: violations(v.Violations), Excused: violations(v.Excused), Later: violations(b.laterViolations(v.Checker)),
	}
	for _, k := range v.Known {
		first := violations([]sim.Violation{k.First})[0]
		out.Known = append(out.Known, results.KnownDefect{
			Build: k.Build, Defect: k.Defect, What: k.What, FixedIn: k.FixedIn, Count: k.Count, First: first,
			SpaceName: b.layout.nameAmongSpaces(k.First.Space),
		})
	}
	for _, m := range v.Metrics {
		out.Metrics = append(out.Metrics, results.Metric(m))
	}
	for _, s := range v.Series {
		line := results.Series{Name: s.Name, Unit: s.Unit, Y: s.Y}
		for _, at := range s.At {
			line.At = append(line.At, results.Seconds(at))
		}
		out.Series = append(out.Series, line)
	}
	for _, p := range v.Properties {
		out.Properties = append(out.Properties, casecount.Of(p))
	}
	separateWarnings(&out)
	return out
}

// laterViolations returns the violations that a checker has described after the first of each property.
func (b *builder) laterViolations(checker string) []sim.Violation {
	for _, c := range b.config.Checkers {
		if source, ok := c.(interface{ LaterViolations() []sim.Violation }); ok && c.Name() == checker {
			return source.LaterViolations()
		}
	}
	return nil
}

// nameAmongSpaces returns the name of a space, or "" if the run has no other.
func (c *layout) nameAmongSpaces(id [32]byte) string {
	for _, sp := range c.spaces {
		if sp.id == id && len(c.spaces) > 1 {
			return sp.name
		}
	}
	return ""
}

func violations(list []sim.Violation) (out []results.Violation) {
	for _, v := range list {
		kept := results.Violation{
			Property: v.Property, What: v.What, Want: v.Want, Got: v.Got,
			At: results.Seconds(v.At), Event: v.Event, Request: v.Request,
			Symptom: results.Symptom(v.Symptom), Deadline: results.Seconds(v.Deadline),
			Within: results.Seconds(v.Within), FaultFree: v.FaultFree,
		}
		for _, h := range v.Hosts {
			kept.Hosts = append(kept.Hosts, int(h))
		}
		for _, id := range v.Ops {
			kept.Ops = append(kept.Ops, hex.EncodeToString(id[:]))
		}
		if v.Space != [32]byte{} {
			kept.Space = hex.EncodeToString(v.Space[:])
		}
		out = append(out, kept)
	}
	return out
}
