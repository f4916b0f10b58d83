import type { ApiResponse } from "../../../api/client";
import { api } from "../../../api/client";
import { Problem } from "../../../api/problem";
import type { Schemas } from "../../../api/types";
import type { DraftContent } from "./draft-values";
import { isPatchApplied, mergePatch } from "./merge-patch";

type Saved = Pick<ApiResponse<Schemas["Proposal"]>, "data" | "etag">;

/** Saves, publishes and deletes a draft on the server. Saves run one at a time, each with the latest ETag. */
export class DraftSession {
  /** Suspends autosave, which must not overwrite the version that is being published. */
  isPublishing = false;

  /** The JSON of the last saved content, to skip saves without changes. */
  private sent = "";
  /** The latest save, which the next request waits for. */
  private last: Promise<unknown> = Promise.resolve();

  /** `keyOf` gives the idempotency key of a request. */
  constructor(
    private readonly spaceId: string,
    private saved: Saved | null,
    private readonly keyOf: (content: unknown) => string,
  ) {}

  /** Null until the first save. */
  get proposal(): Schemas["Proposal"] | null {
    return this.saved?.data ?? null;
  }

  /** Creates or updates the draft. Fails if it was changed elsewhere in the meantime. */
  save(content: DraftContent): Promise<Schemas["Proposal"]> {
    const done = this.last.then(async () => {
      if (this.saved === null) {
        const body = { spaceId: this.spaceId, ...content };
        this.saved = await api.post("/api/v1/proposals", { body, key: this.keyOf(body) });
      } else if (this.sent !== JSON.stringify(content)) {
        this.saved = await this.patch(this.saved.data, content);
      }
      this.sent = JSON.stringify(content);
      return this.saved.data;
    });
    this.last = done.catch(() => {});
    return done;
  }

  async publish(): Promise<Schemas["Proposal"]> {
    await this.last;
    const request = await this.target();
    return (await api.post("/api/v1/proposals/{id}/publish", { ...request, key: this.keyOf(request) })).data;
  }

  async discard(): Promise<void> {
    await this.last;
    await api.delete("/api/v1/proposals/{id}", await this.target());
  }

  private async target() {
    const path = { id: this.saved?.data.id ?? "" };
    if (!this.saved?.etag) {
      // A replayed response to the creation has no ETag.
      this.saved = await api.get("/api/v1/proposals/{id}", { path });
    }
    return { path, ifMatch: this.saved.etag };
  }

  private async patch(before: Schemas["Proposal"], content: DraftContent): Promise<Saved> {
    const { path, ifMatch } = await this.target();
    const rules = content.rules ? mergePatch({ ...before.rules }, { ...content.rules }) : null;
    const body = { choices: null, actions: null, timelock: null, ...content, rules };
    try {
      return await api.patch("/api/v1/proposals/{id}", { path, body, ifMatch });
    } catch (problem) {
      if (!(problem instanceof Problem) || problem.code !== "precondition-failed") {
        throw problem;
      }
      // If a response was lost, the retry conflicts with its own change.
      const current = await api.get("/api/v1/proposals/{id}", { path });
      if (!isPatchApplied(body, current.data)) {
        throw problem;
      }
      return current;
    }
  }
}
