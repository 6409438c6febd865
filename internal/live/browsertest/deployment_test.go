package browsertest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// TestSealedSpace has a user found an encrypted space, and invite through the page.
func TestSealedSpace(t *testing.T) { run(t, "sealed.mjs") }

// TestSavedMeansFinal has the page wait for checkpoints, report their stall, and let the owner end it.
func TestSavedMeansFinal(t *testing.T) {
	slow.Skip(t)
	run(t, "checkpoints.mjs")
}

// TestKeyLeavesWithLastSpace has an owner remove their spaces from a browser, whose next user must be someone else.
func TestKeyLeavesWithLastSpace(t *testing.T) {
	slow.Skip(t)
	run(t, "removal.mjs")
}

// TestIdentities links and removes a device, restores from a recovery file, and keeps two spaces in one profile.
func TestIdentities(t *testing.T) {
	slow.Skip(t)
	run(t, "identities.mjs")
}

// TestDeployment runs the archive of make dist outside the checkout. Each script has a network namespace of its own, in which
// servers and browsers have their default settings for WebRTC.
func TestDeployment(t *testing.T) {
	slow.Skip(t)
	prepare(t)
	isolated := append(isolation(t), "LGOS_HOME="+unpackedArchive(t))
	t.Run("two beacons", func(t *testing.T) {
		folder, _ := runUnder(t, isolated, "two-beacons.mjs")
		out := mustVerify(t, folder, filepath.Join(folder, "beacons"))
		if !strings.Contains(out, "pass confidentiality") {
			t.Errorf("verify has not checked the encryption: %s", out)
		}
	})
	t.Run("updates", func(t *testing.T) {
		folder, _ := runUnder(t, isolated, "updates.mjs")
		mustVerify(t, folder, filepath.Join(folder, "beacon"))
	})
	t.Run("relay", func(t *testing.T) { runUnder(t, isolated, "relay.mjs") })
}

// isolation returns a command that starts a script in a network namespace of its own. It ends in env, so variables may follow.
func isolation(t *testing.T) []string {
	t.Helper()
	for _, tool := range []string{"firefox-esr", "ip", "unshare", "nsenter", "openssl"} {
		_, err := exec.LookPath(tool)
		if err != nil {
			t.Fatalf("%s is missing: run scripts/setup.sh --all, or do without it: BROWSER=off", tool)
		}
	}
	if os.Getuid() != 0 {
		return []string{"unshare", "--map-root-user", "--net", "env", "LGOS_ISOLATED=1"}
	}
	return []string{"unshare", "--net", "env", "LGOS_ISOLATED=1"}
}

// unpackedArchive builds the archive, and returns its folder in a temporary one.
func unpackedArchive(t *testing.T) string {
	dist := exec.CommandContext(t.Context(), filepath.Join(root, "scripts", "dist.sh"))
	dist.Env, dist.Stderr = append(os.Environ(), "GPU=off", "JOBS=off"), t.Output()
	out, err := dist.Output()
	if err != nil {
		t.Fatalf("dist.sh: %v", err)
	}
	lines := strings.Fields(string(out))
	archive, home := filepath.Join(root, lines[len(lines)-1]), t.TempDir()
	defer os.Remove(archive + ".sha256")
	defer os.Remove(archive)
	out, err = exec.CommandContext(t.Context(), "tar", "-xzf", archive, "-C", home, "--strip-components=1").CombinedOutput()
	if err != nil {
		t.Fatalf("tar: %v\n%s", err, out)
	}
	return home
}
