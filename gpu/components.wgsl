// Connected components by hooking and pointer jumping. A parent is never higher than its child, so the last root of a
// component is its lowest node, in whatever order the invocations run.
struct Params { nodes: u32, edges: u32, round: u32 }

@group(0) @binding(0) var<uniform> params: Params;
@group(0) @binding(1) var<storage, read_write> label: array<u32>; // each node's root when the round began
@group(0) @binding(2) var<storage, read_write> parent: array<atomic<u32>>;
@group(0) @binding(3) var<storage, read_write> busy: atomic<u32>; // the number of rounds that hooked a root
@group(0) @binding(4) var<storage, read> ends: array<u32>; // sources, then targets

@compute @workgroup_size(256)
fn start(@builtin(global_invocation_id) id: vec3<u32>) {
    if (id.x >= params.nodes) { return; }
    label[id.x] = id.x;
    atomicStore(&parent[id.x], id.x);
}

@compute @workgroup_size(256)
fn hook(@builtin(global_invocation_id) id: vec3<u32>) {
    if (id.x >= params.edges || atomicLoad(&busy) < params.round) { return; }
    let a = label[ends[id.x]];
    let b = label[ends[params.edges + id.x]];
    if (a != b) {
        atomicMin(&parent[max(a, b)], min(a, b));
        atomicStore(&busy, params.round + 1u);
    }
}

@compute @workgroup_size(256)
fn jump(@builtin(global_invocation_id) id: vec3<u32>) {
    if (id.x >= params.nodes || atomicLoad(&busy) <= params.round) { return; }
    var at = id.x;
    for (var hop = 0u; hop < 64u; hop++) {
        let up = atomicLoad(&parent[at]);
        if (up == at) { break; }
        at = up;
    }
    atomicStore(&parent[id.x], at);
    label[id.x] = at;
}
