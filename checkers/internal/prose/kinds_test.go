package prose_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps/all"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/prose"
)

// undeclared returns the fields that can hold any text, and that neither Kinds nor Exemptions names.
func undeclared(requests []apps.RequestInfo) (fields []string) {
	var exempt []string
	for _, e := range prose.Exemptions() {
		exempt = append(exempt, e.Fields...)
	}
	declared := prose.FieldsOf()
	for _, r := range requests {
		for _, f := range r.Fields {
			holdsText := slices.Contains([]apps.FieldType{apps.FieldText, apps.FieldList, apps.FieldAny}, f.Type) && f.Choices == nil
			isExempt := slices.Contains(exempt, r.Name+"."+f.Name) || slices.Contains(exempt, "*."+f.Name)
			if holdsText && !isExempt && !slices.Contains(declared[r.Name], f.Name) {
				fields = append(fields, r.Name+"."+f.Name)
			}
		}
	}
	return fields
}

func TestEveryTextFieldIsDeclared(t *testing.T) {
	for _, field := range undeclared(all.Catalog().Describe()) {
		t.Errorf("%s can hold text: add it to prose.Kinds, or to prose.Exemptions if no user's prose is stored from it", field)
	}
}

func TestANewTextFieldIsNoticed(t *testing.T) {
	fields := apps.Fields{"title": apps.TextOf(1, 100), "colour": apps.OneOf("red", "green"), "days": apps.IntRange(0, 9)}
	notes := apps.App{Name: "notes", Requests: map[string]apps.Request{"pin_note": {Schema: apps.Schema{Required: fields}}}}
	got := undeclared(apps.NewCatalog(notes).Describe())
	if want := []string{"pin_note.title"}; !slices.Equal(got, want) {
		t.Errorf("undeclared fields: want %v, got %v", want, got)
	}
}

func TestDeclarationsNameWhatExists(t *testing.T) {
	exists := map[string]bool{}
	for _, r := range all.Catalog().Describe() {
		exists[r.Name+"."] = true
		for _, f := range r.Fields {
			exists[r.Name+"."+f.Name], exists["*."+f.Name] = true, true
		}
	}
	require := func(request, field string) {
		t.Helper()
		if !exists[request+"."+field] {
			t.Errorf("there is no request %s with the field %q", request, field)
		}
	}
	for _, k := range prose.Kinds() {
		for _, request := range slices.Concat(k.Replaces, k.Removes) {
			require(request, k.Name)
		}
		for _, request := range k.Creates {
			require(request, "")
		}
		for _, field := range k.Fields {
			if !slices.ContainsFunc(k.Creates, func(request string) bool { return exists[request+"."+field] }) {
				t.Errorf("no request that creates a %s has the field %s", k.Name, field)
			}
		}
		if k.In != "" && !slices.ContainsFunc(prose.Kinds(), func(outer prose.Kind) bool { return outer.Name == k.In }) {
			t.Errorf("a %s is in a %s, which is no kind", k.Name, k.In)
		}
		for _, v := range k.Views {
			require(v.Do, v.Of)
			require(v.Do, v.Limit)
			require(v.Do, v.Skip)
		}
	}
	for _, e := range prose.Exemptions() {
		for _, name := range e.Fields {
			request, field, _ := strings.Cut(name, ".")
			require(request, field)
		}
	}
}
