package external

import (
	"strings"
	"testing"
)

var crashes = map[string]string{
	"json.JSONDecodeError at node.py:7": `Traceback (most recent call last):
  File "/app/node.py", line 3, in step
KeyError: 'handled'
Traceback (most recent call last):
  File "/app/node.py", line 9, in <module>
  File "/app/node.py", line 7, in step
    json.loads(data)
  File "/usr/lib/python3/json/decoder.py", line 355, in raw_decode
json.JSONDecodeError: char 12`,
	"TypeError at node.cjs:12": `TypeError: x is not a function
    at JSON.parse (<anonymous>)
    at get (/app/node_modules/lib/index.js:3:1)
    at Node.take (/app/node.cjs:12:5)
    at node:internal/main:28:49

Node.js v20.0.0`,
	"Error at node.mjs:2":                             "Error: no\n    at file:///app/node.mjs:2:7",
	"java.lang.ArithmeticException at Node.java:5":    "Exception in thread \"main\" java.lang.ArithmeticException: / by zero\n\tat Node.step(Node.java:5)",
	"panic at main.go:8":                              "panic: index 7\n\ngoroutine 1 [running]:\nmain.step(...)\n\t/app/main.go:8 +0x1d\nexit status 2",
	"panic at main.rs:4":                              "thread 'main' panicked at src/main.rs:4:5:\nindex 7",
	`exit status 1 after "no key _ in [_] at host _"`: "no key 'a' in [1, 2, 3] at host 2\n",
	"exit status 1":                                   "",
}

func TestSignaturesOfCrashes(t *testing.T) {
	for want, output := range crashes {
		got, _ := describeCrash("exit status 1", strings.Split(output, "\n"), "/app")
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func FuzzDescribeCrash(f *testing.F) {
	for _, output := range crashes {
		f.Add(output)
	}
	f.Fuzz(func(t *testing.T, output string) {
		signature, summary := describeCrash("exit status 1", strings.Split(output, "\n"), "/app")
		if signature == "" || len(signature) > 1100 || strings.Contains(signature+summary, "\n") {
			t.Errorf("got %q and %q, want a short line each", signature, summary)
		}
	})
}
