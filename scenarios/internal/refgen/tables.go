package refgen

import (
	"cmp"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/reference"
)

//go:embed requests.txt apps/*.txt
var requestFiles embed.FS

// requestsText returns the lines of requests.txt and of the applications' files.
func requestsText() (text string) {
	files, _ := fs.Glob(requestFiles, "apps/*.txt")
	for _, name := range append(files, "requests.txt") {
		b, _ := requestFiles.ReadFile(name)
		text += string(b)
	}
	return text
}

// requests returns the entries of all requests: their fields from the checkers' tables, and their meanings from requests.txt.
func requests() (all reference.Entries, _ error) {
	meanings, unused := map[string]string{}, map[string]bool{}
	for line := range strings.Lines(requestsText()) {
		if name, text, ok := strings.Cut(strings.TrimSpace(line), " | "); ok && name[0] != '#' {
			meanings[name], unused[name] = text, true
		}
	}
	var errs []error
	meaning := func(names ...string) string {
		for _, name := range names {
			if text, ok := meanings[name]; ok {
				delete(unused, name)
				return text
			}
		}
		errs = append(errs, fmt.Errorf("%s needs a line in scenarios/internal/refgen/requests.txt, or in its application's file beside that", names[0]))
		return ""
	}
	for _, r := range checkers.Requests() {
		e := reference.Entry{Topic: reference.Request, Name: r.Name, Group: r.App, About: meaning(r.Name)}
		for _, f := range r.Fields {
			field := reference.Field{Key: f.Name, Type: string(f.Type)}
			describeField(&field, "", meaning(r.Name+"."+f.Name, "*."+f.Name), nil)
			field.Required = f.Required
			e.Fields = append(e.Fields, field)
		}
		all = append(all, e)
	}
	for _, name := range slices.Sorted(maps.Keys(unused)) {
		errs = append(errs, fmt.Errorf("requests.txt describes %s, which does not exist", name))
	}
	return all, errors.Join(errs...)
}

// metrics returns the entries of everything that a record counts or measures, as the report explains it.
func metrics(root string) (all reference.Entries, _ error) {
	text, err := os.ReadFile(filepath.Join(root, "results", "report.terms.txt"))
	sections, section := append(checkers.Names(), "run", "participants", "traffic", "effects"), ""
	for line := range strings.Lines(string(text)) {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, "[") {
			section = strings.Trim(line, "[]")
		} else if f := strings.Split(line, "|"); len(f) == 3 && slices.Contains(sections, section) {
			name, label, meaning := strings.TrimSpace(f[0]), strings.TrimSpace(f[1]), strings.TrimSpace(f[2])
			if section == "effects" { // their labels say it all
				label, meaning = capitalize(label), "Summed over a fault's windows; write KIND/"+name+"."
			} else if meaning == "" {
				err = cmp.Or(err, fmt.Errorf("the metric %q needs a meaning in results/report.terms.txt", name))
			}
			all = append(all, reference.Entry{Topic: reference.Metric, Name: name, Group: section, About: label + ". " + meaning})
		}
	}
	return all, err
}
