package wav

// The two encodings of ITU-T G.711, in which telephones record. A byte has a sign, an exponent of 3 bits and a mantissa of 4.

func fromMuLaw(b byte) float64 {
	const bias = 0x84
	b = ^b
	return signed((int(b&0x0f)<<3+bias)<<(b>>4&7)-bias, b&0x80 != 0)
}

func fromALaw(b byte) float64 {
	b ^= 0x55
	level := int(b&0x0f)<<4 + 8
	if exponent := b >> 4 & 7; exponent > 0 {
		level = (level + 0x100) << (exponent - 1)
	}
	return signed(level, b&0x80 == 0)
}

// signed scales a level of 16 bits.
func signed(level int, isNegative bool) float64 {
	if isNegative {
		level = -level
	}
	return float64(level) / (1 << 15)
}
