// Browser tests of uploading, showing and removing pictures and documents.
import type { Locator, Page } from "playwright-core";
import { describe, expect, it } from "vitest";
import { idOf } from "../mock/data.mjs";
import { addFile, samplePng } from "../mock/file-store.mjs";
import { expectAccessible, journey } from "./harness";

const { open, mock } = journey();
const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true };
const crane = { name: "crane.png", mimeType: "image/png", buffer: samplePng(3000, 2000, [120, 140, 180]) };

const soon = <T>(look: () => T) => expect.poll(look);
/** Is 0 until the picture has come. */
const widthOf = (picture: Locator) => picture.evaluate((image) => (image as HTMLImageElement).naturalWidth);
const text = (page: Page) => page.locator("textarea").first();
/** Chooses files in the dialog that `button` opens. */
async function choose(page: Page, button: string, files: Parameters<Page["setInputFiles"]>[1]) {
  const [dialog] = await Promise.all([
    page.waitForEvent("filechooser"),
    page.getByRole("button", { name: button, exact: true }).click(),
  ]);
  await dialog.setFiles(files);
}

/** Gives files to the text area as the clipboard or the mouse does. */
function give(page: Page, type: "paste" | "drop", buffer: Buffer) {
  return text(page).evaluate(
    (area, [kind, bytes]) => {
      const data = new DataTransfer();
      data.items.add(new File([Uint8Array.from(bytes)], "given.png", { type: "image/png" }));
      const event =
        kind === "paste"
          ? new ClipboardEvent(kind, { clipboardData: data, bubbles: true, cancelable: true })
          : new DragEvent(kind, { dataTransfer: data, bubbles: true, cancelable: true });
      area.dispatchEvent(event);
    },
    [type, [...buffer]] as const,
  );
}

/** A JPEG with much detail, as a camera or a messenger writes it. */
async function photograph(page: Page, width: number, height: number, quality: number): Promise<Buffer> {
  const address = await page.evaluate(
    (wanted) => {
      const canvas = Object.assign(document.createElement("canvas"), { width: wanted.width, height: wanted.height });
      const pen = canvas.getContext("2d") as CanvasRenderingContext2D;
      for (let spot = 0; spot < 3000; spot++) {
        pen.fillStyle = `hsl(${(spot * 7) % 360} 40% ${20 + (spot % 60)}% / 60%)`;
        pen.fillRect((spot * 397) % wanted.width, (spot * 211) % wanted.height, 20 + (spot % 90), 10 + (spot % 70));
      }
      return canvas.toDataURL("image/jpeg", wanted.quality);
    },
    { width, height, quality },
  );
  return Buffer.from(address.slice(address.indexOf(",") + 1), "base64");
}

describe("an author", () => {
  it("puts pictures into the text, small and described", async () => {
    const page = await open("/write?space=harbour", { as: "ada" });
    await text(page).fill("The crane rusts.");
    await choose(page, "Add pictures or documents", crane);
    const alt = page.getByLabel("What does the picture show?");
    await soon(() => alt.evaluate((field) => field === document.activeElement)).toBe(true);
    await expectAccessible(page);

    await page.getByRole("button", { name: "Put it into the text" }).click();
    await page.getByText("Please describe the picture").waitFor();
    await alt.fill("The crane, with rust on its arm");
    await alt.press("Enter");

    await expect
      .poll(() => text(page).inputValue())
      .toMatch(/^The crane rusts\.\n\n!\[The crane, with rust on its arm\]\(\/images\/[a-z2-7]{32}-2048x1365-\w{6}\)/);
    const stored = [...mock().data.files.values()].at(-1);
    expect(stored?.contentType).toBe("image/webp");
    expect(stored?.bytes.length).toBeLessThan(crane.buffer.length);
    await page.getByRole("button", { name: "Preview" }).click();
    await page.getByRole("img", { name: "The crane, with rust on its arm" }).waitFor();
    await expectAccessible(page);
  });

  it.each([
    { from: "a camera", width: 3000, height: 2000, quality: 0.95, type: "image/jpeg", size: "2048x1365" },
    // Another JPEG would have to be worse to be smaller.
    { from: "a messenger", width: 900, height: 600, quality: 0.7, type: "image/webp", size: "900x600" },
  ])("sends the photograph of $from as $type", async ({ width, height, quality, type, size }) => {
    const page = await open("/write?space=harbour", { as: "ada" });
    const buffer = await photograph(page, width, height, quality);

    await choose(page, "Add pictures or documents", { name: "pier.jpg", mimeType: "image/jpeg", buffer });
    await page.getByLabel("What does the picture show?").fill("The pier");
    await page.getByRole("button", { name: "Put it into the text" }).click();

    await soon(() => text(page).inputValue()).toContain(`-${size}-`);
    const stored = [...mock().data.files.values()].at(-1);
    expect(stored?.contentType).toBe(type);
    expect(stored?.bytes.length).toBeLessThan(buffer.length);
  });

  it("pastes and drops them, and cannot forget one", async () => {
    const page = await open("/write?space=harbour", { as: "ada" });
    await page.getByRole("button", { name: "Add pictures or documents" }).waitFor();
    await give(page, "paste", samplePng(60, 40, [90, 90, 90]));
    await page.getByLabel("It is only decoration").check();
    await page.getByRole("button", { name: "Put it into the text" }).click();
    await soon(() => text(page).inputValue()).toMatch(/^!\[\]\(\/images\/\w{32}-60x40-\w{6}\)\n\n$/);

    await give(page, "drop", samplePng(50, 40, [90, 90, 90]));
    await page.getByLabel("What does the picture show?").waitFor();
    await page.getByRole("button", { name: "Publish" }).click();
    await page.getByText("This is not in the text yet").waitFor();
    await page.getByRole("button", { name: "Leave it out" }).click();
    await soon(() => page.getByText("This is not in the text yet").count()).toBe(0);
  });

  it("is told which pictures of an old draft are gone, until they are sent again", async () => {
    const page = await open("/write?space=harbour", { as: "ada" });
    const add = async (name: string, width: number) => {
      await give(page, "paste", samplePng(width, 40, [90, 90, 90]));
      await page.getByLabel("What does the picture show?").fill(name);
      await page.getByRole("button", { name: "Put it into the text" }).click();
      await soon(() => text(page).inputValue()).toContain(name);
    };
    await page.getByRole("button", { name: "Add pictures or documents" }).waitFor();
    await add("The rails", 71);
    await add("The map", 72);
    const { files } = mock().data;
    files.delete([...files.keys()].at(-1) ?? "");

    await page.reload();
    const notice = page.getByRole("alert").filter({ hasText: "no longer stored" });
    await notice.waitFor();
    expect(await notice.getByRole("listitem").allTextContents()).toEqual(["The map"]);
    await expectAccessible(page);

    const asked = page.waitForResponse("**/api/v1/uploads/addresses");
    await add("The map again", 72);
    expect((await (await asked).json()).addresses).toHaveLength(2);
    await soon(() => notice.count()).toBe(0);
  });

  it("goes on with a document after the connection was lost", async () => {
    const parts: string[] = [];
    let isLost = false;
    // The editor asks for addresses a while after the upload.
    const before = (page: Page) =>
      page.route(/\/api\/v1\/uploads\/(?!addresses)[^/]+$/, async (route) => {
        const request = route.request();
        parts.push(`${request.method()} ${request.headers()["upload-offset"] ?? ""}`.trim());
        if (request.method() === "PATCH" && !isLost) {
          isLost = true;
          return route.abort("connectionreset");
        }
        return route.continue();
      });
    const page = await open("/write?space=harbour", { as: "ada", before });
    const buffer = Buffer.concat([Buffer.from("%PDF-1.7\n"), Buffer.alloc(2_500_000, 7)]);
    await choose(page, "Add pictures or documents", { name: "plan.pdf", mimeType: "application/pdf", buffer });

    await soon(() => text(page).inputValue()).toMatch(/^\[plan\.pdf\]\(\/files\/\w{32} "2500009 bytes"\)/);
    expect(parts).toEqual(["PATCH 1048576", "HEAD", "PATCH 1048576", "PATCH 2097152"]);
    await page.getByRole("button", { name: "Preview" }).click();
    await page.getByRole("link", { name: "plan.pdf 2.5 MB" }).waitFor();
  });

  it.each([
    { name: "minutes.docx", mimeType: "application/octet-stream", content: "PK\x03\x04 word/document.xml" },
    { name: "flats.csv", mimeType: "text/csv", content: "Flat;m\xb2\r\n1;54\r\n" },
    { name: "scan.pdf", mimeType: "application/pdf", content: "\r\n%PDF-1.7\n" },
  ])("adds $name as it is, without describing it", async ({ name, mimeType, content }) => {
    const page = await open("/write?space=harbour", { as: "ada" });
    const buffer = Buffer.from(content, "latin1");

    await choose(page, "Add pictures or documents", { name, mimeType, buffer });

    await soon(() => text(page).inputValue()).toContain(`[${name}](/files/`);
    expect([...mock().data.files.values()].at(-1)?.bytes).toEqual(buffer);
    expect(await page.locator(".attach input[multiple]").getAttribute("accept")).toContain(`.${name.split(".")[1]}`);
  });

  it("adds a long screenshot, which stays wide enough to be read", async () => {
    const page = await open("/write?space=harbour", { as: "ada", ...PHONE });
    const buffer = await photograph(page, 800, 8000, 0.99);
    await choose(page, "Add pictures or documents", { name: "chat.jpg", mimeType: "image/jpeg", buffer });
    await page.getByLabel("What does the picture show?").fill("The chat");
    await page.getByRole("button", { name: "Put it into the text" }).click();
    await soon(() => text(page).inputValue()).toContain("-800x8000-");

    await page.getByRole("button", { name: "Preview" }).click();
    await page.getByRole("button", { name: "The chat" }).press("Enter");

    const large = page.getByRole("dialog").getByRole("img", { name: "The chat" });
    await soon(() => large.evaluate((image) => image.clientHeight)).toBeGreaterThan(2500);
  });

  it("reads why a file is refused", async () => {
    const page = await open("/write?space=harbour", { as: "ada" });
    const buffer = Buffer.from("<svg xmlns='http://www.w3.org/2000/svg'/>");
    await choose(page, "Add pictures or documents", { name: "a.svg", mimeType: "image/svg+xml", buffer });
    await page.getByText("You can add pictures that do not move (JPEG, PNG, WebP).").waitFor();
  });
});

describe("a reader", () => {
  const survey = () => mock().data.proposals.find(({ title }) => title.startsWith("Fund two seasons"));

  it("sees the first of six pictures soon, and the others when they come near", async () => {
    const page = await open(`/p/${survey()?.id}`, PHONE);
    const first = page.getByRole("img", { name: "The path below the ridge" });
    await soon(() => widthOf(first)).toBeGreaterThan(0);
    expect(await first.evaluate((image) => (image as HTMLImageElement).fetchPriority)).toBe("high");
    expect(await page.locator("img[fetchpriority=high]").count()).toBe(1);
    await page.getByRole("button", { name: "Read more" }).click();
    const last = page.getByRole("img", { name: "The last sign" });
    expect(await last.evaluate((image) => (image as HTMLImageElement).loading)).toBe("lazy");
    const height = await last.evaluate((image) => image.clientHeight);
    await last.scrollIntoViewIfNeeded();
    await soon(() => last.evaluate((image) => (image as HTMLImageElement).complete)).toBe(true);
    expect(await last.evaluate((image) => image.clientHeight)).toBe(height);
    await expectAccessible(page);
  });

  it("enlarges one by keyboard; moderators can remove it there", async () => {
    const page = await open(`/p/${survey()?.id}`, { as: "ada" });
    mock()
      .data.members.get(survey()?.spaceId ?? "")
      ?.forEach((one) => {
        one.role = "MODERATOR";
      });
    await page.reload();
    const picture = page.getByRole("button", { name: "The old map" });
    await picture.press("Enter");
    const large = page.getByRole("dialog", { name: "The old map beside the new one" });
    await large.getByRole("img", { name: "The old map" }).waitFor();
    await expectAccessible(page);
    await page.keyboard.press("Escape");
    await soon(() => picture.evaluate((button) => button === document.activeElement)).toBe(true);

    await picture.press("Enter");
    await large.getByRole("button", { name: "Remove this picture" }).click();
    await large.getByLabel("Why?").fill("It shows a house number.");
    await large.getByRole("button", { name: "Remove for good" }).click();
    await page.getByText("This is not available any more.").waitFor();
    expect(mock().data.files.size).toBe(9);
  });

  it("sees them without a connection, also in another width", async () => {
    const page = await open(`/p/${survey()?.id}`, { serviceWorkers: "allow" });
    await page.evaluate(() => navigator.serviceWorker.ready);
    await page.reload();
    const kept = () => page.evaluate(async () => (await (await caches.open("pictures")).keys()).length);
    await soon(kept).toBeGreaterThan(0);
    const address = await page.locator(".prose img").first().getAttribute("src");
    await page.context().setOffline(true);
    const width = await page.evaluate(
      async (other) => {
        const image = new Image();
        image.src = other;
        await image.decode();
        return image.naturalWidth;
      },
      String(address).replace(/-800$/, "-1600"),
    );
    expect(width).toBe(1200);
  });

  it("gets signed addresses in a private space, all in one call", async () => {
    const { data } = mock();
    const bakery = data.spaces.find(({ slug }) => slug === "bakery");
    const proposal = survey();
    const keys = [1, 2, 3].map((i) => addFile(data, bakery?.id, samplePng(300, 200, [60 * i, 90, 90])));
    Object.assign(proposal ?? {}, {
      spaceId: bakery?.id,
      body: keys.map((key, i) => `![Oven ${i}](/images/${key})`).join("\n\n"),
    });
    const calls: string[] = [];
    const before = async (page: Page) => {
      page.on("request", (request) => calls.push(new URL(request.url()).pathname));
    };
    const page = await open(`/p/${proposal?.id}`, { as: "mei", before });
    const oven = page.getByRole("img", { name: "Oven 0" });
    await soon(() => widthOf(oven)).toBeGreaterThan(0);
    expect(await oven.getAttribute("src")).toMatch(/^\/files\/.*-800\?until=\d+&signature=/);
    expect(calls.filter((path) => path.includes("uploads"))).toEqual(["/api/v1/uploads/addresses"]);
    expect(calls.filter((path) => keys.some((key) => path.startsWith(`/images/${key}`)))).toEqual([]);
  });

  it("gets signed addresses for a guest who has come by the link of a meeting", async () => {
    const { data } = mock();
    const bakery = data.spaces.find(({ slug }) => slug === "bakery");
    const key = addFile(data, bakery?.id, samplePng(300, 200, [60, 90, 90]));
    data.meeting.items[0].text.body = `![Oven](/images/${key})`;
    const id = idOf("mei");
    const json = {
      ...{ accessToken: id, tokenType: "Bearer", expiresIn: 600, readOnly: false, spaceId: bakery?.id },
      voter: { id, displayName: "Mei Tanaka", locale: "en" },
      space: { name: "Bakery", visibility: "PRIVATE" },
    };
    const before = (page: Page) => page.route("**/meeting-links", (route) => route.fulfill({ json }));
    const page = await open(`/m/${data.meeting.id}#${"a".repeat(64)}`, { before });
    await page.getByText("Welcome").click();

    await soon(() => page.getByRole("img", { name: "Oven" }).getAttribute("src")).toMatch(/signature=/);
  });
});

describe("pictures of people and spaces", () => {
  it("are chosen in the settings and taken away there", async () => {
    const page = await open("/me/settings", { as: "ada" });
    await choose(page, "Choose a picture", crane);
    await page.getByText("The picture is saved.").waitFor();
    await soon(() => page.locator(".header .avatar img").count()).toBe(1);
    expect(mock().data.people.find(({ handle }) => handle === "ada")?.avatar).toMatch(/-256x256-/);
    await expectAccessible(page);
    await page.getByRole("button", { name: "Remove: Your picture" }).click();
    await soon(() => page.locator(".header .avatar img").count()).toBe(0);
  });

  it("greet on the page of a space", async () => {
    const page = await open("/s/harbour/settings/about", { as: "ada" });
    for (const name of ["Logo", "Cover picture"]) {
      const field = page.getByRole("group", { name });
      const [dialog] = await Promise.all([
        page.waitForEvent("filechooser"),
        field.getByRole("button", { name: "Choose a picture" }).click(),
      ]);
      await dialog.setFiles(crane);
      await field.getByRole("button", { name: `Remove: ${name}` }).waitFor();
    }
    await expectAccessible(page);
    const { logo, cover } = mock().data.spaces.find(({ slug }) => slug === "harbour") ?? {};
    expect([logo, cover]).toEqual([expect.stringMatching(/-256x256-/), expect.stringMatching(/-2048x1365-/)]);

    await page.getByRole("link", { name: "Harbour" }).first().click();
    await soon(() => page.locator(".space-look img").count()).toBe(2);
    await expectAccessible(page);
  });
});
