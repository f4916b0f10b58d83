import { defineConfig } from "vitest/config";

/** Where `./dao test` counts the tests. */
const reports = process.env.DAO_REPORTS;

const browsers = {
  // As for the tests in Java. The summary of `./dao test` names the test as unstable.
  retry: process.env.CI ? 1 : 0,
  testTimeout: 120_000,
  hookTimeout: 60_000,
  // Browsers side by side make each other slow.
  fileParallelism: false,
};

export default defineConfig({
  define: { DEV: "false" },
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  test: {
    ...(reports && { reporters: ["verbose", "junit"], outputFile: `${reports}/TEST-web.xml` }),
    projects: [
      {
        extends: true,
        test: { name: "unit", include: ["test/unit/**/*.test.{ts,tsx}"], setupFiles: ["test/unit/browser.ts"] },
      },
      {
        extends: true,
        test: {
          ...browsers,
          name: "journeys",
          include: ["test/journeys/*.journey.ts"],
          globalSetup: ["test/journeys/build.ts"],
        },
      },
      {
        extends: true,
        test: { ...browsers, name: "platform", include: ["test/platform/*.journey.ts"] },
      },
    ],
  },
});
