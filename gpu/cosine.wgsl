// Cosine top-k. `score` or `score_tiled` makes an entry for each vector, and each dispatch of `merge` joins sorted runs of
// entries in pairs. WGSL lets `/` and `sqrt` be off by a few ulps, so both are computed in integers, correctly rounded.
struct Params { n: u32, octets: u32, k: u32, qq: f32, run: u32, zero: u32 }
struct Entry { index: u32, score: f32 }

@group(0) @binding(0) var<uniform> params: Params;
@group(0) @binding(1) var<storage, read> rows: array<vec4<f32>>; // the vectors, padded to eights
@group(0) @binding(2) var<storage, read> runs: array<Entry>;
@group(0) @binding(3) var<storage, read_write> entries: array<Entry>;
@group(0) @binding(4) var<uniform> query: array<vec4<f32>, 768>;

fn fold(low: vec4<f32>, high: vec4<f32>) -> f32 {
    let s = guard4(low + high);
    return guard(guard(s.x + s.z) + guard(s.y + s.w));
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

fn cosine(qv: f32, vv: f32) -> f32 {
    if (qv == 0.0) { return 0.0; }
    return quotient(qv, root(params.qq * vv));
}

// score has an invocation for each vector.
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
        qv0 = add_products(qv0, query[i], v0);
        qv1 = add_products(qv1, query[i + 1u], v1);
        vv0 = add_products(vv0, v0, v0);
        vv1 = add_products(vv1, v1, v1);
    }
    entries[id.x] = Entry(id.x, cosine(fold(qv0, qv1), fold(vv0, vv1)));
}

// 32 elements of each of 32 vectors, and then of the query. Rows are 40 apart, so that they start in different banks.
var<workgroup> tile: array<f32, 1320>;

const QUERY_ROW = 1280u;

fn put_quad(at: u32, v: vec4<f32>) {
    tile[at] = v.x;
    tile[at + 1u] = v.y;
    tile[at + 2u] = v.z;
    tile[at + 3u] = v.w;
}

fn get_quad(at: u32) -> vec4<f32> { return vec4<f32>(tile[at], tile[at + 1u], tile[at + 2u], tile[at + 3u]); }

// score_tiled has a workgroup for 32 vectors, and an invocation for each of the eight lanes of a dot product. The workgroup
// copies a tile at a time to its own memory, neighbours reading adjacent addresses. Beyond the edges the tile is zero.
@compute @workgroup_size(8, 32)
fn score_tiled(@builtin(global_invocation_id) id: vec3<u32>, @builtin(local_invocation_id) local: vec3<u32>) {
    let quads = 2u * params.octets;
    let lane = local.x;
    let row = 40u * local.y;
    var qv = 0.0;
    var vv = 0.0;
    for (var first = 0u; first < quads; first += 8u) {
        let quad = first + lane;
        var loaded = vec4<f32>();
        if (id.y < params.n && quad < quads) { loaded = rows[id.y * quads + quad]; }
        put_quad(row + 4u * lane, loaded);
        if (local.y == 0u) { put_quad(QUERY_ROW + 4u * lane, query[quad]); }
        workgroupBarrier();
        for (var i = 0u; i < 32u; i += 8u) {
            let v = tile[row + i + lane];
            qv = add_product(qv, tile[QUERY_ROW + i + lane], v);
            vv = add_product(vv, v, v);
        }
        workgroupBarrier();
    }
    tile[row + lane] = qv;
    tile[row + 8u + lane] = vv;
    workgroupBarrier();

    // The first 32 invocations finish a vector each, so that the others' subgroups can end.
    let t = 8u * local.y + lane;
    let index = id.y - local.y + t;
    if (t >= 32u || index >= params.n) { return; }
    let at = 40u * t;
    entries[index] = Entry(index, cosine(fold(get_quad(at), get_quad(at + 4u)), fold(get_quad(at + 8u), get_quad(at + 12u))));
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
