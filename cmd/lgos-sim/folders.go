package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/goccy/go-yaml/ast"

	"github.com/lifegraph-os/lgos-sim/internal/input/folder"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// expandFolders replaces each folder among the arguments with the scenario files in it and in its subfolders, sorted. The
// @SEED or :NODES of a folder applies to each of its files. Other files are left out with a note.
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
		printNotes(notes, listingOf(files).Notes())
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

// folderFile is a file in a folder. A YAML file with mistakes counts as a scenario, so that the command reports them.
type folderFile struct {
	path    string
	name    string // of its scenario; empty if it does not load
	leftOut string // why it is not taken for a scenario; empty if it is
}

var scenarioFiles = folder.Kind{Extensions: folder.YAML.Extensions, Subfolders: true}

// readFolder lists and classifies the files under dir, sorted by path. It omits the data and the programs of its scenarios,
// unless they could be taken for scenarios.
func readFolder(dir string) (files []folderFile, err error) {
	listing, err := scenarioFiles.List(dir)
	mentioned := map[string]bool{} // paths that a scenario may refer to
	for _, e := range listing {
		f := folderFile{path: e.Path, leftOut: e.LeftOut}
		if f.leftOut == "" {
			f.classify(mentioned)
		}
		files = append(files, f)
	}
	files = slices.DeleteFunc(files, func(f folderFile) bool {
		return mentioned[f.path] && !scenarioFiles.Matches(f.path) && !isFolder(f.path)
	})
	for i, f := range files {
		switch {
		case f.name == "" && f.leftOut == "" && mentioned[f.path]:
			files[i].leftOut = "data of a scenario"
		case strings.EqualFold(filepath.Ext(f.path), ".json"):
			files[i].leftOut = "JSON, which is read as a scenario only if you name the file"
		}
	}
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

func listingOf(files []folderFile) (l folder.Listing) {
	for _, f := range files {
		l = append(l, folder.Entry{Path: f.path, LeftOut: f.leftOut})
	}
	return l
}

func printNotes(w io.Writer, notes []string) {
	for _, note := range notes {
		printError(w, "note: "+note)
	}
}
