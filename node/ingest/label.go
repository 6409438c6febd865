package ingest

import (
	"strconv"
	"strings"
)

// Label returns the number of an item as a list with these attributes shows it, such as 4, d or IV. As in CSS, a number
// that the list's type cannot show has digits.
func (a Attrs) Label(number int) string {
	const maxRoman = 3999
	switch {
	case number < 1:
	case a.Type == "a":
		return letters(number)
	case a.Type == "A":
		return strings.ToUpper(letters(number))
	case a.Type == "i" && number <= maxRoman:
		return roman(number)
	case a.Type == "I" && number <= maxRoman:
		return strings.ToUpper(roman(number))
	}
	return strconv.Itoa(number)
}

// letters counts a to z, then aa, ab and so on.
func letters(number int) (label string) {
	for ; number > 0; number = (number - 1) / 26 {
		label = string(rune('a'+(number-1)%26)) + label
	}
	return label
}

func roman(number int) (label string) {
	signs := [...]string{"m", "cm", "d", "cd", "c", "xc", "l", "xl", "x", "ix", "v", "iv", "i"}
	for i, value := range [...]int{1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1} {
		label += strings.Repeat(signs[i], number/value)
		number %= value
	}
	return label
}
