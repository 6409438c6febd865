//go:build !purego

#include "textflag.h"

// A 6×16 tile. Z0 to Z5 hold the sums of one row each, and Z6 holds a row of the panel.

// ROW adds one element of a, times the row of the panel, to a row's sums.
#define ROW(element, sums) \
	VMULPS.BCST element, Z6, Z7; \
	VADDPS      Z7, sums, sums

#define STORE(sums) \
	VMOVUPS sums, (DI); \
	LEAQ    (DI)(R8*4), DI

// func tileF32AVX512(c *float32, stride int, a, panel *float32, k int)
TEXT ·tileF32AVX512(SB), NOSPLIT, $0-40
	MOVQ c+0(FP), DI
	MOVQ stride+8(FP), R8
	MOVQ a+16(FP), SI
	MOVQ panel+24(FP), DX
	MOVQ k+32(FP), AX

	// SI walks rows 0 to 2 of a, and BX rows 3 to 5. AX is the size of a row in bytes, and CX the end of row 0.
	SHLQ $2, AX
	LEAQ (SI)(AX*1), CX
	LEAQ (CX)(AX*2), BX

	VPXORD Z0, Z0, Z0
	VPXORD Z1, Z1, Z1
	VPXORD Z2, Z2, Z2
	VPXORD Z3, Z3, Z3
	VPXORD Z4, Z4, Z4
	VPXORD Z5, Z5, Z5
	PCALIGN $64

loop:
	VMOVUPS (DX), Z6
	ROW((SI), Z0)
	ROW((SI)(AX*1), Z1)
	ROW((SI)(AX*2), Z2)
	ROW((BX), Z3)
	ROW((BX)(AX*1), Z4)
	ROW((BX)(AX*2), Z5)
	ADDQ $4, SI
	ADDQ $4, BX
	ADDQ $64, DX
	CMPQ SI, CX
	JNE  loop

	STORE(Z0)
	STORE(Z1)
	STORE(Z2)
	STORE(Z3)
	STORE(Z4)
	STORE(Z5)
	VZEROUPPER
	RET
