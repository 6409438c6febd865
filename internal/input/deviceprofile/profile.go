// Package deviceprofile reads and writes device profiles: the times of compute kernels and models on one machine, as bench gpu
// measured them. A scenario's group can name such a file as its device.
package deviceprofile

import (
	"bytes"
	"cmp"
	"fmt"
	"math/big"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
)

// Version is the format that this package reads and writes.
const Version = 1

// Limits of a profile.
const (
	MaxTime   = time.Hour // of a job, whether measured or extrapolated
	MaxPoints = 1000
	MaxName   = 128 // bytes of the file's name, which nodes advertise
	maxBytes  = 1 << 20
)

// Profile is the content of a file.
type Profile struct {
	Version  int     `yaml:"lgos-sim-device"`
	Adapter  string  `yaml:"adapter"`  // for people, like Machine and Commit
	Machine  string  `yaml:"machine"`  // its CPU
	Commit   string  `yaml:"commit"`   // of the build that measured
	Software bool    `yaml:"software"` // the adapter is a software renderer
	Inexact  bool    `yaml:"inexact"`  // it rounds differently from the references
	Points   []Point `yaml:"times"`    // after Parse, ordered by kernel and strictly by work
}

// Point is the time of one job.
type Point struct {
	Kernel string        `yaml:"kernel"`
	Work   uint64        `yaml:"work"`   // in the kernel's unit, or a model's gpu.TextWork; > 0
	Time   time.Duration `yaml:"time"`   // 0 < Time ≤ MaxTime
	Device string        `yaml:"device"` // the device that ran it, for people

	Fallback bool `yaml:"fallback"` // the adapter may not run this job, so the time is the CPU's
}

// IsFile reports whether the device of a group names a profile's file, and not a built-in profile.
func IsFile(device string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json"}, strings.ToLower(path.Ext(device)))
}

// Name returns what nodes advertise of a device. It leaves out a file's folder, on which a run must not depend.
func Name(device string) string { return device[strings.LastIndexAny(device, `/\`)+1:] }

// Parse reads a profile. Its error lists all mistakes, each with the file and the line.
func Parse(file string, b []byte) (*Profile, error) { return ParseWith(file, b, nil) }

// ParseWith is Parse for a program with further compute kernels.
func ParseWith(file string, b []byte, custom []string) (*Profile, error) {
	if len(b) > maxBytes {
		return nil, fmt.Errorf("%s has over %d MiB, which no device profile has", file, maxBytes>>20)
	}
	p := new(Profile)
	doc, ok := yamlfile.Decode(file, b, p, nil)
	switch {
	case !ok:
		return nil, doc.Err()
	case !doc.Has("lgos-sim-device"):
		return nil, fmt.Errorf("%s is not a device profile, since it lacks the key lgos-sim-device: bench gpu --save-profile writes one", file)
	case p.Version > Version:
		return nil, fmt.Errorf("%s is a device profile of version %d, and this build reads version %d: use a newer lgos-sim", file, p.Version, Version)
	case p.Version != Version:
		doc.Fail("lgos-sim-device", "the version must be %d", Version)
	}
	p.validate(doc, custom)
	err := doc.Err()
	if err != nil {
		return nil, err
	}
	slices.SortFunc(p.Points, comparePoints)
	p.markFallbacks()
	return p, nil
}

func comparePoints(a, b Point) int {
	return cmp.Or(cmp.Compare(a.Kernel, b.Kernel), cmp.Compare(a.Work, b.Work))
}

func (p *Profile) validate(doc *yamlfile.Document, custom []string) {
	if len(p.Points) == 0 || len(p.Points) > MaxPoints {
		doc.Fail("times", "there are %d; a profile has 1 to %d", len(p.Points), MaxPoints)
		return
	}
	kernels := slices.Concat(gpu.Names(), gpu.ModelJobs(), custom)
	for i := range p.Points {
		x := &p.Points[i]
		at := fmt.Sprintf("times[%d]", i)
		if !slices.Contains(custom, x.Kernel) {
			x.Kernel = cmp.Or(yamlfile.Match(x.Kernel, kernels), x.Kernel)
		}
		if !slices.Contains(kernels, x.Kernel) {
			doc.Fail(at+".kernel", "%s", suggest.Unknown("compute kernel", x.Kernel, kernels))
		}
		if x.Time <= 0 || x.Time > MaxTime {
			doc.Fail(at+".time", "%v must be above 0 and at most %v", x.Time, MaxTime)
		}
		if x.Work == 0 {
			doc.Fail(at+".work", "must be at least 1")
		} else if slices.ContainsFunc(p.Points[:i], func(y Point) bool { return comparePoints(*x, y) == 0 }) {
			doc.Fail(at+".work", "%s already has a time for %d: keep one", x.Kernel, x.Work)
		}
	}
}

// Bytes returns the profile's file.
func (p *Profile) Bytes() []byte {
	var b bytes.Buffer
	b.WriteString("# A device profile, from lgos-sim bench gpu. Name this file as the device of a scenario's group.\n")
	if warning := p.FallbackWarning(); warning != "" {
		fmt.Fprintf(&b, "# Warning: %s.\n", warning)
	}
	fmt.Fprintf(&b, "lgos-sim-device: %d\nadapter: %q\nmachine: %q\ncommit: %q\n", Version, p.Adapter, p.Machine, p.Commit)
	fmt.Fprintf(&b, "software: %t\ninexact: %t\ntimes:\n", p.Software, p.Inexact)
	for _, x := range p.Points {
		took := strings.Replace(x.Time.String(), "µ", "u", 1)
		fmt.Fprintf(&b, "  - {kernel: %s, work: %d, time: %s, device: %s", x.Kernel, x.Work, took, x.Device)
		if x.Fallback {
			b.WriteString(", fallback: true")
		}
		b.WriteString("}\n")
	}
	return b.Bytes()
}

// FallbackWarning says how many of the times are the CPU's, and of which kernels. It is empty if none is.
func (p *Profile) FallbackWarning() string {
	var kernels []string
	fallbacks := 0
	for _, x := range p.Points {
		if !x.Fallback {
			continue
		}
		fallbacks++
		if !slices.Contains(kernels, x.Kernel) {
			kernels = append(kernels, x.Kernel)
		}
	}
	if fallbacks == 0 {
		return ""
	}
	return fmt.Sprintf("the CPU gave %d of the %d times, because the adapter may not run those jobs of %s", fallbacks, len(p.Points), strings.Join(kernels, ", "))
}

// markFallbacks marks the CPU's times among those of another device. Release 0.5 wrote them without the key fallback.
func (p *Profile) markFallbacks() {
	if !slices.ContainsFunc(p.Points, func(x Point) bool { return x.Device == "webgpu" || x.Device == "browser" }) {
		return
	}
	for i := range p.Points {
		x := &p.Points[i]
		x.Fallback = x.Fallback || x.Device == "cpu"
	}
}

// Basis says how a job's time follows from a profile.
type Basis int

const (
	Unmeasured   Basis = iota // the profile lacks the kernel, and gives no time
	Interpolated              // linearly between two points; below the first, it is that point's time
	Extrapolated              // in proportion to the last point
)

// around returns the index of the first point that is not below a job, and whether the point before it and that point are
// of the job's kernel.
func (p *Profile) around(kernel string, work uint64) (i int, hasLower, hasUpper bool) {
	i, _ = slices.BinarySearchFunc(p.Points, Point{Kernel: kernel, Work: work}, comparePoints)
	return i, i > 0 && p.Points[i-1].Kernel == kernel, i < len(p.Points) && p.Points[i].Kernel == kernel
}

// UsesFallback reports whether a job's time follows from a point that is a fallback.
func (p *Profile) UsesFallback(kernel string, work uint64) bool {
	i, hasLower, hasUpper := p.around(kernel, work)
	if hasUpper && p.Points[i].Work == work {
		return p.Points[i].Fallback
	}
	return hasLower && p.Points[i-1].Fallback || hasUpper && p.Points[i].Fallback
}

// Time returns how long a job takes. It computes in integers, so that a run is the same on every machine.
func (p *Profile) Time(kernel string, work uint64) (time.Duration, Basis) {
	i, hasLower, hasUpper := p.around(kernel, work)
	switch {
	case hasLower && hasUpper:
		return onLine(p.Points[i-1], p.Points[i], work), Interpolated
	case hasUpper:
		return p.Points[i].Time, Interpolated
	case hasLower:
		return onLine(Point{}, p.Points[i-1], work), Extrapolated
	}
	return 0, Unmeasured
}

// onLine returns the time on the line through a and b, up to MaxTime. a.Work < b.Work, and a.Work ≤ work.
func onLine(a, b Point, work uint64) time.Duration {
	t := new(big.Int).SetUint64(work - a.Work)
	t.Mul(t, big.NewInt(int64(b.Time-a.Time)))
	t.Quo(t, new(big.Int).SetUint64(b.Work-a.Work))
	t.Add(t, big.NewInt(int64(a.Time)))
	if t.Cmp(big.NewInt(int64(MaxTime))) > 0 {
		return MaxTime
	}
	return time.Duration(t.Int64())
}
