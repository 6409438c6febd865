package device

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// shaders is an adapter as a Device. Only the self-test changes its choice of variants.
type shaders struct {
	Adapter
	kernels  *gpu.Set
	forced   string // Options.Variant
	memory   Memory // may be nil
	recalled choices
	chosen   choices
	timed    choices // the part of chosen that is worth remembering
}

// choices has, for each kernel, the variant of each of its shape classes.
type choices map[string][]string

func newShaders(a Adapter, opts Options) *shaders {
	s := &shaders{Adapter: a, kernels: opts.Kernels, forced: opts.Variant, chosen: choices{}, timed: choices{}}
	if s.forced == "" {
		s.memory = opts.Memory
	}
	s.recalled = s.recall()
	return s
}

// Has returns true for every known kernel. The self-test then excludes those that the adapter gets wrong.
func (s *shaders) Has(kernel string) bool {
	_, ok := s.kernels.Find(kernel)
	return ok
}

// Run is the adapter's, but knows the Custom kernels.
func (s *shaders) Run(job Job) ([]byte, Phases, error) {
	job.kernels = s.kernels
	return s.Adapter.Run(job)
}

func (s *shaders) Do(kernel string, input []byte) ([]byte, error) {
	output, _, err := s.Run(Job{Kernel: kernel, Variant: s.variant(kernel, input), Input: input})
	return output, err
}

func (s *shaders) variant(kernel string, input []byte) string {
	return s.chosen[kernel][classOf(kernel, input)]
}

// choose self-tests variants of a kernel, and chooses among the best. The trial is that of the chosen ones.
func (s *shaders) choose(k gpu.Kernel, cases []selfTestCase) trial {
	if t, ok := s.confirmRecalled(k, cases); ok {
		return t
	}
	var best trial
	var candidates []string
	for _, form := range s.forms(k) {
		t, variant := s.tryGuards(k, form, cases)
		switch {
		case candidates == nil || t.grade < best.grade:
			best, candidates = t, []string{variant}
		case t.grade == best.grade:
			candidates = append(candidates, variant)
		}
		if t.grade == exact && s.Info().Software { // compiling the forms for hardware would take longer than most runs
			break
		}
	}
	s.chosen[k.Name] = slices.Repeat(candidates[:1], len(shapeClasses(k.Name)))
	if len(candidates) > 1 && best.grade <= roundsDifferently && !s.Info().Software { // the samples would take it minutes
		fastest, err := s.fastest(k.Name, candidates)
		if err != nil { // the samples need more memory than most jobs, which may still run
			return best
		}
		s.chosen[k.Name] = fastest
		if best.grade == exact {
			s.timed[k.Name] = fastest
		}
	}
	return best
}

// confirmRecalled takes the variants of an earlier choice if they are still exact. A file never replaces the self-test.
func (s *shaders) confirmRecalled(k gpu.Kernel, cases []selfTestCase) (t trial, ok bool) {
	names := s.recalled[k.Name]
	if len(names) != len(shapeClasses(k.Name)) {
		return t, false
	}
	for _, name := range distinct(names) {
		v, ok := k.Variant(name)
		if !ok || s.try(k, v, cases).grade != exact {
			return t, false
		}
	}
	s.chosen[k.Name], s.timed[k.Name] = names, names
	return trial{grade: exact}, true
}

// forms returns the variants to try, grouped by form. An earlier form wins a tie.
func (s *shaders) forms(k gpu.Kernel) (forms [][]gpu.Variant) {
	if s.forced != "" {
		return [][]gpu.Variant{{k.NearestVariant(s.forced)}}
	}
	order := []string{gpu.Tiled, gpu.Wide, gpu.Thin, gpu.Direct}
	if s.Info().Software {
		order = []string{gpu.Direct, gpu.Tiled}
	}
	for _, form := range order {
		variants := slices.DeleteFunc(slices.Clone(k.Variants), func(v gpu.Variant) bool { return v.Form != form })
		if len(variants) > 0 {
			forms = append(forms, variants)
		}
	}
	return forms
}

// tryGuards returns the first of a form's best variants. Their guards are ordered by cost, so no later one could be faster.
func (s *shaders) tryGuards(k gpu.Kernel, form []gpu.Variant, cases []selfTestCase) (best trial, variant string) {
	for i, v := range form {
		if t := s.try(k, v, cases); i == 0 || t.grade < best.grade {
			best, variant = t, v.Name
		}
		if best.grade == exact {
			break
		}
	}
	return best, variant
}

// try self-tests a variant, on the kernel's cases and at the edges of its own tiles.
func (s *shaders) try(k gpu.Kernel, v gpu.Variant, cases []selfTestCase) trial {
	return runTrial(k, slices.Concat(cases, edgeCases(k, v.Tile)), func(input []byte) ([]byte, error) {
		output, _, err := s.Run(Job{Kernel: k.Name, Variant: v.Name, Input: input, isTest: true})
		return output, err
	})
}

// fastest returns the variant with the shortest compute phase for each of a kernel's shape classes.
func (s *shaders) fastest(kernel string, variants []string) (winners []string, err error) {
	const (
		rounds = 4    // the variants take turns, because a GPU raises its clock as it works
		margin = 0.95 // by which a later variant must win, so that noise does not decide
	)
	for _, class := range shapeClasses(kernel) {
		job, err := class.sampleJob(kernel)
		if err != nil {
			return nil, err
		}
		least := slices.Repeat([]time.Duration{math.MaxInt64}, len(variants))
		for range rounds {
			for i, variant := range variants {
				job.Variant = variant
				_, phases, err := s.Run(job)
				if err != nil {
					return nil, err
				}
				least[i] = min(least[i], phases.Compute)
			}
		}
		winner := 0
		for i := range variants {
			if least[i].Seconds() < margin*least[winner].Seconds() {
				winner = i
			}
		}
		winners = append(winners, variants[winner])
	}
	return winners, nil
}

// describe continues a report with the variants of the usable kernels that have several.
func (s *shaders) describe(kernels []gpu.Kernel, usable map[string]bool) string {
	var list []string
	for _, k := range kernels {
		if usable[k.Name] && len(k.Variants) > 1 {
			list = append(list, k.Name+" "+strings.Join(distinct(s.chosen[k.Name]), " and "))
		}
	}
	return "; variants: " + strings.Join(list, ", ")
}

// distinct returns each item once, in the order of their first places.
func distinct[T cmp.Ordered](list []T) (items []T) {
	for _, item := range list {
		if !slices.Contains(items, item) {
			items = append(items, item)
		}
	}
	return items
}
