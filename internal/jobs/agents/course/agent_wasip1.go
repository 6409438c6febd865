package main

import (
	"cmp"
	"errors"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/agents/assist"
	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

//go:wasmexport lgos_agent_1
func run() { guest.Run(buildCourse) }

func buildCourse(args guest.Map) (any, error) {
	models := assist.For(args)
	if args.Text("topic") != "" {
		return draftCourse(models, args.Text("topic"), guest.Map{}, "an outline needs the model "+assist.Instruction+" and a topic in English")
	}
	document := args.Bytes("document")
	view, err := guest.Query("view_document", guest.Map{"document": document})
	if err != nil {
		return nil, err
	}
	modules := structure(readSections(view))
	if len(modules) == 0 {
		return draftCourse(models, view.Text("title"), guest.Map{"document": document}, "the document does not exist, or has no sections to make lessons of")
	}
	var lessons []any
	for _, m := range modules {
		for _, l := range m.lessons {
			lessons = append(lessons, guest.Map{"module": shorten(m.title), "title": shorten(l.title), "minutes": l.minutes(), "section": l.id})
		}
	}
	op, err := guest.Propose("build_course", guest.Map{
		"title": shorten(cmp.Or(view.Text("title"), modules[0].title)), "document": document, "lessons": lessons, "sequential": true,
	})
	return guest.Map{"course": append(op, 0), "lessons": len(lessons), "method": "headings"}, err
}

// draftCourse has a model name the lessons, and says so in a hint. It adds them to the fields of build_course.
func draftCourse(models *assist.Models, topic string, fields guest.Map, otherwise string) (any, error) {
	titles := models.Outline(shorten(topic))
	if len(titles) < 2 {
		return nil, errors.New(otherwise)
	}
	var lessons []any
	for _, title := range titles[:min(len(titles), maxLessons)] {
		lessons = append(lessons, guest.Map{"module": "Lessons", "title": shorten(title)})
	}
	fields["title"] = shorten(topic)
	fields["lessons"] = lessons
	fields["sequential"] = true
	op, err := guest.Propose("build_course", fields)
	if err != nil {
		return nil, err
	}
	course := append(op, 0)
	_, err = guest.Propose("post_hint", guest.Map{"about": course, "kind": "origin", "value": guest.Map{"method": assist.InstructionName}})
	return guest.Map{"course": course, "lessons": len(lessons), "method": assist.InstructionName}, err
}
