package bounded

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"
)

func TestLimitIsExact(t *testing.T) {
	limit := Limit{Bytes: 10 << 10, Of: "a test"}
	for _, size := range []int{0, 1, 4 << 10, 10 << 10, 10<<10 + 1} {
		content, name := strings.Repeat("x", size), filepath.Join(t.TempDir(), "file")
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		for _, argument := range []string{name, "-"} {
			got, err := ReadArgument(argument, iotest.HalfReader(strings.NewReader(content)), limit)
			_, refused := errors.AsType[*TooLarge](err)
			if refused != (size > 10<<10) || !refused && string(got) != content {
				t.Errorf("%d bytes from %s: got %d, and %v", size, argument, len(got), err)
			}
		}
	}
}

func TestTruncationIsAnError(t *testing.T) {
	_, err := Read("x", io.MultiReader(strings.NewReader("a"), iotest.ErrReader(io.ErrUnexpectedEOF)), Limit{Bytes: 1 << 10})
	if !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("got %v", err)
	}
}
