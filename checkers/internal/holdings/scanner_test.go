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
