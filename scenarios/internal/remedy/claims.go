package remedy

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
)

// Denial is a node's reason to deny requests, and how many it denied for it.
type Denial struct {
	Code, Why string
	Count     int
}

// Claim returns why a workload never did what it claims, if the run's counts or the workload's most frequent denial show that,
// and what to change.
func Claim(claim string, counts map[string]int64, denial Denial) (cause, remedy string) {
	expired, exhausted := int(counts["private tasks past their deadline"]), int(counts["private tasks out of retries"])
	tasksFailed := claim == "private tasks done" && max(expired, exhausted) > 0 && int64(expired+exhausted) >= counts["private tasks denied"]
	switch {
	case tasksFailed && expired >= exhausted:
		return plural.Count(expired, "task") + " missed the deadline",
			"raise the workload's deadline, and its lease if a job takes longer than that; or add workers, or lower size or burst"
	case tasksFailed:
		return plural.Count(exhausted, "task") + " ran out of retries",
			"raise the workload's lease above the time of a job, and its deadline with it; or raise retries, or add honest workers"
	case denial.Count > 0:
		return fmt.Sprintf("its most frequent denial, for %s, was %s: %s", plural.Count(denial.Count, "request"), denial.Code, denial.Why),
			"change the workload or its groups so that the node accepts these requests; if they are meant to be denied, " + Workload
	}
	return "", Workload
}
