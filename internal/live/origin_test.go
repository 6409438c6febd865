package live

import "testing"

func TestOriginIsWhatBrowsersSend(t *testing.T) {
	for text, want := range map[string]string{
		"https://Büro.example:443/": "https://xn--bro-hoa.example", "http://büro.example:8470": "http://xn--bro-hoa.example:8470",
		"http://[::1]:8470": "http://[::1]:8470",
	} {
		u, err := parseServerURL(text)
		if err != nil || u.String() != want {
			t.Errorf("%s: got %v, %v; want %s", text, u, err, want)
		}
	}
}
