package main

import (
	"math/bits"
	"reflect"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"syscall"
	"time"
)

const (
	hugePage     = 2 << 20
	hugeReserve  = 1 << 30
	reservePiece = 32 << 20 // the runtime clears, and so touches, all of a piece that begins in memory which was used before
	madvCollapse = 25       // since Linux 6.1
)

// useHugePages asks Linux to back the heap with transparent huge pages, for the life of the process. Many systems
// provide them only on request, and in a run with a large state nearly every event misses the TLB. A failure only costs speed.
func useHugePages() {
	reserveHugePages()
	go collapseLargeHeap()
}

// reserveHugePages grows the heap without touching it, and asks for huge pages in that range. The runtime uses the range
// before it maps another.
func reserveHugePages() {
	if bits.UintSize < 64 || !canMap(hugeReserve+hugeReserve/2) {
		return
	}
	percent := debug.SetGCPercent(-1) // so that no piece is freed and taken again
	for range hugeReserve / reservePiece {
		_ = syscall.Madvise(make([]byte, reservePiece), syscall.MADV_HUGEPAGE)
	}
	debug.SetGCPercent(percent)
	debug.FreeOSMemory()
}

// canMap reports whether the process may map some bytes. The runtime would end it if it may not.
func canMap(size int) bool {
	mapped, err := syscall.Mmap(-1, 0, size, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_PRIVATE|syscall.MAP_ANON)
	if err != nil {
		return false
	}
	return syscall.Munmap(mapped) == nil
}

// collapseLargeHeap has a heap that outgrows the reserve copied into huge pages. Go maps its heap in adjacent pieces, so
// once a second this advises the range of one heap size on either side of a known heap object.
func collapseLargeHeap() {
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
		if m.HeapSys-m.HeapReleased <= hugeReserve {
			continue
		}
		reach := uintptr(m.HeapSys) &^ (hugePage - 1)
		for page := anchor - min(anchor, reach); page < anchor+reach; page += hugePage {
			_, _, _ = syscall.Syscall(syscall.SYS_MADVISE, page, hugePage, madvCollapse)
		}
	}
}
