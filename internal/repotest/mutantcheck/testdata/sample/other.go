package sample

import "math/bits"

func quadruple(n int) int { return double(double(n)) }

func width(n uint) int { return bits.Len(n) }
