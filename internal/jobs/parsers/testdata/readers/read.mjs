// Usage: node read.mjs THIRD_PARTY FILE...
// Prints, as JSON, the text that mammoth, pdf.js or Chromium finds in each file, or the name of its error.
// With --print PAGE PDF in place of the files, Chromium prints a page.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { execFileSync } from "node:child_process";
import { extname } from "node:path";
import { pathToFileURL } from "node:url";

const [folder, ...files] = process.argv.slice(2);
const require = createRequire(`${folder}/readers/`);
console.log = console.warn = () => {}; // pdf.js warns that it cannot draw

// The conversion to HTML has the footnotes, which mammoth's raw text lacks.
async function docx(file) {
  const { value } = await require("mammoth").convertToHtml({ path: file });
  const entities = { "&lt;": "<", "&gt;": ">", "&quot;": '"', "&amp;": "&" };
  const spaced = value.replace(/<\/?(p|h\d|li|td|th|br|sup|sub)\b[^>]*>/g, " ");
  return spaced.replace(/<[^>]*>/g, "").replace(/&\w+;/g, (e) => entities[e]);
}

async function pdf(file) {
  const pdfjs = await import(pathToFileURL(require.resolve("pdfjs-dist/legacy/build/pdf.mjs")));
  const document = await pdfjs.getDocument({ data: new Uint8Array(readFileSync(file)), isEvalSupported: false }).promise;
  let text = "";
  for (let n = 1; n <= document.numPages; n++) {
    text += (await (await document.getPage(n)).getTextContent()).items.map((item) => item.str + (item.hasEOL ? "\n" : "")).join("") + "\n";
  }
  return text;
}

let browser;
async function open(file) {
  browser ??= await require(`${folder}/playwright-core`).chromium.launch({
    executablePath: execFileSync("sh", ["-c", "command -v chromium || command -v chromium-browser"]).toString().trim(),
    args: ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update"],
  });
  const page = await browser.newPage({ offline: true });
  await page.goto(pathToFileURL(file).href);
  return page;
}

async function html(file) {
  return (await open(file)).evaluate(() => {
    for (const script of document.querySelectorAll("sup, sub")) script.replaceChildren(" ", ...script.childNodes, " ");
    for (const quote of document.querySelectorAll("q")) quote.replaceChildren("“", ...quote.childNodes, "”"); // innerText omits them
    return document.body.innerText;
  });
}

const results = [];
if (files[0] === "--print") await (await open(files[1])).pdf({ path: files[2] });
else for (const file of files) {
  const read = { ".docx": docx, ".pdf": pdf, ".html": html }[extname(file)];
  results.push(await read(file).then((text) => ({ text }), (e) => ({ error: `${e.name}: ${e.message}` })));
}
await browser?.close();
process.stdout.write(JSON.stringify(results));
