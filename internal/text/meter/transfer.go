package meter

import (
	"fmt"
	"io"
)

// Transfers returns a function that adds the transfer of a file to a meter.
func Transfers(m Meter) func(name string, size int64) (update func(have int64), done func()) {
	return func(name string, size int64) (func(int64), func()) {
		update, done := m.Start(name)
		return func(have int64) {
			update(Progress{have, size, func() string { return fmt.Sprintf("%.1f of %.1f MB", float64(have)/1e6, float64(size)/1e6) }})
		}, done
	}
}

// TransferLog is the output of a command that downloads one file at a time. It has a meter only during a transfer, so the
// command's other output need not go through it.
type TransferLog struct {
	w       io.Writer
	current io.Writer // w, or the meter of the running transfer
}

// NewTransferLog returns a log that writes to w.
func NewTransferLog(w io.Writer) *TransferLog { return &TransferLog{w, w} }

// Notice prints a line.
func (l *TransferLog) Notice(line string) { fmt.Fprintln(l.current, line) }

// Transfer shows a transfer until done is called.
func (l *TransferLog) Transfer(name string, size int64) (update func(have int64), done func()) {
	m := New(l.w, FirstLine)
	l.current = m
	update, end := Transfers(m)(name, size)
	return update, func() {
		end()
		m.Close()
		l.current = l.w
	}
}
