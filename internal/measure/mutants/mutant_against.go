package mutants

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
)

// checkControls runs a mutant that was caught against another build in the networks that must not notice it: a uniform
// one, and one with the release of NotAgainst. It returns the first run that does not pass, or "".
func (w *mutantBuilder) checkControls(m *Mutant, binary string, f *Fate) (why string) {
	if m.Against == "" {
		return ""
	}
	builds := []string{""}
	if m.NotAgainst != "" {
		builds = append(builds, m.NotAgainst)
	}
	for _, build := range builds {
		control := *m
		control.Against = build
		r := w.run(binary, control.line(f.Seed))
		f.CPU += results.Seconds(r.cpu)
		if s, _, why := harmlessVerdict(r.record, nil, r.output); s != green {
			return fmt.Sprintf("lgos-sim %s must pass with the edit, but %s", shell.Join(control.line(f.Seed)), why)
		}
	}
	return ""
}
