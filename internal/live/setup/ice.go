package setup

import (
	"errors"
	"net/url"
	"strings"
)

// ICEServer is an entry of Admission.ICEServers in the form that WebRTC takes.
type ICEServer struct {
	URL, Username, Password string
}

// ParseICEServer splits stun:HOST:PORT or turn:USER:PASSWORD@HOST:PORT. The user and the password are percent-encoded.
// The schemes stuns and turns work alike. WebRTC checks the rest of the URL.
func ParseICEServer(text string) (ICEServer, error) {
	scheme, rest, _ := strings.Cut(text, ":")
	credentials, host, hasCredentials := strings.Cut(rest, "@")
	switch scheme {
	case "stun", "stuns":
		if hasCredentials {
			return ICEServer{}, errors.New("a STUN server takes no credentials: write stun:HOST:PORT")
		}
		return ICEServer{URL: text}, nil
	case "turn", "turns":
		user, password, _ := strings.Cut(credentials, ":")
		s := ICEServer{scheme + ":" + host, unescape(user), unescape(password)}
		if !hasCredentials || s.Username == "" || s.Password == "" {
			return ICEServer{}, errors.New("a TURN server needs credentials: write turn:USER:PASSWORD@HOST:PORT, with % as %25")
		}
		return s, nil
	}
	return ICEServer{}, errors.New("write stun:HOST:PORT or turn:USER:PASSWORD@HOST:PORT")
}

func unescape(s string) string {
	plain, _ := url.PathUnescape(s) // empty if s is malformed
	return plain
}
