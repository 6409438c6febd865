// C = A·B in one dispatch. A workgroup computes 64×64 elements of C, and an invocation 4×4 of them. For every 16 steps
// along k, the workgroup copies a tile of A and one of B to its own memory, neighbours reading adjacent addresses. Each sum
// still grows in ascending order of k. Beyond the edges the tiles are zero, which changes no sum, since none is ever -0.
struct Params { m: u32, k: u32, n: u32, zero: u32 }

@group(0) @binding(0) var<uniform> params: Params;
@group(0) @binding(1) var<storage, read> a: array<vec4<f32>>; // rows are padded to fours
@group(0) @binding(2) var<storage, read> b: array<vec4<f32>>; // likewise
@group(0) @binding(3) var<storage, read_write> c: array<f32>;

var<workgroup> tile_a: array<vec4<f32>, 256>; // 64 rows of 16 columns
var<workgroup> tile_b: array<vec4<f32>, 256>; // 16 rows of 64 columns

// guard returns v, but hides from the compiler where it came from. See variant.go.
fn guard(v: vec4<f32>) -> vec4<f32> { return bitcast<vec4<f32>>(bitcast<vec4<u32>>(v) ^ vec4<u32>(params.zero)); }

fn add_product(sum: vec4<f32>, x: f32, y: vec4<f32>) -> vec4<f32> { return guard(sum + guard(x * y)); }

fn add_four(sum: vec4<f32>, x: vec4<f32>, b0: vec4<f32>, b1: vec4<f32>, b2: vec4<f32>, b3: vec4<f32>) -> vec4<f32> {
    var s = add_product(sum, x.x, b0);
    s = add_product(s, x.y, b1);
    s = add_product(s, x.z, b2);
    return add_product(s, x.w, b3);
}

fn put(row: u32, col: u32, v: vec4<f32>) {
    if (row >= params.m) { return; }
    let at = row * params.n + col;
    if (col < params.n) { c[at] = v.x; }
    if (col + 1u < params.n) { c[at + 1u] = v.y; }
    if (col + 2u < params.n) { c[at + 2u] = v.z; }
    if (col + 3u < params.n) { c[at + 3u] = v.w; }
}

@compute @workgroup_size(16, 16)
fn main(@builtin(workgroup_id) group: vec3<u32>, @builtin(local_invocation_id) local: vec3<u32>) {
    let t = 16u * local.y + local.x;
    let depth = (params.k + 3u) / 4u;
    let width = (params.n + 3u) / 4u;
    let a_row = 64u * group.y + t / 4u;
    let b_quad = 16u * group.x + local.x;
    var s0 = guard(vec4<f32>());
    var s1 = s0;
    var s2 = s0;
    var s3 = s0;
    for (var k = 0u; k < params.k; k += 16u) {
        let a_quad = k / 4u + t % 4u;
        let b_row = k + local.y;
        var of_a = vec4<f32>();
        var of_b = vec4<f32>();
        if (a_row < params.m && a_quad < depth) { of_a = a[a_row * depth + a_quad]; }
        if (b_row < params.k && b_quad < width) { of_b = b[b_row * width + b_quad]; }
        tile_a[t] = of_a;
        tile_b[t] = of_b;
        workgroupBarrier();
        for (var q = 0u; q < 4u; q++) {
            let in_a = 16u * local.y + q;
            let in_b = 64u * q + local.x;
            let b0 = tile_b[in_b];
            let b1 = tile_b[in_b + 16u];
            let b2 = tile_b[in_b + 32u];
            let b3 = tile_b[in_b + 48u];
            s0 = add_four(s0, tile_a[in_a], b0, b1, b2, b3);
            s1 = add_four(s1, tile_a[in_a + 4u], b0, b1, b2, b3);
            s2 = add_four(s2, tile_a[in_a + 8u], b0, b1, b2, b3);
            s3 = add_four(s3, tile_a[in_a + 12u], b0, b1, b2, b3);
        }
        workgroupBarrier();
    }
    let row = 64u * group.y + 4u * local.y;
    put(row, 4u * b_quad, s0);
    put(row + 1u, 4u * b_quad, s1);
    put(row + 2u, 4u * b_quad, s2);
    put(row + 3u, 4u * b_quad, s3);
}
