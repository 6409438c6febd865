//go:build !lean

package main

import (
	"errors"
	"fmt"
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/ci/trend"
	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
)

const maxTrendCommits = 1000

func newTrend() *cobra.Command {
	var out string
	var last int
	cmd := &cobra.Command{
		Use:   "trend FOLDER...",
		Short: "Draw saved benchmarks and results of ci over commits, as one HTML page",
		Long: `Search the folders for the files of bench --save and the folders of ci --out, and draw them over
their commits. Run it in the repository, so that git can order the commits and give their subjects.`,
		Example: "  lgos-sim bench engine --hosts 1000 --save history/$(git rev-parse --short HEAD).json\n" +
			"  lgos-sim ci --out history/ci-$(git rev-parse --short HEAD)\n" +
			"  lgos-sim trend history",
		RunE: func(cmd *cobra.Command, folders []string) error {
			switch {
			case len(folders) == 0:
				return errors.New("trend: name the folders that hold the results")
			case out == "":
				return errors.New("--out is empty: give a file")
			case last < 1 || last > maxTrendCommits:
				return fmt.Errorf("--last %d is not in 1..%d", last, maxTrendCommits)
			}
			if filepath.Ext(out) == ".html" { // another file may turn out to be an input
				err := derived.Remove(out, folders)
				if err != nil {
					return err
				}
			}
			found, err := trend.Read(folders)
			if err != nil {
				return err
			}
			err = outputFile("out", out, found.Files)
			if err != nil {
				return err
			}
			page := found.Page(cmd.Context(), ".", last)
			html, err := page.HTML()
			if err == nil {
				err = writeInFolder(out, html)
			}
			if err != nil {
				return err
			}
			p := newPrinter(cmd.OutOrStdout())
			p.row("trend   ", page.Summary)
			p.row("order   ", page.Order)
			for _, note := range page.Notes {
				p.row("note    ", note)
			}
			p.row("page    ", out)
			return nil
		},
	}
	cmd.Flags().StringVar(&out, "out", "trend.html", "write the page to `FILE`")
	cmd.Flags().IntVar(&last, "last", 100, "show only the last `N` commits")
	return cmd
}
