package generate

import "math/rand/v2"

// Stream is dice that take their choices from a random stream.
type Stream struct{ *rand.Rand }

// Int implements needs.Dice.
func (d Stream) Int(_ string, least, most int) int {
	if most <= least {
		return least
	}
	return least + d.IntN(most-least+1)
}
