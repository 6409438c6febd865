package appview

import (
	"cmp"
	"fmt"
)

func learnApp() app {
	return app{
		name: "learn", title: "Learn", overview: "view_courses", page: learnPage,
		views: map[string]string{"view_course": "course", "view_lesson": "lesson", "view_gradebook": "course"},
	}
}

func learnPage(r *Replica, p *Page, e element) {
	all := r.view("view_courses")
	started, complete := 0, 0
	for _, course := range all.list("courses") {
		if standing := course.get("standing"); standing.is("complete") {
			complete++
		} else if standing.int("studied") > 0 {
			started++
		}
	}
	p.View, p.Summary = all, fmt.Sprintf("%s, %d in progress, %d complete", counted(all, "count", "course"), started, complete)
	course := r.nearest(e, "->part_of:3", "Course", firstID(all.list("courses"), "course"))
	p.Nav = []Block{list("Courses", asMenu, "No courses yet.", all.list("courses"), func(v Value) Card {
		c := entry("learn", v.id("course"), v.text("title"), course)
		c.Progress = standing(v.get("standing"))
		return c
	})}
	if course != "" {
		r.course(p, e, course)
	}
}

func standing(v Value) *Progress { return progress(v.int("completed"), v.int("required"), "lessons") }

func learnTone(state string) Tone {
	return cmp.Or(map[string]Tone{"complete": good, "passed": good, "started": active, "submitted": active, "locked": warning, "failed": bad}[state], neutral)
}

func (r *Replica) course(p *Page, e element, id string) {
	v := r.view("view_course", "course", raw(id))
	course := v.get("course")
	if course.isNull() {
		return
	}
	if e.id != "" {
		p.View = v
	}
	mine := course.get("standing")
	p.Title = title(course.text("title"))
	p.Facts = tags(plain("taught by "+r.person(course.id("teacher")).Name), plain(counted(course, "lessons", "lesson")),
		when(!mine.get("average").isNull(), neutral, "average score %d", mine.int("average")), when(mine.is("complete"), good, "complete"))
	p.Main = []Block{{Title: "Next step", Style: asCards, Cards: []Card{nextStep(course)}}}
	for _, module := range first(v.list("modules")) {
		p.Main = append(p.Main, list(title(module.text("title")), asCards, "No lessons.", module.list("lessons"), r.lesson))
	}
	book := r.view("view_gradebook", "course", raw(id))
	p.Side = []Block{r.annotations(course)}
	if lesson := r.nearest(e, "->part_of", "Lesson", ""); lesson != "" {
		p.View = r.view("view_lesson", "lesson", raw(lesson))
		p.Side = append(p.Side, list("Your submissions", asRows, "None for this lesson.", p.View.list("submissions"), r.submission))
	}
	p.Side = append(p.Side,
		list("Learners", asRows, "Nobody has started.", book.list("learners"), func(x Value) Card {
			return Card{By: r.person(x.id("learner")), Progress: standing(x.get("standing"))}
		}),
		list("Waiting for a grade", asRows, "", book.list("pending"), r.submission))
}

func nextStep(course Value) Card {
	next := course.get("next")
	action := next.text("action")
	phrases := map[string]string{
		"study": "Study", "submit": "Submit", "retry": "Try again", "review": "Review the lesson for", "wait": "Wait for the grade of",
		"done": "The course is complete.", "none": "Nothing to do now.",
	}
	c := Card{Title: cmp.Or(phrases[action], title(action)), Tone: active, Progress: standing(course.get("standing"))}
	for _, key := range []string{"assignment", "lesson"} {
		if x := next.get(key); !x.isNull() {
			c.Title, c.To = fmt.Sprintf("%s: %s", c.Title, target(x).Text), target(x).To
			break
		}
	}
	return c
}

func (r *Replica) lesson(v Value) Card {
	c := entry("learn", v.id("lesson"), v.text("title"), "")
	c.Note, c.Tone = when(v.int("minutes") > 0, neutral, "%d min", v.int("minutes")).Text, learnTone(v.text("state"))
	c.Tags = tags(Span{Text: v.text("state"), Tone: c.Tone}, when(v.is("optional"), neutral, "optional"))
	for _, before := range first(v.list("prerequisites")) {
		text := joined("after "+title(before.text("title")), when(before.is("suspended"), warning, "suspended").Text)
		c.Tags = append(c.Tags, tags(Span{Text: text, To: Place{"learn", before.id("lesson")}})...)
	}
	c.Children = cards(v.list("assignments"), func(a Value) Card {
		return Card{
			ID: a.id("assignment"), Title: title(a.text("title")), Note: fmt.Sprint("pass mark ", a.int("pass_mark")),
			Tags: tags(Span{Text: a.text("state"), Tone: learnTone(a.text("state"))}, score(a),
				when(a.int("attempts") > 0, neutral, "%s", counted(a, "attempts", "attempt"))),
		}
	})
	return r.annotated(c, v)
}

func score(v Value) Span { return when(!v.get("score").isNull(), neutral, "score %d", v.int("score")) }

func (r *Replica) submission(v Value) Card {
	return Card{ID: v.id("submission"), By: r.person(v.id("learner")), Quote: v.text("answer"), Text: v.text("feedback"), Tags: tags(score(v))}
}
