// Gives the mock the app's code for counting and hashing. Node cannot run TypeScript, so esbuild compiles it first.
// A recount on the mock therefore shows only that the page works. unit/verify/earlier-votes.test.ts compares the
// counting with that of the services.
import { fileURLToPath } from "node:url";
import { buildSync } from "esbuild";

const built = buildSync({
  stdin: {
    contents: `
      export { canonicalJson } from "./crypto/canonical-json";
      export { sha256Hex } from "./crypto/sha256";
      export { countVote } from "./count/count";
      export { decidedBy } from "./count/decided-by";
      export { withDefaultRules } from "./count/defaults";
      export { withRepresentedQuorum } from "./rules/presets";`,
    resolveDir: fileURLToPath(new URL("../../src", import.meta.url)),
  },
  bundle: true,
  format: "esm",
  write: false,
});
const code = Buffer.from(built.outputFiles[0].contents).toString("base64");

export const { canonicalJson, countVote, decidedBy, withDefaultRules, sha256Hex, withRepresentedQuorum } = await import(
  /* @vite-ignore */ `data:text/javascript;base64,${code}`
);
