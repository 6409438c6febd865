package resources

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
)

// checkDeclaredLimits checks the limits that each build declares against fixed floors and ceilings. The other checks use the
// declared values, so a build could otherwise excuse any queue, rate or denial by declaring it.
func (b *Bounds) checkDeclaredLimits(at time.Duration) {
	p := b.props.declaredLimits
	builds, limits := b.truth.DeclaringBuilds()
	for i, build := range builds {
		declared, unknown := truth.Declarations(limits[i])
		p.SkipN("a limit that the checkers do not know", unknown)
		for _, d := range declared {
			p.Check()
			if d.Value < d.Floor || d.Value > d.Ceiling {
				p.Fail(report.At(at).Want("%d to %d", d.Floor, d.Ceiling).Got("%d", d.Value),
					"the limit %s that %s declares is out of range", d.Name, build)
			}
		}
	}
}
