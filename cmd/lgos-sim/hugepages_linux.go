package main

import (
	"reflect"
	"runtime"
	"syscall"
	"time"
)

const (
	hugePage     = 2 << 20
	madvCollapse = 25      // since Linux 6.1
	hugeHeap     = 1 << 28 // bytes under which nothing was gained
)

// useHugePages has Linux back a large heap with transparent huge pages, for as long as the process lives. Many systems give them only
// when asked, and in a large world nearly each event touches pages that the TLB has forgotten. Go maps its heap piece by piece, side
// by side: so each second all is asked for that the heap can reach on either side of one object.
func useHugePages() {
	tick := time.NewTicker(time.Second)
	within := reflect.ValueOf(tick).Pointer() &^ (hugePage - 1)
	for range tick.C {
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		reach := uintptr(m.HeapSys) &^ (hugePage - 1)
		for page := within - min(within, reach); reach >= hugeHeap && page < within+reach; page += hugePage {
			_, _, _ = syscall.Syscall(syscall.SYS_MADVISE, page, hugePage, madvCollapse) // what is refused is only slower
		}
	}
}
