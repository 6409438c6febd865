// What a user sees of a document.

/**
 * Returns the blocks that hold text, in reading order: {tokens, start, end, inList, cell}. `cell` is the innermost around the
 * block, if any: {pos, table, row, column}. `cells` has all of them.
 */
export function blocksOf(doc) {
  const blocks = [];
  const visit = (parent, start, context) => parent.forEach((node, offset, index) => {
    const pos = start + offset;
    const {name} = node.type;
    if (node.isTextblock) {
      const tokens = [...node.textContent].filter(token => token !== '\n');
      blocks.push({...context, cell: context.cells.at(-1), tokens, start: pos + 1, end: pos + node.nodeSize - 1});
    } else if (name === 'table') {
      visit(node, pos + 1, {...context, table: pos});
    } else if (name === 'tableRow') {
      visit(node, pos + 1, {...context, row: index});
    } else if (name === 'tableCell' || name === 'tableHeader') {
      visit(node, pos + 1, {inList: false, cells: [...context.cells, {pos, table: context.table, row: context.row, column: index}]});
    } else {
      visit(node, pos + 1, {...context, inList: context.inList || name === 'listItem'});
    }
  });
  visit(doc, 0, {inList: false, cells: []});
  return blocks;
}

/** Returns an editor's document, its blocks, the block of each token, and the indexes of the blocks at the selection's ends. */
export function viewOf({state: {doc, selection}}) {
  const blocks = blocksOf(doc);
  const homes = new Map(blocks.flatMap(block => block.tokens.map(token => [token, block])));
  const [first, last] = [selection.from, selection.to].map(pos => blocks.findIndex(({start, end}) => start <= pos && pos <= end));
  const beside = [selection.$head.nodeBefore?.text?.at(-1), selection.$head.nodeAfter?.text?.[0]];
  return {doc, blocks, homes, first, last, besideCaret: selection.empty ? beside.filter(token => homes.has(token)) : []};
}

/** Compares the documents of two editors, each of which has its own copy of the schema. */
export const same = (a, b) => JSON.stringify(a) === JSON.stringify(b);

/** Abbreviates a document. */
export const sketch = doc => doc.content.content.join(' ').replace(/"|paragraph(?=\()|listItem|tableRow|tableCell|tableHeader/g, '')
  .replaceAll('paragraph', '_');
