package sim

import (
	"fmt"
	"path"
	"runtime"
	"slices"
	"strings"
)

const (
	modulePath = "github.com/lifegraph-os/lgos-sim/"
	maxFrames  = 24 // of a stack in a message
)

// goroutine is one goroutine of a stack dump.
type goroutine struct {
	id, parent string
	running    bool    // or waiting only for a core or the garbage collector
	frames     []frame // innermost first
	text       string
}

type frame struct{ function, place string }

// simulator reports whether the frame is of the engine, and not of code that the engine calls.
func (f frame) simulator() bool {
	return strings.HasPrefix(f.function, "sim.") && !strings.Contains(f.place, "_test.go:")
}

// goroutines returns the calling goroutine and, if all is set, the others after it.
func goroutines(all bool) (list []goroutine) {
	var dump []byte
	for size := 16 << 10; len(dump) == cap(dump); size *= 4 {
		dump = make([]byte, size)
		dump = dump[:runtime.Stack(dump, all)]
	}
	for text := range strings.SplitSeq(strings.TrimSpace(string(dump)), "\n\n") {
		lines := strings.Split(text, "\n")
		g := goroutine{text: text, running: strings.Contains(lines[0], "[runn") || strings.Contains(lines[0], "[GC ")}
		g.id, _, _ = strings.Cut(strings.TrimPrefix(lines[0], "goroutine "), " ")
		for i := 1; i+1 < len(lines); i++ {
			call, place := lines[i], lines[i+1]
			if strings.HasPrefix(call, "created by ") {
				_, g.parent, _ = strings.Cut(call, " in goroutine ")
				break
			}
			if args := strings.LastIndexByte(call, '('); args > 0 && strings.HasPrefix(place, "\t") {
				place, _, _ = strings.Cut(path.Base(place), " +0x")
				g.frames = append(g.frames, frame{strings.TrimPrefix(call[:args], modulePath), place})
			}
		}
		list = append(list, g)
	}
	return list
}

// callee returns the frames of the innermost call from the engine to other code, such as a process, a client or a
// checker. It is empty if the goroutine is in no such call.
func (g *goroutine) callee() []frame {
	frames := g.frames
	for len(frames) > 0 {
		n := slices.IndexFunc(frames, frame.simulator)
		if n < 0 {
			return nil
		}
		if n > 0 && !isStandard(frames[n-1].function) {
			return frames[:n]
		}
		frames = frames[n+1:]
	}
	return nil
}

// isStandard reports whether a function that the engine called is of the runtime or the standard library.
func isStandard(function string) bool {
	pkg := function[:max(0, strings.IndexAny(function, "./"))]
	return slices.Contains([]string{"runtime", "internal", "sync", "slices", "maps", "sort", "fmt", "strings", "bytes", "math", "crypto", "encoding"}, pkg)
}

// callerStack formats the stack of the process, client or fault that has called into the simulator, if any.
func callerStack() string { return formatStack(goroutines(false)[0].callee()) }

// panicStack formats the frames that have led to the current panic, on lines of their own.
func panicStack() string {
	frames := goroutines(false)[0].callee()
	for len(frames) > 0 && (frames[0].function == "panic" || strings.HasPrefix(frames[0].function, "runtime.")) {
		frames = frames[1:]
	}
	if len(frames) < 2 { // the message names the innermost
		return ""
	}
	return "\n" + formatStack(frames)
}

// formatStack returns a line for each frame. It leaves out addresses and arguments, which differ between runs.
func formatStack(frames []frame) string {
	var lines []string
	for i, f := range frames {
		switch {
		case len(frames) <= maxFrames || i < maxFrames/2 || i >= len(frames)-maxFrames/2:
			lines = append(lines, fmt.Sprintf("  at %s (%s)", f.function, f.place))
		case i == maxFrames/2:
			lines = append(lines, "  …")
		}
	}
	return strings.Join(lines, "\n")
}
