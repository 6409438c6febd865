package main

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// flagSynonyms has, by command, a second name for each released flag whose name means something else in another command.
var flagSynonyms = map[string]map[string]string{
	"run":     {"workers": "threads"},
	"replay":  {"workers": "threads"},
	"twice":   {"workers": "threads"},
	"sweep":   {"repeat": "repeat-share", "seeds": "runs"},
	"mutants": {"against": "detections", "share": "shard"},
	"shrink":  {"tries": "max-runs"},
	"explore": {"tries": "max-points"},
	"explain": {"tries": "reruns"},
}

// synonymValue is the value of a flag under its second name. Setting it counts as giving the released flag.
type synonymValue struct {
	pflag.Value
	released *pflag.Flag
}

func (v synonymValue) Set(text string) error {
	v.released.Changed = true
	return v.Value.Set(text)
}

// addSynonyms declares flagSynonyms. The help describes each flag under its second name.
func addSynonyms(root *cobra.Command) {
	for _, cmd := range root.Commands() {
		for name, synonym := range flagSynonyms[cmd.Name()] {
			released := cmd.Flags().Lookup(name)
			cmd.Flags().Var(synonymValue{released.Value, released}, synonym, released.Usage)
			released.Usage = "the same as --" + synonym
		}
	}
}

// nameAsGiven returns the name under which the command line has a flag.
func nameAsGiven(cmd *cobra.Command, name string) string {
	synonym := flagSynonyms[cmd.Name()][name]
	if cmd.Flags().Changed(synonym) {
		return synonym
	}
	return name
}
