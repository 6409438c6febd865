package release

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// Names is what users write in command lines and files, by group. A name has no spaces. It may end in its type or value,
// as in --nodes=int, so that a change of either counts as a removal.
type Names map[string][]string

// Add adds names to a group.
func (n Names) Add(group string, names ...string) { n[group] = append(n[group], names...) }

// Bytes returns one sorted line for each group: "GROUP: NAME NAME …".
func (n Names) Bytes() []byte {
	var b []byte
	for _, group := range slices.Sorted(maps.Keys(n)) {
		b = fmt.Appendf(b, "%s: %s\n", group, strings.Join(slices.Compact(slices.Sorted(slices.Values(n[group]))), " "))
	}
	return b
}

// ParseNames reads what Bytes wrote.
func ParseNames(b []byte) (Names, error) {
	n := Names{}
	for i, line := range strings.Split(strings.TrimSuffix(string(b), "\n"), "\n") {
		group, names, ok := strings.Cut(line, ":")
		if !ok {
			return nil, fmt.Errorf("line %d: want GROUP: NAME NAME …, got %q", i+1, line)
		}
		n.Add(group, strings.Fields(names)...)
	}
	return n, nil
}

// Breaks lists the names of a release that n lacks. Additions are allowed, also of alternatives to a flag's type, as
// in uint|group.
func (n Names) Breaks(released Names) (breaks []string) {
	for _, group := range slices.Sorted(maps.Keys(released)) {
		for _, name := range released[group] {
			widened := func(s string) bool { return strings.HasPrefix(s, name+"|") }
			if slices.Contains(n[group], name) || slices.ContainsFunc(n[group], widened) {
				continue
			}
			key, was, _ := strings.Cut(name, "=")
			if i := slices.IndexFunc(n[group], func(s string) bool { return strings.HasPrefix(s, key+"=") }); i >= 0 {
				breaks = append(breaks, fmt.Sprintf("%s: %s changed from %s to %s", group, key, was, n[group][i][len(key)+1:]))
			} else {
				breaks = append(breaks, fmt.Sprintf("%s: %s was removed", group, key))
			}
		}
	}
	return breaks
}

// AddCommands adds a command's flags and its subcommands, hidden ones included, under each of their names.
func (n Names) AddCommands(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	n.addCommand(root.Name(), root)
}

func (n Names) addCommand(path string, cmd *cobra.Command) {
	cmd.InitDefaultHelpFlag()
	cmd.InitDefaultVersionFlag()
	add := func(f *pflag.Flag) {
		group := "flags of " + path
		n.Add(group, "--"+f.Name+"="+f.Value.Type())
		if f.Shorthand != "" {
			n.Add(group, "-"+f.Shorthand+"=--"+f.Name)
		}
		if f.NoOptDefVal != "" && f.Value.Type() != "bool" {
			n.Add("flags with an optional value of "+path, "--"+f.Name)
		}
	}
	cmd.LocalFlags().VisitAll(add)
	cmd.InheritedFlags().VisitAll(add)
	for _, sub := range cmd.Commands() {
		for _, name := range append([]string{sub.Name()}, sub.Aliases...) {
			n.Add("commands of "+path, name)
			n.addCommand(path+" "+name, sub)
		}
	}
}
