//go:build !purego

#include "textflag.h"

// Four vectors at a time, so that eight independent sums hide the latency of an addition. Y0 to Y7 hold q·v and v·v of
// each vector, Y8 holds elements of q, and Y9 elements of a vector.

#define ACCUMULATE(qv, vv) \
	VMULPS Y8, Y9, Y10; \
	VMULPS Y9, Y9, Y9;  \
	VADDPS Y10, qv, qv; \
	VADDPS Y9, vv, vv

#define WHOLE(elements, qv, vv) \
	VMOVUPS elements, Y9; \
	ACCUMULATE(qv, vv)

// TAIL reads only the lanes that Y11 selects. The others are zero, which changes no sum.
#define TAIL(elements, qv, vv) \
	VMASKMOVPS elements, Y11, Y9; \
	ACCUMULATE(qv, vv)

// FOLD folds q·v in the lower half of Y8 and v·v in the upper half, and stores both.
#define FOLD(qv, vv, offset) \
	VPERM2F128   $0x20, vv, qv, Y8; \
	VPERM2F128   $0x31, vv, qv, Y9; \
	VADDPS       Y9, Y8, Y8;        \
	VPERMILPS    $0x4e, Y8, Y9;     \
	VADDPS       Y9, Y8, Y8;        \
	VPERMILPS    $0xb1, Y8, Y9;     \
	VADDPS       Y9, Y8, Y8;        \
	VEXTRACTF128 $1, Y8, X9;        \
	VMOVSS       X8, offset(DI);    \
	VMOVSS       X9, (offset+4)(DI)

// func dotsAVX2(sums *[4][2]float32, q, vectors *float32, dim int, tail *int32)
TEXT ·dotsAVX2(SB), NOSPLIT, $0-40
	MOVQ  sums+0(FP), DI
	MOVQ  q+8(FP), DX
	MOVQ  vectors+16(FP), SI
	MOVQ  dim+24(FP), CX
	LEAQ  (CX*4), AX         // the size of a vector in bytes
	LEAQ  (AX)(AX*2), BX
	VPXOR Y0, Y0, Y0
	VPXOR Y1, Y1, Y1
	VPXOR Y2, Y2, Y2
	VPXOR Y3, Y3, Y3
	VPXOR Y4, Y4, Y4
	VPXOR Y5, Y5, Y5
	VPXOR Y6, Y6, Y6
	VPXOR Y7, Y7, Y7
	SHRQ  $3, CX
	JZ    rest

loop:
	VMOVUPS (DX), Y8
	WHOLE((SI), Y0, Y1)
	WHOLE((SI)(AX*1), Y2, Y3)
	WHOLE((SI)(AX*2), Y4, Y5)
	WHOLE((SI)(BX*1), Y6, Y7)
	ADDQ    $32, DX
	ADDQ    $32, SI
	DECQ    CX
	JNZ     loop

rest:
	TESTQ      $31, AX
	JZ         fold
	MOVQ       tail+32(FP), CX
	VMOVUPS    (CX), Y11
	VMASKMOVPS (DX), Y11, Y8
	TAIL((SI), Y0, Y1)
	TAIL((SI)(AX*1), Y2, Y3)
	TAIL((SI)(AX*2), Y4, Y5)
	TAIL((SI)(BX*1), Y6, Y7)

fold:
	FOLD(Y0, Y1, 0)
	FOLD(Y2, Y3, 8)
	FOLD(Y4, Y5, 16)
	FOLD(Y6, Y7, 24)
	VZEROUPPER
	RET
