package priority

import (
	"reflect"
	"strings"
	"testing"
	"time"
)

func TestOrder(t *testing.T) {
	entry := func(name string, seconds time.Duration, properties string) Entry {
		return Entry{Scenario: name, Nodes: 10, Cost: seconds * time.Second, Properties: strings.Fields(properties)}
	}
	got := Format(Order([]Entry{
		entry("subset", 1, "a b"), entry("slow", 50, "a b c d e"), entry("wide", 1, "a b c"), entry("other", 2, "c d"),
		entry("slow-subset", 9, "d"),
	}))
	want := header + "wide 10 1s\n\ta\n\tb\n\tc\nother 10 2s\n\td\nslow 10 50s\n\te\nslow-subset 10 9s\nsubset 10 1s\n"
	if got != want {
		t.Errorf("want\n%s\ngot\n%s", want, got)
	}
}

func TestParse(t *testing.T) {
	table := BuiltIn()
	again, err := Parse(Format(table))
	if err != nil || len(table) == 0 || !reflect.DeepEqual(table, again) {
		t.Errorf("a table of %d scenarios does not survive printing: %v", len(table), err)
	}
	for _, text := range []string{"\ta/b\n", "x 1\n", "x one 1s\n", "x 1 soon\n"} {
		_, err := Parse(text)
		if err == nil || !strings.Contains(err.Error(), File+":1: ") {
			t.Errorf("%q: want an error with the line, got %v", text, err)
		}
	}
}
