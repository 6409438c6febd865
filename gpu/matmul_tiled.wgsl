// C = A·B in one dispatch. A workgroup computes $I×$J blocks of 64×64 elements, and an invocation a square of 4×4 in each: four
// neighbours in every 16th row. For every 16 steps along k, the workgroup copies a tile of A and one of B to its own memory,
// neighbours reading adjacent addresses, and it reads the next tiles while it uses these. Each sum grows in ascending order of k.
// Beyond the last step A is zero, which changes no sum, since none is ever -0. Beyond the other edges the tiles repeat the
// last row or column, whose sums are not stored. See unroll in variant.go for the lines with a dollar sign.
struct Params { m: u32, k: u32, n: u32, zero: u32 }
struct Square { r0: vec4<f32>, r1: vec4<f32>, r2: vec4<f32>, r3: vec4<f32> }

@group(0) @binding(0) var<uniform> params: Params;
@group(0) @binding(1) var<storage, read> a: array<vec4<f32>>; // rows are padded to fours
@group(0) @binding(2) var<storage, read> b: array<vec4<f32>>; // likewise
@group(0) @binding(3) var<storage, read_write> c: array<f32>;

// Every index that is not constant is clamped. With a dimension for each, the others become constant offsets.
var<workgroup> tile_a: array<array<array<array<vec4<f32>, 4>, 16>, 4>, $I>; // block, row / 16, row % 16, step / 4
var<workgroup> tile_b: array<array<array<array<vec4<f32>, 16>, 4>, 4>, $J>; // block, step / 4, step % 4, column / 4

fn read_a(row: u32, quad: u32) -> vec4<f32> {
    let depth = (params.k + 3u) / 4u;
    return select(vec4<f32>(), a[min(row, params.m - 1u) * depth + min(quad, depth - 1u)], quad < depth);
}

fn read_b(row: u32, quad: u32) -> vec4<f32> {
    let width = (params.n + 3u) / 4u;
    return b[min(row, params.k - 1u) * width + min(quad, width - 1u)];
}

fn add_row(sum: vec4<f32>, x: vec4<f32>, y: Square) -> vec4<f32> {
    var s = add_products(sum, x.xxxx, y.r0);
    s = add_products(s, x.yyyy, y.r1);
    s = add_products(s, x.zzzz, y.r2);
    return add_products(s, x.wwww, y.r3);
}

fn add_square(s: Square, x: Square, y: Square) -> Square {
    return Square(add_row(s.r0, x.r0, y), add_row(s.r1, x.r1, y), add_row(s.r2, x.r2, y), add_row(s.r3, x.r3, y));
}

fn put_row(row: u32, col: u32, v: vec4<f32>) {
    if (row >= params.m) { return; }
    let at = row * params.n + col;
    if (col < params.n) { c[at] = v.x; }
    if (col + 1u < params.n) { c[at + 1u] = v.y; }
    if (col + 2u < params.n) { c[at + 2u] = v.z; }
    if (col + 3u < params.n) { c[at + 3u] = v.w; }
}

fn put(row: u32, col: u32, s: Square) {
    put_row(row, col, s.r0);
    put_row(row + 16u, col, s.r1);
    put_row(row + 32u, col, s.r2);
    put_row(row + 48u, col, s.r3);
}

@compute @workgroup_size(16, 16)
fn main(@builtin(workgroup_id) group: vec3<u32>, @builtin(local_invocation_id) l: vec3<u32>) {
    let top = 64u * $Iu * group.y;
    let quad = 16u * $Ju * group.x + l.x;
    let a_row = 4u * l.y + l.x / 4u;
    let a_quad = l.x % 4u;
    let zero = guard4(vec4<f32>());
    var s$i_$j = Square(zero, zero, zero, zero);
    var next_a$i = read_a(top + 64u * $iu + a_row, a_quad);
    var next_b$j = read_b(l.y, quad + 16u * $ju);
    for (var k = 0u; k < params.k; k += 16u) {
        tile_a[$i][a_row / 16u][a_row % 16u][a_quad] = next_a$i;
        tile_b[$j][l.y / 4u][l.y % 4u][l.x] = next_b$j;
        workgroupBarrier();
        next_a$i = read_a(top + 64u * $iu + a_row, k / 4u + 4u + a_quad);
        next_b$j = read_b(k + 16u + l.y, quad + 16u * $ju);
        for (var q = 0u; q < 4u; q++) {
            let x$i = Square(tile_a[$i][0][l.y][q], tile_a[$i][1][l.y][q], tile_a[$i][2][l.y][q], tile_a[$i][3][l.y][q]);
            let y$j = Square(tile_b[$j][q][0][l.x], tile_b[$j][q][1][l.x], tile_b[$j][q][2][l.x], tile_b[$j][q][3][l.x]);
            s$i_$j = add_square(s$i_$j, x$i, y$j);
        }
        workgroupBarrier();
    }
    put(top + 64u * $iu + l.y, 4u * quad + 64u * $ju, s$i_$j);
}
