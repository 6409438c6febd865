package external

import (
	"os"
	"os/exec"
	"syscall"
)

// isolate gives a process a group of its own, which Ctrl-C does not reach, and makes it end with this process.
func isolate(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
}

// kill ends a process and those that it started.
func kill(p *os.Process) { _ = syscall.Kill(-p.Pid, syscall.SIGKILL) }
