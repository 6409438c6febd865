// One round of PageRank in u32 fixed point, in place. Integer sums do not depend on the order of their terms.
struct State { nodes: u32, edges: u32, step: u32, words: array<u32> } // words: ranks, sources, targets

@group(0) @binding(0) var<storage, read_write> state: State;
@group(0) @binding(1) var<storage, read_write> received: array<atomic<u32>>; // by each node; then from dangling nodes
@group(0) @binding(2) var<storage, read> links: array<u32>;

const ONE = 1073741824u;

fn damp(r: u32) -> u32 { return r / 20u * 17u + r % 20u * 17u / 20u; }

// spread handles node i and edge i in invocation i.
@compute @workgroup_size(256)
fn spread(@builtin(global_invocation_id) id: vec3<u32>) {
    let i = id.x;
    let nodes = state.nodes;
    if (i < nodes && links[i] == 0u) { atomicAdd(&received[nodes], damp(state.words[i])); }
    if (i < state.edges) {
        let source = state.words[nodes + i];
        atomicAdd(&received[state.words[nodes + state.edges + i]], damp(state.words[source]) / links[source]);
    }
}

@compute @workgroup_size(256)
fn collect(@builtin(global_invocation_id) id: vec3<u32>) {
    let i = id.x;
    let nodes = state.nodes;
    if (i >= nodes) { return; }
    state.words[i] = (ONE - damp(ONE) + atomicLoad(&received[nodes])) / nodes + atomicLoad(&received[i]);
    if (i == 0u) { state.step += 1u; }
}
