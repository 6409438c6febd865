package learn

import (
	"fmt"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// entry is an item of the field "lessons" of build_course.
type entry struct {
	Module  string `cbor:"module"`
	Title   string `cbor:"title"`
	Minutes int64  `cbor:"minutes"`
	Section []byte `cbor:"section"`
}

func validOutline(raw cbor.RawMessage) string {
	entries, modules, previous := apps.As[[]entry](raw), 0, ""
	for _, x := range entries {
		switch {
		case min(len(x.Module), len(x.Title)) < 1 || max(len(x.Module), len(x.Title)) > 200:
			return "has a lesson whose module or title is not a text of 1 to 200 bytes"
		case x.Minutes < 0 || x.Minutes > longestLesson:
			return "has a lesson whose minutes are out of range"
		case len(x.Section) > 0 && len(x.Section) != len(apps.ID{}):
			return "has a lesson whose section is not an element"
		case x.Module != previous:
			modules, previous = modules+1, x.Module
		}
	}
	if len(entries) < 1 || len(entries) > 24 || modules > 8 {
		return "is not a list of 1 to 24 lessons in at most 8 modules"
	}
	return ""
}

func lacksSection(s *apps.Scene, f apps.Values) string {
	for _, x := range apps.As[[]entry](f["lessons"]) {
		if len(x.Section) > 0 && !s.Is(s.SectionOf(apps.ID(x.Section)), "Section") {
			return "it names a section that is not live"
		}
	}
	return ""
}

// builtAsOutlined reads the new course back, and compares it with the request.
func builtAsOutlined(_, after *apps.Scene, f apps.Values, o *model.Operation) string {
	c, course, entries := newSchool(after), model.ElementOf(o, 0), apps.As[[]entry](f["lessons"])
	linked := func(e apps.ID, source []byte) bool {
		links := after.Links(e)
		return len(source) == 0 && len(links) == 0 || len(source) > 0 && len(links) == 1 && links[0]["element"] == apps.ID(source)
	}
	lessons := c.lessonsOf(course)
	if after.Text(course, "title") != f.Text("title") || !linked(course, apps.As[[]byte](f["document"])) || len(lessons) != len(entries) {
		return "the course has another title, source or number of lessons"
	}
	for i, e := range lessons {
		var needs []apps.ID
		if i > 0 && f.Bool("sequential") {
			needs = lessons[i-1 : i]
		}
		x := entries[i]
		if len(x.Section) > 0 {
			section := after.SectionOf(apps.ID(x.Section))
			x.Section = section[:]
		}
		if after.Text(e, "title") != x.Title || after.Int(e, "minutes", 0, longestLesson) != x.Minutes || !linked(e, x.Section) ||
			after.Text(c.parent(e), "title") != x.Module || i > 0 && (c.parent(e) == c.parent(lessons[i-1])) != (x.Module == entries[i-1].Module) ||
			!slices.Equal(after.Targets(e, "prerequisite"), needs) {
			return fmt.Sprintf("lesson %d differs from the outline", i+1)
		}
	}
	return ""
}
