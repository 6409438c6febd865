//go:build !lean

package modelstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
)

// hubClient makes requests to Hugging Face or a mirror. It honours HTTPS_PROXY and NO_PROXY.
type hubClient struct {
	address *url.URL
	token   string // empty if there is none, or once the hub has refused it
}

func newHubClient(endpoint, token string) (*hubClient, error) {
	address, err := url.Parse(endpoint)
	if err != nil || address.Host == "" || address.Scheme != "http" && address.Scheme != "https" {
		return nil, errors.New("HF_ENDPOINT is not an address that starts with http:// or https://")
	}
	if strings.ContainsFunc(token, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return nil, errors.New("HF_TOKEN has a character that no token has, such as a space or a line break")
	}
	if address.User != nil { // the address has credentials of its own
		token = ""
	}
	return &hubClient{address, token}, nil
}

func (h *hubClient) locate(m Model, f File) *url.URL {
	return h.address.JoinPath(m.Name, "resolve", m.Revision, f.Path)
}

// sendsToken reports whether a request to an address carries the token: only with the hub's own scheme, host and port.
func (h *hubClient) sendsToken(to *url.URL) bool {
	return h.token != "" && to.Scheme == h.address.Scheme && strings.EqualFold(to.Host, h.address.Host)
}

// RoundTrip adds the token to one request of a chain of redirects. As a header of the first request, http.Client would
// pass it on to subdomains and to other ports.
func (h *hubClient) RoundTrip(r *http.Request) (*http.Response, error) {
	if h.sendsToken(r.URL) {
		r = r.Clone(r.Context())
		r.Header.Set("Authorization", "Bearer "+h.token)
	}
	return http.DefaultTransport.RoundTrip(r)
}

// content is the body of a response.
type content struct {
	io.ReadCloser
	start      int64 // within the file: the offset that was asked for, or 0
	mayBeShort bool  // the response does not claim to hold the whole file
}

var errRange = errors.New("the server does not send the range that was asked for")

// get requests a file from an offset on.
func (h *hubClient) get(ctx context.Context, source *url.URL, offset int64, notice func(string)) (*content, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, source.String(), nil)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Accept-Encoding", "identity")
	if offset > 0 {
		request.Header.Set("Range", fmt.Sprintf("bytes=%d-", offset))
	}
	response, err := (&http.Client{Transport: h}).Do(request)
	if err != nil {
		return nil, transientError{error: cmp.Or(context.Cause(ctx), errors.Unwrap(err), err)} // the outer error only repeats the address
	}
	code := response.StatusCode
	switch {
	case code == http.StatusOK:
		return &content{response.Body, 0, response.ContentLength < 0}, nil
	case code == http.StatusPartialContent && strings.HasPrefix(response.Header.Get("Content-Range"), fmt.Sprintf("bytes %d-", offset)):
		return &content{response.Body, offset, true}, nil
	}
	response.Body.Close()
	switch {
	case code == http.StatusPartialContent, code == http.StatusRequestedRangeNotSatisfiable:
		return nil, errRange
	case code == http.StatusUnauthorized && h.sendsToken(response.Request.URL):
		notice("the hub refuses HF_TOKEN; trying without it")
		h.token = ""
		return h.get(ctx, source, offset, notice)
	}
	return nil, h.statusError(response)
}

// head returns the response that describes a file. It follows the hub's redirects to itself, as for a renamed repository, but
// not the one to the file's storage, which has the description.
func (h *hubClient) head(ctx context.Context, source *url.URL) (*http.Response, error) {
	const maxRedirects = 10
	request, err := http.NewRequestWithContext(ctx, http.MethodHead, source.String(), nil)
	if err != nil {
		return nil, err
	}
	client := &http.Client{Transport: h, CheckRedirect: func(next *http.Request, via []*http.Request) error {
		describes := next.Response.Header.Get("X-Linked-Etag") != ""
		if describes || !strings.EqualFold(next.URL.Host, h.address.Host) || len(via) == maxRedirects {
			return http.ErrUseLastResponse
		}
		return nil
	}}
	response, err := client.Do(request)
	if err != nil {
		return nil, transientError{error: cmp.Or(errors.Unwrap(err), err)}
	}
	response.Body.Close()
	if failure, transient := errors.AsType[transientError](h.statusError(response)); transient {
		return nil, failure
	}
	return response, nil
}

// statusError never quotes the response's body, which the server chooses.
func (h *hubClient) statusError(response *http.Response) error {
	code := response.StatusCode
	err := fmt.Errorf("status %d %s", code, http.StatusText(code))
	if h.token == "" && (code == http.StatusUnauthorized || code == http.StatusForbidden || code == http.StatusTooManyRequests) {
		err = fmt.Errorf("%w (it may help to set HF_TOKEN to a valid access token)", err)
	}
	if code >= 500 || code == http.StatusTooManyRequests || code == http.StatusRequestTimeout {
		return transientError{err, toldWait(response.Header)}
	}
	return err
}

// toldWait returns the longest pause that the headers ask for, or 0 if they ask for none. It adds a second, because they
// count whole seconds.
func toldWait(header http.Header) time.Duration {
	var wait time.Duration
	atLeast := func(seconds string) {
		n, err := strconv.ParseUint(seconds, 10, 31) // a greater number gives the greatest
		if err == nil || errors.Is(err, strconv.ErrRange) {
			wait = max(wait, time.Duration(n+1)*time.Second)
		}
	}
	atLeast(header.Get("Retry-After"))
	until, err := http.ParseTime(header.Get("Retry-After"))
	if err == nil {
		now, err := http.ParseTime(header.Get("Date")) // this machine's clock may differ
		if err != nil {
			now = time.Now()
		}
		atLeast(strconv.FormatInt(until.Unix()-now.Unix(), 10))
	}
	// Each item is a quota, as in "resolvers";r=0;t=55: the requests that remain, and the seconds until it is renewed.
	for quota := range strings.SplitSeq(strings.Join(header.Values("RateLimit"), ","), ",") {
		parameters := map[string]string{}
		for parameter := range strings.SplitSeq(quota, ";") {
			key, value, _ := strings.Cut(strings.TrimSpace(parameter), "=")
			parameters[key] = value
		}
		if parameters["r"] == "0" {
			atLeast(parameters["t"])
		}
	}
	return wait
}
