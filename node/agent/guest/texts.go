package guest

// Texts returns the input of the models chat.classify and text.embed, which take 1 to 256 texts of at most 4096 bytes.
func Texts(texts ...string) []byte {
	b := AppendUint32(nil, uint32(len(texts)))
	for _, t := range texts {
		b = append(AppendUint32(b, uint32(len(t))), t...)
	}
	return b
}

// AppendUint32 appends a number as models expect it, in little-endian order.
func AppendUint32(b []byte, n uint32) []byte {
	return append(b, byte(n), byte(n>>8), byte(n>>16), byte(n>>24))
}

// Uint32 returns the number at the start of b, in little-endian order.
func Uint32(b []byte) uint32 {
	return uint32(b[0]) | uint32(b[1])<<8 | uint32(b[2])<<16 | uint32(b[3])<<24
}
