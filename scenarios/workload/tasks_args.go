package workload

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// argList builds the arguments of a script. It leaves out empty and zero values.
type argList []sim.Arg

func (l *argList) addWords(name string, words ...string) {
	if value := strings.Join(words, " "); value != "" {
		*l = append(*l, sim.Arg{Name: name, Value: value})
	}
}

func (l *argList) addCount(name string, n int) {
	if n != 0 {
		l.addWords(name, strconv.Itoa(n))
	}
}

func (l *argList) addNumber(name string, x float64) {
	if x != 0 {
		l.addWords(name, strconv.FormatFloat(x, 'g', -1, 64))
	}
}

// counts reads a list of counts. A missing argument is an empty list.
func (a args) counts(name string) (all []int, err error) {
	for _, word := range strings.Fields(a.text(name)) {
		n, err := parseCount(word)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		all = append(all, n)
	}
	return all, nil
}

// countFields reads those of the named counts that are present, as fields of a request.
func (a args) countFields(names ...string) (fields map[string]any, err error) {
	fields = map[string]any{}
	for _, name := range names {
		if a.text(name) == "" {
			continue
		}
		if fields[name], err = a.number(name); err != nil {
			return nil, err
		}
	}
	return fields, nil
}

func checkFraction(field string, x float64) error {
	if !(x >= 0 && x <= 1) {
		return fmt.Errorf("%s: %v is not a fraction in 0..1", field, x)
	}
	return nil
}

// checkDuration checks that a field is absent or in least..most.
func checkDuration(field string, d, least, most time.Duration) error {
	if d != 0 && (d < least || d > most) {
		return fmt.Errorf("%s: %v is not in %v..%v", field, d, least, most)
	}
	return nil
}

// checkNames checks that a field has only known values.
func checkNames(field string, values []string, known ...string) error {
	for _, v := range values {
		if !slices.Contains(known, v) {
			return fmt.Errorf("%s: %q is not one of %s", field, v, strings.Join(known, ", "))
		}
	}
	return nil
}
