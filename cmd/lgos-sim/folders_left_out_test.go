//go:build !lean

package main

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// folderReaders has a command line for each argument and flag that takes a folder of inputs. The folder is named after the
// extension that it takes. Some lines go on to fail, which is cheap and comes after the notes.
var folderReaders = map[string]string{
	"check":      "check yaml",
	"run":        "run yaml --device cpu",
	"sweep":      "sweep yaml --runs 1 --repeat 0 --in-process",
	"ci":         "ci yaml --commit abcdef0 --known missing",
	"ci --plans": "ci s.yaml --plans yaml --commit abcdef0 --seeds 1 --repeat 0",
	"mutants":    "mutants yaml",
	"verify":     "verify lgoslife",
	"trend":      "trend json",
}

// otherFolders are those among whose files a command does not choose, and why.
var otherFolders = map[string]string{
	"--out": "an output", "--record": "an output", "publish --to": "an output",
	"--exec-folder": "where programs start", "--data": "its own store", "--folder": "its own store",
	"compile": "the compiler reads it", "--assets": "it is served whole", "publish --from": "files of fixed names", "--peers": "files of fixed names",
	"twice --reuse": "a run that is not reused is made", "--corpus": "TestCorpusNamesWhatItLeavesOut in scenarios/search has it",
}

func TestEveryFolderIsAccountedFor(t *testing.T) {
	folder := regexp.MustCompile(`FOLDER|DIR`)
	eachCommand(func(name string, cmd *cobra.Command) {
		if folder.MatchString(cmd.Use) && folderReaders[name]+otherFolders[name] == "" {
			t.Errorf("%s takes a folder: add it to folderReaders or otherFolders", name)
		}
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			value, _ := pflag.UnquoteUsage(f)
			flag := name + " --" + f.Name
			if folder.MatchString(value) && folderReaders[flag]+otherFolders[flag]+otherFolders["--"+f.Name] == "" {
				t.Errorf("%s takes a folder: add it to folderReaders or otherFolders", flag)
			}
		})
	})
}

// TestNothingInAFolderIsSkippedUnsaid puts a file wherever a command might overlook it. Each must be read, or named in a note.
func TestNothingInAFolderIsSkippedUnsaid(t *testing.T) {
	for name, line := range folderReaders {
		t.Run(name, func(t *testing.T) {
			words := strings.Fields(line)
			ext := words[slices.IndexFunc(words, func(w string) bool { return w == "yaml" || w == "lgoslife" || w == "json" })]
			files := map[string]string{"s.yaml": tinyScenario, "elsewhere/file." + ext: tinyScenario}
			for _, file := range []string{"plain." + ext, ".dotted." + ext, ".dots/inside." + ext, "renamed." + ext + ".txt", "bare", "scenario.json"} {
				files[ext+"/"+file] = tinyScenario
			}
			want := []string{".dotted.", "inside.", "renamed.", "bare", "scenario.json", "linked"}
			readsSubfolders := slices.Contains([]string{"check", "run", "sweep", "ci"}, name) // see TestRunAndCheckTakeFolders
			if !readsSubfolders {
				files[ext+"/below/deep."+ext] = tinyScenario
				want = append(want, "below")
			}
			enterFolder(t, files)
			if err := os.Symlink("../elsewhere", ext+"/linked"); err != nil {
				t.Fatal(err)
			}
			_, out, errs := command(t, words...)
			for _, file := range want {
				if !strings.Contains(out+errs, file) {
					t.Errorf("lgos-sim %s does not name %s:\n%s%s", line, file, out, errs)
				}
			}
		})
	}
}

func TestPlansAndMutantsHaveEitherExtension(t *testing.T) {
	enterFolder(t, map[string]string{
		"s.yaml": tinyScenario, "short/x.yml": "broken: 1\n", "upper/x.YAML": "broken: 1\n", "same/x.yaml": "", "same/x.yml": "",
	})
	for _, line := range []string{"ci s.yaml --commit abcdef0 --seeds 1 --plans ", "mutants "} {
		for dir, says := range map[string]string{"short": `"broken"`, "upper": `"broken"`, "same": "both named x"} {
			code, _, errs := command(t, strings.Fields(line+dir)...)
			if code != exitUsage || !strings.Contains(errs, says) {
				t.Errorf("lgos-sim %s%s: want exit 3 and %s, got %d:\n%s", line, dir, says, code, errs)
			}
		}
	}
}
