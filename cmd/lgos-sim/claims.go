package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/output/claim"
)

// claimOut claims files in the folder of a command's results, until release is called.
func claimOut(cmd *cobra.Command, dir string, c claim.Claim) (release func(), err error) {
	if dir == "" {
		return func() {}, nil
	}
	c.Command = cmd.Name()
	release, err = c.Take(dir)
	if err != nil {
		return nil, fmt.Errorf("%w; wait for it, or give this one another --out", err)
	}
	return release, nil
}

// claimFile is claimOut for the file of a flag.
func claimFile(cmd *cobra.Command, flag, file string) (release func(), err error) {
	info, err := os.Stat(file)
	if file == "" || file == "-" || err == nil && !info.Mode().IsRegular() {
		return func() {}, nil
	}
	c := claim.Claim{Command: cmd.CommandPath()[len(cmd.Root().Name()+" "):], Own: []string{filepath.Base(file)}}
	release, err = c.Take(filepath.Dir(file))
	if err != nil {
		return nil, fmt.Errorf("%w; wait for it, or give this one another --%s", err, flag)
	}
	return release, nil
}

// namesOutputFile reports whether a flag's value is a file that its command replaces.
func namesOutputFile(flag *pflag.Flag) bool {
	value, _ := pflag.UnquoteUsage(flag)
	return value == "FILE" && slices.Contains([]string{"out", "junit", "json", "csv", "plot", "save", "save-profile", "keep"}, flag.Name)
}

// addFileClaims makes a command and those below it claim the files that their flags name for results.
func addFileClaims(cmd *cobra.Command) {
	for _, below := range cmd.Commands() {
		addFileClaims(below)
	}
	var flags []*pflag.Flag
	cmd.Flags().VisitAll(func(flag *pflag.Flag) {
		if namesOutputFile(flag) {
			flags = append(flags, flag)
		}
	})
	if len(flags) == 0 {
		return
	}
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		flagOf := map[string]string{} // by file
		for _, flag := range flags {
			file := flag.Value.String()
			if other, taken := flagOf[file]; taken && file != "" && file != "-" {
				return fmt.Errorf("--%s and --%s both name %s; give each its own file", other, flag.Name, file)
			}
			flagOf[file] = flag.Name
			release, err := claimFile(cmd, flag.Name, file)
			if err != nil {
				return err
			}
			defer release()
		}
		return run(cmd, args)
	}
}
