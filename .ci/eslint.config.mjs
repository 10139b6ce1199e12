import { readFileSync, readdirSync } from "node:fs";
import js from "@eslint/js";
import globals from "globals";

// The scripts of the HTML pages are resources of these modules.
const scripts = ["command/cli", "command/site", "testing/kit", "trace-validation"]
  .map((module) => `${module}/src/main/resources`)
  .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`))
  .filter((file) => file.endsWith(".js"));

// A page joins its scripts, so each sees what the others declare.
const shared = scripts
  .flatMap((file) => [...readFileSync(file, "utf8").matchAll(/^(const|let|function|class) ([\w$]+)/gm)])
  .map(([, keyword, name]) => [name, keyword === "let" ? "writable" : "readonly"]);

export default [
  // The two drivers are older than this check.
  { ignores: ["**/target/", "examples/opossum/BreakerDriver.mjs", "examples/waiting/LockDriver.mjs"] },
  js.configs.recommended,
  {
    files: ["**/src/*/resources/**/*.js"],
    languageOptions: { sourceType: "script", globals: { ...globals.browser, ...Object.fromEntries(shared) } },
    rules: {
      "no-redeclare": ["error", { builtinGlobals: false }],
      "no-unused-vars": ["error", { vars: "local", caughtErrorsIgnorePattern: "^ignored$" }],
    },
  },
  { files: ["**/*.mjs", "**/src/test/**/*.js"], languageOptions: { globals: globals.node } },
];
