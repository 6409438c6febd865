// Plans the requests that change containers and markup, once the node has the editor's leaves in the editor's order. It
// compares shapes and not keys, since the node and ProseMirror may keep different parts of a container that is cut in two.
import type { JSONContent } from "@tiptap/core";
import { type Block, kindOf, type Leaf, newBlockKey, sameMarkup, sharedDepth, toTrees, type Tree } from "./model.ts";
import { documentKey, type Request } from "./request.ts";

/** The node's limit for one request. */
const maxSiblings = 50;

export function restructure(base: Leaf[], local: Leaf[]): Request | undefined {
  const request = arrange(toTrees(base), toTrees(local), documentKey) ?? retypeContainer(base, local);
  if (!request) return undefined;
  const outermost = (leaf: Leaf) => (leaf.path.at(0) ?? leaf).key;
  const named = Object.values(request.blocks);
  const touched = new Set(base.filter((leaf) => [...leaf.path, leaf].some(({ key }) => named.includes(key))).map(outermost));
  const leaves = local.filter((_, i) => touched.has(outermost(base[i])));
  return { ...request, rearranges: leaves.flatMap((leaf) => [...leaf.path, leaf].map(({ key }) => key)) };
}

export function retype(old: Block, { key, type, attrs }: Block): Request {
  const restored = <T extends Block>(block: T): T => (block.key === key ? { ...block, type: old.type, attrs: old.attrs } : block);
  return {
    blocks: { block: old.key },
    fields: { op: "retype", content: JSON.stringify({ type, attrs }) },
    action: "change the kind of this block",
    without: (local) => local.map((leaf) => ({ ...restored(leaf), path: leaf.path.map(restored) })),
  };
}

function retypeContainer(base: Leaf[], local: Leaf[]): Request | undefined {
  for (const [i, { path }] of local.entries()) {
    const depth = path.findIndex((block, d) => !sameMarkup(block, base[i].path[d]));
    if (depth >= 0) return retype(base[i].path[depth], path[depth]);
  }
  return undefined;
}

/** A leaf or a table, with the quotes, lists and items around it in its cell or in the document. */
interface Unit {
  tree: Tree;
  path: Block[];
}

function unitsOf(trees: Tree[], path: Block[] = []): Unit[] {
  return trees.flatMap((tree) =>
    tree.children.length === 0 || tree.block.type === "table" ? [{ tree, path }] : unitsOf(tree.children, [...path, tree.block]),
  );
}

type Paths = Block[][];

/** Returns the number of containers that a unit shares with the one before it. */
const continued = (paths: Paths, i: number) => (i < paths.length ? sharedDepth(paths[i - 1], paths[i]) : -1);

function inShape(paths: Paths, wanted: Paths, i: number): boolean {
  const sameKinds = paths[i].length === wanted[i].length && paths[i].every((block, d) => kindOf(block) === kindOf(wanted[i][d]));
  return sameKinds && continued(paths, i) === continued(wanted, i);
}

/** A request, and the paths that it would lead to. */
interface Candidate {
  request: Request;
  paths: Paths;
}

/** Of the requests that put the first misplaced unit right, returns the first that leaves the fewest others misplaced. */
function arrange(base: Tree[], local: Tree[], root: string): Request | undefined {
  const units = unitsOf(base);
  const targets = unitsOf(local);
  const paths = units.map((unit) => unit.path);
  const wanted = targets.map((unit) => unit.path);
  const first = paths.findIndex((_, i) => !inShape(paths, wanted, i));
  if (first < 0) return arrangeCells(units, targets);
  let best: { request: Request; misplaced: number } | undefined;
  for (const candidate of new Candidates(units, paths, wanted, first, root).all()) {
    const misplaced = paths.flatMap((_, i) => (inShape(candidate.paths, wanted, i) ? [] : [i]));
    // Many blocks join a list faster as a list of their own, whose items the next request moves.
    const prepares = candidate.request.fields.op === "wrap" && misplaced[0] === first && misplaced[1] !== first + 1 && candidate.request.blocks.last;
    if ((misplaced[0] <= first && !prepares) || (best && best.misplaced <= misplaced.length)) continue;
    best = { request: candidate.request, misplaced: misplaced.length };
  }
  return best?.request;
}

function arrangeCells(units: Unit[], targets: Unit[]): Request | undefined {
  const cellsOf = (list: Unit[]) => list.flatMap((unit) => unit.tree.children.flatMap((row) => row.children));
  const wanted = cellsOf(targets);
  for (const [i, cell] of cellsOf(units).entries()) {
    const request = arrange(cell.children, wanted[i].children, cell.block.key);
    if (request) return request;
  }
  return undefined;
}

const fresh = (block: Block): Block => ({ ...block, key: newBlockKey() });

/** The requests about the blocks that start with the unit `first`. */
class Candidates {
  private readonly path: Block[];
  private readonly target: Block[];

  constructor(
    private readonly units: Unit[],
    private readonly paths: Paths,
    private readonly wanted: Paths,
    private readonly first: number,
    private readonly root: string,
  ) {
    this.path = paths[first];
    this.target = wanted[first];
  }

  /** Larger blocks come first, and requests that create fewer containers. */
  *all(): Generator<Candidate> {
    for (let depth = continued(this.paths, this.first); depth <= this.path.length; depth++) {
      const growth = this.target.length - this.path.length;
      if (this.path[depth]?.type === "listItem" && growth === -2) yield this.outdent(depth);
      if (depth + growth >= 0) yield* this.reparent(depth, depth + growth);
      if (growth === 2 && this.target[depth + 1].type === "listItem" && this.path[depth]?.type !== "listItem") yield this.wrapInList(depth);
    }
  }

  /** Returns the end of the siblings at a depth, from the first on, that change depth alike and that `belongs` accepts. */
  private end(depth: number, belongs: (i: number) => boolean): number {
    const growth = (i: number) => this.wanted[i].length - this.paths[i].length;
    let end = this.first + 1;
    for (let siblings = 1; continued(this.paths, end) >= depth; end++) {
      if (continued(this.paths, end) > depth) continue;
      if (siblings === maxSiblings || growth(end) !== growth(this.first) || !belongs(end)) break;
      siblings++;
    }
    return end;
  }

  private candidate(depth: number, end: number, fields: Request["fields"], move: (path: Block[], i: number) => Block[], to?: string) {
    const [block, last] = [this.first, end - 1].map((i) => (this.paths[i][depth] ?? this.units[i].tree.block).key);
    const action = this.target.length > this.path.length ? "indent this block" : "rearrange these blocks";
    return {
      request: { blocks: { block, ...(last !== block && { last }), ...(to && { to }) }, fields, action },
      paths: this.paths.map((path, i) => (this.first <= i && i < end ? move(path, i) : path)),
    };
  }

  private wrapInList(depth: number): Candidate {
    const end = this.end(depth, (i) => continued(this.wanted, i) === depth + 1);
    const list = fresh(this.target[depth]);
    let item = list;
    return this.candidate(depth, end, { op: "wrap", content: chainOf([list]) }, (path, i) => {
      if (continued(this.paths, i) <= depth) item = fresh(this.target[depth + 1]);
      return path.toSpliced(depth, 0, list, item);
    });
  }

  private outdent(depth: number): Candidate {
    const end = this.end(depth, () => true);
    const nested = this.path[depth - 2]?.type === "listItem";
    const { request, paths } = this.candidate(depth, end, { op: "outdent" }, (path) => path.toSpliced(depth - (nested ? 2 : 1), 2));
    const sublist = [...paths[end - 1].slice(0, depth - 1), fresh(this.path[depth - 1])];
    for (let i = end; nested && continued(this.paths, i) >= depth; i++) paths[i] = [...sublist, ...paths[i].slice(depth)];
    return { request, paths };
  }

  /** Moves the blocks at `depth` to `newDepth`, below as many existing containers as their neighbours or they themselves have. */
  private *reparent(depth: number, newDepth: number): Generator<Candidate> {
    const end = this.end(depth, (i) => continued(this.wanted, i) >= newDepth);
    for (let kept = newDepth; kept >= 0; kept--) {
      for (const neighbour of [this.path.slice(0, depth), this.paths[this.first - 1], this.paths[end]]) {
        if (!neighbour || neighbour.length < kept) continue;
        const chain = this.target.slice(kept, newDepth).map(fresh);
        const move = (path: Block[]) => [...neighbour.slice(0, kept), ...chain, ...path.slice(depth)];
        const content = chain.length > 0 ? { content: chainOf(chain) } : {};
        const inPlace = kept === depth && sharedDepth(neighbour, this.path) >= depth;
        const wraps = inPlace && (chain.length === 1 ? chain[0].type === "blockquote" : chain.length === 2 && chain[1].type === "listItem");
        if (wraps && (chain.length === 1 || end === this.first + 1)) yield this.candidate(depth, end, { op: "wrap", content: chainOf([chain[0]]) }, move);
        else yield this.candidate(depth, end, { op: "reparent", ...content }, move, neighbour[kept - 1]?.key ?? this.root);
      }
    }
  }
}

/** Returns the JSON of containers that each hold the next. */
function chainOf(containers: Block[]): string {
  const nest = (content: JSONContent[] | undefined, { type, attrs }: Block) => [{ type, attrs, content }];
  return JSON.stringify(containers.reduceRight(nest, undefined)?.[0]);
}
