package main

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/internal/output/appview"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

type showFlags struct {
	momentFlags
	app, view, element, space string
	with                      []string
	json                      bool
}

func newShow() *cobra.Command {
	f := &showFlags{}
	cmd := &cobra.Command{
		Use:   "show RUN",
		Short: "Print a host's applications at any time of a run",
		Long: `show replays a run up to a given time and prints what the user of one host sees in an application.
Without --app it prints a line for each. It exits 1 if no host can show what was asked for.

RUN is a run's folder, a plan file, or a scenario and seed as NAME@SEED. It may also be the
recording of a real tab or beacon, or a folder of them, with the hosts that verify lists.

The ids at the start of lines name elements. --element opens one, in whichever application shows it.
--view prints one view as the node returns it; lgos-sim list requests has their names.`,
		Example: `  lgos-sim show goals-day@1 --host 3
  lgos-sim show goals-day@1 --app goals --host 3 --at 12s
  lgos-sim show goals-day@1 --view view_timeline --with today=5 --json`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error { return f.show(cmd, args[0]) },
	}
	fs := cmd.Flags()
	fs.StringVar(&f.app, "app", "", "the application: "+strings.Join(appview.Names(), ", "))
	fs.StringVar(&f.element, "element", "", "open the element whose `ID` starts with these digits")
	fs.StringVar(&f.view, "view", "", "print the view with this `NAME`, of --element if it takes one")
	fs.StringArrayVar(&f.with, "with", nil, "another field of --view, as `KEY=VALUE`: a number, true, false, a text, #ID or a user's group")
	fs.StringVar(&f.space, "space", "", "the `NAME` of the space (default: the host's first)")
	fs.BoolVar(&f.json, "json", false, "print the view as JSON, with ids in hexadecimal")
	f.add(cmd, "the `HOST`, a number or a group (default: the first that can show it)", "show")
	return cmd
}

// check reports the mistakes that need no run to be found.
func (f *showFlags) check() error {
	if f.app != "" {
		if err := appview.CheckApp(f.app); err != nil {
			return fmt.Errorf("--app: %w", err)
		}
	}
	if f.element != "" {
		if err := appview.CheckElement(f.element); err != nil {
			return fmt.Errorf("--element %s: %w", f.element, err)
		}
	}
	if f.element != "" && f.view != "" {
		if _, err := appview.ElementField(f.view); err != nil {
			return fmt.Errorf("--element: %w; name its field, as in --with FIELD=#%s", err, f.element)
		}
	}
	if f.app != "" && f.view != "" {
		return errors.New("--app and --view: give one of them")
	}
	for _, field := range f.with {
		if f.view == "" {
			return errors.New("--with needs --view")
		}
		if key, _, ok := strings.Cut(field, "="); !ok || key == "" {
			return fmt.Errorf("--with %s: write KEY=VALUE", field)
		}
	}
	return nil
}

func (f *showFlags) show(cmd *cobra.Command, run string) error {
	if err := f.check(); err != nil {
		return err
	}
	shown, err := f.runToMoment(cmd, run, io.Discard) // the heading names the host
	if err != nil {
		return err
	}
	moment := "the end"
	if cmd.Flags().Changed("at") {
		moment = f.at.String()
	}
	hosts, err := shown.candidates(f.inspected)
	if err != nil {
		return err
	}
	err = shown.printFirst(cmd.OutOrStdout(), hosts, f.space, func(out io.Writer, r *appview.Replica) error {
		if f.view != "" {
			return f.printView(out, r, shown.stage)
		}
		return f.printApp(out, r, moment)
	})
	if err != nil {
		return exit{exitFail, err.Error()}
	}
	return nil
}

func (f *showFlags) printApp(out io.Writer, r *appview.Replica, moment string) error {
	at := appview.Place{App: f.app}
	if f.element != "" {
		id, err := r.Element(f.element)
		if err != nil {
			return err
		}
		at.Element = fmt.Sprintf("%x", id)
	}
	if at == (appview.Place{}) && f.json {
		all, err := r.Overviews()
		if err != nil {
			return err
		}
		return appview.WriteJSON(out, all)
	}
	if at == (appview.Place{}) {
		r.WriteHeading(out, moment)
		r.WriteSummaries(out)
		return nil
	}
	p, err := r.Page(at)
	switch {
	case err != nil:
		return err
	case at.Element != "" && p.Notice != "":
		return errors.New(p.Notice)
	case f.json:
		return appview.WriteJSON(out, p.View)
	}
	r.WriteHeading(out, moment)
	p.WriteText(out)
	return nil
}

func (f *showFlags) printView(out io.Writer, r *appview.Replica, stage *scenarios.Stage) error {
	given, fields := f.with, appview.Fields{}
	if key, err := appview.ElementField(f.view); err == nil && f.element != "" {
		given = append(given, key+"=#"+strings.TrimPrefix(f.element, "#"))
	}
	for _, field := range given {
		key, text, _ := strings.Cut(field, "=")
		value, err := fieldValue(r, text)
		if name, ok := value.(string); ok && takesBytes(f.view, key) {
			value, err = userOfGroup(stage, name)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", key, err)
		}
		fields[key] = value
	}
	v, err := r.View(f.view, fields)
	if err != nil {
		return err
	}
	if f.json {
		return appview.WriteJSON(out, v)
	}
	v.WriteText(out)
	return nil
}

// fieldValue parses the value of --with. Quotes make a text of what would be something else.
func fieldValue(r *appview.Replica, text string) (any, error) {
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return n, nil
	}
	if unquoted, err := strconv.Unquote(text); err == nil {
		return unquoted, nil
	}
	switch {
	case text == "true" || text == "false":
		return text == "true", nil
	case strings.HasPrefix(text, "#"):
		return r.ID(text)
	}
	return text, nil
}

// takesBytes reports whether a field of a view takes bytes, as one for a user does. A text is never valid there.
func takesBytes(view, key string) bool {
	return slices.ContainsFunc(reference.All().Of(reference.Request), func(e reference.Entry) bool {
		isKey := func(f reference.Field) bool { return f.Key == key && f.Type == "bytes" }
		return e.Name == view && slices.ContainsFunc(e.Fields, isKey)
	})
}

// userOfGroup returns the identity of the user of a group's only host.
func userOfGroup(stage *scenarios.Stage, group string) ([]byte, error) {
	hosts, err := hostsOfGroup(stage, group)
	if err != nil {
		return nil, err
	}
	if len(hosts) > 1 {
		return nil, fmt.Errorf("the group %s has %d users; name a group of one host, or write the user's key as #ID", group, len(hosts))
	}
	return stage.Hosts[hosts[0]-1].Identity[:], nil
}
