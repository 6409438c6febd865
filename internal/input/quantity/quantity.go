// Package quantity parses numbers, shares, sizes, rates, durations and switches as people type them, in files and in flags.
package quantity

import (
	"fmt"
	"math"
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// maxText is the longest text that is parsed.
const maxText = 100

// compact removes all spaces, and replaces the typographic minus sign.
func compact(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return -1
		case r == '−':
			return '-'
		}
		return r
	}, text)
}

var (
	// oneComma matches what is a decimal comma to some and a thousands separator to others.
	oneComma     = regexp.MustCompile(`^[-+]?[1-9]\d{0,2},\d{3}$`)
	grouped      = regexp.MustCompile(`^[-+]?[1-9]\d{0,2}(,\d{3})+(\.\d+)?$`)
	decimalComma = regexp.MustCompile(`^[-+]?\d+,\d+$`)
	innerSpace   = regexp.MustCompile(`\d[\s\p{Zs}]+(\d{1,2}|\d{4,})(\D|$)`)
)

// plain returns a number in the syntax of strconv.
func plain(text string) (string, error) {
	s := strings.ReplaceAll(compact(text), "_", "")
	switch {
	case len(s) > maxText:
		return "", fmt.Errorf("a number may have at most %d characters", maxText)
	case innerSpace.MatchString(text):
		return "", fmt.Errorf("%q is more than one number", text)
	case oneComma.MatchString(s):
		return "", fmt.Errorf("%q is ambiguous: write %s or %s", text, strings.Replace(s, ",", "", 1), strings.Replace(s, ",", ".", 1))
	case grouped.MatchString(s):
		return strings.ReplaceAll(s, ",", ""), nil
	case decimalComma.MatchString(s):
		return strings.Replace(s, ",", ".", 1), nil
	}
	return s, nil
}

// prefixed parses an integer that names its base, as in 0x10. A leading zero alone does not.
func prefixed(s string) (*big.Int, bool) {
	if digits := strings.ToLower(strings.TrimLeft(s, "+-")); len(digits) > 2 && digits[0] == '0' && strings.Contains("xob", digits[1:2]) {
		return new(big.Int).SetString(s, 0)
	}
	return nil, false
}

// Number parses a finite decimal number, such as 0.05, 0,05 or 5%.
func Number(text string) (float64, error) {
	digits, percent := CutPercent(text)
	s, err := plain(digits)
	if err != nil {
		return 0, err
	}
	if i, ok := prefixed(s); ok {
		s = i.String()
	}
	f, err := strconv.ParseFloat(s, 64)
	if err != nil || math.IsNaN(f) || math.IsInf(f, 0) {
		return 0, fmt.Errorf("%q is not a number such as 0.05 or 5%%", text)
	}
	if percent { // move the decimal point in the text: dividing would give other bits than the same number typed as a fraction
		f, _ = strconv.ParseFloat(strconv.FormatFloat(f, 'f', -1, 64)+"e-2", 64)
	}
	return f, nil
}

// Integer parses a decimal whole number. If the text has a fraction, it is dropped and exact is false.
func Integer(text string) (i *big.Int, exact bool, err error) {
	s, err := plain(text)
	if err != nil {
		return nil, false, err
	}
	if i, ok := prefixed(s); ok {
		return i, true, nil
	}
	if i, ok := new(big.Int).SetString(s, 10); ok {
		return i, true, nil
	}
	f, err := strconv.ParseFloat(s, 64)
	if err != nil || math.IsNaN(f) || math.IsInf(f, 0) {
		return nil, false, fmt.Errorf("%q is not a whole number", text)
	}
	i, accuracy := big.NewFloat(f).Int(nil)
	return i, accuracy == big.Exact, nil
}

// Int parses a whole number that fits an int.
func Int(text string) (int, error) {
	i, exact, err := Integer(text)
	if err != nil || !exact {
		return 0, fmt.Errorf("%q is not a whole number", text)
	}
	n, err := strconv.Atoi(i.String())
	if err != nil {
		return 0, fmt.Errorf("%s is too large", text)
	}
	return n, nil
}

// CutPercent returns a text without its percent sign, for a value that is counted in percent.
func CutPercent(text string) (number string, found bool) {
	number, found = strings.CutSuffix(strings.TrimSpace(text), "%")
	return strings.TrimSpace(number), found
}

var durationPart = regexp.MustCompile(`^([\d.,]+)[\s\p{Zs}]*(\p{L}+)[\s\p{Zs}]*`)

// unitOf returns a unit of time as one that time.ParseDuration knows, and a factor.
func unitOf(name string) (unit string, factor time.Duration) {
	switch name = strings.ToLower(name); name {
	case "ns", "us", "µs", "μs", "ms", "s", "m", "h":
		return name, 1
	}
	switch strings.TrimSuffix(name, "s") {
	case "microsecond":
		return "us", 1
	case "msec", "millisecond":
		return "ms", 1
	case "sec", "second":
		return "s", 1
	case "min", "minute":
		return "m", 1
	case "hr", "hour":
		return "h", 1
	case "d", "day":
		return "h", 24
	case "w", "wk", "week":
		return "h", 7 * 24
	}
	return "", 0
}

// Duration parses a time such as 30s, "30 s", "1 min 30 s", "2 days", "1 week" or 0. Any other number needs a unit.
func Duration(text string) (time.Duration, error) {
	if d, err := time.ParseDuration(text); err == nil {
		return d, nil
	}
	if f, err := Number(text); err == nil && !strings.Contains(text, "%") {
		if f != 0 {
			return 0, fmt.Errorf("%s needs a unit: write %[1]ss or %[1]sms", strings.TrimSpace(text))
		}
		return 0, nil
	}
	invalid := fmt.Errorf("%q is not a time such as 250ms, 30s or 5m", text)
	rest, total := strings.TrimSpace(text), time.Duration(0)
	if rest == "" || len(rest) > maxText {
		return 0, invalid
	}
	for rest != "" {
		m := durationPart.FindStringSubmatch(rest)
		if m == nil {
			return 0, invalid
		}
		number, err := plain(m[1])
		if err != nil {
			return 0, err
		}
		unit, factor := unitOf(m[2])
		d, err := time.ParseDuration(number + unit)
		if err != nil || factor == 0 || d > (math.MaxInt64-total)/factor {
			return 0, invalid
		}
		total, rest = total+d*factor, rest[len(m[0]):]
	}
	return total, nil
}

// Bool parses true, false, yes, no, on or off, in any case.
func Bool(text string) (bool, error) {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "true", "yes", "on":
		return true, nil
	case "false", "no", "off":
		return false, nil
	}
	return false, fmt.Errorf("%q is neither true nor false", text)
}
