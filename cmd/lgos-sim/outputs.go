package main

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/output/derived"
	"github.com/lifegraph-os/lgos-sim/results"
)

// outputFolder checks, before any work is done, that the folder given by a flag can be written, and that replacing the
// named entries in it destroys no input. It leaves nothing behind.
func outputFolder(flag, dir string, entries, inputs []string) error {
	if dir == "" {
		return nil
	}
	if err := writable(dir); err != nil {
		return fmt.Errorf("--%s %s: %w; choose another folder", flag, dir, err)
	}
	for _, name := range entries {
		if input := overwritten(filepath.Join(dir, name), inputs); input != "" {
			return fmt.Errorf("--%s %s would overwrite the input %s; choose another folder", flag, dir, input)
		}
	}
	return nil
}

// outputFile is outputFolder for a flag that names one file.
func outputFile(flag, file string, inputs []string) error {
	if file == "" {
		return nil
	}
	switch info, err := os.Stat(file); {
	case err == nil && info.IsDir(), os.IsPathSeparator(file[len(file)-1]):
		return fmt.Errorf("--%s %s: is a directory; give a file name", flag, file)
	case err == nil && !info.Mode().IsRegular(): // files are replaced by renaming, which would remove a device or a pipe
		return fmt.Errorf("--%s %s: is not a regular file; give a file name", flag, file)
	case err != nil && !missing(err):
		return fmt.Errorf("--%s %s: %w; choose another file", flag, file, cause(err))
	}
	if input := overwritten(file, inputs); input != "" {
		return fmt.Errorf("--%s %s would overwrite the input %s; choose another file", flag, file, input)
	}
	if err := writable(filepath.Dir(file)); err != nil {
		return fmt.Errorf("--%s %s: %w; choose another file", flag, file, err)
	}
	return nil
}

// writable tries to create a file in dir, or in its nearest existing ancestor. Permission bits alone would miss
// read-only mounts.
func writable(dir string) error {
	for {
		_, err := os.Lstat(dir)
		if err == nil {
			break
		}
		if !missing(err) || dir == filepath.Dir(dir) {
			return cause(err)
		}
		dir = filepath.Dir(dir)
	}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return fmt.Errorf("%s is not a folder", dir)
	}
	probe, err := os.CreateTemp(dir, ".lgos-sim-*")
	if err != nil {
		return fmt.Errorf("cannot write to %s: %w", dir, cause(err))
	}
	return errors.Join(probe.Close(), os.Remove(probe.Name()))
}

func missing(err error) bool {
	return errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR)
}

// cause strips the operation and the path from a file system error.
func cause(err error) error {
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		return e.Err
	}
	return err
}

// overwritten returns the input that is the same file as path, or lies inside it, or "" if there is none. It sees through links.
func overwritten(path string, inputs []string) string {
	if len(inputs) == 0 {
		return ""
	}
	output, err := os.Stat(path)
	if err != nil {
		return ""
	}
	for _, input := range inputs {
		at, err := filepath.EvalSymlinks(input)
		if err == nil {
			at, err = filepath.Abs(at)
		}
		for ; err == nil && at != filepath.Dir(at); at = filepath.Dir(at) {
			if info, err := os.Stat(at); err == nil && os.SameFile(info, output) {
				return input
			}
		}
	}
	return ""
}

// runInputs returns the files behind a RUN argument: the file that it names, and the record that belongs to it.
func runInputs(arg string, t *target) []string {
	name, _, _ := splitSeed(arg)
	inputs := []string{arg, name}
	if t.record != nil {
		for _, file := range []string{results.FileName, filepath.Base(t.record.Plan.Name), hashesName} {
			inputs = append(inputs, filepath.Join(t.dir, file))
		}
	}
	return inputs
}

// flagInputs returns the values of flags that name input files, and the files of --set trace=FILE and --set device=FILE.
func flagInputs(cmd *cobra.Command, flags ...string) (inputs []string) {
	for _, name := range flags {
		inputs = append(inputs, flagValues(cmd, name)...)
	}
	for _, setting := range flagValues(cmd, "set") {
		key, file, _ := strings.Cut(setting, "=")
		if key == "trace" || key == "device" {
			inputs = append(inputs, file)
		}
	}
	return inputs
}

// flagValues returns the values of a flag, or nothing if it is empty or the command does not have it.
func flagValues(cmd *cobra.Command, name string) []string {
	flag := cmd.Flags().Lookup(name)
	if flag == nil || flag.Value.String() == "" {
		return nil
	}
	if list, ok := flag.Value.(pflag.SliceValue); ok {
		return list.GetSlice()
	}
	return []string{flag.Value.String()}
}

// outputFiles applies outputFile to those of the flags that are set. "-" stands for standard output.
func outputFiles(cmd *cobra.Command, inputs []string, flags ...string) error {
	for _, flag := range flags {
		for _, file := range flagValues(cmd, flag) {
			if file == "-" {
				continue
			}
			if err := outputFile(flag, file, inputs); err != nil {
				return err
			}
		}
	}
	return nil
}

// guarded makes a command check its outputs before it runs.
func guarded(cmd *cobra.Command, check func(cmd *cobra.Command, args []string) error) *cobra.Command {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := check(cmd, args); err != nil {
			return err
		}
		return run(cmd, args)
	}
	return cmd
}

func explainOutputs(cmd *cobra.Command, args []string) error {
	t, err := findRun(args[0])
	if err != nil {
		return err
	}
	dir := cmp.Or(cmd.Flag("out").Value.String(), t.dir, runsDir)
	return outputFolder("out", dir, []string{pageName}, append(runInputs(args[0], t), flagInputs(cmd)...))
}

func exists(file string) bool {
	_, err := os.Stat(file)
	return err == nil
}

// unusedName returns the name of a YAML file, changed if that would overwrite one of the inputs or a file of the user.
func unusedName(file string, inputs []string) string {
	for overwritten(file, inputs) != "" || exists(file) && !derived.Unedited(file) {
		file = strings.TrimSuffix(file, ".yaml") + "-again.yaml"
	}
	return file
}

func writeInto(file string, b []byte) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	return results.WriteFile(file, b)
}
