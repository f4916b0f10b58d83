// Builds the sentences about a member's proxies: who votes for them, whom they vote for, and which do not count.
import type { Schemas } from "../../../api/types";
import type { Rules } from "../../../count/model";
import { messages } from "../../../i18n/messages";
import { formatList } from "../../../i18n/numbers";
import { formatWeight, unitWeight, type WeightScale } from "../../../i18n/weights";
import type { Floor, Item } from "../core/types";

const text = messages<typeof import("../../../i18n/meeting.en.json")>("meeting");

type Member = Schemas["MyFloor"] & { id: string };
export type Giver = Pick<Schemas["ProxyPartner"], "id" | "name" | "weight">;

/** The facts of a vote that can keep a proxy from counting. */
export interface VoteTerms {
  excluded: readonly string[];
  rules?: Rules | null | undefined;
}

export const NO_TERMS: VoteTerms = { excluded: [] };

/** The exclusions and rules of an item's latest vote, or else of the item. Prefers the live vote, which is newer. */
export function termsOf({ id, voting, votes, excluded }: Item, { vote }: Pick<Floor, "vote">): VoteTerms {
  const last = vote?.itemId === id && vote.amendmentId === null ? vote : votes.at(-1);
  return { excluded: last?.excluded ?? excluded, rules: voting?.rules };
}

const allowsProxies = ({ rules }: VoteTerms) => rules?.delegation?.depth !== "0";
const isCounted = (terms: VoteTerms, ...people: string[]) =>
  allowsProxies(terms) && !people.some((id) => terms.excluded.includes(id));

/** The members whose weight this member casts in a vote with these terms. */
export function countedGiversOf({ id, holds }: Member, terms: VoteTerms): Giver[] {
  return holds.filter((giver) => giver.confirmed && isCounted(terms, id, giver.id));
}

export function giverName({ name, weight }: Giver, scale: WeightScale, { rules }: VoteTerms): string {
  const isPlain = rules?.oneMemberOneVote || BigInt(weight) === unitWeight(scale);
  return isPlain ? name : `${name} (${formatWeight(weight, scale)})`;
}

/** Says that a member is excluded from a vote, and which of their proxies do not count in it. */
export function exclusionSentences({ id, holds, proxy }: Member, terms: VoteTerms): string[] {
  const isExcluded = terms.excluded.includes(id);
  const lapsed = holds.filter((giver) => giver.confirmed && !isCounted(terms, id, giver.id));
  const sentences = isExcluded ? [text("excluded")] : [];
  if (!allowsProxies(terms)) {
    return proxy || lapsed.length > 0 ? [...sentences, text("proxy.not-allowed")] : sentences;
  }
  if (proxy?.confirmed && !isExcluded && !isCounted(terms, proxy.id)) {
    sentences.push(text("proxy.holder-excluded", { name: proxy.name }));
  }
  return [
    ...sentences,
    ...lapsed.map(({ name }) => text(isExcluded ? "proxy.lapsed" : "proxy.giver-excluded", { name })),
  ];
}

/**
 * The proxies that a member holds and has given, without those that `exclusionSentences` names.
 *
 * @param hasBallot whether a ballot on the page already says whom the member votes for
 */
export function proxySentences(member: Member, scale: WeightScale, terms = NO_TERMS, hasBallot = false): string[] {
  const listed = (key: "proxy.held" | "proxy.held.waits", givers: readonly Giver[]) =>
    givers.length === 0 ? [] : [text(key, { names: formatList(givers.map((one) => giverName(one, scale, terms))) })];
  const unconfirmed = member.holds.filter(({ confirmed }) => !confirmed);
  return [
    ...listed("proxy.held", hasBallot ? [] : countedGiversOf(member, terms)),
    ...listed("proxy.held.waits", unconfirmed),
    ...givenSentence(member, terms),
  ];
}

function givenSentence({ id, proxy, uncounted }: Member, terms: VoteTerms): string[] {
  if (proxy?.confirmed && !isCounted(terms, id, proxy.id)) {
    return [];
  }
  const name = proxy?.name ?? "";
  const cause = uncounted?.cause ?? (proxy && !proxy.confirmed ? "UNCONFIRMED" : null);
  return cause ? [text(`proxy.${cause}`, { name })] : proxy ? [text("proxy.given", { name })] : [];
}

export function Sentences({ of }: { of: readonly string[] }) {
  return (
    <>
      {of.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
    </>
  );
}
