// Loads each document of the JSON list on standard input in a TipTap editor, and then edits it with random commands. It
// prints a list of {loaded, edited}, the editor's JSON before and after. The argument is the folder with the packages.
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { resolve } from 'node:path'

const require = createRequire(resolve(process.argv[2], 'package.json'))
const { window } = new (require('jsdom').JSDOM)('<body></body>', { pretendToBeVisual: true })
for (const name of ['window', 'document', 'navigator', 'Node', 'getComputedStyle', 'requestAnimationFrame']) {
  Object.defineProperty(globalThis, name, { value: window[name], configurable: true })
}
const { Editor } = require('@tiptap/core')
const { StarterKit } = require('@tiptap/starter-kit')
const { TableKit } = require('@tiptap/extension-table')
const { Image } = require('@tiptap/extension-image')

let seed = 1
const random = (n) => (seed = (seed * 48271) % 2147483647) % n

const commands = [
  (c) => c.insertContent({ type: 'text', text: 'ж🙂 "typed" <b>' }),
  (c) => c.splitBlock(), (c) => c.joinBackward(), (c) => c.deleteSelection(), (c) => c.setHardBreak(),
  (c) => c.toggleBold(), (c) => c.toggleItalic(), (c) => c.toggleStrike(), (c) => c.toggleUnderline(), (c) => c.toggleCode(),
  (c) => c.setLink({ href: 'https://example.org/' + 'p/'.repeat(random(200)), target: random(2) ? null : '_self' }),
  (c) => c.toggleHeading({ level: 1 + random(6) }), (c) => c.toggleCodeBlock({ language: 'go' }), (c) => c.setHorizontalRule(),
  (c) => c.toggleBulletList(), (c) => c.toggleOrderedList(), (c) => c.sinkListItem('listItem'), (c) => c.toggleBlockquote(),
  (c) => c.setImage({ src: 'sha256:' + 'ab'.repeat(32), alt: 'a figure', width: 40 }),
  (c) => c.insertTable({ rows: 2, cols: 2 }),
  (c) => c.addRowAfter(), (c) => c.toggleHeaderCell(), (c) => c.setCellAttribute('colwidth', [80]),
]

function edit(editor) {
  const positions = []
  const cells = []
  editor.state.doc.descendants((node, at, parent, index) => {
    if (node.isTextblock) { // the positions between code points
      let offset = 0
      for (const c of node.textBetween(0, node.content.size, '', '\n')) positions.push(at + 1 + (offset += c.length) - c.length)
      positions.push(at + 1 + offset)
    }
    if (parent.type.name === 'tableRow' && index > 0) cells.push([at - parent.child(index - 1).nodeSize, at])
  })
  if (cells.length > 0 && random(12) === 0) {
    const [anchorCell, headCell] = cells[random(cells.length)]
    editor.commands.setCellSelection({ anchorCell, headCell })
    editor.commands.mergeCells()
    return
  }
  const first = random(positions.length)
  editor.commands.setTextSelection({ from: positions[first], to: positions[Math.min(first + random(6), positions.length - 1)] })
  commands[random(commands.length)](editor.commands)
}

const results = JSON.parse(readFileSync(0, 'utf8')).map((content) => {
  const editor = new Editor({
    element: document.createElement('div'), extensions: [StarterKit, TableKit, Image], content, enableContentCheck: true,
    onContentError: ({ error }) => { throw error },
    editorProps: { handleScrollToSelection: () => true }, // jsdom has no layout
  })
  editor.state.doc.check()
  const loaded = editor.getJSON()
  for (let i = 0; i < 12; i++) edit(editor)
  editor.state.doc.check()
  const edited = editor.getJSON()
  editor.destroy()
  return { loaded, edited }
})
process.stdout.write(JSON.stringify(results), () => process.exit(0))
