// Cosine top-k. `score` makes an entry for each vector, and each pass of `merge` joins sorted runs of entries in pairs.
// WGSL lets `/` and `sqrt` be off by a few ulps, so both are computed in integers, correctly rounded.
struct Params { n: u32, octets: u32, k: u32, qq: f32, run: u32 }
struct Entry { index: u32, score: f32 }

@group(0) @binding(0) var<uniform> params: Params;
@group(0) @binding(1) var<storage, read> rows: array<vec4<f32>>; // the vectors, padded to eights
@group(0) @binding(2) var<storage, read> runs: array<Entry>;
@group(0) @binding(3) var<storage, read_write> entries: array<Entry>;
@group(0) @binding(4) var<uniform> query: array<vec4<f32>, 768>;

fn fold(low: vec4<f32>, high: vec4<f32>) -> f32 {
    let s = low + high;
    return (s.x + s.z) + (s.y + s.w);
}

fn significand(x: f32) -> u32 { return (bitcast<u32>(x) & 0x7fffffu) | 0x800000u; }

fn exponent(x: f32) -> u32 { return (bitcast<u32>(x) >> 23u) & 0xffu; }

// rounded builds a number from its biased exponent and 25 leading bits. No quotient or square root lies exactly between
// two numbers, so the last bit decides.
fn rounded(e: u32, leading: u32) -> u32 { return ((e - 1u) << 23u) + ((leading + 1u) >> 1u); }

// root returns the square root of a positive normal number, one bit at a time.
fn root(x: f32) -> f32 {
    let e = exponent(x) + 127u;
    var rest = significand(x) << (1u + (e & 1u));
    var q = 0u;
    for (var bit = 1u << 24u; bit != 0u; bit >>= 1u) {
        let t = 2u * q + bit;
        let fits = t <= rest;
        q += select(0u, bit, fits);
        rest = (rest - select(0u, t, fits)) << 1u;
    }
    return bitcast<f32>(rounded(e >> 1u, q));
}

// quotient returns a / b by long division. All three must be normal, and b positive.
fn quotient(a: f32, b: f32) -> f32 {
    let divisor = significand(b);
    let shift = u32(significand(a) < divisor);
    var rest = significand(a) << shift;
    var q = 0u;
    for (var i = 0u; i < 25u; i++) {
        let fits = divisor <= rest;
        q = 2u * q + u32(fits);
        rest = (rest - select(0u, divisor, fits)) << 1u;
    }
    return bitcast<f32>((bitcast<u32>(a) & 0x80000000u) | rounded(exponent(a) + 127u - exponent(b) - shift, q));
}

@compute @workgroup_size(256)
fn score(@builtin(global_invocation_id) id: vec3<u32>) {
    if (id.x >= params.n) { return; }
    let quads = 2u * params.octets;
    let at = id.x * quads;
    var qv0 = vec4<f32>();
    var qv1 = vec4<f32>();
    var vv0 = vec4<f32>();
    var vv1 = vec4<f32>();
    for (var i = 0u; i < quads; i += 2u) {
        let v0 = rows[at + i];
        let v1 = rows[at + i + 1u];
        qv0 += query[i] * v0;
        qv1 += query[i + 1u] * v1;
        vv0 += v0 * v0;
        vv1 += v1 * v1;
    }
    let qv = fold(qv0, qv1);
    var cosine = 0.0;
    if (qv != 0.0) { cosine = quotient(qv, root(params.qq * fold(vv0, vv1))); }
    entries[id.x] = Entry(id.x, cosine);
}

// merge moves each of the best k entries of a run to its place in the union with the neighbouring run.
@compute @workgroup_size(256)
fn merge(@builtin(global_invocation_id) id: vec3<u32>) {
    let run = params.run; // a power of two
    let place = id.x & (run - 1u);
    if (id.x >= params.n || place >= params.k) { return; }
    let own = runs[id.x];
    let start = id.x - place;
    let other = start ^ run;
    var low = 0u;
    var high = min(min(run, params.k), max(params.n, other) - other);
    while (low < high) {
        let middle = (low + high) / 2u;
        let e = runs[other + middle];
        if (e.score > own.score || (e.score == own.score && e.index < own.index)) {
            low = middle + 1u;
        } else {
            high = middle;
        }
    }
    entries[min(start, other) + place + low] = own;
}
