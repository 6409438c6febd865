// Package probe holds the flags that an instrumented node sets. Only a compiler overlay imports it into the node: see
// change.Change.Overlay.
package probe

import "reflect"

// Max is the most blocks, and the most functions, that one build can probe.
const Max = 1 << 16

// Blocks and Functions have a 1 for each that has run since its flag was cleared. A process makes one run at a time, so
// the flags belong to that run.
var Blocks, Functions [Max]byte

// comparing is true while an expression is evaluated only for a comparison. The functions that it calls may have probes too. These
// must set no flag, since the plain node would not have run them, and compare nothing, which a recursion would repeat without end.
var comparing bool

// Reach sets the flag of a block. It returns 0, for a probe inside an expression.
func Reach(block int) int {
	if !comparing {
		Blocks[block] = 1
	}
	return 0
}

// Outcome returns the value of a condition. It sets the flag of a block if that is true, and otherwise the flag of the next block.
func Outcome[B ~bool](block int, value B) B {
	if !value {
		block++
	}
	Reach(block)
	return value
}

// Result is the outcome of an expression that was evaluated for a comparison.
type Result uint8

const (
	skipped Result = iota
	wasFalse
	wasTrue
	panicked // as the old condition does where the new one has gained a check for nil
)

// Old evaluates an expression for the sake of a block, unless both flags of Compare are set already. The expression must have no side effect.
func Old(block int, expression func() bool) (r Result) {
	if comparing || Blocks[block] == 1 && Blocks[block+1] == 1 {
		return skipped
	}
	comparing = true
	defer func() {
		comparing = false
		if recover() != nil {
			r = panicked
		}
	}()
	if expression() {
		return wasTrue
	}
	return wasFalse
}

// Compare returns the value of a condition. It sets the flag of a block if the old condition had another, and otherwise that of the next.
func Compare[B ~bool](block int, old Result, value B) B {
	same := old == wasTrue && bool(value) || old == wasFalse && !bool(value)
	if same {
		block++
	}
	if old != skipped {
		Blocks[block] = 1
	}
	return value
}

// Note is Compare for an expression that is true if there is a difference. It returns 0, as Reach does.
func Note(block int, old Result) int {
	Compare(block, old, false)
	return 0
}

// Differ reports whether two values have different contents.
func Differ[T any](a, b T) bool { return !reflect.DeepEqual(a, b) }

// IsSet reports whether a value differs from the zero value of its type.
func IsSet[T any](value T) bool { return !reflect.ValueOf(&value).Elem().IsZero() }
