package release

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding"
	"fmt"
	"io"
	"maps"
	"os"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// Contents is what a build reads from stored files: every value that is not zero, by a path such as
// record.Verdicts[2].Checker. A later build must read the same values. It may read more, as when a struct gains a field.
type Contents map[string]string

// longValue is the length from which a text or a byte string is stored as its length and hash.
const longValue = 48

// Add adds a value and everything that is reachable through its exported fields.
func (c Contents) Add(path string, v any) { c.add(path, reflect.ValueOf(v)) }

// contentsOf returns the contents of one value.
func contentsOf(v any) Contents {
	c := Contents{}
	c.Add("", v)
	return c
}

func (c Contents) add(path string, v reflect.Value) {
	if !v.IsValid() || v.IsZero() {
		return
	}
	if m, ok := v.Interface().(encoding.TextMarshaler); ok && opaque(v.Type()) {
		text, err := m.MarshalText()
		if err != nil {
			text = []byte(err.Error())
		}
		c.addBytes(path, "%q", text)
		return
	}
	switch kind := v.Kind(); {
	case kind == reflect.Pointer || kind == reflect.Interface:
		if kinded, ok := v.Interface().(interface{ Kind() string }); ok && kind == reflect.Interface {
			c[path+".Kind()"] = kinded.Kind()
		}
		c.add(path, v.Elem())
	case kind == reflect.Struct:
		for f, value := range v.Fields() {
			if f.IsExported() {
				c.add(path+"."+f.Name, value)
			}
		}
	case kind == reflect.Map:
		for key, value := range v.Seq2() {
			c.add(fmt.Sprintf("%s[%v]", path, key), value)
		}
	case kind == reflect.Slice || kind == reflect.Array:
		c.addList(path, v)
	case kind == reflect.String:
		c.addBytes(path, "%q", []byte(v.String()))
	case v.CanInt(): // not through Sprint: a String method may be reworded
		c[path] = strconv.FormatInt(v.Int(), 10)
	case v.CanUint():
		c[path] = strconv.FormatUint(v.Uint(), 10)
	case v.CanFloat():
		c[path] = strconv.FormatFloat(v.Float(), 'g', -1, 64)
	case kind == reflect.Bool:
		c[path] = "true"
	}
}

// opaque reports whether t is a struct without exported fields, such as a time or a set of hosts.
func opaque(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && !slices.ContainsFunc(reflect.VisibleFields(t), reflect.StructField.IsExported)
}

func (c Contents) addList(path string, v reflect.Value) {
	if v.Len() == 0 {
		return
	}
	if v.Type().Elem().Kind() == reflect.Uint8 {
		b := make([]byte, v.Len())
		for i := range b {
			b[i] = byte(v.Index(i).Uint())
		}
		c.addBytes(path, "%x", b)
		return
	}
	c[path+".len"] = strconv.Itoa(v.Len())
	for i := range v.Len() {
		c.add(fmt.Sprintf("%s[%d]", path, i), v.Index(i))
	}
}

func (c Contents) addBytes(path, format string, b []byte) {
	if c[path] = fmt.Sprintf(format, b); len(c[path]) >= longValue {
		sum := sha256.Sum256(b)
		c[path] = fmt.Sprintf("%d bytes with SHA-256 %x…", len(b), sum[:6])
	}
}

// Breaks lists the values that a release read and that c lacks or has otherwise.
func (c Contents) Breaks(released Contents) (breaks []string) {
	for _, path := range slices.Sorted(maps.Keys(released)) {
		if got, ok := c[path]; !ok {
			breaks = append(breaks, fmt.Sprintf("%s: want %s, got nothing", path, released[path]))
		} else if got != released[path] {
			breaks = append(breaks, fmt.Sprintf("%s: want %s, got %s", path, released[path], got))
		}
	}
	return breaks
}

// Save writes one sorted line for each value, "PATH\tVALUE", compressed.
func (c Contents) Save(file string) error {
	var b []byte
	for _, path := range slices.Sorted(maps.Keys(c)) {
		b = fmt.Appendf(b, "%s\t%s\n", path, c[path])
	}
	return writeGzip(file, b)
}

// LoadContents reads what Save wrote.
func LoadContents(file string) (Contents, error) {
	b, err := readGzip(file)
	if err != nil {
		return nil, err
	}
	c := Contents{}
	for line := range strings.Lines(string(b)) {
		path, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "\t")
		c[path] = value
	}
	return c, nil
}

func writeGzip(file string, b []byte) error {
	var packed bytes.Buffer
	z, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression) // the level is valid
	z.Write(b)                                                 // Close reports any error
	if err := z.Close(); err != nil {
		return err
	}
	return os.WriteFile(file, packed.Bytes(), 0o644)
}

func readGzip(file string) ([]byte, error) {
	b, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	z, err := gzip.NewReader(bytes.NewReader(b))
	if err == nil {
		b, err = io.ReadAll(z)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return b, nil
}
