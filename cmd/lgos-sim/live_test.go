//go:build !lean && !wasm

package main

import (
	"bufio"
	"bytes"
	"context"
	"crypto/ed25519"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/live/native"
	"github.com/lifegraph-os/lgos-sim/internal/live/setup"
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
)

// startServing runs a command until its last line. It returns the rows of the output by their heads, and a function that
// interrupts the command and checks that it exits cleanly.
func startServing(t *testing.T, args ...string) (rows map[string]string, interrupt func()) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	output, stdout := io.Pipe()
	var stderr bytes.Buffer
	exited := make(chan int, 1)
	go func() {
		defer stdout.Close()
		exited <- execute(ctx, args, stdout, &stderr)
	}()
	rows = map[string]string{}
	for lines := bufio.NewScanner(output); rows["stop"] == ""; {
		if !lines.Scan() {
			t.Fatalf("%v exited with %d: %s", args, <-exited, &stderr)
		}
		head, text, _ := strings.Cut(lines.Text(), " ")
		rows[head] = strings.TrimSpace(text)
	}
	go io.Copy(io.Discard, output) // a founding prints more
	return rows, func() {
		t.Helper()
		if cancel(); <-exited != exitPass {
			t.Errorf("%v failed when it was interrupted: %s", args, &stderr)
		}
	}
}

func TestLiveAndBeacon(t *testing.T) {
	t.Chdir(t.TempDir())
	if code, _, errs := command(t, "live", "--listen", "127.0.0.1:0"); code != exitUsage || !strings.Contains(errs, "the page is not built") {
		t.Errorf("live without a page: exit %d: %s", code, errs)
	}
	if code, _, errs := command(t, "beacon"); code != exitUsage || !strings.Contains(errs, filepath.Join(defaultData, "beacon.json")) {
		t.Errorf("beacon without a space: exit %d: %s", code, errs)
	}
	assets := t.TempDir()
	putFile(t, filepath.Join(assets, "index.html"), "the page")
	putFile(t, filepath.Join(assets, "node.wasm"), "")
	live := []string{"live", "--listen", "127.0.0.1:0", "--assets", assets, "--udp", "127.0.0.1:0"}

	first, interrupt := startServing(t, append(live, "--name", "Our team")...)
	response, err := http.Get(first["invite"])
	if err != nil {
		t.Fatal(err)
	}
	page, _ := io.ReadAll(response.Body)
	response.Body.Close()
	interrupt()
	if string(page) != "the page" || first["space"] != "Our team, founded in lgos-data" || first["warning"] != "" ||
		!strings.Contains(first["plain"], "not encrypted") {
		t.Errorf("the first start served %q and printed %q", page, first)
	}

	stun, err := net.ListenPacket("udp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer stun.Close()
	iceServer := "stun:" + stun.LocalAddr().String()
	second, interrupt := startServing(t, append(live, "--no-beacon", "--ice-server", iceServer, "--record", "lives")...)
	if !strings.Contains(second["space"], "reopened") || !strings.Contains(second["warning"], "private keys") {
		t.Errorf("the second start printed %q", second)
	}
	for _, link := range []string{"invite", "admin"} {
		_, token, _ := strings.Cut(first[link], "/#join=")
		server, same := strings.CutSuffix(second[link], "/#join="+token)
		s, err := native.Join(t.Context(), server, token, [32]byte{1}, make([]byte, 32))
		if !same || err != nil || s.Name != "Our team" || len(s.ICEServers) != 1 || s.ICEServers[0] != iceServer {
			t.Errorf("the link %s became %s, and gave %+v and %v", first[link], second[link], s, err)
		}
	}
	server, _, _ := strings.Cut(second["invite"], "/#")
	_, interruptBeacon := startServing(t, "beacon", "--server", server, "--udp", "127.0.0.1:0")
	if code, _, errs := command(t, "beacon", "--server", server); code != exitUsage || !strings.Contains(errs, "is in use") {
		t.Errorf("a second beacon: exit %d: %s", code, errs)
	}
	interruptBeacon()
	interrupt()
}

func TestSealedLiveAndBackup(t *testing.T) {
	t.Chdir(t.TempDir())
	putFile(t, "index.html", "the page")
	putFile(t, "node.wasm", "")
	live := []string{"live", "--listen", "127.0.0.1:0", "--assets", ".", "--udp", "127.0.0.1:0"}
	first, interrupt := startServing(t, append(live, "--sealed", "--quota", "5MB", "--space-quota", "2MB", "--spaces-per-member", "1",
		"--page", "https://static.test/lgos/")...)
	fragment, isPage := strings.CutPrefix(first["admin"], "https://static.test/lgos/#")
	link, err := url.ParseQuery(fragment)
	if !isPage || err != nil || first["plain"] != "" {
		t.Fatalf("the first start printed %q", first)
	}
	owner, err := native.Found(t.Context(), link.Get("at"), link.Get("join"), ed25519.NewKeyFromSeed(make([]byte, 32)), make([]byte, 32))
	if err != nil || owner.Quota != 5e6 {
		t.Fatalf("the admin link gave %+v and %v", owner, err)
	}
	found := func(name string) (*setup.Setup, error) {
		return native.FoundAnother(t.Context(), link.Get("at"), owner.Space, ed25519.NewKeyFromSeed(make([]byte, 32)), make([]byte, 32), name, setup.Personal)
	}
	notes, err := found("Notes")
	if err != nil || notes.Quota != 2e6 || notes.Files.Kept != 256<<20 {
		t.Fatalf("founding a space gave %+v and %v", notes, err)
	}
	_, err = found("More notes")
	if err == nil || !strings.Contains(err.Error(), "allows each member (1)") {
		t.Errorf("founding another gave %v, want the limit of one", err)
	}
	for _, args := range [][]string{{"backup", "saved"}, {"restore", "saved", "--data", "restored"}} {
		code, out, errs := command(t, args...)
		if code != exitPass || !strings.Contains(out, "server.json, beacon.json, beacon.db, spaces") {
			t.Errorf("%v: exit %d: %s%s", args, code, out, errs)
		}
	}
	interrupt()

	second, interrupt := startServing(t, append(live, "--data", "restored")...)
	interrupt()
	if !strings.Contains(second["space"], "encrypted, reopened") || second["admin"] != "" || !strings.HasPrefix(second["founded"], `"Notes"`) {
		t.Errorf("the restored server printed %q", second)
	}
	for text, args := range map[string][]string{
		"hand out the plaintext": append(live, "--gun"),
		"write a size such as":   {"live", "--quota", "plenty"},
		"between 0 and 100":      {"live", "--max-spaces", "101"},
		"serves nothing":         {"beacon", "--listen", "127.0.0.1:0"},
		"give only one of":       {"publish", "--rollback", "--percent", "5"},
	} {
		code, _, errs := command(t, args...)
		if code != exitUsage || !strings.Contains(strings.Join(strings.Fields(errs), " "), text) {
			t.Errorf("%v: exit %d, want an error with %q: %s", args, code, text, errs)
		}
	}
}

func TestSystemdUnitHasFlagsOfLive(t *testing.T) {
	unit, err := os.ReadFile("../../scripts/lgos.service")
	if err != nil {
		t.Fatal(err)
	}
	flags := regexp.MustCompile(` --([\w-]+)`).FindAllSubmatch(unit, -1)
	if len(flags) == 0 {
		t.Fatal("the unit has no flags")
	}
	for _, flag := range flags {
		if newLive().Flag(string(flag[1])) == nil {
			t.Errorf("live has no flag%s", flag[0])
		}
	}
}

// TestAdvisedFetchUsesServersFolder runs the command that live prints as another user would: elsewhere, with another default.
func TestAdvisedFetchUsesServersFolder(t *testing.T) {
	home := t.TempDir()
	t.Chdir(home)
	for _, name := range []string{"index.html", "node.wasm"} {
		err := os.WriteFile(name, nil, 0o644)
		if err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("HF_HUB_OFFLINE", "1")
	t.Setenv(modelstore.FolderVariable, "the server's")
	rows, interrupt := startServing(t, "live", "--sealed", "--listen", "127.0.0.1:0", "--assets", ".")
	interrupt()
	_, advice, _ := strings.Cut(rows["models"], ": lgos-sim ")
	words, err := exec.Command("sh", "-c", `printf '%s\n' `+advice).Output()
	if err != nil || advice == "" {
		t.Fatalf("live prints no command that fetches models: %q, %v", rows["models"], err)
	}

	t.Chdir(t.TempDir())
	t.Setenv(modelstore.FolderVariable, "root's")
	args := strings.Split(strings.TrimSpace(string(words)), "\n")
	_, _, errs := command(t, args...)
	want := "cannot download " + filepath.Join(home, "the server's")
	if !strings.Contains(strings.Join(strings.Fields(errs), " "), want) {
		t.Errorf("%s: got %q, want %q", advice, errs, want)
	}
}
