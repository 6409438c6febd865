package results

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/output/charts"
)

// Figure formats a number for display: three significant digits below 1,000, and thousands separators from there on.
func Figure(v float64) string { return charts.Number(v) }

// Integer formats an integer with thousands separators.
func Integer[T int | int64 | uint64 | uint32](n T) string { return charts.Integer(n) }

// Bytes formats a size in decimal units.
func Bytes(n uint64) string { return charts.Bytes(n) }

// Span formats a duration in a suitable unit.
func Span(s Seconds) string { return charts.Span(time.Duration(s)) }

// Amount formats a value with its unit.
func Amount(v float64, unit string) string { return charts.Amount(v, unit) }
