// Shows that journeys notice answers that break their contract. Each test takes out the violation that it expects.
import { expect, it } from "vitest";
import { journey } from "./harness";

const { open, mock } = journey();

async function expectOnly(page, violation) {
  await expect.poll(() => mock().violations).not.toEqual([]);
  await page.context().close();
  expect(mock().violations.splice(0)).toEqual([violation]);
}

it("notices a field of the mock that the page ignores", async () => {
  Object.assign(mock().data.spaces[0], { motto: "Fair winds" });

  const page = await open("/spaces");

  await expectOnly(page, "GET /api/v1/spaces 200: items[].motto is not in the contract");
});

it("notices an answer that a journey fakes", async () => {
  const before = (page) => page.route("**/api/v1/showcase", (route) => route.fulfill({ json: { spaces: [] } }));

  const page = await open("/", { before });

  await expectOnly(page, "GET /api/v1/showcase 200: singleOrganisation is missing");
});
