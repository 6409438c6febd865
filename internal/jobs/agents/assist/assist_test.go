package assist

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/agent/guest"
)

// answering returns models that give one output, or fail if it is empty, and the lines that they log.
func answering(output string) (*Models, *[]string) {
	var log []string
	infer := func(string, []byte) ([]byte, error) {
		if output == "" {
			return nil, errors.New("no model")
		}
		return []byte(output), nil
	}
	return &Models{Allowed(guest.Map{"models": true}), infer, func(line string) { log = append(log, line) }}, &log
}

func TestAnswersAreTrimmed(t *testing.T) {
	for answer, want := range map[string][2]string{
		" Version 2.4 is out. It has more":  {"Version 2.4 is out.", "Version 2.4 is out."},
		"ready to use\n\nCompost is":        {"ready to use", "ready to use"},
		"a text that the limit of tokens c": {"a text that the limit of tokens c…", "a text that the limit of tokens"},
	} {
		m, _ := answering(answer)
		got := [2]string{m.Summarize("text", []string{"A text."}), m.Continue("Title", "A text")}
		if got != want {
			t.Errorf("%q gives the summary and the continuation %q, want %q", answer, got, want)
		}
	}
	m, _ := answering(" **Data Types**: Their use.\n2. Joins\n\nA remark. Another\n3. \"joins\"\n4. Query Optim")
	got := m.Outline("SQL")
	if !slices.Equal(got, []string{"Data Types", "Joins"}) {
		t.Errorf("the outline is %q", got)
	}
}

func TestFailuresAreLogged(t *testing.T) {
	missing, log := answering("")
	if missing.Embed([]string{"a"}) != nil || missing.Summarize("text", []string{"A text."}) != "" || missing.Outline("SQL") != nil || len(*log) != 3 {
		t.Errorf("a missing model gives a result, or logs %q", *log)
	}
	m, log := answering("odd")
	if m.Embed([]string{"a"}) != nil || m.Continue("", "Сервер не отвечает, OK") != "" {
		t.Error("a malformed embedding or a Russian text gives a result")
	}
	if !strings.Contains((*log)[0], "wrong size") || !strings.Contains((*log)[1], "not English") {
		t.Errorf("the log is %q", *log)
	}
	m.Allowed = Allowed(guest.Map{"models": []any{Embedding}})
	if m.Summarize("text", []string{"A text."}) != "" {
		t.Error("a model that the run does not allow gives a result")
	}
}
