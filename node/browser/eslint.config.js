// scripts/web.sh runs ESLint from the root of the repository, so that it also covers scripts in other folders.
import js from "@eslint/js";
import { defineConfig, globalIgnores } from "eslint/config";
import globals from "globals";
import typescript from "typescript-eslint";

export default defineConfig(
  // These files are older than the check.
  globalIgnores([
    "node/crdt/testdata/marks.mjs",
    "node/rights/secrets/testdata/webcrypto.js",
    "node/testdata/tiptap/edit.mjs",
    "scenarios/bench/peers/crdt.mjs",
    "scenarios/internal/ham/testdata/certificate.cjs",
    "scenarios/internal/ham/testdata/gun.cjs",
    "scenarios/view/page/dom.js",
    "scenarios/view/page/host.js",
    "scenarios/view/page/network.js",
    "scenarios/view/page/search.js",
    "scenarios/view/page/timeline.js",
    "scenarios/view/page/view.js",
    "scenarios/view/testdata/apps.mjs",
    "scenarios/view/testdata/page.mjs",
    "internal/jobs/parsers/testdata/readers/read.mjs",
  ]),
  globalIgnores(["scenarios/view/page/panels.js"]), // generated
  js.configs.recommended,
  {
    rules: {
      eqeqeq: "error",
      "no-eval": "error",
      "max-lines": ["error", 400],
      "no-restricted-syntax": [
        "error",
        {
          selector: [
            "AssignmentExpression[left.property.name=/^(inner|outer)HTML$/]",
            "CallExpression[callee.property.name='insertAdjacentHTML']",
            "JSXAttribute[name.name='dangerouslySetInnerHTML']",
          ].join(", "),
          message: "Users' text must stay text: build elements, or set textContent.",
        },
      ],
    },
  },
  {
    files: ["**/*.ts", "**/*.tsx"],
    extends: [typescript.configs.recommendedTypeChecked],
    languageOptions: { parserOptions: { project: "tsconfig.json", tsconfigRootDir: import.meta.dirname } },
  },
  {
    files: ["scenarios/examples/external/**/*.ts"],
    languageOptions: { parserOptions: { project: "../../scenarios/examples/external/tsconfig.json" } },
  },
  {
    files: ["scenarios/view/src/*.ts"],
    languageOptions: { parserOptions: { project: "../../scenarios/view/src/tsconfig.json" } },
  },
  {
    // Tests run in Node.js, and pass functions to a page.
    files: ["**/*.mjs", "**/*.cjs", "**/*.js"],
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
  },
);
