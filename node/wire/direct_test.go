package wire

import (
	"errors"
	"reflect"
	"testing"
)

func TestDirectFitsOneMessageOfVersion4(t *testing.T) {
	f := &Direct{Space: [32]byte{1}, Topic: make([]byte, MaxDirectTopic), Body: make([]byte, MaxDirectBody)}
	b := Append(nil, V4, f)
	if got, err := Decode(V4, b, new(Holder)); err != nil || !reflect.DeepEqual(got, f) || len(b) > MaxMessage || KindName(b) != "direct" {
		t.Fatalf("%d bytes of class %s: %v", len(b), KindName(b), err)
	}
	if _, err := Decode(V3, b, new(Holder)); !errors.Is(err, ErrVersion) {
		t.Errorf("in version 3: %v", err)
	}
	if _, err := Decode(V4, b[:len(b)-1], new(Holder)); !errors.Is(err, ErrTruncated) {
		t.Errorf("truncated: %v", err)
	}
}
