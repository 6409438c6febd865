package main

import (
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
)

//go:embed starter.yaml
var starter string

// schemaName is the file in which new puts the JSON Schema, beside the scenario.
const schemaName = "scenario.schema.json"

func newNew() *cobra.Command {
	return &cobra.Command{
		Use:   "new [FILE]",
		Short: "Write a commented scenario to start from",
		Long: `Write a commented scenario that passes as it is, by default to scenario.yaml. Its first line points
editors to ` + schemaName + `, which is written beside it. No existing file is overwritten.`,
		Example: `  lgos-sim new outage.yaml
  lgos-sim run outage.yaml`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			return writeStarter(newPrinter(cmd.OutOrStdout()), append(args, "scenario.yaml")[0])
		},
	}
}

func writeStarter(p *printer, file string) error {
	if info, err := os.Stat(file); file == "" || os.IsPathSeparator(file[len(file)-1]) || err == nil && info.IsDir() {
		return fmt.Errorf("%q is a folder; give a file name, such as %s", file, filepath.Join(file, "scenario.yaml"))
	}
	switch strings.ToLower(filepath.Ext(file)) {
	case "": // without an extension, a built-in scenario of the same name would hide the file
		file += ".yaml"
	case ".json":
		return fmt.Errorf("%s: the starter is YAML, because JSON has no comments; give a name that ends in .yaml", file)
	}
	switch err := createFile(file, []byte("# yaml-language-server: $schema="+schemaName+"\n"+starter)); {
	case errors.Is(err, fs.ErrExist):
		return fmt.Errorf("%s exists already; give another name", file)
	case err != nil:
		return fmt.Errorf("cannot write %s: %w", file, cause(err))
	}
	fmt.Fprintln(p, "wrote   "+file)

	schemaFile, schema := filepath.Join(filepath.Dir(file), schemaName), reference.All().Schema()
	switch err := createFile(schemaFile, schema); {
	case err == nil:
		fmt.Fprintln(p, "wrote   "+schemaFile+", for editors")
	case !errors.Is(err, fs.ErrExist):
		return fmt.Errorf("cannot write %s: %w", schemaFile, cause(err))
	default:
		if old, _ := readFile(schemaFile); !bytes.Equal(old, schema) { // one that cannot be read differs too
			fmt.Fprintln(p, "note    the schema beside it is not this version's; to replace it: lgos-sim schema > "+shell.Path(schemaFile))
		}
	}
	fmt.Fprintln(p, "next    lgos-sim run "+shell.Path(file))
	return nil
}

// createFile writes a file, and its folder, unless the file exists.
func createFile(name string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return err
	}
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return err
	}
	_, err = f.Write(content)
	if err = errors.Join(err, f.Close()); err != nil {
		return errors.Join(err, os.Remove(name))
	}
	return nil
}

func newSchema() *cobra.Command {
	return &cobra.Command{
		Use:               "schema",
		Short:             "Print the JSON Schema of scenario files, for editors",
		Example:           "  lgos-sim schema > " + schemaName,
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := cmd.OutOrStdout().Write(reference.All().Schema())
			return err
		},
	}
}
