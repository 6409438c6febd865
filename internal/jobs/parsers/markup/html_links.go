package markup

import (
	"cmp"
	"encoding/base64"
	"net/url"
	"strings"

	"golang.org/x/net/html"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/parsers/flow"
	"github.com/lifegraph-os/lgos-sim/node/ingest"
)

// resolve returns the address of a link or an image. Without a base, a relative one stays relative.
func (p *page) resolve(address string) string {
	if address == "" || p.base == "" || len(p.base) > ingest.MaxAddress {
		return p.Address(address)
	}
	base, errBase := url.Parse(p.base)
	target, errTarget := url.Parse(address)
	switch {
	case errBase != nil || errTarget != nil:
		p.Note("malformed addresses were not resolved against its base")
	case target.IsAbs():
	case base.IsAbs() || strings.HasPrefix(p.base, "/") || strings.HasPrefix(address, "/"):
		address = base.ResolveReference(target).String()
	case target.Path == "":
		address = base.EscapedPath() + address
	default: // the base is relative itself, and ResolveReference would make it begin at the root
		folder := base.EscapedPath()
		address = folder[:strings.LastIndexByte(folder, '/')+1] + address
	}
	return p.Address(address)
}

// addImage replaces an image that the page contains by its hash. Any other keeps its address.
func (p *page) addImage(f *flow.Flow, n *html.Node, style flow.Style) {
	alt, src := textOf(n, "alt"), textOf(n, "src")
	if strings.EqualFold(src[:min(len(src), len("data:"))], "data:") {
		src = p.embed(src[len("data:"):])
	} else {
		src = p.resolve(src)
	}
	if src == "" {
		f.Note(noteLostImage)
		f.Apart(alt, style) // as a browser shows it
	}
	f.Image(src, alt)
}

// embed returns the address for the rest of a data URL, or "" if it is malformed.
func (p *page) embed(rest string) string {
	header, payload, _ := strings.Cut(rest, ",")
	payload, err := url.PathUnescape(payload)
	data := []byte(payload)
	if err == nil && strings.HasSuffix(header, ";base64") {
		data, err = base64.RawStdEncoding.DecodeString(strings.TrimRight(strings.Join(strings.Fields(payload), ""), "="))
	}
	if err != nil {
		return ""
	}
	mediaType, _, _ := strings.Cut(header, ";")
	return p.Embed(data, cmp.Or(mediaType, ingest.UnknownType))
}
