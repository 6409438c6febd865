package model

import (
	"bytes"
	"slices"
)

// IsTypedOnByzantineHost reports whether a text was in a request to a Byzantine host, which may pass it on to anyone.
// It reads all such requests, so ask only about a suspected leak.
func (b *History) IsTypedOnByzantineHost(text string) bool {
	sought := []byte(text)
	return text != "" && slices.ContainsFunc(b.byzantineRequests, func(body []byte) bool { return bytes.Contains(body, sought) })
}
