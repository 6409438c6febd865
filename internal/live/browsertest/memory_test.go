package browsertest

import (
	"encoding/hex"
	"encoding/json"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live"
)

// BenchmarkTabMemory reports a tab's memory with a small and a larger sealed space of chat messages, and its growth for each
// operation between the two. It reads /proc, and so needs Linux.
func BenchmarkTabMemory(b *testing.B) {
	for b.Loop() {
		small, large := measureTab(b, 1_000), measureTab(b, 11_000)
		for visit, bytes := range large.Bytes {
			b.ReportMetric(small.Bytes[visit]/1e6, visit+"-small-MB")
			b.ReportMetric(bytes/1e6, visit+"-large-MB")
			b.ReportMetric((bytes-small.Bytes[visit])/(large.Operations-small.Operations)/1e3, visit+"-kB/operation")
		}
	}
	b.ReportMetric(0, "ns/op")
}

type tabMemory struct {
	Operations float64
	Bytes      map[string]float64 // by visit
}

func measureTab(b *testing.B, messages int) (m tabMemory) {
	s := startServer(b, func(o *live.Options) { o.Sealed = true })
	newest, _ := fillSpace(b, s, messages)
	_, stdout := run(b, "memory.mjs", s.Link(s.AdminToken), hex.EncodeToString(writerSeed), newest)
	err := json.Unmarshal(stdout, &m)
	if err != nil {
		b.Fatalf("%v in %s", err, stdout)
	}
	b.Logf("%d messages are %.0f operations", messages, m.Operations)
	return m
}
