package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
)

// FindProgram points the plan of external nodes at their program on this machine, and returns a sentence for the user that
// says which code will run. file is where the plan was read from. If folder is empty, it looks in the current checkout, then
// around the file, and last where the run was made. For other plans it does nothing, and returns "".
func (p *PlanFile) FindProgram(file, folder string) (note string, err error) {
	s := &p.Scenario
	if !IsExternal(*s) {
		return "", nil
	}
	current, currentErr := os.Getwd()
	recorded, recordedErr := filepath.Abs(s.DataFolder)
	beside, besideErr := filepath.Abs(filepath.Dir(file))
	if err := errors.Join(currentErr, recordedErr, besideErr); err != nil {
		return "", err
	}
	search := external.Search{Recorded: recorded, Current: current, Plan: beside}
	for _, g := range s.Groups {
		search.Commands = append(search.Commands, g.Command)
	}
	folder = cmp.Or(folder, search.Folder())
	if folder == "" {
		return "", fmt.Errorf("%s: data_folder: %s does not exist, and the files of %q are neither in this checkout nor around the plan; "+
			"name their folder with --exec-folder", file, s.DataFolder, shell.Join(s.Groups[0].Command))
	}
	info, err := os.Stat(folder)
	if err != nil || !info.IsDir() {
		return "", fmt.Errorf("%s is not a folder; give --exec-folder the one in which to run %q", folder, shell.Join(s.Groups[0].Command))
	}
	s.DataFolder, err = filepath.Abs(folder)
	if err != nil {
		return "", err
	}
	s.Groups = withMovedCommands(s.Groups, recorded, s.DataFolder)
	note = fmt.Sprintf("the nodes run %q in %s", shell.Join(s.Groups[0].Command), s.DataFolder)
	if s.DataFolder != recorded {
		note += "; the plan was made in " + recorded
	}
	return note, nil
}

// withMovedCommands returns a copy of groups whose commands' folder has moved.
func withMovedCommands(groups []Group, from, to string) []Group {
	move := func(command []string) (moved []string) {
		for _, arg := range command {
			moved = append(moved, external.Moved(arg, from, to))
		}
		return moved
	}
	groups = slices.Clone(groups)
	for i, g := range groups {
		groups[i].Command, groups[i].LaterCommands = move(g.Command), nil
		for _, later := range g.LaterCommands {
			groups[i].LaterCommands = append(groups[i].LaterCommands, move(later))
		}
	}
	return groups
}
