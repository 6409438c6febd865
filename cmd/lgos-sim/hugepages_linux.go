package main

import (
	"reflect"
	"runtime"
	"runtime/metrics"
	"syscall"
	"time"
)

const (
	hugePage     = 2 << 20
	madvCollapse = 25      // since Linux 6.1
	hugeHeap     = 1 << 28 // smaller heaps showed no gain
)

// useHugePages asks Linux to back a large heap with transparent huge pages, for the life of the process. Many systems
// provide them only on request, and in a large run nearly every event misses the TLB. Go maps its heap in adjacent
// pieces, so once a second this advises the range of one heap size on either side of a known heap object.
func useHugePages() {
	tick := time.NewTicker(time.Second)
	anchor := reflect.ValueOf(tick).Pointer() &^ (hugePage - 1)
	target := []metrics.Sample{{Name: "/gc/gogc:percent"}}
	for range tick.C {
		metrics.Read(target)
		if target[0].Value.Uint64() > 100 { // most of the heap is garbage, as in a small run
			continue
		}
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		reach := uintptr(m.HeapSys) &^ (hugePage - 1)
		for page := anchor - min(anchor, reach); reach >= hugeHeap && page < anchor+reach; page += hugePage {
			_, _, _ = syscall.Syscall(syscall.SYS_MADVISE, page, hugePage, madvCollapse) // a failure only costs speed
		}
	}
}
