package main

import (
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/quantity"
)

// acceptPercentages makes the flags of a command and its subcommands take fractions as scenario files spell them.
func acceptPercentages(cmd *cobra.Command) {
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		switch f.Value.Type() {
		case "float64":
			unit, _ := pflag.UnquoteUsage(f)
			f.Value = numberFlag{f.Value, unit == "PERCENT"}
		case "float64Slice":
			f.Value = numbersFlag{f.Value, f.Value.(pflag.SliceValue)}
		}
	})
	for _, sub := range cmd.Commands() {
		acceptPercentages(sub)
	}
}

type numberFlag struct {
	pflag.Value
	inPercent bool // 10% means 10
}

func (f numberFlag) Set(text string) error {
	if f.inPercent {
		text = strings.TrimSuffix(text, "%")
	}
	return f.Value.Set(plainNumber(text))
}

type numbersFlag struct {
	pflag.Value
	pflag.SliceValue
}

func (f numbersFlag) Set(text string) error {
	items := strings.Split(text, ",")
	for i, item := range items {
		items[i] = plainNumber(item)
	}
	return f.Value.Set(strings.Join(items, ","))
}

// plainNumber rewrites a number of a scenario file that Go cannot parse, such as 10%. It returns other text as it is.
func plainNumber(text string) string {
	if _, err := strconv.ParseFloat(text, 64); err == nil {
		return text
	}
	v, err := quantity.Number(text)
	if err != nil {
		return text
	}
	return strconv.FormatFloat(v, 'f', -1, 64)
}
