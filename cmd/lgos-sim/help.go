package main

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// helpGroups has the sections of the main help.
var helpGroups = []struct{ title, commands string }{
	{"Run and check", "run list describe new check ci sweep worker twice mutants"},
	{"Debug", "replay shrink explain view trace show query explore bisect"},
	{"Benchmark", "bench compare trend devices"},
	{"Serve a real space", "live beacon backup restore publish verify"},
	{otherGroup, "compile ingest models schema version"},
}

const otherGroup = "Other"

// groupCommands puts the commands of root into helpGroups. A build that has no command of a group omits its title.
func groupCommands(root *cobra.Command) {
	for _, g := range helpGroups {
		names := strings.Fields(g.commands)
		for _, cmd := range root.Commands() {
			if !slices.Contains(names, cmd.Name()) {
				continue
			}
			cmd.GroupID = g.title
			if !root.ContainsGroup(g.title) {
				root.AddGroup(&cobra.Group{ID: g.title, Title: g.title + ":"})
			}
		}
	}
	root.SetHelpCommandGroupID(otherGroup)
	root.SetCompletionCommandGroupID(otherGroup)
}
