//go:build !lean

package main

import (
	"fmt"

	lgossim "github.com/lifegraph-os/lgos-sim"
	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/internal/source/gitrepo"
)

const workingFolder = "the working folder"

// checkNode refuses, in a clone of lgos-sim, to test another node than the user means: a pass would be about code that never ran.
//
// The user means the node of --commit. If that flag is missing or names no commit of the clone, it gives only the seeds, and the user
// means the working folder. The probes are built from the working folder, so with them both must be this binary's node.
func (f *ciFlags) checkNode(commitIsGiven bool) error {
	if f.clone == "" {
		return nil
	}
	built, err := change.ReadFS(lgossim.NodeSources())
	if err != nil {
		return err
	}
	inFolder, err := change.Read(f.clone)
	if err != nil {
		return err
	}
	edited := change.Differing(built, inFolder)
	var inCommit change.Sources
	commit, err := gitrepo.Resolve(f.Context, f.clone, f.Commit)
	if commitIsGiven && err == nil {
		inCommit, err = change.ReadCommit(f.Context, f.clone, commit)
		if err != nil {
			return err
		}
	}
	if len(inCommit) == 0 {
		if len(edited) > 0 {
			return f.otherNode(workingFolder, edited, "run make build")
		}
		f.NodeOf = workingFolder
		return nil
	}

	named := fmt.Sprintf("commit %.12s", commit)
	differing := change.Differing(built, inCommit)
	switch {
	case len(differing) > 0 && len(change.Differing(inFolder, inCommit)) == 0:
		return f.otherNode(named, differing, "run make build")
	case len(differing) > 0:
		return f.otherNode(named, differing, "check out that commit without changes and run make build, or leave out --commit to test "+workingFolder)
	case len(edited) > 0 && f.buildsProbes():
		return f.otherNode(workingFolder, edited, "ci builds its probes from that folder, so undo the changes, or run make build and leave out --commit")
	case len(edited) > 0:
		f.Notes = append(f.Notes, fmt.Sprintf("%s has another node than %s, and is not tested: %s", workingFolder, named, differText(edited)))
	}
	f.NodeOf = named
	f.testedCommit = commit
	return nil
}

// buildsProbes reports whether ci will compile the working folder, and run that too.
func (f *ciFlags) buildsProbes() bool {
	wanted := f.Since != "" || f.Corpus != ""
	return wanted && f.Undirected == "" && !f.onlyPerformance()
}

func (f *ciFlags) otherNode(meant string, files []string, remedy string) error {
	return exit{exitNotGreen, fmt.Sprintf("nothing was tested: this binary, of %s, was built from another node than that of %s (%s): %s",
		f.Binary(), meant, differText(files), remedy)}
}

func differText(files []string) string {
	if len(files) == 1 {
		return files[0] + " differs"
	}
	return fmt.Sprintf("%s and %s differ", files[0], plural(len(files)-1, "other file"))
}
