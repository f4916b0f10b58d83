// Checks that an agenda item's text and rules are consistent across the meeting's notice, amendments and votes.
import { withDefaultRules } from "../../count/defaults";
import type { Rules } from "../../count/model";
import { canonicalJson } from "../../crypto/canonical-json";
import { sha256Hex } from "../../crypto/sha256";
import type { Remark } from "../statement/statement";
import type { Findings } from "../verify/findings";
import type { MeetingVote } from "../verify/meeting/attendance";
import { type ShownVote, stringsOf } from "../verify/records";
import type { RecordFields } from "./logged";
import { isRunoffOf, runoffOptionsOf } from "./second-round";

const textHashOf = async ({ title, body }: ShownVote, choices: readonly string[]) =>
  sha256Hex(canonicalJson({ title, bodyHash: await sha256Hex(body), choices }));

const agreeIn = (names: (keyof Rules)[], one: Rules, other: Rules) =>
  names.every((name) => canonicalJson(one[name] ?? null) === canonicalJson(other[name] ?? null));

export class AgendaItemCheck {
  private firstRound: MeetingVote | null = null;
  private hasSecondRound = false;
  private readonly ofAmendments: Rules[] = [];
  private readonly questions = new Set<string>();
  private readonly notes = new Set<Remark>();
  private hasCanceled = false;
  private textHash: string | null;
  private rulesHash: string | null;
  /** Vote id and new text hash of an amendment that passed. Applying it must be the item's next step. */
  private accepted: string | null = null;

  /**
   * @param noticed the item as the notice announced it; null if it was added in the meeting
   * @param number its position on the notice's agenda, from 1
   */
  constructor(
    private readonly noticed: RecordFields | null,
    private readonly findings: Findings,
    readonly number: number | null = null,
  ) {
    this.textHash = noticed && String(noticed.textHash);
    this.rulesHash = noticed && String(noticed.rulesHash);
    if (noticed === null) {
      this.notes.add("unannounced");
    }
  }

  get isDecided(): boolean {
    return this.firstRound !== null;
  }

  /** Records a canceled vote. The item's next vote is then marked as repeated. */
  canceled(): void {
    this.require(this.accepted === null);
    this.hasCanceled = true;
  }

  /** Checks and records a vote that has a result. */
  async voted(opened: RecordFields, vote: MeetingVote): Promise<void> {
    const { shown, notes } = vote;
    this.require(this.accepted === null);
    this.require(!("baseHash" in opened && "secondRoundOf" in opened));
    let question = "motion";
    if ("baseHash" in opened) {
      question = await this.amendment(opened, shown);
      notes.add("amendment");
    } else if ("secondRoundOf" in opened) {
      question = String(opened.secondRoundOf);
      const first = this.firstRound?.shown;
      this.require(first?.id === question && isRunoffOf(first, shown));
      this.hasSecondRound = true;
      notes.add("second-round");
    } else {
      await this.motion(shown);
      // A repeated vote replaces all earlier rounds.
      this.firstRound = vote;
      this.hasSecondRound = false;
      if (this.noticed && canonicalJson(this.noticed.choices) !== canonicalJson(shown.choices)) {
        notes.add("other-options");
      }
    }
    for (const note of this.notes) {
      notes.add(note);
    }
    if (this.questions.has(question) || this.hasCanceled) {
      notes.add("repeated");
    }
    this.questions.add(question);
    this.hasCanceled = false;
  }

  /** Checks and records a change of the item's text, made by an amendment that passed or by the chair. */
  amended({ oldHash, newHash, voteId, by }: RecordFields, chair: unknown): void {
    this.requireText(String(oldHash));
    this.require(!(voteId && by) && this.accepted === (voteId ? `${voteId} ${newHash}` : null));
    this.findings.require(!!voteId || (!!by && by === chair), "officers");
    this.notes.add(voteId ? "amended" : "by-chair");
    this.accepted = null;
    this.textHash = String(newHash);
  }

  /** Runs the final checks. Returns the item's title if the notice announced a vote that has no result. */
  finish(): string[] {
    this.require(this.accepted === null);
    if (this.firstRound && !this.hasSecondRound && runoffOptionsOf(this.firstRound.shown).length > 0) {
      this.firstRound.notes.add("round-due");
    }
    return this.firstRound === null && this.noticed?.textHash ? [String(this.noticed.title)] : [];
  }

  private async motion(vote: ShownVote): Promise<void> {
    const { rules, result } = vote;
    this.requireText(await textHashOf(vote, vote.choices));
    if (this.noticed && !this.notes.has("amended") && !this.notes.has("by-chair")) {
      this.require(
        this.noticed.title === vote.title &&
          canonicalJson(stringsOf(this.noticed.choices)) === canonicalJson(vote.choices),
      );
    }
    this.rulesHash ??= result.rulesHash;
    this.require(this.rulesHash === result.rulesHash);
    for (const amendment of this.ofAmendments) {
      this.require(agreeIn(["oneMemberOneVote", "delegation"], amendment, rules));
      this.require(agreeIn(["quorum"], amendment, rules) || rules.quorum?.base === "AGAINST");
    }
  }

  private async amendment({ baseHash, newChoices }: RecordFields, vote: ShownVote): Promise<string> {
    const newHash = await textHashOf(vote, stringsOf(newChoices));
    this.requireText(String(baseHash));
    this.require(newHash !== baseHash);
    this.require(
      agreeIn(["system", "approval", "ties", "minimumApproval", "veto"], vote.rules, withDefaultRules("basic")),
    );
    this.require(canonicalJson(vote.choices) === canonicalJson(["For", "Against", "Abstain"]));
    this.require(!vote.rules.secret && !vote.rules.survey);
    this.ofAmendments.push(vote.rules);
    this.accepted = vote.outcome === "SUCCEEDED" ? `${vote.id} ${newHash}` : null;
    return newHash;
  }

  private requireText(hash: string): void {
    this.textHash ??= hash;
    this.require(this.textHash === hash);
  }

  private require(holds: boolean): void {
    this.findings.require(holds, "notice");
  }
}
