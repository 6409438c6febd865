// The softmax of each row of a matrix. An invocation computes one row.
struct Header { rows: u32, cols: u32 }

@group(0) @binding(0) var<uniform> header: Header;
@group(0) @binding(1) var<storage, read> x: array<f32>;
@group(0) @binding(2) var<storage, read_write> y: array<f32>;

@compute @workgroup_size(64)
fn main(@builtin(global_invocation_id) id: vec3<u32>) {
    if (id.x >= header.rows) { return; }
    let start = id.x * header.cols;
    let end = start + header.cols;
    var top = x[start];
    for (var i = start; i < end; i++) { top = max(top, x[i]); }
    var sum = 0.0;
    for (var i = start; i < end; i++) { sum += exp(x[i] - top); }
    for (var i = start; i < end; i++) { y[i] = exp(x[i] - top) / sum; }
}
