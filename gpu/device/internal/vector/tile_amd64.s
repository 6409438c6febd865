//go:build !purego

#include "textflag.h"

// A 6×16 tile. Y0 to Y11 hold the sums, two registers for each row, and Y12 and Y13 hold a row of the panel.
//
//	DI  c       R8  stride of c, in elements
//	SI  a       CX  k
//	DX  panel

// ROW adds one element of a, times the row of the panel, to a row's sums.
#define ROW(MUL, ADD, element, left, right) \
	VBROADCASTSS element, Y14; \
	MUL Y12, Y14, Y15;         \
	MUL Y13, Y14, Y14;         \
	ADD Y15, left, left;       \
	ADD Y14, right, right

#define CLEAR(left, right) \
	VPXOR left, left, left; \
	VPXOR right, right, right

#define STORE(left, right) \
	VMOVUPS left, (DI);    \
	VMOVUPS right, 32(DI); \
	LEAQ    (DI)(R8*4), DI

// TILE walks rows 0 to 2 of a with SI and rows 3 to 5 with BX. AX is the size of a row in bytes.
#define TILE(MUL, ADD) \
	LEAQ (CX*4), AX;                     \
	LEAQ (AX)(AX*2), BX;                 \
	ADDQ SI, BX;                         \
	CLEAR(Y0, Y1);                       \
	CLEAR(Y2, Y3);                       \
	CLEAR(Y4, Y5);                       \
	CLEAR(Y6, Y7);                       \
	CLEAR(Y8, Y9);                       \
	CLEAR(Y10, Y11);                     \
	PCALIGN $64;                         \
loop:                                        \
	VMOVUPS (DX), Y12;                   \
	VMOVUPS 32(DX), Y13;                 \
	ROW(MUL, ADD, (SI), Y0, Y1);         \
	ROW(MUL, ADD, (SI)(AX*1), Y2, Y3);   \
	ROW(MUL, ADD, (SI)(AX*2), Y4, Y5);   \
	ROW(MUL, ADD, (BX), Y6, Y7);         \
	ROW(MUL, ADD, (BX)(AX*1), Y8, Y9);   \
	ROW(MUL, ADD, (BX)(AX*2), Y10, Y11); \
	ADDQ $4, SI;                         \
	ADDQ $4, BX;                         \
	ADDQ $64, DX;                        \
	DECQ CX;                             \
	JNZ  loop;                           \
	STORE(Y0, Y1);                       \
	STORE(Y2, Y3);                       \
	STORE(Y4, Y5);                       \
	STORE(Y6, Y7);                       \
	STORE(Y8, Y9);                       \
	STORE(Y10, Y11);                     \
	VZEROUPPER

// func tileF32AVX2(c *float32, stride int, a, panel *float32, k int)
TEXT ·tileF32AVX2(SB), NOSPLIT, $0-40
	MOVQ c+0(FP), DI
	MOVQ stride+8(FP), R8
	MOVQ a+16(FP), SI
	MOVQ panel+24(FP), DX
	MOVQ k+32(FP), CX
	TILE(VMULPS, VADDPS)
	RET

// func tilePairsAVX2(c *uint32, stride int, a, panel *uint32, k int)
TEXT ·tilePairsAVX2(SB), NOSPLIT, $0-40
	MOVQ c+0(FP), DI
	MOVQ stride+8(FP), R8
	MOVQ a+16(FP), SI
	MOVQ panel+24(FP), DX
	MOVQ k+32(FP), CX
	TILE(VPMADDWD, VPADDD)
	RET

// func widenAVX2(to []uint32, x []byte)
TEXT ·widenAVX2(SB), NOSPLIT, $0-48
	MOVQ to_base+0(FP), DI
	MOVQ to_len+8(FP), CX
	MOVQ x_base+24(FP), SI
	SHRQ $3, CX
	JZ   done

loop:
	VPMOVSXBW (SI), Y0
	VMOVDQU   Y0, (DI)
	ADDQ      $16, SI
	ADDQ      $32, DI
	DECQ      CX
	JNZ       loop
	VZEROUPPER

done:
	RET

// func interleaveAVX2(to *[16]uint32, x, y *[16]byte)
TEXT ·interleaveAVX2(SB), NOSPLIT, $0-24
	MOVQ       to+0(FP), DI
	MOVQ       x+8(FP), SI
	MOVQ       y+16(FP), DX
	VMOVDQU    (SI), X0
	VPUNPCKHBW (DX), X0, X1
	VPUNPCKLBW (DX), X0, X0
	VPMOVSXBW  X0, Y0
	VPMOVSXBW  X1, Y1
	VMOVDQU    Y0, (DI)
	VMOVDQU    Y1, 32(DI)
	VZEROUPPER
	RET
