// Checks that the page folds texts as the node does. The argument is the file of examples.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import process from "node:process";

import { fold } from "../fold.ts";

const texts = JSON.parse(readFileSync(process.argv[2], "utf8"));
assert.ok(texts.length > 0);
for (const { typed, folded } of texts) assert.equal(fold(typed), folded);
