// C = A·B for few rows. A sum must grow in ascending order of k, so it cannot be divided, and such a product has too few sums to
// hide the latency of memory. Therefore all 256 invocations of a workgroup copy tiles, 96 steps along k at a time, even those
// that have no sum. A workgroup computes 8 rows of 32 columns. The edges are as in matmul_tiled.wgsl.
// See unroll in variant.go for the lines with a dollar sign.
struct Params { m: u32, k: u32, n: u32, zero: u32 }

@group(0) @binding(0) var<uniform> params: Params;
@group(0) @binding(1) var<storage, read> a: array<f32>; // rows are padded to fours
@group(0) @binding(2) var<storage, read> b: array<f32>; // likewise
@group(0) @binding(3) var<storage, read_write> c: array<f32>;

var<workgroup> tile_a: array<array<f32, 96>, 8>;
var<workgroup> tile_b: array<array<f32, 32>, 96>;

fn read_a(row: u32, step: u32) -> f32 {
    return select(0.0, a[min(row, params.m - 1u) * ((params.k + 3u) & ~3u) + min(step, params.k - 1u)], step < params.k);
}

fn read_b(step: u32, col: u32) -> f32 { return b[min(step, params.k - 1u) * ((params.n + 3u) & ~3u) + min(col, params.n - 1u)]; }

@compute @workgroup_size(32, 8)
fn main(@builtin(global_invocation_id) id: vec3<u32>, @builtin(local_invocation_id) l: vec3<u32>) {
    var sum = guard(0.0);
    var next_a$i = read_a(id.y, 32u * $iu + l.x);
    var next_b$j = read_b(8u * $ju + l.y, id.x);
    for (var k = 0u; k < params.k; k += 96u) {
        tile_a[l.y][32u * $iu + l.x] = next_a$i;
        tile_b[8u * $ju + l.y][l.x] = next_b$j;
        workgroupBarrier();
        next_a$i = read_a(id.y, k + 96u + 32u * $iu + l.x);
        next_b$j = read_b(k + 96u + 8u * $ju + l.y, id.x);
        if (id.y < params.m) {
            sum = add_product(sum, tile_a[l.y][$s], tile_b[$s][l.x]);
        }
        workgroupBarrier();
    }
    if (id.y < params.m && id.x < params.n) { c[id.y * params.n + id.x] = sum; }
}
