// The counter of the app, for a mock that counts. Node does not read TypeScript, so esbuild translates it first.
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";

const built = buildSync({
  stdin: {
    contents: `
      export { canonical } from "./check/canonical";
      export { leafOf, sourcesOf } from "./check/entry";
      export { hashOf } from "./check/hash";
      export { count } from "./count/count";
      export { decidedBy } from "./count/decided-by";
      export { completeRules } from "./count/defaults";
      export { countingRepresented } from "./rules/presets";`,
    resolveDir: fileURLToPath(new URL("../../src", import.meta.url)),
  },
  bundle: true,
  format: "esm",
  write: false,
});
const code = Buffer.from(built.outputFiles[0].contents).toString("base64");

export const { canonical, leafOf, sourcesOf, count, decidedBy, completeRules, hashOf, countingRepresented } =
  await import(/* @vite-ignore */ `data:text/javascript;base64,${code}`);
