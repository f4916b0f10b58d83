// Writes the types of the API from its contracts: `npm run types`. Git ignores them, and only tsc reads them.
import { mkdir, writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import openapiTS, { astToString } from "openapi-typescript";
import { CONTRACT_NAMES, readContract } from "./sources.mjs";

const target = fileURLToPath(new URL("../src/api/contracts/", import.meta.url));

/**
 * Only what a browser can call, and of the responses only the good ones: errors are always a Problem.
 *
 * @param {import("openapi-typescript").OpenAPI3} contract
 */
function forBrowsers(contract) {
  const paths = Object.entries(contract.paths ?? {}).filter(([path]) => !path.startsWith("/internal/"));
  for (const operation of paths.flatMap(([, item]) => Object.values(item))) {
    operation.responses = Object.fromEntries(
      Object.entries(operation.responses ?? {}).filter(([status]) => status.startsWith("2")),
    );
  }
  return { ...contract, paths: Object.fromEntries(paths) };
}

await mkdir(target, { recursive: true });
for (const name of CONTRACT_NAMES) {
  const tree = await openapiTS(forBrowsers(readContract(name)), { alphabetize: true, emptyObjectsUnknown: true });
  await writeFile(
    `${target}${name.replace("-service", "")}.ts`,
    `// Generated from contracts/openapi/${name}.yaml by \`npm run types\`. Do not edit.\n\n${astToString(tree)}`,
  );
}
