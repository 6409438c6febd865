package inorder

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// The calls take 6, 5, … 1 s of the test's virtual time, so later ones end first.
func TestOrderAndParallelism(t *testing.T) {
	items := []int{6, 5, 4, 3, 2, 1}
	for jobs, want := range map[int]time.Duration{0: 21 * time.Second, 1: 21 * time.Second, 3: 7 * time.Second, 100: 6 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			var got []int
			for n := range Map(items, jobs, sleep) {
				got = append(got, n)
			}
			if took := time.Since(began); !slices.Equal(got, items) || took != want {
				t.Errorf("%d jobs: want %v after %v, got %v after %v", jobs, items, want, got, took)
			}
		})
	}
}

func sleep(seconds int) (int, error) {
	time.Sleep(time.Duration(seconds) * time.Second)
	return seconds, nil
}

func TestBreakWaitsAndBeginsNoMore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var begun, ended atomic.Int32
		count := func(seconds int) (int, error) {
			begun.Add(1)
			defer ended.Add(1)
			return sleep(seconds)
		}
		for range Map([]int{1, 5, 5, 5, 5, 5}, 2, count) {
			break
		}
		if begun.Load() > 3 || ended.Load() != begun.Load() {
			t.Errorf("%d calls began, and %d ended", begun.Load(), ended.Load())
		}
	})
}

func TestPanicReachesTheLoop(t *testing.T) {
	defer func() {
		if text := fmt.Sprint(recover()); !strings.Contains(text, "broken") {
			t.Errorf("want the panic, got %s", text)
		}
	}()
	for range Map([]int{1, 2}, 2, func(int) (int, error) { panic("broken") }) {
	}
}
