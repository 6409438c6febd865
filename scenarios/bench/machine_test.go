package bench

import (
	"strings"
	"testing"
)

const xeonCore = "processor\t: 0\nvendor_id\t: GenuineIntel\nmodel\t\t: 85\nmodel name\t: Intel(R) Xeon(R) CPU @ 2.00GHz\nstepping\t: 3\n\n"

func armCore(part string) string {
	return "processor\t: 0\nBogoMIPS\t: 243.75\nFeatures\t: fp asimd\nCPU implementer\t: 0x41\nCPU architecture: 8\nCPU variant\t: 0x3\n" +
		"CPU part\t: " + part + "\nCPU revision\t: 1\n\n"
}

func TestLinuxMachine(t *testing.T) {
	for _, c := range []struct{ cpuinfo, want string }{
		{xeonCore + xeonCore, "Intel(R) Xeon(R) CPU @ 2.00GHz"},
		{armCore("0xd0c") + armCore("0xd0c"), "ARM implementer 0x41 part 0xd0c"},
		{"model name\t: ARMv8 Processor rev 1 (v8l)\n" + armCore("0xd42"), "ARM implementer 0x41 part 0xd42"},
		{armCore("0xd0b") + armCore("0xd05") + armCore("0xd0b"), "ARM implementer 0x41 part 0xd05 + implementer 0x41 part 0xd0b"},
		{"processor\t: 0\nisa\t\t: rv64imafdc\n\n", ""},
	} {
		files := map[string]string{
			"cpuinfo":              c.cpuinfo,
			"meminfo":              "MemTotal:       16384000 kB\nMemFree:         1000 kB\n",
			"sys/kernel/osrelease": "6.1.0-18-cloud\n",
			"loadavg":              "0.52 0.58 0.59 1/467 4711\n",
		}
		got := linuxMachine(func(name string) string { return files[name] })
		if want := (machineState{c.want, 16384000 << 10, "6.1.0", 0.52}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
	if got := linuxMachine(func(string) string { return "" }); got != (machineState{}) {
		t.Errorf("without /proc: got %+v, want nothing", got)
	}
}

const macSysctl = "machdep.cpu.brand_string: Apple M2 Pro\nhw.memsize: 17179869184\nkern.osrelease: 23.6.0\nvm.loadavg: { 1.52 1.71 1.80 }\n"

func TestMacMachine(t *testing.T) {
	for text, want := range map[string]machineState{
		macSysctl:            {"Apple M2 Pro", 16 << 30, "23.6.0", 1.52},
		"hw.memsize: 1024\n": {memory: 1024},
		"":                   {},
	} {
		if got := macMachine(text); got != want {
			t.Errorf("%q: got %+v, want %+v", text, got, want)
		}
	}
}

// FuzzMachine checks that a CPU's description is one line, whatever the system prints.
func FuzzMachine(f *testing.F) {
	for _, text := range []string{xeonCore, armCore("0xd0c"), macSysctl} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, m := range []machineState{linuxMachine(func(string) string { return text }), macMachine(text)} {
			if strings.Contains(m.cpu, "\n") {
				t.Errorf("the CPU is %q", m.cpu)
			}
		}
	})
}
