package main

import (
	"fmt"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// TestEveryFlagReadsQuantities gives each flag of each command the spellings of its type or unit.
func TestEveryFlagReadsQuantities(t *testing.T) {
	spellings := map[string][2]string{
		"int": {"010", "10"}, "int64": {"1e3", "1000"}, "uint64": {"1_000", "1000"}, "intSlice": {"1e3, 010", "[1000,10]"},
		"float64": {"10 %", "0.1"}, "float64Slice": {"10%,0.5", "[0.100000,0.500000]"}, "duration": {"1 week", "168h0m0s"},
		"PERCENT": {"10 %", "10"}, "DAYS": {"1 week", "7"},
	}
	commands := []*cobra.Command{newRoot()}
	for i := 0; i < len(commands); i++ {
		cmd := commands[i]
		commands = append(commands, cmd.Commands()...)
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			unit, _ := pflag.UnquoteUsage(f)
			c, isQuantity := spellings[unit]
			if !isQuantity {
				c, isQuantity = spellings[f.Value.Type()]
			}
			switch {
			case unit == "SIZE" && f.Name != "model":
				checkSizeFlag(t, cmd, f)
			case isQuantity && f.Value.Type() != "string":
				err := f.Value.Set(c[0])
				if err != nil || f.Value.String() != c[1] {
					t.Errorf("%s --%s %q: want %s, got %s, %v", cmd.CommandPath(), f.Name, c[0], c[1], f.Value, err)
				}
			}
		})
	}
}

// checkSizeFlag checks that a flag goes through parseSize. One of the type string does so only when its command runs.
func checkSizeFlag(t *testing.T, cmd *cobra.Command, f *pflag.Flag) {
	_, want := parseSize("plenty")
	got := fmt.Sprint(f.Value.Set("plenty"))
	if f.Value.Type() == "string" {
		t.Chdir(t.TempDir())
		args := append(strings.Fields(cmd.CommandPath())[1:], "--"+f.Name, "plenty")
		if strings.Contains(cmd.Use, "NAME") {
			args = append(args, "calm-day")
		}
		if cmd.Flag("commit") != nil {
			args = append(args, "--commit", "abc1234")
		}
		_, _, got = command(t, args...)
	}
	size, err := parseSize("16 kB")
	if !strings.Contains(got, want.Error()) || size != 16_000 {
		t.Errorf("%s --%s: got %q for plenty, and %d, %v for 16 kB", cmd.CommandPath(), f.Name, got, size, err)
	}
}

func TestStrictRefusesAZeroThatIsADefault(t *testing.T) {
	t.Chdir(t.TempDir())
	for flag, value := range map[string]string{"set": "limits=quorum_writes:0", "against-share": "0"} {
		code, _, errs := command(t, "check", "calm-day", "--"+flag, value)
		if code != 0 || !strings.Contains(errs, "0 stands for") {
			t.Errorf("--%s %s: want a warning, got exit %d: %s", flag, value, code, errs)
		}
		for _, cmd := range newRoot().Commands() {
			if cmd.Flag("strict") == nil || cmd.Flag(flag) == nil {
				continue
			}
			code, _, errs = command(t, cmd.Name(), "absent.yaml", "--"+flag, value, "--strict")
			if code != exitUsage || !strings.Contains(errs, "allows no warning") {
				t.Errorf("%s --%s %s --strict: exit %d: %s", cmd.Name(), flag, value, code, errs)
			}
		}
	}
}
