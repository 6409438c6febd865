package browsertest

import (
	"path/filepath"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/models"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestChat has two users react, edit, reply in threads, exchange files, search a long history and have it summarized.
func TestChat(t *testing.T) {
	slow.Skip(t)
	runWithAgents(t, "chat-screen.mjs")
}

// TestChatSearchByMeaning has a user allow the multilingual model, and find another's message in another language.
func TestChatSearchByMeaning(t *testing.T) {
	slow.Skip(t)
	if models.RuledOut() != "" {
		t.Skip(models.RuledOut())
	}
	prepare(t)
	code, out := lgosSim(t, "models", "fetch", "text.embed.multilingual")
	if code != 0 {
		t.Fatal(out)
	}
	err := runMake("web")
	if err != nil {
		t.Fatal(err)
	}
	run(t, "chat-meaning.mjs")
}

// TestHub has a user follow the dashboard into every application while another works, and both keep a team's feed.
func TestHub(t *testing.T) {
	slow.Skip(t)
	runWithAgents(t, "hub.mjs")
}

// TestAccess has an admin limit a member by a policy, give access for a time, delegate, and sell and renew a plan.
func TestAccess(t *testing.T) {
	slow.Skip(t)
	folder, _ := run(t, "access.mjs")
	mustVerify(t, folder, filepath.Join(folder, "beacon"))
}
