//go:build !lean

package main

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/pflag"
)

// TestHelpOfSearchesIsShortAndGrouped also checks that the pages which the help refers to exist.
func TestHelpOfSearchesIsShortAndGrouped(t *testing.T) {
	const maxProseLines = 12
	for _, name := range []string{"ci", "sweep"} {
		cmd, _, err := newRoot().Find([]string{name})
		if err != nil {
			t.Fatal(err)
		}
		if lines := len(regexp.MustCompile(`(?m)^.+$`).FindAllString(cmd.Long, -1)); lines > maxProseLines {
			t.Errorf("%s: want at most %d lines of prose, got %d: move details to the reference", name, maxProseLines, lines)
		}
		for _, page := range regexp.MustCompile(`docs/\S+\.md`).FindAllString(cmd.Long, -1) {
			if _, err := os.Stat(filepath.Join("..", "..", page)); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
		grouped, _, _ := strings.Cut(must(t, name, "--help"), "\n"+otherFlags+":\n")
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			rows := regexp.MustCompile(`(?m)^  (-., |    )--`+f.Name+` `).FindAllString(grouped, -1)
			if len(rows) != 1 && !f.Hidden {
				t.Errorf("%s --%s: want it in one group, got %d", name, f.Name, len(rows))
			}
		})
	}
}

func TestExamplesOfCINameWhatACloneHas(t *testing.T) {
	t.Chdir(filepath.Join("..", ".."))
	for line := range strings.Lines(newCI().Example) {
		cmd := newCI()
		line = strings.ReplaceAll(line, "$(git rev-parse HEAD)", "3c2042c")
		err := cmd.ParseFlags(strings.Fields(line)[2:])
		if err != nil {
			t.Fatal(err)
		}
		sources, err := loadSources(io.Discard, cmd.Flags().Args(), true)
		err = firstError(err, checkDistinctNames(sources))
		for _, file := range flagInputs(cmd, "known", "plans") {
			_, missing := os.Stat(file)
			err = firstError(err, missing)
		}
		if err != nil {
			t.Errorf("%s%v", line, err)
		}
	}
}
