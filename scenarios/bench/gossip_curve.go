package bench

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// The values of GossipOptions.Curve.
const (
	SizeCurve = "size" // delay against the setting bytes, at one broadcast a second
	LoadCurve = "load" // delay against broadcasts a second, which double until the strategy is saturated
)

const (
	loadTime    = 24 * time.Second // for which a point of a curve sends broadcasts
	loadBytes   = "16000"          // default padding of a load curve
	loadDoubles = 11               // points of a load curve, at most: from 0.5 to 512 broadcasts a second

	// saturatedDelay is the ratio to the median delay at the lightest load above which a strategy counts as saturated.
	saturatedDelay = 5
)

// withCurve returns the options with the settings that their curve needs, unless they are given.
func (o GossipOptions) withCurve() (_ GossipOptions, err error) {
	if o.Limit != nil {
		o, err = o.withLimit()
	}
	if o.Curve == "" || err != nil {
		return o, err
	}
	defaults := map[string][]string{}
	switch {
	case len(o.Fail) > 0:
		return o, fmt.Errorf("--curve %s: a run with --fail measures no delay; give one of the two", o.Curve)
	case o.Limit != nil:
		defaults["every"] = []string{(time.Second / firstRate).String()}
		if !o.hasOwnBroadcasts() {
			defaults["bytes"] = []string{loadBytes}
		}
	case o.Curve == SizeCurve:
		defaults["bytes"] = []string{"100", "1000", "4000", "16000", "60000"}
		defaults["every"] = []string{"1s"}
	case o.Curve == LoadCurve:
		defaults["bytes"] = []string{loadBytes}
		for i := range loadDoubles {
			defaults["every"] = append(defaults["every"], (2 * time.Second >> i).String())
		}
	default:
		return o, fmt.Errorf("--curve %s: give %s or %s", o.Curve, SizeCurve, LoadCurve)
	}
	maps.Copy(defaults, o.Set)
	o.Set = defaults
	if len(o.Nodes) == 0 {
		o.Nodes = []int{100}
	}
	return o, nil
}

// value returns the value of one of the case's settings, or "".
func (c GossipCase) value(key string) string {
	for _, pair := range c.Set {
		if v, ok := strings.CutPrefix(pair, key+"="); ok {
			return v
		}
	}
	return ""
}

// curveKey returns the setting that a curve varies.
func curveKey(curve string) string {
	if curve == LoadCurve {
		return "every"
	}
	return "bytes"
}

// series returns the words of a case's name that are the same along a curve.
func (c GossipCase) series(curve string) []string {
	return slices.DeleteFunc(c.words(), func(w string) bool { return strings.HasPrefix(w, curveKey(curve)+"=") })
}

// position returns a case's place on a curve: its padding in bytes, or its broadcasts per second.
func (c GossipCase) position(curve string) float64 {
	if curve == LoadCurve {
		every, _ := quantity.Duration(c.value("every"))
		return 1 / every.Seconds()
	}
	bytes, _ := quantity.Size(c.value("bytes"))
	return float64(bytes)
}

// curveBroadcasts returns the number of broadcasts that fill loadTime, or "" if the interval is invalid.
func (c GossipCase) curveBroadcasts() string {
	every, err := quantity.Duration(c.value("every"))
	if err != nil || every <= 0 {
		return ""
	}
	return strconv.Itoa(max(1, int(loadTime/every)))
}

// curves returns the table's cases by series, each in order of position.
func (t GossipTable) curves() (all [][]GossipSummary) {
	for _, c := range t.Cases {
		i := slices.IndexFunc(all, func(s []GossipSummary) bool { return slices.Equal(s[0].series(t.Curve), c.series(t.Curve)) })
		if i < 0 {
			i = len(all)
			all = append(all, nil)
		}
		at, _ := slices.BinarySearchFunc(all[i], c.position(t.Curve), func(s GossipSummary, x float64) int {
			return cmp.Compare(s.position(t.Curve), x)
		})
		all[i] = slices.Insert(all[i], at, c)
	}
	return all
}

// saturated reports whether a point of a load curve leaves operations undelivered, or is far slower than the first.
func saturated(first, point GossipSummary) bool {
	return point.Figure(deliveredMetric).Mean < 99 || point.Figure("delivery p50").Mean > saturatedDelay*first.Figure("delivery p50").Mean
}

// pastSaturation reports whether a case lies on a load curve beyond a saturated point.
func (t GossipTable) pastSaturation(c GossipCase) bool {
	if t.Curve != LoadCurve {
		return false
	}
	for _, points := range t.curves() {
		last := points[len(points)-1]
		if slices.Equal(last.series(t.Curve), c.series(t.Curve)) {
			return last.position(t.Curve) < c.position(t.Curve) && saturated(points[0], last)
		}
	}
	return false
}

func curveAxis(curve string) string {
	if curve == LoadCurve {
		return "broadcasts a second"
	}
	return "bytes of padding"
}

// curveMetrics returns the metrics that the text of a curve shows.
func curveMetrics() []string {
	return []string{"delivery p50", "delivery p99", "copies per node and operation", deliveredMetric}
}

// curveText formats a block for each series, with a line for each point.
func (t GossipTable) curveText() string {
	const format = "%20s %17s %17s %17s %15s%s\n"
	var b strings.Builder
	for _, points := range t.curves() {
		fmt.Fprintf(&b, "%s\n", strings.Join(points[0].series(t.Curve), ", "))
		fmt.Fprintf(&b, format, curveAxis(t.Curve), "delivery p50, s", "delivery p99, s", "copies per node", "delivered, %", "")
		for _, c := range points {
			cells := []any{strconv.FormatFloat(c.position(t.Curve), 'g', 6, 64)}
			for _, name := range curveMetrics() {
				cells = append(cells, c.Figure(name).text(c.Runs))
			}
			remark := ""
			switch {
			case t.Objective != nil && t.Objective.missedBy(c, points[0]) != "":
				remark = " missed"
			case t.Objective == nil && t.Curve == LoadCurve && saturated(points[0], c):
				remark = " saturated"
			}
			fmt.Fprintf(&b, format, append(cells, remark)...)
		}
		b.WriteByte('\n')
	}
	if t.Curve == LoadCurve && t.Objective == nil {
		fmt.Fprintf(&b, "saturated: the median delay is over %d times that of the lightest load, or 1 %% is undelivered;\n", saturatedDelay)
	}
	return b.String()
}
