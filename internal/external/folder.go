package external

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Search describes a stored plan whose commands are to run on this machine. All its folders are absolute.
type Search struct {
	Commands [][]string
	Recorded string // where the commands ran
	Current  string // the working directory
	Plan     string // where the plan's file is
}

// Folder returns the folder for the commands, or "" if it finds none. It prefers the current checkout, since its code is
// what the user is working on, then the one that holds the plan, and only then the recorded folder.
func (s Search) Folder() string {
	current := upToCheckout(s.Current)
	isHere := contains(current[len(current)-1], s.Recorded) && checkoutOf(s.Recorded) == checkoutOf(s.Current)
	if isHere && exists(s.Recorded) {
		return s.Recorded
	}
	files := s.files()
	if len(files) == 0 && exists(s.Recorded) { // nothing would tell the program's folder from another of its name
		return s.Recorded
	}
	places := [][]string{current, upToCheckout(s.Plan)}
	if checkoutOf(s.Plan) == "" {
		places = slices.AppendSeq(places, slices.Chunk(ancestors(s.Plan), 1))
	}
	for _, bases := range places {
		if folder := s.below(bases, files); folder != "" {
			return folder
		}
	}
	if exists(s.Recorded) {
		return s.Recorded
	}
	return ""
}

// below returns the folder that has one of the files, if there are any, and whose path from one of the bases repeats the
// longest end of the recorded path. It passes over the recorded folder of a worktree inside the bases' checkout.
func (s Search) below(bases, files []string) string {
	parts := strings.FieldsFunc(s.Recorded, func(r rune) bool { return r == '/' || r == '\\' })
	for i := range len(parts) + 1 {
		for _, base := range bases {
			folder := filepath.Join(base, filepath.Join(parts[i:]...))
			has := func(file string) bool { return exists(filepath.Join(folder, file)) }
			isNested := checkoutOf(base) != "" && checkoutOf(folder) != checkoutOf(base) && folder == s.Recorded
			if !isNested && exists(folder) && (len(files) == 0 || slices.ContainsFunc(files, has)) {
				return folder
			}
		}
	}
	return ""
}

// fileName matches an argument that has a folder or an extension, and is no flag or code.
var fileName = regexp.MustCompile(`^[\pL\pN_.][\pL\pN_./@+ -]*(/[\pL\pN_.-]+|\.\pL\w*)$`)

// files returns the arguments that name files in the commands' folder.
func (s Search) files() (files []string) {
	for _, command := range s.Commands {
		for i, arg := range command {
			switch {
			case contains(s.Recorded, arg):
				files = append(files, Moved(arg, s.Recorded, ""))
			case i > 0 && command[i-1] == "-m": // a module of Python
				module := strings.ReplaceAll(arg, ".", "/")
				files = append(files, module, module+".py")
			case fileName.MatchString(arg):
				files = append(files, arg)
			}
		}
	}
	return slices.DeleteFunc(files, func(file string) bool { return file == "." })
}

// Moved returns an argument of a command whose folder has moved. Only an absolute path into that folder changes.
func Moved(arg, from, to string) string {
	if !contains(from, arg) || from == filepath.Dir(from) {
		return arg
	}
	inside, _ := filepath.Rel(from, arg)
	return filepath.Join(to, inside)
}

// contains reports whether a path is absolute, and is a folder or lies in it.
func contains(folder, path string) bool {
	inside, err := filepath.Rel(folder, path)
	return err == nil && filepath.IsAbs(path) && filepath.IsLocal(inside)
}

// ancestors returns a folder and those above it, the nearest first.
func ancestors(folder string) []string {
	all := []string{folder}
	for filepath.Dir(folder) != folder {
		folder = filepath.Dir(folder)
		all = append(all, folder)
	}
	return all
}

// checkoutOf returns the root of the Git checkout that has a folder, or "".
func checkoutOf(folder string) string {
	for _, above := range ancestors(folder) {
		if exists(filepath.Join(above, ".git")) {
			return above
		}
	}
	return ""
}

// upToCheckout returns a folder and, if it is in a checkout, those above it up to the root of that.
func upToCheckout(folder string) []string {
	all := ancestors(folder)
	return all[:max(0, slices.Index(all, checkoutOf(folder)))+1]
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}
