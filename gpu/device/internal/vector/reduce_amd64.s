//go:build !purego

#include "textflag.h"

// REDUCE combines the eight lanes of y, whose lower half is x, into AX. It overwrites X15.
#define REDUCE(OP, y, x) \
	VEXTRACTI128 $1, y, X15; \
	OP      X15, x, x;       \
	VPSHUFD $0x4e, x, X15;   \
	OP      X15, x, x;       \
	VPSHUFD $0xb1, x, X15;   \
	OP      X15, x, x;       \
	VMOVD   x, AX

// func boundsAVX2(x []uint32, mask uint32) (below, greatest uint32)
TEXT ·boundsAVX2(SB), NOSPLIT, $0-40
	MOVQ         x_base+0(FP), SI
	MOVQ         x_len+8(FP), CX
	MOVL         mask+24(FP), AX
	VMOVD        AX, X3
	VPBROADCASTD X3, Y3
	VPCMPEQD     Y4, Y4, Y4       // -1
	VMOVDQA      Y4, Y0           // below
	VPXOR        Y1, Y1, Y1       // greatest
	SHRQ         $3, CX
	JZ           done

loop:
	VPAND   (SI), Y3, Y2
	VPMAXUD Y2, Y1, Y1
	VPADDD  Y4, Y2, Y2
	VPMINUD Y2, Y0, Y0
	ADDQ    $32, SI
	DECQ    CX
	JNZ     loop

done:
	REDUCE(VPMINUD, Y0, X0)
	MOVL AX, below+32(FP)
	REDUCE(VPMAXUD, Y1, X1)
	MOVL AX, greatest+36(FP)
	VZEROUPPER
	RET

// Each group of eight is scanned on its own, so that only one addition depends on the group before.
//
// func scanAVX2(to, x []uint32) uint32
TEXT ·scanAVX2(SB), NOSPLIT, $0-52
	MOVQ  to_base+0(FP), DI
	MOVQ  x_base+24(FP), SI
	MOVQ  x_len+32(FP), CX
	VPXOR Y0, Y0, Y0        // the total so far, in every lane
	SHRQ  $3, CX
	JZ    done

loop:
	VMOVDQU    (SI), Y1
	VPSLLDQ    $4, Y1, Y2
	VPADDD     Y2, Y1, Y1
	VPSLLDQ    $8, Y1, Y2
	VPADDD     Y2, Y1, Y1        // each half is scanned
	VPSHUFD    $0xff, Y1, Y2     // each half's total
	VPERM2I128 $0x08, Y2, Y2, Y3 // zero, and the lower half's total
	VPERM2I128 $0x01, Y2, Y2, Y4 // the totals, swapped
	VPADDD     Y3, Y1, Y1
	VPADDD     Y4, Y2, Y2
	VPADDD     Y0, Y1, Y1
	VPADDD     Y2, Y0, Y0
	VMOVDQU    Y1, (DI)
	ADDQ       $32, SI
	ADDQ       $32, DI
	DECQ       CX
	JNZ        loop

done:
	VMOVD X0, AX
	MOVL  AX, ret+48(FP)
	VZEROUPPER
	RET

// VPMADDUBSW saturates the sum of two products at 16 bits, which counts up to 127 cannot reach.
//
// func dotBytesAVX2(counts *byte, weights *int8, n int) int32
TEXT ·dotBytesAVX2(SB), NOSPLIT, $0-28
	MOVQ     counts+0(FP), SI
	MOVQ     weights+8(FP), DX
	MOVQ     n+16(FP), CX
	VPXOR    Y0, Y0, Y0
	VPCMPEQW Y2, Y2, Y2
	VPSRLW   $15, Y2, Y2       // 1 in each 16-bit lane

loop:
	VMOVDQU    -32(SI)(CX*1), Y1
	VPMADDUBSW -32(DX)(CX*1), Y1, Y1
	VPMADDWD   Y2, Y1, Y1
	VPADDD     Y1, Y0, Y0
	SUBQ       $32, CX
	JNZ        loop

	REDUCE(VPADDD, Y0, X0)
	MOVL AX, ret+24(FP)
	VZEROUPPER
	RET
