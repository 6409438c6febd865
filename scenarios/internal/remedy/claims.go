package remedy

import "github.com/lifegraph-os/lgos-sim/internal/text/plural"

// Claim returns why a workload never did what it claims, if the run's counts show that, and what to change.
func Claim(claim string, counts map[string]int64) (cause, remedy string) {
	expired, exhausted := int(counts["private tasks past their deadline"]), int(counts["private tasks out of retries"])
	switch {
	case claim != "private tasks done" || expired+exhausted == 0:
		return "", Workload
	case expired >= exhausted:
		return plural.Count(expired, "task") + " missed the deadline",
			"raise the workload's deadline, and its lease if a job takes longer than that; or add workers, or lower size or burst"
	}
	return plural.Count(exhausted, "task") + " ran out of retries",
		"raise the workload's lease above the time of a job, and its deadline with it; or raise retries, or add honest workers"
}
