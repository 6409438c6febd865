package commitid

import "testing"

func TestSame(t *testing.T) {
	const full = "0123456789abcdef0123456789abcdef01234567"
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{full, full, true}, {full, full[:12], true}, {"", "", true},
		{full, "", false}, {full, full[:4], false}, {full, "0123456789ac", false}, {full + "-dirty", full[:12], false}, {full + "-dirty", full, false},
	} {
		if Same(c.a, c.b) != c.want || Same(c.b, c.a) != c.want {
			t.Errorf("Same(%q, %q): want %v in both orders", c.a, c.b, c.want)
		}
	}
}
