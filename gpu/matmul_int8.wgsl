// C = A·B in integers. A word holds four neighbours in a row, and each invocation computes a 4×4 tile of C.
// Beyond the last step along k, A is padded with zeros, so B may repeat its last row.
struct Shape { m: u32, k: u32, n: u32 }

@group(0) @binding(0) var<uniform> shape: Shape;
@group(0) @binding(1) var<storage, read> a: array<i32>;
@group(0) @binding(2) var<storage, read> b: array<i32>;
@group(0) @binding(3) var<storage, read_write> c: array<i32>;

fn widen(word: i32) -> vec4<i32> { return (vec4<i32>(word) << vec4<u32>(24u, 16u, 8u, 0u)) >> vec4<u32>(24u); }

fn times(word: i32, b0: vec4<i32>, b1: vec4<i32>, b2: vec4<i32>, b3: vec4<i32>) -> vec4<i32> {
    let x = widen(word);
    return x.x * b0 + x.y * b1 + x.z * b2 + x.w * b3;
}

// read_b returns four neighbours in a row of B.
fn read_b(row: u32, word: u32) -> vec4<i32> { return widen(b[min(row, shape.k - 1u) * ((shape.n + 3u) / 4u) + word]); }

fn put(row: u32, col: u32, v: vec4<i32>) {
    if (row >= shape.m) { return; }
    for (var j = 0u; j < 4u && col + j < shape.n; j++) {
        c[row * shape.n + col + j] = v[j];
    }
}

@compute @workgroup_size(8, 8)
fn main(@builtin(global_invocation_id) id: vec3<u32>) {
    let col = id.x * 4u;
    let row = id.y * 4u;
    if (row >= shape.m || col >= shape.n) { return; }
    let depth = (shape.k + 3u) / 4u;
    let rows = min(vec4<u32>(row) + vec4<u32>(0u, 1u, 2u, 3u), vec4<u32>(shape.m - 1u)) * depth;
    var s0 = vec4<i32>();
    var s1 = vec4<i32>();
    var s2 = vec4<i32>();
    var s3 = vec4<i32>();
    for (var k = 0u; k < depth; k++) {
        let b0 = read_b(4u * k, id.x);
        let b1 = read_b(4u * k + 1u, id.x);
        let b2 = read_b(4u * k + 2u, id.x);
        let b3 = read_b(4u * k + 3u, id.x);
        s0 += times(a[rows.x + k], b0, b1, b2, b3);
        s1 += times(a[rows.y + k], b0, b1, b2, b3);
        s2 += times(a[rows.z + k], b0, b1, b2, b3);
        s3 += times(a[rows.w + k], b0, b1, b2, b3);
    }
    put(row, col, s0);
    put(row + 1u, col, s1);
    put(row + 2u, col, s2);
    put(row + 3u, col, s3);
}

var<workgroup> tile_a: array<i32, 1088>; // 64 rows of 16 words, 17 apart so that rows start in different banks
var<workgroup> tile_b: array<i32, 1024>; // 64 rows of 16 words

// tiled computes 64×64 elements of C in a workgroup. For every 64 steps along k, the workgroup copies a tile of A and one
// of B to its own memory, neighbours reading adjacent words. Beyond the edges the tiles are zero.
@compute @workgroup_size(16, 16)
fn tiled(@builtin(workgroup_id) group: vec3<u32>, @builtin(local_invocation_id) local: vec3<u32>) {
    let depth = (shape.k + 3u) / 4u;
    let width = (shape.n + 3u) / 4u;
    let b_word = 16u * group.x + local.x;
    var s0 = vec4<i32>();
    var s1 = vec4<i32>();
    var s2 = vec4<i32>();
    var s3 = vec4<i32>();
    for (var k = 0u; k < depth; k += 16u) {
        for (var line = local.y; line < 64u; line += 16u) {
            let a_row = 64u * group.y + line;
            let b_row = 4u * k + line;
            var of_a = 0;
            var of_b = 0;
            if (a_row < shape.m && k + local.x < depth) { of_a = a[a_row * depth + k + local.x]; }
            if (b_row < shape.k && b_word < width) { of_b = b[b_row * width + b_word]; }
            tile_a[17u * line + local.x] = of_a;
            tile_b[16u * line + local.x] = of_b;
        }
        workgroupBarrier();
        for (var q = 0u; q < min(16u, depth - k); q++) {
            let in_a = 68u * local.y + q;
            let in_b = 64u * q + local.x;
            let b0 = widen(tile_b[in_b]);
            let b1 = widen(tile_b[in_b + 16u]);
            let b2 = widen(tile_b[in_b + 32u]);
            let b3 = widen(tile_b[in_b + 48u]);
            s0 += times(tile_a[in_a], b0, b1, b2, b3);
            s1 += times(tile_a[in_a + 17u], b0, b1, b2, b3);
            s2 += times(tile_a[in_a + 34u], b0, b1, b2, b3);
            s3 += times(tile_a[in_a + 51u], b0, b1, b2, b3);
        }
        workgroupBarrier();
    }
    let row = 64u * group.y + 4u * local.y;
    put(row, 4u * b_word, s0);
    put(row + 1u, 4u * b_word, s1);
    put(row + 2u, 4u * b_word, s2);
    put(row + 3u, 4u * b_word, s3);
}

@group(0) @binding(3) var<storage, read_write> totals: array<atomic<i32>>; // c, for thin

// thin has an invocation for four neighbours in a row of C and 64 steps along k, so that even one row fills a GPU.
@compute @workgroup_size(64)
fn thin(@builtin(global_invocation_id) id: vec3<u32>) {
    let depth = (shape.k + 3u) / 4u;
    if (4u * id.x >= shape.n) { return; }
    var s = vec4<i32>();
    for (var k = 16u * id.z; k < min(16u * id.z + 16u, depth); k++) {
        s += times(a[id.y * depth + k], read_b(4u * k, id.x), read_b(4u * k + 1u, id.x), read_b(4u * k + 2u, id.x), read_b(4u * k + 3u, id.x));
    }
    for (var j = 0u; j < 4u && 4u * id.x + j < shape.n; j++) {
        atomicAdd(&totals[id.y * shape.n + 4u * id.x + j], s[j]);
    }
}
