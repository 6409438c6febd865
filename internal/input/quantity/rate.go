package quantity

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
)

// rateUnit matches the end of a rate: a prefix, and bits or bytes with or without "per second".
var rateUnit = regexp.MustCompile(unitPrefix + `(?:((?i:bits?|bytes?)|[bB])(?:/s|ps|Ps|PS)?)?$`)

// Rate parses a data rate, such as 20 Mbit/s, 20Mbps, 20M, "1 Gibit" or 2.5 MB/s, and returns it in bit/s. A number alone is in bit/s.
func Rate(text string) (float64, error) {
	text = strings.TrimSpace(text)
	m := rateUnit.FindStringSubmatch(text)
	digits := strings.TrimSuffix(text, m[0])
	rate, err := Number(digits)
	if err != nil || rate < 0 || strings.Contains(digits, "%") {
		return 0, fmt.Errorf("%q is not a rate such as 20 Mbit/s or 500 kbit/s", text)
	}
	rate = scale(rate, m[1])
	if m[2] == "B" || strings.HasPrefix(strings.ToLower(m[2]), "byte") {
		rate *= 8
	}
	if math.IsInf(rate, 0) {
		return 0, fmt.Errorf("%q is too large a rate", text)
	}
	return rate, nil
}

// FormatRate returns a rate in bit/s as text that Rate parses to the same value.
func FormatRate(rate float64) string {
	for _, unit := range []struct {
		name string
		size float64
	}{{"Gbit/s", 1e9}, {"Mbit/s", 1e6}, {"kbit/s", 1e3}} {
		text := strconv.FormatFloat(rate/unit.size, 'f', -1, 64) + " " + unit.name
		back, _ := Rate(text)
		if rate >= unit.size && back == rate {
			return text
		}
	}
	return strconv.FormatFloat(rate, 'g', -1, 64) + " bit/s"
}
