package workload

import (
	"cmp"
	"fmt"
	"reflect"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// sized is a pointer to a workload that has a size.
type sized[W any] interface {
	*W
	Spec
	scalable
}

// totalOption offers the total size of the workloads of type W, whose own size has the YAML key key. They keep their
// proportions, or get equal parts if all are 0. part rounds the new size of one, given the sum of the sizes before it.
func totalOption[W any, P sized[W]](all []Spec, key, doc string, most int, part func(scale func(int) int, before, size int) int) []Option {
	total, count := 0, 0
	for _, s := range all {
		if w, ok := s.(P); ok {
			total += *w.size()
			count++
		}
	}
	if count == 0 || total < 0 {
		return nil
	}
	return []Option{{key, doc, strconv.Itoa(total), func(all []Spec, text string) error {
		want, err := quantity.Int(text)
		if err != nil || want < 0 || want > most {
			return fmt.Errorf("%q is not a count in 0..%d", text, most)
		}
		scale := func(n int) int { return int(int64(n) * int64(want) / int64(cmp.Or(total, count))) }
		before := 0
		for i, s := range all {
			w, ok := s.(P)
			if !ok {
				continue
			}
			size := *w.size()
			if total == 0 {
				size = 1
			}
			scaled := P(new(*w))
			*scaled.size() = max(1, part(scale, before, size))
			if want == 0 || size == 0 {
				*scaled.size() = 0
				explicit.Add(explicit.Of(reflect.ValueOf(scaled).Elem()), key)
			}
			before += size
			all[i] = scaled
		}
		return nil
	}}}
}
