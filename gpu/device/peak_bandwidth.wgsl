// Copies a buffer with adjacent reads and writes of 16 bytes. It adds the index, so that the data is not all zeros.
@group(0) @binding(1) var<storage, read> source: array<vec4<u32>>;
@group(0) @binding(2) var<storage, read_write> destination: array<vec4<u32>>;

@compute @workgroup_size(256)
fn main(@builtin(global_invocation_id) id: vec3<u32>) {
    destination[id.x] = source[id.x] + id.x;
}
