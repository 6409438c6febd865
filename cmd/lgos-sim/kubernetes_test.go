//go:build !js && !wasip1 && !windows

package main

import (
	"bufio"
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/goccy/go-yaml"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
)

// kubernetesJob is the part of a Job that decides what runs, and what follows an exit.
type kubernetesJob struct {
	Kind string
	Spec struct {
		Template struct {
			Spec struct {
				RestartPolicy string `yaml:"restartPolicy"`
				Containers    []struct {
					Name string
					Args []string
					Env  []struct{ Name, Value string }
				}
			}
		}
		PodFailurePolicy struct {
			Rules []struct {
				Action      string
				OnExitCodes struct {
					ContainerName string `yaml:"containerName"`
					Operator      string
					Values        []int
				} `yaml:"onExitCodes"`
			}
		} `yaml:"podFailurePolicy"`
	}
}

// kubernetesJobs returns the example's Jobs by their subcommand.
func kubernetesJobs(t *testing.T) map[string]*kubernetesJob {
	b, err := os.ReadFile(filepath.Join("..", "..", "scripts", "sweep-kubernetes.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	jobs := map[string]*kubernetesJob{}
	for d := yaml.NewDecoder(bytes.NewReader(b)); ; {
		j := new(kubernetesJob)
		if err := d.Decode(j); err == io.EOF {
			return jobs
		} else if err != nil {
			t.Fatal(err)
		}
		if pod := j.Spec.Template.Spec; j.Kind == "Job" {
			if pod.RestartPolicy != "Never" {
				t.Errorf("container %s: a pod failure policy needs restartPolicy: Never", pod.Containers[0].Name)
			}
			jobs[pod.Containers[0].Args[0]] = j
		}
	}
}

// action returns what the Job controller does after an exit code, for a pod that was not evicted. The first matching
// rule decides.
func (j *kubernetesJob) action(code int) string {
	if code == 0 {
		return "Succeed"
	}
	for _, r := range j.Spec.PodFailurePolicy.Rules {
		if on := r.OnExitCodes; on.ContainerName == j.Spec.Template.Spec.Containers[0].Name && slices.Contains(on.Values, code) == (on.Operator == "In") {
			return r.Action
		}
	}
	return "Count"
}

// pod is a Job's container, run as a local process.
type pod struct {
	*exec.Cmd
	t    *testing.T
	out  *bufio.Scanner
	errs *bytes.Buffer
}

// start runs the Job's command line against the test's server, whose URL holds the login, and then the extra arguments.
func (j *kubernetesJob) start(t *testing.T, url string, extra ...string) *pod {
	c := j.Spec.Template.Spec.Containers[0]
	t.Setenv("NATS_URL", "")
	for _, v := range c.Env {
		if v.Name == "NATS_URL" {
			t.Setenv(v.Name, url)
		}
	}
	args := slices.Clone(c.Args)
	for i := range args[1:] {
		if local, ok := map[string]string{"--nats": url, "--out": t.TempDir(), "--creds": ""}[args[i]]; ok {
			args[i+1] = local
		}
	}
	cmd, out, errs := asCommand(t, append(args, extra...)...)
	limit := time.AfterFunc(3*time.Minute, func() { _ = cmd.Process.Kill() })
	t.Cleanup(func() { limit.Stop() })
	return &pod{cmd, t, bufio.NewScanner(out), errs}
}

// await reads the output up to a line with the given prefix.
func (p *pod) await(prefix string) {
	p.t.Helper()
	for p.out.Scan() {
		if strings.HasPrefix(p.out.Text(), prefix) {
			return
		}
	}
	p.t.Fatalf("%v exited with %d before it printed %q: %s", p.Args[1:], p.exitCode(), prefix, p.errs)
}

func (p *pod) exitCode() int {
	for p.out.Scan() {
	}
	_ = p.Wait() // the exit code reports the error
	return p.ProcessState.ExitCode()
}

func (p *pod) terminate() int {
	if err := p.Process.Signal(syscall.SIGTERM); err != nil {
		p.t.Error(err)
	}
	return p.exitCode()
}

// TestKubernetesExample runs the example's commands against one server, and applies its pod failure policies to their
// exit codes.
func TestKubernetesExample(t *testing.T) {
	slow.Skip(t)
	jobs, url := kubernetesJobs(t), natsServer(t)
	sweep, worker := jobs["sweep"], jobs["worker"]
	if sweep == nil || worker == nil {
		t.Fatalf("want a sweep and a worker, got %v", jobs)
	}
	expect := func(j *kubernetesJob, what string, code int, want string) {
		t.Helper()
		if got := j.action(code); got != want {
			t.Errorf("%s exits with %d: want the action %s, got %s", what, code, want, got)
		}
	}
	quick := []string{"--nodes", "12", "--set", "duration=8s", "--repeat", "0"}

	lead, w := sweep.start(t, url, append(quick, broken(t))...), worker.start(t, url, "--jobs", "2")
	lead.await("        replay  ") // a finding must not keep the sweep from being resumed
	w.await("sweep ")
	expect(worker, "a terminated worker", w.terminate(), "Ignore")
	expect(sweep, "a terminated sweep", lead.terminate(), "Ignore")

	lead, w = sweep.start(t, url, append(quick, "calm-day", "--seeds", "1")...), worker.start(t, url, "--jobs", "1")
	expect(sweep, "a sweep without findings", lead.exitCode(), "Succeed")
	expect(worker, "the worker of a finished sweep", w.exitCode(), "Succeed")

	for _, code := range []int{exitFail, exitNotGreen, exitUsage} {
		expect(sweep, "a sweep that is not green", code, "FailJob")
	}
	expect(worker, "a refused worker", exitUsage, "FailJob")

	lead = sweep.start(t, url, "--replicas", "3")
	if code := lead.exitCode(); code != exitUsage || !strings.Contains(lead.errs.String(), "--replicas 3 needs a cluster") {
		t.Errorf("three replicas on one server: exit %d: %s", code, lead.errs)
	}
}

// TestTerminatedWithoutCode checks the exit codes after SIGTERM without --interrupt-code.
func TestTerminatedWithoutCode(t *testing.T) {
	url := natsServer(t)
	start := func(args ...string) *pod {
		cmd, out, errs := asCommand(t, append(args, "--nats", url)...)
		return &pod{cmd, t, bufio.NewScanner(out), errs}
	}
	lead := start("sweep", "calm-day", "--nodes", "8", "--for", "1h", "--repeat", "0", "--out", t.TempDir())
	w := start("worker", "--jobs", "1", "--idle", "3m")
	w.await("sweep ")
	if worker, sweep := w.terminate(), lead.terminate(); worker != exitPass || sweep != exitNotGreen {
		t.Errorf("want 0 from the worker and 2 from the sweep, got %d and %d", worker, sweep)
	}
}
