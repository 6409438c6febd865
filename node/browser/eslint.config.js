// scripts/web.sh runs ESLint from the root of the repository, so that it also covers the tests in internal/live.
import js from "@eslint/js";
import { defineConfig } from "eslint/config";
import globals from "globals";
import typescript from "typescript-eslint";

export default defineConfig(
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
    // Tests run in Node.js, and pass functions to a page.
    files: ["**/*.mjs", "**/*.js"],
    languageOptions: { globals: { ...globals.node, ...globals.browser } },
  },
);
