// Package catalog reads the built-in scenarios from the folder scenarios/builtin. It also has those that are generated or take
// parameters, and the generator of random scenarios.
package catalog

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// indexFile lists the topics and their scenarios.
const indexFile = "topics.yaml"

// Topic is a heading of `lgos-sim list` and the names of the scenarios under it.
type Topic struct {
	Title     string   `yaml:"title"`
	Folder    string   `yaml:"folder"`
	Scenarios []string `yaml:"scenarios"`
	Portable  []string `yaml:"portable"` // they also pass with --set kernel=2
	Model     []string `yaml:"model"`    // they run a pretrained model
}

// Entry is a built-in scenario.
type Entry struct {
	File     string // in the catalog's folder; empty if the scenario is generated
	Portable bool
	Model    bool

	// Read returns a new scenario, which the caller may modify.
	Read func() Scenario

	// About returns the scenario's description, in a fiftieth of the time.
	About func() string
}

// Catalog holds the built-in scenarios. It parses a file only when its scenario is read, since all together would delay each command.
type Catalog struct {
	Topics  []Topic // in listing order
	entries map[string]Entry
}

// generated returns the scenarios that have no file, by name.
func generated() map[string]func() Scenario {
	return map[string]func() Scenario{"all-releases": allReleases, "team-life": teamLife}
}

// Open reads the index of a folder. The files are part of the program, so a mistake in one is a panic.
func Open(files fs.FS) *Catalog {
	c := &Catalog{entries: map[string]Entry{}}
	doc, _ := yamlfile.Decode(indexFile, must(fs.ReadFile(files, indexFile)), &c.Topics, nil)
	must(doc, doc.Err())
	inGo := generated()
	for _, topic := range c.Topics {
		for _, name := range topic.Scenarios {
			e := Entry{Portable: slices.Contains(topic.Portable, name), Model: slices.Contains(topic.Model, name), Read: inGo[name]}
			if e.Read == nil {
				e.File = path.Join(topic.Folder, name+".yaml")
				e.Read = reader(files, e.File)
				e.About = func() string { return aboutIn(files, e.File) }
			} else {
				e.About = func() string { return e.Read().About }
			}
			c.entries[name] = e
		}
	}
	return c
}

// reader returns Entry.Read for a file. It parses the file once, which takes most of the time.
func reader(files fs.FS, file string) func() Scenario {
	parse := sync.OnceValue(func() *spec.Builtin { return must(spec.ParseBuiltin(file, must(fs.ReadFile(files, file)))) })
	return func() Scenario { return must(parse().Scenario()) }
}

// aboutIn parses only the key about of a file, which ends before the next line that is not indented.
func aboutIn(files fs.FS, file string) string {
	_, rest, _ := strings.Cut("\n"+string(must(fs.ReadFile(files, file))), "\nabout:")
	text := "about:"
	for line := range strings.Lines(rest) {
		if !strings.HasPrefix(line, " ") {
			break
		}
		text += line
	}
	var head struct{ About string }
	doc, _ := yamlfile.Decode(file, []byte(text), &head, nil)
	return must(head.About, doc.Err())
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(fmt.Sprintf("the built-in scenarios are broken: %v", err))
	}
	return value
}

// Names returns the name of every scenario: those of fixedOrder first, then the others by topic.
func (c *Catalog) Names() []string {
	var all []string
	for _, topic := range c.Topics {
		all = append(all, topic.Scenarios...)
	}
	fromEnd := map[string]int{} // negative for the names in fixedOrder, and 0 for all others
	order := fixedOrder()
	for i, name := range order {
		fromEnd[name] = i - len(order)
	}
	slices.SortStableFunc(all, func(a, b string) int { return fromEnd[a] - fromEnd[b] })
	return all
}

// Find returns the scenario with the given name.
func (c *Catalog) Find(name string) (Entry, bool) {
	e, ok := c.entries[name]
	return e, ok
}
