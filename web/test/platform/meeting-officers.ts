// The steps of a meeting's officers, by visible labels. Each starts on the officer's tab, which `openTab` opens.
import type { Phone } from "./mailbox";

export interface Plan {
  title: string;
  /** The label of the form; in person by default. */
  form?: string;
  /** The start, or the end of a postal vote, as "2027-03-01T19:00". */
  time: string;
  agenda: string;
  /** By the item's number, from 1. `kind` is a label of its menu. */
  items?: Record<number, { kind?: string; text?: string; isSecret?: boolean; candidates?: string[]; seats?: number }>;
  chair?: string;
  tellers?: string[];
  quorum?: string;
  proxies?: number;
}

async function select(officer: Phone, menu, label: string) {
  officer.taps += 2;
  await menu.selectOption({ label });
}

async function pick(officer: Phone, label: string, name: string) {
  const { page } = officer;
  await officer.fill(label, name);
  const picker = page.locator(".person-picker", { has: page.getByLabel(label, { exact: true }) });
  await officer.tapOn(picker.getByRole("button", { name, exact: true, pressed: false }));
}

export function openTab(officer: Phone, name: string) {
  return officer.tapOn(officer.page.locator(".tabs").getByRole("link", { name, exact: true }));
}

/** From the space's page to the check of the draft. Returns the meeting's id. */
export async function draftMeeting(admin: Phone, plan: Plan): Promise<string> {
  const { page } = admin;
  await admin.tap("link", "New meeting");
  await admin.fill("Title", plan.title);
  const { form = "In person" } = plan;
  if (plan.form) {
    await select(admin, page.getByLabel("Form", { exact: true }), form);
  }
  await admin.fill(form === "Postal vote" ? "End" : "Start", plan.time);
  if (form.startsWith("In person")) {
    await admin.fill("Place", "The boathouse");
  }
  if (/online/i.test(form)) {
    await admin.fill("How to join the call", "https://example.org/call");
  }
  await admin.fill("Agenda", plan.agenda);
  for (const [number, { kind, text, isSecret, candidates, seats = 1 }] of Object.entries(plan.items ?? {})) {
    const item = page.locator("form ol > li").nth(Number(number) - 1);
    if (kind) {
      await select(admin, item.getByRole("combobox").first(), kind);
    }
    if (candidates) {
      for (const [i, name] of candidates.entries()) {
        if (i > 1) {
          await admin.tapOn(item.getByRole("button", { name: "Add a candidate" }));
        }
        await item.getByLabel(`Candidate ${i + 1}`, { exact: true }).fill(name);
      }
      await item.getByLabel("Seats", { exact: true }).fill(String(seats));
    }
    if (text || isSecret) {
      await admin.tapOn(item.locator("summary").last());
    }
    if (isSecret) {
      await admin.tapOn(item.getByRole("checkbox", { name: "Secret ballot" }));
    }
    if (text) {
      await item.getByLabel("Text (optional)").fill(text);
    }
  }
  if (plan.chair) {
    await pick(admin, "Chair", plan.chair);
  }
  for (const teller of plan.tellers ?? []) {
    await pick(admin, "Tellers", teller);
  }
  if (plan.quorum) {
    await select(admin, page.locator('select[name="quorum"]'), plan.quorum);
  }
  if (plan.proxies !== undefined) {
    await admin.fill("Proxies per holder", String(plan.proxies));
  }
  await admin.tap("button", "Next");
  await admin.sees(/^By mail: /);
  return new URL(page.url()).pathname.split("/")[2];
}

/** Ends on the page of the letters if someone needs one, else on the agenda. */
export async function sendNotice(admin: Phone) {
  await admin.tap("button", "Send");
  await admin.page.waitForURL((url) => !url.pathname.endsWith("/edit"));
}

export async function checkIn(desk: Phone, name: string, way: "In" | "Out" = "In") {
  await desk.fill("Search a name", name);
  await desk.tap("button", `${way}: ${name}`);
  const next = desk.page.getByRole("button", { name: `${way === "In" ? "Out" : "In"}: ${name}`, exact: true });
  const early = desk.page.getByRole("dialog").getByRole("button", { name: "Check in" });
  await next.or(early).waitFor();
  if (await early.isVisible()) {
    await desk.tapOn(early);
  }
  await next.waitFor();
}

export async function enterProxy(desk: Phone, giver: string, holder: string) {
  await desk.fill("Search a name", giver);
  await desk.tap("button", `Proxy: ${giver}`);
  await pick(desk, "Proxy holder", holder);
  await desk.tap("button", "Save");
  await desk.sees(`Proxy to ${holder}, waits`);
}

export async function confirmProxy(second: Phone, giver: string, holder: string) {
  await second.sees(`${holder} votes for ${giver}`);
  await second.tap("button", "Confirm");
  await second.page.getByText("Proxies to check").waitFor({ state: "detached" });
}

/** After an amendment, this leads back to its item. */
export async function nextItem(chair: Phone, title: string) {
  await chair.tap("button", /^(Next item|Back to the item)$/);
  await chair.page.locator(".subject-heading", { hasText: title, hasNotText: "Amendment to" }).waitFor();
}

/** The meetings of the journeys lie weeks ahead, so the chair is asked each time. */
export async function openVote(chair: Phone) {
  await chair.tap("button", "Open");
  await chair.tap("button", "Open anyway");
  await chair.sees(/have voted$/);
}

/** Some who are in have not voted, so the chair is asked unless paper follows. */
export async function closeVote(chair: Phone, { paper = false } = {}) {
  await chair.tap("button", paper ? "Close, then paper" : "Close");
  if (!paper) {
    await chair.tap("button", "Close anyway");
  }
}

/** Presses a button, and the one of the same name in its question. */
export async function confirmed(officer: Phone, name: string) {
  await officer.tap("button", name);
  await officer.tapOn(officer.page.getByRole("dialog").getByRole("button", { name, exact: true }));
}

/** Admits the one amendment of the current item, which also calls it. */
export async function admitAmendment(chair: Phone) {
  await chair.tap("button", "Admit");
  await chair.page.locator(".subject-heading", { hasText: "Amendment to" }).waitFor();
}

/** `exceptions` has the choices by name. */
export async function handOverSheet(teller: Phone, others: string, exceptions: Record<string, string> = {}) {
  for (const [name, choice] of Object.entries(exceptions)) {
    await teller.tapOn(teller.page.getByRole("group", { name }).getByRole("button", { name: choice, exact: true }));
  }
  await teller.tap("button", `All others: ${others}`);
  await teller.tap("button", "Hand over");
  await teller.sees(/^Handed over/);
}

export async function confirmSheet(second: Phone) {
  await second.tap("button", "Confirm");
  await second.page.getByText(/^Entered by/).waitFor({ state: "detached" });
}
