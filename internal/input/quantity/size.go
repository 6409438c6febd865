package quantity

import (
	"fmt"
	"math"
	"regexp"
	"strings"
)

// unitPrefix captures the decimal or binary prefix of a size or a rate, if it has one.
const unitPrefix = `((?i:kilo|kibi|mega|mebi|giga|gibi|tera|tebi|[kmgt]i?))?`

var sizeUnit = regexp.MustCompile(unitPrefix + `(?i:bytes?|b)?$`)

const maxSize = 1 << 60

// scale multiplies a number by what unitPrefix has captured.
func scale(number float64, prefix string) float64 {
	if prefix == "" {
		return number
	}
	prefix = strings.ToLower(prefix)
	base := 1000.0
	if strings.HasSuffix(prefix, "i") {
		base = 1024
	}
	for range 1 + strings.IndexByte("kmgt", prefix[0]) {
		number *= base
	}
	return number
}

// Size parses an amount of data, such as 16 kB, 16k, 1.5MiB or 300, and returns the nearest number of bytes.
func Size(text string) (int64, error) {
	text = strings.TrimSpace(text)
	size, err := Number(text) // first, because 0x1B has no unit
	if err != nil {
		m := sizeUnit.FindStringSubmatch(text)
		size, err = Number(strings.TrimSuffix(text, m[0]))
		size = scale(size, m[1])
	}
	switch {
	case err != nil || size < 0 || strings.Contains(text, "%"):
		return 0, fmt.Errorf("%q is not a size such as 300, 16 kB or 2 MiB", text)
	case size > 0 && size < 1:
		return 0, fmt.Errorf("%q is less than a byte", text)
	case size > maxSize:
		return 0, fmt.Errorf("%q is too large a size", text)
	}
	return int64(math.Round(size)), nil
}
