// PageRank in u32 fixed point. In each round `share` computes what a node gives along each edge, and `send` adds it to
// the targets; integer sums do not depend on their order. A node must not loop over its edges: lavapipe silently ends
// an invocation's loops after 65,535 iterations.
struct Params { nodes: u32, edges: u32, round: u32, even: u32 } // even: every rank at the start, if result has none

@group(0) @binding(0) var<uniform> params: Params;
@group(0) @binding(1) var<storage, read_write> given: array<u32>;
@group(0) @binding(2) var<storage, read_write> received: array<atomic<u32>>;
@group(0) @binding(3) var<storage, read> ends: array<u32>; // sources, then targets
@group(0) @binding(4) var<storage, read_write> result: array<u32>;
@group(0) @binding(5) var<storage, read_write> links: array<atomic<u32>>;
@group(0) @binding(6) var<storage, read_write> dangling: array<atomic<u32>>; // for each round

const ONE = 1073741824u;

fn damp(r: u32) -> u32 { return r / 20u * 17u + r % 20u * 17u / 20u; }

// count finds the number of edges from each node.
@compute @workgroup_size(256)
fn count(@builtin(global_invocation_id) id: vec3<u32>) {
    if (id.x < params.edges) { atomicAdd(&links[ends[id.x]], 1u); }
}

// share first completes the previous round, if there is one.
@compute @workgroup_size(256)
fn share(@builtin(global_invocation_id) id: vec3<u32>) {
    let i = id.x;
    if (i >= params.nodes) { return; }
    var rank: u32;
    if (params.round == 0u) {
        rank = result[i] + params.even;
    } else {
        rank = (ONE - damp(ONE) + atomicLoad(&dangling[params.round - 1u])) / params.nodes + atomicExchange(&received[i], 0u);
        result[i] = rank;
    }
    let degree = atomicLoad(&links[i]);
    if (degree == 0u) {
        atomicAdd(&dangling[params.round], damp(rank));
    } else {
        given[i] = damp(rank) / degree;
    }
}

@compute @workgroup_size(256)
fn send(@builtin(global_invocation_id) id: vec3<u32>) {
    if (id.x >= params.edges) { return; }
    atomicAdd(&received[ends[params.edges + id.x]], given[ends[id.x]]);
}
