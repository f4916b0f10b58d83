// Mock routes for the change log of a space, and for typesetting.
import { spaceOf } from "../community.mjs";
import { idOf } from "../data.mjs";
import { Download, pageOf, signedIn } from "../server.mjs";

/** kind, who did it, whom it concerns, before, after, hours ago */
const CHANGES = [
  ["WEIGHT", "mei", "ada", "1250", "5", 2],
  ["ROLE", null, "omar", "MEMBER", "GUARDIAN", 30],
  ["RULES", "ada", null, "0", "1", 70],
  ["JOINING", "ada", null, "OPEN", "REQUEST", 90],
  ["WEIGHT", "ada", "marek", null, "12", 200],
];

export default (data) => ({
  "GET /api/v1/spaces/{idOrSlug}/changes": (asked) => {
    const space = spaceOf(data, asked);
    const settings = data.settings.get(space.id).at(-1);
    const all = CHANGES.map(([kind, actor, member, before, after, hours], i) => ({
      ...{ id: idOf(`change-${i}`), kind, before, after, changedAt: data.at(-hours) },
      changedBy: actor && idOf(actor),
      proposalId: actor ? null : data.proposals.find(({ spaceId }) => spaceId === space.id)?.id,
      userId: member && idOf(member),
      weightDecimals: 0,
      weightUnit: null,
      rules:
        kind === "RULES"
          ? { before: { ...settings, onlyByProposal: false }, after: { ...settings, onlyByProposal: true } }
          : null,
    }));
    const matches = (one) => ["kind", "userId"].every((name) => (asked.query.get(name) ?? one[name]) === one[name]);
    return pageOf(space.slug === "harbour" ? all.filter(matches) : [], asked.query);
  },
  "POST /api/v1/pdfs": (asked) => {
    signedIn(asked);
    return new Download("document.pdf", `%PDF-1.7\n${JSON.stringify(asked.body)}`);
  },
});
