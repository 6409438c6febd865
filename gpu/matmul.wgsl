// C = A·B, for 32 columns of C in each dispatch. An invocation keeps its row's 32 sums in registers and adds along k in
// ascending order, one product at a time. All invocations read the same row of B at once, so B is in uniform buffers:
// a GPU broadcasts from them, and on lavapipe storage loads take nearly all of the time.
struct Params { m: u32, k: u32, n: u32, col: u32, zero: u32 }

@group(0) @binding(0) var<uniform> params: Params;
@group(0) @binding(1) var<storage, read> a: array<f32>;
@group(0) @binding(2) var<storage, read_write> c: array<f32>;
@group(0) @binding(3) var<uniform> left: array<vec4<f32>, 4096>; // a panel of B: 1024 rows of 16 columns
@group(0) @binding(4) var<uniform> right: array<vec4<f32>, 4096>;

// guard returns v, but hides from the compiler where it came from. See variant.go.
fn guard(v: vec4<f32>) -> vec4<f32> { return bitcast<vec4<f32>>(bitcast<vec4<u32>>(v) ^ vec4<u32>(params.zero)); }

fn add_product(sum: vec4<f32>, x: f32, y: vec4<f32>) -> vec4<f32> { return guard(sum + guard(x * y)); }

fn put(row: u32, quad: u32, v: vec4<f32>) {
    let col = params.col + 4u * quad;
    for (var j = 0u; j < 4u && col + j < params.n; j++) {
        c[row * params.n + col + j] = v[j];
    }
}

@compute @workgroup_size(64)
fn main(@builtin(global_invocation_id) id: vec3<u32>) {
    let row = id.x;
    if (row >= params.m) { return; }
    let start = row * params.k;
    var s0 = guard(vec4<f32>());
    var s1 = s0;
    var s2 = s0;
    var s3 = s0;
    var s4 = s0;
    var s5 = s0;
    var s6 = s0;
    var s7 = s0;
    for (var k = 0u; k < params.k; k++) {
        let x = a[start + k];
        s0 = add_product(s0, x, left[4u * k]);
        s1 = add_product(s1, x, left[4u * k + 1u]);
        s2 = add_product(s2, x, left[4u * k + 2u]);
        s3 = add_product(s3, x, left[4u * k + 3u]);
        s4 = add_product(s4, x, right[4u * k]);
        s5 = add_product(s5, x, right[4u * k + 1u]);
        s6 = add_product(s6, x, right[4u * k + 2u]);
        s7 = add_product(s7, x, right[4u * k + 3u]);
    }
    put(row, 0u, s0);
    put(row, 1u, s1);
    put(row, 2u, s2);
    put(row, 3u, s3);
    put(row, 4u, s4);
    put(row, 5u, s5);
    put(row, 6u, s6);
    put(row, 7u, s7);
}
