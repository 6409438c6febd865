package refgen

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
)

// requests returns the entries of all requests, from their rows in the checkers' tables.
func requests() (all reference.Entries, _ error) {
	var errs []error
	for _, r := range checkers.Requests() {
		if r.About == "" {
			errs = append(errs, fmt.Errorf("%s needs About in its row in checkers/internal/apps", r.Name))
		}
		e := reference.Entry{Topic: reference.Request, Name: r.Name, Group: r.App, About: r.About}
		for _, f := range r.Fields {
			if f.About == "" {
				errs = append(errs, fmt.Errorf("%s needs the field %s in the Meanings of its row in checkers/internal/apps", r.Name, f.Name))
			}
			field := reference.Field{Key: f.Name, Type: string(f.Type)}
			describeField(&field, "", f.About, nil)
			field.Required = f.Required
			e.Fields = append(e.Fields, field)
		}
		all = append(all, e)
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
