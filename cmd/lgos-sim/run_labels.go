package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
)

// labelJobs gives a label to the jobs of each argument that has a name and a seed in common with an earlier one, so that no run
// replaces another's folder or JUnit cases. Case does not tell names apart, since some file systems ignore it.
func labelJobs(notes io.Writer, args []string, jobsOf [][]job) {
	names := map[string]bool{}
	for _, jobs := range jobsOf {
		names[strings.ToLower(jobs[0].scenario.Name)] = true
	}
	taken := map[string]bool{} // folders
	folderOf := func(j job) string { return strings.ToLower(j.folderName()) }
	for i, jobs := range jobsOf {
		label := ""
		if slices.ContainsFunc(jobs, func(j job) bool { return taken[folderOf(j)] }) {
			name := jobs[0].scenario.Name
			label = unusedLabel(name, names)
			names[strings.ToLower(label)] = true
			printError(notes, fmt.Sprintf("note: an earlier scenario is also named %s, so the runs of %s are called %s", name, args[i], label))
		}
		for k := range jobs {
			jobs[k].label = label
			taken[folderOf(jobs[k])] = true
		}
	}
}

// unusedLabel returns the first of NAME_2, NAME_3 and so on that is not among the names, which are in lower case.
func unusedLabel(name string, names map[string]bool) string {
	for n := 2; ; n++ {
		label := fmt.Sprintf("%s_%d", name, n)
		if !names[strings.ToLower(label)] {
			return label
		}
	}
}
