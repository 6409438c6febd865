package release

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/repotest/release/snapshot"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

func expectBreaks(t *testing.T, got []string, want ...string) {
	t.Helper()
	if !slices.Equal(got, want) {
		t.Errorf("breaks:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// copyFiles returns a copy of all files that a release has stored.
func copyFiles(t *testing.T, release string) string {
	t.Helper()
	files := t.TempDir()
	check(t, snapshot.CopyFiles(filepath.Join("testdata", release), files))
	return files
}

// TestReleasesStoreNoCopies checks that no release stores a file that an earlier one has.
func TestReleasesStoreNoCopies(t *testing.T) {
	dirs, err := snapshot.Folders("testdata")
	check(t, err)
	for i, dir := range dirs {
		duplicates, err := snapshot.Duplicates(dir, dirs[:i])
		check(t, err)
		for path, original := range sorted(duplicates) {
			t.Errorf("%s/%s is a copy of %s: replace it by a line in %s", dir, path, original, snapshot.SameFile)
		}
	}
}

func TestCommandBreaks(t *testing.T) {
	names := func(subcommands ...*cobra.Command) Names {
		root, n := &cobra.Command{Use: "tool"}, Names{}
		root.AddCommand(subcommands...)
		n.AddCommands(root)
		return n
	}
	run := &cobra.Command{Use: "run"}
	run.Flags().IntP("jobs", "j", 0, "")
	run.Flags().Int("nodes", 0, "")
	run.Flags().Bool("all", false, "")
	released, err := ParseNames(names(run, &cobra.Command{Use: "worker", Hidden: true}, &cobra.Command{Use: "list"}).Bytes())
	if err != nil {
		t.Fatal(err)
	}
	later := &cobra.Command{Use: "run"}
	later.Flags().Int("jobs", 0, "")
	later.Flags().String("nodes", "", "")
	later.Flags().Bool("added", false, "")
	expectBreaks(t, names(later, &cobra.Command{Use: "ls", Aliases: []string{"list"}}).Breaks(released),
		"commands of tool: worker was removed",
		"flags of tool run: --all was removed", "flags of tool run: --nodes changed from int to string", "flags of tool run: -j was removed",
		"flags of tool worker: --help was removed", "flags of tool worker: -h was removed")
}

func TestAFlagMayGainAnAlternative(t *testing.T) {
	released := Names{"flags": {"--a=uint", "--b=uint"}}
	later := Names{"flags": {"--a=uint|group", "--b=uint8|group"}}
	expectBreaks(t, later.Breaks(released), "flags: --b changed from uint to uint8|group")
}

func TestKeysOf(t *testing.T) {
	type When struct{ Begin time.Duration }
	type file struct {
		When   `yaml:",inline"`
		Groups []*struct {
			Name string `yaml:"title,omitempty"`
		} `yaml:"groups"`
		Set   map[string]int `yaml:"set"`
		Next  *file          `yaml:"next"`
		Other bool           `yaml:"-"`
	}
	want := []string{"begin=duration", "groups[].title=text", "set.*=number", "next=object"}
	if got := keysOf(reflect.TypeFor[file](), "yaml", "", nil); !slices.Equal(got, want) {
		t.Errorf("want %q, got %q", want, got)
	}
}

// TestPartialReadsAreBreaks damages stored files in ways that their readers accept without an error.
func TestPartialReadsAreBreaks(t *testing.T) {
	released, err := LoadContents(filepath.Join("testdata", "v0.1", snapshot.ContentsFile))
	if err != nil {
		t.Fatal(err)
	}
	dir := copyFiles(t, "v0.1")
	d, err := loadDisk(dir)
	if err != nil {
		t.Fatal(err)
	}
	d.Records = slices.DeleteFunc(d.Records[:len(d.Records)-1], func(r step.Record) bool { return r.Key == "device" })
	if err := d.save(dir); err != nil {
		t.Fatal(err)
	}
	firstEntry := knownFailures[:strings.Index(knownFailures, "\n- ")]
	if err := os.WriteFile(filepath.Join(dir, KnownFile), []byte(firstEntry), 0o644); err != nil {
		t.Fatal(err)
	}
	contents, err := Read(dir)
	if err != nil {
		t.Fatal(err)
	}
	breaks := strings.Join(contents.Breaks(released), "\n")
	for _, want := range []string{"disk[device key]: want", "[operations]: want", "known failures.len: want 3, got 1", `known failures[2].Checker: want "panic", got nothing`} {
		if !strings.Contains(breaks, want) {
			t.Errorf("no break says %q:\n%s", want, breaks)
		}
	}
}
