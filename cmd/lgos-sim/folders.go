package main

import (
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// expandFolders replaces each folder among the arguments with the scenario files in it and in its subfolders, sorted. The
// @SEED or :NODES of a folder applies to each of its files. YAML files that are not scenarios are left out with a note.
func expandFolders(notes io.Writer, args []string) ([]string, error) {
	var expanded []string
	fileOf := map[string]string{} // by scenario name
	for _, arg := range args {
		dir, suffix, ok := splitFolder(arg)
		if _, builtin := scenarios.Find(dir); ok && builtin {
			printError(notes, fmt.Sprintf("note: %s is the built-in scenario; for the folder, write ./%s", dir, dir))
			ok = false
		}
		if !ok {
			expanded = append(expanded, arg)
			continue
		}
		files, err := readFolder(dir)
		if err != nil {
			return nil, err
		}
		printLeftOut(notes, files)
		files = slices.DeleteFunc(files, func(f folderFile) bool { return f.leftOut != "" })
		if len(files) == 0 {
			return nil, fmt.Errorf("%s holds no scenario in a .yaml or .yml file; lgos-sim new writes one", dir)
		}
		for _, f := range files {
			other, taken := fileOf[f.name]
			if taken && f.name != "" && other != f.path {
				return nil, fmt.Errorf("%s and %s are both named %s, so their results would overwrite each other; "+
					"rename one, or set its key name", other, f.path, f.name)
			}
			fileOf[f.name] = f.path
			if !slices.Contains(expanded, f.path+suffix) {
				expanded = append(expanded, f.path+suffix)
			}
		}
	}
	return expanded, nil
}

// splitFolder splits FOLDER@SEED:NODES, and reports whether arg names a folder.
func splitFolder(arg string) (dir, suffix string, ok bool) {
	bare, _ := splitNodes(arg)
	bare, _, _ = splitSeed(bare)
	for _, dir := range []string{arg, bare} {
		if isFolder(dir) {
			return dir, arg[len(dir):], true
		}
	}
	return "", "", false
}

func isFolder(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// folderFile is a YAML file in a folder. One with mistakes counts as a scenario, so that the command reports them.
type folderFile struct {
	path    string
	name    string // of its scenario; empty if it does not load
	leftOut string // why it is not taken for a scenario; empty if it is
}

// readFolder lists and classifies the YAML files under dir, sorted by path.
func readFolder(dir string) ([]folderFile, error) {
	var files []folderFile
	mentioned := map[string]bool{} // paths that a scenario may refer to
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		f := folderFile{path: filepath.Join(dir, filepath.FromSlash(name))}
		hidden := strings.Contains("/"+name, "/.") && name != "."
		switch ext := strings.ToLower(filepath.Ext(name)); {
		case err != nil && !hidden:
			return fmt.Errorf("%s: %w", f.path, cause(err))
		case err != nil || e.IsDir():
			return nil
		case !hidden && e.Type() == fs.ModeSymlink && isFolder(f.path):
			f.leftOut = "a link to a folder"
		case ext != ".yaml" && ext != ".yml":
			return nil
		case hidden:
			f.leftOut = "hidden"
		default:
			f.classify(mentioned)
		}
		files = append(files, f)
		return nil
	})
	for i, f := range files {
		if f.name == "" && f.leftOut == "" && mentioned[f.path] {
			files[i].leftOut = "data of a scenario"
		}
	}
	slices.SortFunc(files, func(a, b folderFile) int {
		return strings.Compare(filepath.ToSlash(a.path), filepath.ToSlash(b.path))
	})
	return files, err
}

// classify reads the file. If it is a scenario, every string in it is added to mentioned as a path.
func (f *folderFile) classify(mentioned map[string]bool) {
	b, err := readFile(f.path)
	if err != nil {
		return
	}
	if isPlan(b) {
		f.leftOut = "a plan, which lgos-sim replay runs"
		return
	}
	if len(b) > maxClassified {
		return
	}
	file, err := scenarios.ParseYAML(b)
	if err != nil || len(file.Docs) == 0 || file.Docs[0].Body == nil {
		return
	}
	body := file.Docs[0].Body
	if isKnownList(body) {
		f.leftOut = "a list of known failures, which ci --known reads"
		return
	}
	s, err := scenarios.Load(f.path)
	if err != nil {
		return
	}
	f.name = s.Name
	for _, text := range stringsIn(body) {
		mentioned[filepath.Clean(text)] = true
		mentioned[filepath.Join(filepath.Dir(f.path), text)] = true
		mentioned[filepath.Join(filepath.Dir(f.path), dataFolderIn(body), text)] = true
	}
}

// maxClassified is the size of the largest list of known failures. Scenario files are smaller.
const maxClassified = 1 << 20

// isKnownList reports whether a document is a list, possibly empty, of which every item has the key checker.
func isKnownList(body ast.Node) bool {
	list, ok := body.(*ast.SequenceNode)
	return ok && !slices.ContainsFunc(list.Values, func(item ast.Node) bool { return valueOf(item, "checker") == nil })
}

// valueOf returns the value of a key, or nil if n is not a mapping that has it.
func valueOf(n ast.Node, key string) ast.Node {
	mapping, ok := n.(ast.MapNode)
	if !ok {
		return nil
	}
	for entries := mapping.MapRange(); entries.Next(); {
		if entries.Key().GetToken().Value == key {
			return entries.Value()
		}
	}
	return nil
}

// dataFolderIn returns a scenario's data_folder as its file has it.
func dataFolderIn(body ast.Node) string {
	folder, ok := valueOf(body, "data_folder").(*ast.StringNode)
	if !ok {
		return ""
	}
	return folder.Value
}

func stringsIn(body ast.Node) (texts []string) {
	for _, n := range ast.Filter(ast.StringType, body) {
		texts = append(texts, n.(*ast.StringNode).Value)
	}
	return texts
}

// leftOutShown is how many files a note names.
const leftOutShown = 3

// printLeftOut prints one note for each reason why files were left out.
func printLeftOut(w io.Writer, files []folderFile) {
	paths := map[string][]string{} // by reason
	for _, f := range files {
		if f.leftOut != "" {
			paths[f.leftOut] = append(paths[f.leftOut], f.path)
		}
	}
	for _, reason := range slices.Sorted(maps.Keys(paths)) {
		list := paths[reason]
		text := strings.Join(list[:min(len(list), leftOutShown)], ", ")
		if len(list) > leftOutShown {
			text += " and " + plural(len(list)-leftOutShown, "more file")
		}
		printError(w, "note: left out "+text+": "+reason)
	}
}
