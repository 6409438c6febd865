package main

import (
	"cmp"
	"errors"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

//go:wasmexport lgos_agent_1
func run() { guest.Run(buildCourse) }

func buildCourse(args guest.Map) (any, error) {
	view, err := guest.Query("view_document", guest.Map{"document": args.Bytes("document")})
	if err != nil {
		return nil, err
	}
	modules := structure(readSections(view))
	if len(modules) == 0 {
		return nil, errors.New("the document does not exist, or has no sections to make lessons of")
	}
	var lessons []any
	for _, m := range modules {
		for _, l := range m.lessons {
			lessons = append(lessons, guest.Map{"module": shorten(m.title), "title": shorten(l.title), "minutes": l.minutes(), "section": l.id})
		}
	}
	op, err := guest.Propose("build_course", guest.Map{
		"title": shorten(cmp.Or(view.Text("title"), modules[0].title)), "document": args.Bytes("document"), "lessons": lessons, "sequential": true,
	})
	return guest.Map{"course": append(op, 0), "lessons": len(lessons)}, err
}
