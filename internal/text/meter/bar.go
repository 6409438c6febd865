//go:build !wasm

package meter

import (
	"io"
	"os"
	"sync"
	"time"

	"github.com/vbauerster/mpb/v8"
	"github.com/vbauerster/mpb/v8/decor"
	"golang.org/x/term"
)

// New returns a meter that draws bars on a terminal, and otherwise Plain.
func New(w io.Writer, first time.Duration) Meter {
	file, isFile := w.(*os.File)
	if !isFile || !term.IsTerminal(int(file.Fd())) {
		return Plain(w, first)
	}
	return &barMeter{w: w, bars: mpb.New(mpb.WithOutput(w), mpb.WithWidth(18), mpb.WithRefreshRate(200*time.Millisecond))}
}

type barMeter struct {
	mu     sync.Mutex
	w      io.Writer
	bars   *mpb.Progress
	closed bool
}

func (m *barMeter) Write(b []byte) (int, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.closed {
		return m.w.Write(b)
	}
	return m.bars.Write(b)
}

func (m *barMeter) Start(name string) (func(Progress), func()) {
	var mu sync.Mutex
	last := Progress{Text: func() string { return "" }}
	bar := m.bars.New(0, mpb.BarStyle().Lbound("").Rbound("").Filler("━").Tip("━").Padding("─"), mpb.BarRemoveOnComplete(),
		mpb.PrependDecorators(decor.Name(name+" ")),
		mpb.AppendDecorators(decor.Any(func(decor.Statistics) string {
			mu.Lock()
			defer mu.Unlock()
			return " " + last.Text()
		})))
	return func(p Progress) {
			mu.Lock()
			last = p
			mu.Unlock()
			bar.SetTotal(p.Total, false)
			bar.SetCurrent(min(p.Done, p.Total-1))
		}, func() {
			bar.SetTotal(-1, true)
			bar.Abort(true)
		}
}

func (m *barMeter) Close() {
	m.bars.Wait()
	m.mu.Lock()
	m.closed = true
	m.mu.Unlock()
}
