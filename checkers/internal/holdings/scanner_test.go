package holdings

import (
	"bytes"
	"compress/gzip"
	"compress/zlib"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"io"
	"slices"
	"testing"
)

func TestScanner(t *testing.T) {
	value := sha256.Sum256(nil)
	amid := func(before int) []byte {
		return slices.Concat(make([]byte, before), value[:], bytes.Repeat([]byte("tail"), 40))
	}
	packed := func(open func(io.Writer) io.WriteCloser, b []byte) []byte {
		out := bytes.NewBufferString("frame")
		w := open(out)
		w.Write(b)
		w.Close()
		return out.Bytes()
	}
	zipped := func(w io.Writer) io.WriteCloser { return gzip.NewWriter(w) }
	deflated := func(w io.Writer) io.WriteCloser { return zlib.NewWriter(w) }
	x := NewScanner[int](len(value))
	x.Add(1, value[:])
	for i, c := range []struct {
		how string
		in  []byte
	}{
		{"unencoded", value[:]}, {"unencoded", amid(3)}, {"in hex", fmt.Appendf(nil, "%x", amid(1))}, {"in hex", fmt.Appendf(nil, "%X", amid(0))},
		{"in base64", base64.StdEncoding.AppendEncode(nil, amid(0))}, {"in base64", base64.URLEncoding.AppendEncode(nil, amid(1))},
		{"in base64", base64.StdEncoding.AppendEncode(nil, amid(2))},
		{"unencoded, compressed", packed(zipped, amid(5))}, {"in hex, compressed", packed(deflated, fmt.Appendf(nil, "%x", amid(5)))},
		{"unencoded, compressed, compressed", packed(zipped, packed(deflated, amid(5)))},
		{"", value[:31]}, {"", packed(zipped, value[1:])}, {"", []byte("\x78\x9c is no stream")},
	} {
		how := ""
		if x.Search(c.in, func(_ int, as string) { how = as }); how != c.how {
			t.Errorf("case %d is found %q, want %q", i, how, c.how)
		}
	}
}

func TestEqualBytesAreScannedOnce(t *testing.T) {
	first, second := sha256.Sum256([]byte{1}), sha256.Sum256([]byte{2})
	frame := bytes.NewBuffer(make([]byte, minRemembered))
	w := zlib.NewWriter(frame)
	fmt.Fprintf(w, "%x %x", first, second)
	w.Close()
	x, in := NewScanner[int](len(first)), frame.Bytes()
	labels := func() (all int) {
		x.Search(in, func(label int, _ string) { all |= label })
		return all
	}
	x.Add(1, first[:])
	if n := testing.AllocsPerRun(3, func() { labels() }); n > 0 || labels() != 1 {
		t.Errorf("a repeated search made %v allocations and found %b, want none and the first value", n, labels())
	}
	x.Add(2, second[:])
	if got := labels(); got != 3 {
		t.Errorf("with a new value the search found %b, want both values", got)
	}
	clear(in)
	if got := labels(); got != 0 {
		t.Errorf("in an overwritten buffer the search found %b, want nothing", got)
	}
}
