package systems

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/results"
)

// Print writes a table with a column for each system, and then what each does not promise.
func (c *Comparison) Print(out io.Writer) error {
	first := c.Systems[0].Runs
	fmt.Fprintf(out, "%s: %s, %s on each system\n\n", c.Scenario, plural.Count(first[0].Nodes, "node"), plural.Count(len(first), "run"))
	table := tabwriter.NewWriter(out, 0, 0, 3, ' ', 0)
	row := func(head string, cell func(*System) string) {
		cells := []string{head}
		for i := range c.Systems {
			cells = append(cells, cell(&c.Systems[i]))
		}
		fmt.Fprintln(table, strings.Join(cells, "\t"))
	}
	row("", func(s *System) string { return s.Name })
	for _, promise := range clientlog.Promises() {
		row(promise, func(s *System) string { return s.keeps(promise) })
	}
	for _, metric := range []string{"write acknowledged p50", "write visible p50", "write visible p99"} {
		row(metric, func(s *System) string { return s.medianTime(metric) })
	}
	row("writes acknowledged", func(s *System) string { return s.share("write acknowledged") })
	row("writes seen by polls", func(s *System) string { return s.share("write visible") })
	row("bytes sent in a run", (*System).medianBytes)
	err := table.Flush()
	fmt.Fprintln(out, "\nTimes and bytes are medians over the runs. Bytes are those that nodes send before the final reads.")
	for i := range c.Systems {
		s := &c.Systems[i]
		unpromised := slices.DeleteFunc(clientlog.Promises(), func(promise string) bool { return property(s.Runs[0], promise).Waived == "" })
		if len(unpromised) > 0 {
			fmt.Fprintf(out, "%s does not promise %s.\n", s.Name, strings.Join(unpromised, ", "))
		}
	}
	return err
}

func property(r *results.Record, promise string) results.Property {
	v, _ := r.Verdict("history")
	p, _ := v.Property("history/" + promise)
	return p
}

// keeps says in how many runs a property was violated.
func (s *System) keeps(promise string) string {
	checked, violated := 0, 0
	for _, r := range s.Runs {
		p := property(r, promise)
		checked += min(p.Checked, 1)
		violated += min(p.Violated, 1)
	}
	switch {
	case violated > 0:
		return fmt.Sprintf("violated in %d", violated)
	case checked == 0:
		return "not checked"
	case checked < len(s.Runs):
		return fmt.Sprintf("kept in %d checked", checked)
	}
	return "kept"
}

// metrics returns a metric of the checker history from each run that has it.
func (s *System) metrics(name string) (values []float64) {
	for _, r := range s.Runs {
		v, _ := r.Verdict("history")
		for _, m := range v.Metrics {
			if m.Name == name {
				values = append(values, m.Value)
			}
		}
	}
	return values
}

func median(values []float64) float64 {
	slices.Sort(values)
	return (values[(len(values)-1)/2] + values[len(values)/2]) / 2
}

func (s *System) medianTime(metric string) string {
	values := s.metrics(metric)
	if len(values) == 0 {
		return "-"
	}
	return results.Amount(median(values), "s")
}

// share returns how many of the expected values of a distribution were observed, over all runs.
func (s *System) share(name string) string {
	observed, expected := 0.0, 0.0
	for _, n := range s.metrics(name + " count") {
		observed += n
	}
	for _, r := range s.Runs {
		d, _ := r.Distribution(name)
		expected += float64(d.Total)
	}
	if expected == 0 {
		return "-"
	}
	return fmt.Sprintf("%.1f %%", 100*observed/expected)
}

func (s *System) medianBytes() string {
	return results.Bytes(uint64(median(slices.Clone(s.Sent))))
}
