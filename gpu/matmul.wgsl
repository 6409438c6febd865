// C = A·B, for 32 columns of C and up to 1024 steps along k in each dispatch. An invocation keeps its row's 32 sums in registers
// and adds in ascending order of k, one product at a time. All invocations read the same row of B at once, so B is in uniform
// buffers: a GPU broadcasts from them, and on lavapipe storage loads take nearly all of the time.
// See unroll in variant.go for the lines with a dollar sign.
struct Params { m: u32, k: u32, n: u32, col: u32, first: u32, steps: u32, zero: u32 }

@group(0) @binding(0) var<uniform> params: Params;
@group(0) @binding(1) var<storage, read> a: array<f32>;
@group(0) @binding(2) var<storage, read_write> c: array<f32>;
@group(0) @binding(3) var<uniform> left: array<vec4<f32>, 4096>; // a panel of B: 1024 rows of 16 columns
@group(0) @binding(4) var<uniform> right: array<vec4<f32>, 4096>;

// so_far returns four sums as the dispatch before this one has left them.
fn so_far(row: u32, quad: u32) -> vec4<f32> {
    let col = params.col + 4u * quad;
    var v = guard4(vec4<f32>());
    for (var j = 0u; params.first > 0u && j < 4u && col + j < params.n; j++) {
        v[j] = c[row * params.n + col + j];
    }
    return v;
}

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
    let start = row * params.k + params.first;
    var l$j = so_far(row, $ju);
    var r$j = so_far(row, 4u + $ju);
    for (var k = 0u; k < params.steps; k++) {
        let x = vec4<f32>(a[start + k]);
        l$j = add_products(l$j, x, left[4u * k + $ju]);
        r$j = add_products(r$j, x, right[4u * k + $ju]);
    }
    put(row, $ju, l$j);
    put(row, 4u + $ju, r$j);
}
