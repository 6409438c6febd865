package latencyfile

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// Units returns the values of Options.Unit.
func Units() []string { return []string{"s", "ms", "us", "ns"} }

// UnitName returns the usual name of a unit of time that may be spelled out, or "" if name is none.
func UnitName(name string) string {
	switch strings.ToLower(name) {
	case "s", "sec", "secs", "second", "seconds":
		return "s"
	case "ms", "msec", "msecs", "millis", "millisecond", "milliseconds":
		return "ms"
	case "us", "µs", "μs", "usec", "microsecond", "microseconds":
		return "us"
	case "ns", "nanosecond", "nanoseconds":
		return "ns"
	}
	return ""
}

// unitLength returns the length of a unit that UnitName returned, or 0 for "".
func unitLength(unit string) time.Duration {
	switch unit {
	case "s":
		return time.Second
	case "ms":
		return time.Millisecond
	case "us":
		return time.Microsecond
	case "ns":
		return time.Nanosecond
	}
	return 0
}

// isMissing reports whether a cell says that there is no measurement.
func isMissing(text string) bool {
	switch strings.ToLower(text) {
	case "", "-", "--", "–", "—", "x", "?", "na", "n/a", "#n/a", "nan", "null", "none":
		return true
	}
	return false
}

var minusOne = regexp.MustCompile(`^[-−]1([.,]0*)?([eE][-+]?0+)?$`)

// isGap reports whether a cell in the place of a latency holds no measurement. Tools that can only write numbers write -1,
// which counts as a number while the layout of a table is being found.
func isGap(text string) bool {
	if !strings.HasPrefix(text, "-1") && !strings.HasPrefix(text, "−1") {
		return isMissing(text)
	}
	digits, _ := splitUnit(text)
	return minusOne.MatchString(digits)
}

// splitUnit separates a cell's digits from its unit, if it has one.
func splitUnit(text string) (digits, unit string) {
	digits = strings.TrimRightFunc(text, unicode.IsLetter)
	if unit = UnitName(text[len(digits):]); unit == "" {
		return text, ""
	}
	return strings.TrimSpace(digits), unit
}

// isNumber reports whether a cell is meant as a number, with or without a unit.
func isNumber(text string) bool {
	digits, _ := splitUnit(text)
	if !strings.ContainsAny(digits, "0123456789") {
		return false
	}
	if _, err := strconv.ParseFloat(digits, 64); err == nil {
		return true
	}
	return numberShape.MatchString(digits)
}

var (
	numberShape = regexp.MustCompile(`^[-+−]?[\d.,]+([\p{Zs}'’]\d{3})*[\d.,]*([eE][-+]?\d+)?$`)
	// groupedBy matches the numbers in which a mark may separate thousands.
	groupedByComma = regexp.MustCompile(`^[1-9]\d{0,2}(,\d{3})+(\.\d+)?$`)
	groupedByPoint = regexp.MustCompile(`^[1-9]\d{0,2}(\.\d{3})+(,\d+)?$`)
	groupedBySpace = regexp.MustCompile(`^[1-9]\d{0,2}([\p{Zs}'’]\d{3})+([.,]\d+)?$`)
)

// decimalMarks records which decimal marks a file uses in numbers that can be read in only one way.
type decimalMarks struct {
	point, comma bool
	anyPoint     bool // also in a number such as 1.234
}

func findDecimalMarks(cells []cell) (d decimalMarks) {
	for _, c := range cells {
		digits, _ := splitUnit(c.text)
		switch i := strings.LastIndexAny(digits, ".,"); {
		case i < 0:
		case digits[i] == '.':
			d.anyPoint = true
			d.point = d.point || strings.Contains(digits, ",") || !groupedByPoint.MatchString(digits)
		default:
			d.comma = d.comma || strings.Contains(digits, ".") || !groupedByComma.MatchString(digits)
		}
	}
	return d
}

// parse reads a number without a unit. A mark before three digits separates thousands if the file's decimal mark is the
// other one.
func (d decimalMarks) parse(digits string) (float64, error) {
	s := digits
	if strings.ContainsFunc(s, isGroupSpace) && groupedBySpace.MatchString(s) {
		s = strings.Join(strings.FieldsFunc(s, isGroupSpace), "")
	}
	hasComma := strings.Contains(s, ",")
	switch {
	case hasComma && groupedByComma.MatchString(s):
		switch certain := strings.Contains(s, ".") || strings.Count(s, ",") > 1; {
		case certain, d.anyPoint && !d.comma:
			s = strings.ReplaceAll(s, ",", "")
		case !d.comma || d.point:
			return 0, fmt.Errorf("%s is ambiguous, since the comma may separate decimals or thousands; write %s or %s",
				quote(digits), strings.Replace(s, ",", ".", 1), strings.Replace(s, ",", "", 1))
		}
	case d.comma && (hasComma || !d.point) && groupedByPoint.MatchString(s):
		if !hasComma {
			return 0, fmt.Errorf("%s is ambiguous in a file with decimal commas; write %s or %s",
				quote(digits), strings.Replace(s, ".", ",", 1), strings.ReplaceAll(s, ".", ""))
		}
		s = strings.ReplaceAll(s, ".", "")
	}
	v, err := strconv.ParseFloat(strings.Replace(s, ",", ".", 1), 64)
	switch {
	case v < 0 || strings.HasPrefix(s, "−"):
		return 0, fmt.Errorf("%s is negative; leave a cell empty, or write -1, if it was not measured", quote(digits))
	case err != nil && !errors.Is(err, strconv.ErrRange), v != v:
		return 0, fmt.Errorf("%s is not a time such as 12.5 or 12.5 ms; leave a cell empty if it was not measured", quote(digits))
	}
	return v, nil
}

func isGroupSpace(r rune) bool { return r == '\'' || r == '’' || unicode.IsSpace(r) }

var (
	// headingUnits match a unit in "RTT (ms)", "times in seconds", "latency_us" and "ms". Only lower case counts for the
	// short names, since "US" is a country.
	headingUnits = []*regexp.Regexp{
		regexp.MustCompile(`[(\[,]\s*(\p{L}+)\s*[)\]]`),
		regexp.MustCompile(`\b(?:[Ii]n|[Uu]nits?:?) (\p{L}+)(?:$|[\s,.;)])`),
		regexp.MustCompile(`(?i:latency|rtt|ping|delay|time|value|avg|mean|median|p50|way|trip)[_ /](\p{L}+)$`),
		regexp.MustCompile(`^(\p{L}+)$`),
	}
	headingOneWay    = regexp.MustCompile(`(?i)one[-_ ]?way`)
	headingRoundTrip = regexp.MustCompile(`(?i)round[-_ ]?trip|rtt`)
)

// statedUnit returns the unit that the last of the headings to name one names, or "".
func statedUnit(headings []string) (unit string) {
	for _, h := range headings {
		for _, pattern := range headingUnits {
			for _, m := range pattern.FindAllStringSubmatch(h, -1) {
				if u := UnitName(m[1]); u != "" && (len(m[1]) > 3 || u == "ms" || m[1] == strings.ToLower(m[1])) {
					unit = u
				}
			}
		}
	}
	return unit
}

// statedTimes returns what the headings say that the times are, or "" if they say nothing or both.
func statedTimes(headings []string) string {
	all := strings.Join(headings, "\n")
	switch oneWay, roundTrip := headingOneWay.MatchString(all), headingRoundTrip.MatchString(all); {
	case oneWay && !roundTrip:
		return OneWay
	case roundTrip && !oneWay:
		return RoundTrip
	}
	return ""
}
