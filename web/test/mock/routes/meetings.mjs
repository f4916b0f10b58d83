// Mock routes that read the example meeting. A journey can change `data.meeting`, `data.floor`, `data.sheet`
// and `data.corrections`.
import { idOf } from "../data.mjs";
import { exampleFloor, exampleMeeting, exampleSeat } from "../meeting-example.mjs";
import { ApiError, pageOf, signedIn } from "../server.mjs";

const MEETING = "/api/v1/meetings/{id}";
const [ADA, MEI, OSCAR] = ["ada", "mei", "oscar"].map(idOf);

export default (data) => {
  Object.assign(data, { meeting: exampleMeeting(), floor: exampleFloor() });
  const forMembers = (answer) => (asked) => signedIn(asked) && answer(asked.params);
  return {
    "GET /api/v1/meetings": ({ query }) => {
      const { id, spaceId, state, details } = data.meeting;
      const { title, form, startsAt, endsAt, place } = details;
      const isListed = query.get("spaceId") === spaceId;
      return pageOf(
        isListed ? [{ id, spaceId, state, title, form, startsAt, endsAt, place, rehearsal: false }] : [],
        query,
      );
    },
    [`GET ${MEETING}`]: () => data.meeting,
    [`GET ${MEETING}/floor`]: () => ({ ...data.floor, serverTime: new Date().toISOString() }),
    [`GET ${MEETING}/floor/stream`]: ({ response }) => {
      if (!data.hasStreams) {
        throw new ApiError(404, "not-found");
      }
      response.writeHead(200, { "Content-Type": "text/event-stream", "Cache-Control": "no-store" });
      response.write(`data: ${JSON.stringify(data.floor)}\n\n`);
      response.end();
      return new Promise(() => {});
    },
    [`GET ${MEETING}/floor/me`]: forMembers(exampleSeat),
    [`GET ${MEETING}/floor/desk`]: forMembers(() => ({
      journal: data.floor.journal,
      present: [ADA, MEI],
      proxies: [{ number: 1, memberId: OSCAR, holderId: ADA, enteredBy: OSCAR, confirmed: true, heldAt: null }],
      attendance: data.floor.attendance,
      corrections: (data.corrections ?? []).map((one) => ({ holderId: null, undoes: null, ...one })),
      recent: [{ number: 3, kind: "IN", memberId: MEI, onlyBy: null, discards: false }],
      latecomers: null,
    })),
    [`GET ${MEETING}/floor/sheets/{proposalId}`]: forMembers(({ proposalId }) => ({
      proposalId,
      state: "DRAFT",
      version: 0,
      awaited: false,
      dueAt: null,
      hands: false,
      urnOnly: false,
      urnPossible: true,
      enteredBy: null,
      confirmedBy: null,
      missing: [{ voterId: MEI, weight: "2", holderId: null, ownWeight: "2" }],
      rows: [],
      weight: "0",
      urn: null,
      fewVoters: false,
      tooFewOnline: false,
      corrections: [],
      correctedUrn: null,
      ...data.sheet,
    })),
    [`GET ${MEETING}/notice-delivery`]: forMembers(() => ({
      complete: true,
      recipients: data.people.length,
      sent: data.people.length - 1,
      waiting: 0,
      lastSentAt: data.at(-1),
      unreached: [{ id: OSCAR, state: "NO_ADDRESS" }],
    })),
    "GET /api/v1/spaces/{idOrSlug}/meetings/{meetingId}/register": forMembers(() => ({
      items: data.people.map(({ id, displayName, handle, weight }) => ({
        id,
        name: displayName,
        handle,
        weight: String(weight),
        invited: data.invitedId === id,
        signsIn: true,
        byMail: id !== OSCAR,
        locale: null,
        codeIssuedAt: null,
        codeUsed: false,
        number: null,
        postalAddress: null,
      })),
      nextCursor: null,
      weightDecimals: 0,
      weightUnit: null,
    })),
  };
};
