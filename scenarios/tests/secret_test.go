package tests_test

import (
	"maps"
	"testing"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// TestSecret runs stories that leak under charter version 2. The checker secret must report that there as a known defect, and
// must decrypt the same texts under version 3 and find no outsider.
func TestSecret(t *testing.T) {
	const shown, readable = "secret/not-shown", "secret/not-readable"
	room := func(kind string, steps ...string) []string {
		return append([]string{
			"by: cat, do: create_channel, with: {name: side}, as: c",
			"by: cat, do: create_room, with: {title: What to do about Dan, kind: " + kind + ", channel: $c}, as: r",
			"by: cat, do: add_room_member, with: {room: $r, user: bob}",
		}, steps...)
	}
	for _, c := range []struct {
		defect string
		texts  int
		steps  []string
	}{
		{"room-titles-are-public", 1, room("private")},
		{"removed-members-return", 1, room("team",
			"at: 5s, by: bob, do: cut",
			"by: cat, do: send_message, with: {channel: $c, text: Bob has to go today}",
			"by: cat, do: remove_room_member, with: {room: $r, user: bob}",
			"at: 8s, by: bob, do: add_room_member, with: {room: $r, user: dan}",
			"do: heal",
			"at: 16s, by: cat, do: send_message, with: {channel: $c, text: the new secret}",
		)},
		{"removed-members-return", 1, room("team",
			"at: 5s, by: ann, do: revoke, with: {who: bob}",
			"at: 8s, by: cat, do: send_message, with: {channel: $c, text: why we let Bob go}",
			"at: 10s, by: ann, do: grant, with: {who: bob, role: guest}",
		)},
		{"answers-are-public", 2, []string{
			"by: cat, do: create_course, with: {title: Sailing}, as: course",
			"by: cat, do: create_module, with: {course: $course, title: Basics}, as: m",
			"by: cat, do: create_lesson, with: {module: $m, title: Knots}, as: l",
			"by: cat, do: create_assignment, with: {lesson: $l, title: Exam, pass_mark: 60}, as: exam",
			"at: 8s, by: bob, do: submit_assignment, with: {assignment: $exam, answer: a bowline holds}, as: s",
			"at: 11s, by: cat, do: grade_submission, with: {submission: $s, score: 90, feedback: right at last}",
			"by: dan, do: view_hub",
		}},
	} {
		t.Run(c.defect, func(t *testing.T) {
			countsUnder := func(version int) map[string]int {
				verdict, _ := passStory(t, keptStory(version, "20s", c.steps...), scenarios.Settings{}).Record.Verdict("secret")
				return keptCounts(verdict)
			}
			old := countsUnder(2)
			if old[c.defect] != 2*c.texts {
				t.Errorf("version 2: want %d texts that are shown and readable, got %v", c.texts, old)
			}
			want := map[string]int{shown: old[shown], readable: old[readable]}
			if got := countsUnder(3); !maps.Equal(got, want) {
				t.Errorf("version 3: want %v, got %v", want, got)
			}
		})
	}
}
