package main

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
)

// typedValue is a flag's value that reads numbers and times as scenario files do. The flag library alone would read 010
// as octal.
type typedValue struct {
	pflag.Value
	canonical func(text string) (string, error)
}

func (v typedValue) Set(text string) error {
	text, err := v.canonical(text)
	if err != nil {
		return err
	}
	return v.Value.Set(text)
}

// typedList is typedValue for values that are separated by commas.
type typedList struct {
	typedValue
	pflag.SliceValue
}

func (v typedList) Set(text string) (err error) {
	items := strings.Split(text, ",")
	for i, item := range items {
		items[i], err = v.canonical(item)
		if err != nil {
			return err
		}
	}
	return v.Value.Set(strings.Join(items, ","))
}

func canonicalInteger(text string) (string, error) {
	i, exact, err := quantity.Integer(text)
	if err != nil || !exact {
		return "", fmt.Errorf("%q is not a whole number", text)
	}
	return i.String(), nil
}

func canonicalNumber(text string) (string, error) {
	if _, err := strconv.ParseFloat(text, 64); err == nil {
		return text, nil
	}
	f, err := quantity.Number(text)
	return strconv.FormatFloat(f, 'f', -1, 64), err
}

func canonicalDuration(text string) (string, error) {
	d, err := quantity.Duration(text)
	return d.String(), err
}

// withoutPercent lets a flag that counts in percent take the sign too.
func withoutPercent(text string) (string, error) {
	number, _ := quantity.CutPercent(text)
	return number, nil
}

// inDays lets a flag that counts days take a time too.
func inDays(text string) (string, error) {
	d, err := quantity.Duration(text)
	if err != nil {
		return text, nil
	}
	return fmt.Sprint(d.Hours() / 24), nil
}

// parseSize parses the value of a flag that takes a positive size.
func parseSize(text string) (int64, error) {
	size, err := quantity.Size(text)
	if err != nil || size == 0 {
		return 0, errors.New("write a size such as 500MB, 2GB or 2GiB")
	}
	return size, nil
}

// useTypedValues wraps the numeric flags of a command and its subcommands.
func useTypedValues(cmd *cobra.Command) {
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		switch f.Value.Type() {
		case "int", "int64", "uint", "uint8", "uint32", "uint64":
			f.Value = typedValue{f.Value, canonicalInteger}
		case "float64":
			f.Value = typedValue{f.Value, canonicalNumber}
		case "intSlice":
			f.Value = typedList{typedValue{f.Value, canonicalInteger}, f.Value.(pflag.SliceValue)}
			f.DefValue = strings.TrimPrefix(f.DefValue, "[]") // which the help would print
		case "float64Slice":
			f.Value = typedList{typedValue{f.Value, canonicalNumber}, f.Value.(pflag.SliceValue)}
			f.DefValue = strings.TrimPrefix(f.DefValue, "[]")
		case "duration":
			if f.Value = (typedValue{f.Value, canonicalDuration}); f.DefValue == "0s" {
				f.DefValue = "0" // which the help leaves out
			}
		}
		switch unit, _ := pflag.UnquoteUsage(f); {
		case unit == "PERCENT" && f.Value.Type() != "string":
			f.Value = typedValue{f.Value, withoutPercent}
		case unit == "DAYS":
			f.Value = typedValue{f.Value, inDays}
		}
	})
	for _, sub := range cmd.Commands() {
		useTypedValues(sub)
	}
}
