// Package owners says which themes of focused runs and which built-in scenarios are about each file of the node. A directed search
// gives the owners of the changed files half of its time, and a slow test holds them to reaching most of each file's statements.
package owners

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/run/priority"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Owner is a theme, or a built-in scenario. Some of them have the same name.
type Owner struct {
	Name       string
	IsScenario bool
}

func (o Owner) String() string {
	if o.IsScenario {
		return "scenario " + o.Name
	}
	return "theme " + o.Name
}

// Read returns the scenario of an owner that is one.
func (o Owner) Read() (scenarios.Scenario, error) {
	s, found := scenarios.Find(o.Name)
	if !found {
		return s, fmt.Errorf("there is no built-in %s", o)
	}
	return s, nil
}

// TestSize returns the number of nodes with which make test runs the scenario of an owner, and the cost of such a run.
func (o Owner) TestSize() priority.Entry { return testSizes()[o.Name] }

var testSizes = sync.OnceValue(func() map[string]priority.Entry {
	byName := map[string]priority.Entry{}
	for _, e := range priority.BuiltIn() {
		byName[e.Scenario] = e
	}
	return byName
})

// row gives some files of a folder their owners. Each of its lists is separated by spaces.
type row struct {
	folder string
	files  string // patterns of path.Match without ".go"; if there are none, the row is for the folder and all below it

	themes, scenarios string // in the order of their importance
}

func (r row) owners() (list []Owner) {
	for name := range strings.FieldsSeq(r.themes) {
		list = append(list, Owner{Name: name})
	}
	for name := range strings.FieldsSeq(r.scenarios) {
		list = append(list, Owner{Name: name, IsScenario: true})
	}
	return list
}

func matches(pattern, file string) bool {
	matched, _ := path.Match(pattern+".go", path.Base(file)) // a test finds a malformed pattern, since that matches no file
	return matched
}

// names reports whether a row names a file by one of its patterns.
func (r row) names(file string) bool {
	return path.Dir(file) == r.folder && slices.ContainsFunc(strings.Fields(r.files), func(pattern string) bool { return matches(pattern, file) })
}

// Of returns the owners of a file, given its path in the module: those of the first row that names it, or else those of the nearest
// folder around it that has a row of its own.
func Of(file string) []Owner {
	rows := table()
	i := slices.IndexFunc(rows, func(r row) bool { return r.names(file) })
	for folder := path.Dir(file); i < 0 && strings.Contains(folder, "/"); folder = path.Dir(folder) {
		i = slices.IndexFunc(rows, func(r row) bool { return r.folder == folder && r.files == "" })
	}
	if i < 0 {
		return nil
	}
	return rows[i].owners()
}

// Part is an owner's part of the time for some files.
type Part struct {
	Owner
	Share float64
}

// Divide divides a time of 1 among the owners of some files that can run. Each file that has any gets as much. Its n-th owner gets
// an n-th of what its first does, so that those which only complete its coverage take little from those that it is about.
func Divide(files []string, canRun func(Owner) bool) (parts []Part) {
	owned := 0
	for _, file := range files {
		list := slices.DeleteFunc(Of(file), func(o Owner) bool { return !canRun(o) })
		total := 0.0
		for n := range list {
			total += 1 / float64(n+1)
		}
		for n, o := range list {
			i := slices.IndexFunc(parts, func(p Part) bool { return p.Owner == o })
			if i < 0 {
				i, parts = len(parts), append(parts, Part{Owner: o})
			}
			parts[i].Share += 1 / float64(n+1) / total
		}
		owned += min(len(list), 1)
	}
	for i := range parts {
		parts[i].Share /= float64(owned)
	}
	return parts
}
