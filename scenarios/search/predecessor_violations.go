package search

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/shrunk"
)

// NotViolated returns those of the properties that the predecessor violates in no run of a plan. Another node sends
// other packets, so it tries several network seeds. An error means that the predecessor gave no verdict.
func (b *Predecessor) NotViolated(ctx context.Context, p *scenarios.PlanFile, properties []string) ([]string, error) {
	left := slices.Clone(properties)
	for i := 0; i <= otherSeeds && len(left) > 0; i++ {
		q := *p
		if i > 0 {
			q = shrunk.WithOtherSeed(q, i)
		}
		violated, err := b.violations(ctx, &q)
		if err != nil {
			return nil, err
		}
		left = slices.DeleteFunc(left, func(id string) bool { return slices.Contains(violated, id) })
	}
	return left, nil
}

// violations replays a plan with the predecessor's own node and checkers, and returns the violated properties.
func (b *Predecessor) violations(ctx context.Context, p *scenarios.PlanFile) ([]string, error) {
	text, err := p.Bytes()
	if err != nil {
		return nil, err
	}
	file, err := temporaryPlan(text)
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(filepath.Dir(file))
	output, err := exec.CommandContext(ctx, b.Binary, "replay", file).CombinedOutput()
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	summary := string(output)
	if !strings.Contains(summary, "\ndigest  ") {
		first, _, _ := strings.Cut(summary, "\n")
		return nil, errors.Join(fmt.Errorf("it cannot run the plan: %s", first), err)
	}
	return violatedIn(summary), nil
}

// temporaryPlan writes a plan into a new folder, which the caller removes.
func temporaryPlan(text []byte) (file string, err error) {
	dir, err := os.MkdirTemp("", "lgos-before-")
	if err != nil {
		return "", err
	}
	file = filepath.Join(dir, results.PlanName)
	err = os.WriteFile(file, text, 0o644)
	if err != nil {
		return "", errors.Join(err, os.RemoveAll(dir))
	}
	return file, nil
}

var (
	// failedRow matches the row of a failed checker, with its first property and its continuation lines.
	failedRow = regexp.MustCompile(`(?m)^fail {4}([a-z-]+/[a-z0-9-]+):(.*(?:\n {8}.*)*)`)
	// laterProperty matches an entry of the list that follows "also violated".
	laterProperty = regexp.MustCompile(`property ([a-z-]+/[a-z0-9-]+)`)
)

// violatedIn reads the violated properties from the summary of a run, which is all that replay leaves of a plan's run.
func violatedIn(summary string) (properties []string) {
	for _, row := range failedRow.FindAllStringSubmatch(summary, -1) {
		properties = append(properties, row[1])
		message := strings.Join(strings.Fields(row[2]), " ")
		_, later, _ := strings.Cut(message, "also violated: ")
		for _, entry := range laterProperty.FindAllStringSubmatch(later, -1) {
			properties = append(properties, entry[1])
		}
	}
	return properties
}
