package ham

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strconv"
	"testing"
	"time"
)

const cases = 10_000

// outcome is a register's state after a write, as testdata/gun.cjs prints it.
type outcome struct {
	Value json.RawMessage
	State float64
	Wait  float64
	Kept  bool // this write
}

// script runs a script of testdata with the real package under Node.
func script(t *testing.T, name string, args ...string) *exec.Cmd {
	t.Helper()
	library, err := filepath.Abs("../../../third_party/gun")
	if err != nil {
		t.Fatal(err)
	}
	name = filepath.Join("testdata", name)
	for _, file := range []string{filepath.Join(library, "gun.js"), name} { // so that go test's cache notices changes to them
		if _, err := os.Stat(file); err != nil {
			t.Fatalf("run scripts/gun.sh, which fetches the package: %v", err)
		}
	}
	cmd := exec.Command("node", append([]string{name, library}, args...)...)
	cmd.Stderr = os.Stderr
	return cmd
}

// TestCertificate checks that the real package, like the replica, refuses a write under a certificate that has
// expired by its own clock, whichever time the write states.
func TestCertificate(t *testing.T) {
	out, err := script(t, "certificate.cjs").Output()
	if err != nil {
		t.Fatal(err)
	}
	if got, want := string(out), `[{"complaint":"Certificate expired."},{"complaint":"Certificate expired."}]`+"\n"; got != want {
		t.Errorf("a day after it expired, writes by a time before and after that come to %s, want %s", got, want)
	}
}

// TestPackage compares the register with the real package on random writes: a first one, a competing one, and the
// latter's retry if it had to wait.
func TestPackage(t *testing.T) {
	cmd := script(t, "gun.cjs", "1", strconv.Itoa(cases))
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	fates := map[string]int{}
	lines := json.NewDecoder(out)
	for i := range cases {
		var c struct {
			Known, Next         json.RawMessage
			Now, Later          float64
			Before, Then, After outcome
		}
		if err := lines.Decode(&c); err != nil {
			t.Fatalf("case %d: %v", i, err)
		}
		r := &Register{}
		put := func(b []byte, now float64) (o outcome, fate string) {
			m, err := Parse(b)
			fate = "refused"
			if err == nil {
				o.Kept, o.Wait = r.Put(m.Write, now)
				switch {
				case o.Kept:
					fate = "kept"
				case o.Wait > 0:
					fate = "parked"
				default:
					fate = "dropped"
				}
			}
			o.Value, o.State = r.Known.Value, r.Known.State
			return o, fate
		}
		before, _ := put(c.Known, 4e12-1)
		then, fate := put(c.Next, c.Now)
		after := then
		if fates[fate]++; fate == "parked" {
			after, fate = put(c.Next, c.Later)
			fates["then "+fate]++
		}
		if got, want := []outcome{before, then, after}, []outcome{c.Before, c.Then, c.After}; !reflect.DeepEqual(got, want) {
			t.Errorf("case %d: %s, then %s at %f, and at %f:\n%s\nwant\n%s", i, c.Known, c.Next, c.Now, c.Later, show(got), show(want))
		}
	}
	t.Logf("%d cases as in the package: %v", cases, fates)
	for _, fate := range []string{"kept", "dropped", "parked", "refused", "then kept", "then dropped", "then parked"} {
		if fates[fate] < cases/100 {
			t.Errorf("only %d writes were %s", fates[fate], fate)
		}
	}

	var c struct{ Dates, States []float64 }
	if err := lines.Decode(&c); err != nil {
		t.Fatal(err)
	}
	clock := &Clock{}
	for i, d := range c.Dates {
		if got := clock.State(time.Duration(d) * time.Millisecond); got != c.States[i] {
			t.Errorf("reading %d of the clock, at %f, gives %f, want %f", i, d, got, c.States[i])
		}
	}
	if err := cmd.Wait(); err != nil {
		t.Error(err)
	}
}

func show(list []outcome) string {
	b, err := json.Marshal(list)
	if err != nil {
		return err.Error()
	}
	return string(b)
}
