// Package proptest runs a property test of rapid with its own number of cases. rapid's default of 100 misses bugs that need a
// rare order of operations, and the costs of a case differ a thousandfold between tests.
//
// Give a test as many cases as fit into about two seconds. They are a number and not a time, so that every machine checks the same.
package proptest

import (
	"flag"
	"os"
	"strconv"
	"sync"
	"testing"

	"pgregory.net/rapid"
)

const (
	checksFlag = "rapid.checks"

	rapidShortShare = 5  // under -short, rapid runs one in this many of its cases
	shortShare      = 20 // and Check one in this many
	leastCases      = 20
)

// flagInUse is held while a test runs, because rapid takes the number of cases only from its flag.
var flagInUse sync.Mutex

// chosenByUser reports whether the command line or the environment sets the number of cases, as make soak does.
// Its first call precedes this package's own changes of the flag.
var chosenByUser = sync.OnceValue(func() bool {
	_, chosen := os.LookupEnv("RAPID_CHECKS")
	flag.Visit(func(f *flag.Flag) { chosen = chosen || f.Name == checksFlag })
	return chosen
})

// Check is rapid.Check with a number of cases. Under -short, it runs a twentieth of them.
func Check(t *testing.T, cases int, property func(*rapid.T)) {
	t.Helper()
	if testing.Short() {
		cases = max(cases/shortShare, leastCases)
	}
	CheckAlways(t, cases, property)
}

// CheckAlways is Check with all cases under -short too. It is for the rules on which replicas must agree.
func CheckAlways(t *testing.T, cases int, property func(*rapid.T)) {
	t.Helper()
	flagInUse.Lock()
	defer flagInUse.Unlock()
	if testing.Short() {
		cases *= rapidShortShare
	}
	if !chosenByUser() {
		if err := flag.Set(checksFlag, strconv.Itoa(cases)); err != nil {
			t.Fatal(err)
		}
	}
	rapid.Check(t, property)
}
