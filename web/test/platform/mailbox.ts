// What journeys need that begin in a mailbox: the mails of `./dao up`, a phone that counts taps, and an organizer.
import { createHmac } from "node:crypto";
import type { Locator, Page } from "playwright-core";
import { expect, vi } from "vitest";
import { PASSWORD } from "../journeys/harness";

const CATCHER = "http://127.0.0.1:8190";
const API = `${process.env.DAO_URL ?? "http://localhost:8080"}/api/v1`;

export const PHONE = { viewport: { width: 360, height: 740 }, hasTouch: true };

export async function mailsTo(address: string) {
  return (await (await fetch(`${CATCHER}/mails.json?to=${address}`)).json()).mails;
}

/** The newest mail with this subject. notification-service starts last, and may still be starting. */
export async function mailTo(address: string, subject: string | RegExp) {
  const find = async () => {
    const mail = (await mailsTo(address)).find((one) => one.subject.match(subject));
    expect(mail, `a mail "${subject}" to ${address}`).toBeDefined();
    return mail;
  };
  return vi.waitFor(find, { timeout: 240_000, interval: 300 });
}

/** Where a mail is shown as its reader sees it. */
export const pageOfMail = ({ number }) => `${CATCHER}/mails/${number}/html`;

/** A person with a phone, who only follows links and visible labels. */
export class Phone {
  taps = 0;
  fields = 0;

  constructor(public page: Page) {}

  /** Opens a mail and taps its button, which opens another tab. */
  async follow(mail, label: string) {
    const reader = await this.page.context().newPage();
    await reader.goto(pageOfMail(mail));
    const opened = reader.waitForEvent("popup");
    await this.tapOn(reader.getByRole("link", { name: label, exact: true }));
    this.page = await opened;
  }

  tap(role: "button" | "link" | "radio" | "checkbox", name: string | RegExp) {
    const dialog = this.page.getByRole("dialog").getByRole(role, { name, exact: true });
    return this.tapOn(
      dialog.or(this.page.locator("body:not(:has(dialog[open])) main").getByRole(role, { name, exact: true })),
    );
  }

  async fill(label: string, value: string) {
    this.fields++;
    await this.page.getByLabel(label, { exact: true }).fill(value);
  }

  sees(text: string | RegExp) {
    return this.page.getByText(text).first().waitFor();
  }

  async tapOn(target: Locator) {
    this.taps++;
    await target.tap();
  }
}

/** Sends a request as a program does, and fails unless it succeeds. */
export async function call(route: string, body?: object, token?: string) {
  const [method, path] = route.split(" ");
  const headers = {
    "Content-Type": "application/json",
    "If-Match": "*",
    ...(token && { Authorization: `Bearer ${token}` }),
  };
  const answer = await fetch(API + path, { method, headers, body: body && JSON.stringify(body) });
  const text = await answer.text();
  expect(answer.ok, `${route}: ${text}`).toBe(true);
  return text === "" ? null : JSON.parse(text);
}

export const tokenIn = (mail) => /\/links\/([\w-]+)/.exec(mail.text)[1];

let count = 0;
export const newHandle = (name: string) => `${name.toLowerCase()}-${Date.now().toString(36)}${count++}`;

/** A person with a confirmed address. `send` calls the API for them. */
export async function registerUser(displayName: string) {
  const handle = newHandle(displayName);
  const email = `${handle}@example.org`;
  const { id } = await call("POST /auth/register", { email, handle, displayName, password: PASSWORD });
  await call(`POST /links/${tokenIn(await mailTo(email, "Confirm your"))}`, {});
  const { accessToken } = await call("POST /auth/login", { email, password: PASSWORD });
  return { id, handle, email, send: (route: string, body?: object) => call(route, body, accessToken) };
}

/** A private space of `owner`, with these people as members. */
export async function createSpace(owner, members = []) {
  const space = await owner.send("POST /spaces", { slug: newHandle("rowers"), name: "Rowers", visibility: "PRIVATE" });
  for (const member of members) {
    const { id } = await owner.send(`POST /spaces/${space.id}/invitations`, { handle: member.handle });
    await member.send(`POST /users/me/invitations/${id}/accept`);
  }
  return space;
}

/** Publishes a motion, and waits until people can vote on it. */
export async function publishProposal(owner, space, title: string, rules = {}) {
  const body = "Four of the old ones have split along the blade, and the regatta is in May.";
  const endsAt = new Date(Date.now() + 3_600_000).toISOString();
  const { id } = await owner.send("POST /proposals", {
    spaceId: space.id,
    title,
    body,
    system: "basic",
    endsAt,
    rules,
  });
  await owner.send(`POST /proposals/${id}/publish`, {});
  await mailTo(owner.email, `Vote now: ${title}`);
  return id;
}

/** Sets up an authenticator app. The result are the recovery codes. */
export async function withSecondFactor(person): Promise<string[]> {
  const { secret } = await person.send("POST /auth/second-factors/authenticator-app");
  const bits = [...secret].map((letter) =>
    "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(letter).toString(2).padStart(5, "0"),
  );
  const key = Buffer.from(
    bits
      .join("")
      .match(/.{8}/g)
      .map((byte) => Number.parseInt(byte, 2)),
  );
  const step = Buffer.alloc(8);
  step.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000)));
  const mac = createHmac("sha1", key).update(step).digest();
  const code = String((mac.readUInt32BE(mac[19] & 15) & 0x7fffffff) % 1_000_000).padStart(6, "0");
  return (await person.send("POST /auth/second-factors/authenticator-app/confirmation", { code })).recoveryCodes;
}
