import { readFileSync, readdirSync } from "node:fs";
import js from "@eslint/js";
import globals from "globals";

const HISTORY = "testing/kit/src/main/resources/dev/lockstep/timeline/internal";
const CLUSTER = "command/cli/src/main/resources/dev/lockstep/cli/internal/cluster";
const DIAGRAM = "trace-validation/src/main/resources/dev/lockstep/report/diagram.js";
const VALUES = "trace-validation/src/main/resources/dev/lockstep/report/values.js";
const REASONS = "trace-validation/src/main/resources/dev/lockstep/report/reasons.js";
const SHARED = "trace-validation/src/main/resources/dev/lockstep/report/internal";
const PLAYER = "command/site/src/main/resources/dev/lockstep/site/internal/player";
const STORED_GRAPH = "command/site/src/main/resources/dev/lockstep/site/stored-graph.js";

const filesIn = (folder) => readdirSync(folder).map((name) => `${folder}/${name}`);
const scripts = [DIAGRAM, VALUES, REASONS, STORED_GRAPH, ...filesIn(PLAYER), ...filesIn(SHARED), ...filesIn(HISTORY), ...filesIn(CLUSTER)].filter((file) => file.endsWith(".js"));

// A page joins its scripts, so each sees what the others declare.
const shared = scripts
  .flatMap((file) => [...readFileSync(file, "utf8").matchAll(/^(const|let|function|class) ([\w$]+)/gm)])
  .map(([, keyword, name]) => [name, keyword === "let" ? "writable" : "readonly"]);

export default [
  js.configs.recommended,
  {
    files: scripts,
    languageOptions: { sourceType: "script", globals: { ...globals.browser, ...Object.fromEntries(shared) } },
    rules: {
      "no-redeclare": ["error", { builtinGlobals: false }],
      "no-unused-vars": ["error", { vars: "local" }],
    },
  },
];
