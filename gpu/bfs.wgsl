// Breadth-first search: a pass for each level, an invocation for each edge. All writers in a pass write the same value.
struct Params { edges: u32, level: u32, nodes: u32, source: u32 }

@group(0) @binding(0) var<uniform> params: Params;
@group(0) @binding(1) var<storage, read> ends: array<u32>; // sources, then targets
@group(0) @binding(2) var<storage, read_write> hops: array<atomic<u32>>;
@group(0) @binding(3) var<storage, read_write> deepest: atomic<u32>; // the last level that has a node

@compute @workgroup_size(256)
fn start(@builtin(global_invocation_id) id: vec3<u32>) {
    if (id.x < params.nodes) { atomicStore(&hops[id.x], select(0xffffffffu, 0u, id.x == params.source)); }
}

@compute @workgroup_size(256)
fn expand(@builtin(global_invocation_id) id: vec3<u32>) {
    let level = params.level;
    if (id.x >= params.edges || atomicLoad(&deepest) < level) { return; }
    if (atomicLoad(&hops[ends[id.x]]) != level) { return; }
    let to = ends[params.edges + id.x];
    if (atomicLoad(&hops[to]) > level + 1u) {
        atomicStore(&hops[to], level + 1u);
        atomicStore(&deepest, level + 1u);
    }
}
