// Multiply-adds without memory traffic, which the compiler may fuse. An invocation has 32 independent chains, and each
// round adds two links to each. Both operands are 1, but only at run time.
struct Params { rounds: u32, factor: f32, term: f32 }

@group(0) @binding(0) var<uniform> params: Params;
@group(0) @binding(1) var<storage, read_write> sums: array<f32>;

fn twice(x: vec4<f32>, factor: f32, term: f32) -> vec4<f32> { return (x * factor + term) * factor + term; }

@compute @workgroup_size(256)
fn main(@builtin(global_invocation_id) id: vec3<u32>) {
    let factor = params.factor;
    let term = params.term;
    var x0 = f32(id.x % 256u) + vec4<f32>(0.0, 1.0, 2.0, 3.0);
    var x1 = x0 + 4.0;
    var x2 = x0 + 8.0;
    var x3 = x0 + 12.0;
    var x4 = x0 + 16.0;
    var x5 = x0 + 20.0;
    var x6 = x0 + 24.0;
    var x7 = x0 + 28.0;
    let rounds = params.rounds;
    for (var i = 0u; i < rounds; i++) {
        x0 = twice(x0, factor, term);
        x1 = twice(x1, factor, term);
        x2 = twice(x2, factor, term);
        x3 = twice(x3, factor, term);
        x4 = twice(x4, factor, term);
        x5 = twice(x5, factor, term);
        x6 = twice(x6, factor, term);
        x7 = twice(x7, factor, term);
    }
    let s = x0 + x1 + x2 + x3 + x4 + x5 + x6 + x7;
    sums[id.x] = s.x + s.y + s.z + s.w;
}
