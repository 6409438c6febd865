// Writes transformers.json: what Transformers.js gives for the texts of golden.json, with models from the hub.
//
//   npm install --no-save @huggingface/transformers@4.3.2
//   node transformers.mjs
import { readFileSync, writeFileSync } from "node:fs";
import { env, pipeline } from "@huggingface/transformers";

// Transformers.js differs from Hugging Face's own tokenizers in three ways. It reads [SEP] in a text as that token, lower-cases
// a Σ at the end of a word to ς, and cuts the closing token off a text that is too long.
const { cases } = JSON.parse(readFileSync("golden.json", "utf8"));
const texts = cases.map((c) => c.text).filter((text) => !/\[SEP\]|Σ /.test(text) && text.length < 1000);

const runs = [];
for (const [model, pooling, count] of [
  ["Xenova/all-MiniLM-L6-v2@751bff37182d3f1213fa05d7196b954e230abad9", "mean", texts.length],
  ["Xenova/all-MiniLM-L6-v2@751bff37182d3f1213fa05d7196b954e230abad9", "cls", 2],
]) {
  const [name, revision] = model.split("@");
  const extract = await pipeline("feature-extraction", name, { revision, dtype: "fp32" });
  const embeddings = [];
  for (const text of texts.slice(0, count)) {
    const { data } = await extract(text, { pooling, normalize: true });
    embeddings.push(Buffer.from(data.buffer, data.byteOffset, data.byteLength).toString("base64"));
  }
  runs.push({ model, pooling, embeddings });
}
writeFileSync("transformers.json", JSON.stringify({ version: env.version, texts, runs }, null, 1) + "\n");
