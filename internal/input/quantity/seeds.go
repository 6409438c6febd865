package quantity

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// Range is an inclusive range of seeds.
type Range struct{ First, Last uint64 }

var rangeText = regexp.MustCompile(`^(\d+)(?:\s*(?:\.\.|-|–)\s*(\d+))?$`)

// Ranges parses decimal seeds and ranges of seeds, separated by commas: 7, 1..50, 1-50 or 1,2,10-12.
func Ranges(text string) (ranges []Range, err error) {
	for part := range strings.SplitSeq(text, ",") {
		m := rangeText.FindStringSubmatch(strings.TrimSpace(part))
		if m == nil {
			return nil, fmt.Errorf("%q is not a seed, a range or a list: write 7, 1..50 or 1,2,3", text)
		}
		if m[2] == "" {
			m[2] = m[1]
		}
		first, errFirst := strconv.ParseUint(m[1], 10, 64)
		last, errLast := strconv.ParseUint(m[2], 10, 64)
		if errFirst != nil || errLast != nil || first > last {
			return nil, fmt.Errorf("%q is not a range of 64-bit seeds in ascending order, such as 1..50", strings.TrimSpace(part))
		}
		ranges = append(ranges, Range{first, last})
	}
	return ranges, nil
}
