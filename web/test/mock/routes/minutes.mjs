// Mock routes for the minutes of the example meeting: their facts, the notes, the end and addenda.
import { ApiError, signedIn } from "../server.mjs";

const MEETING = "/api/v1/meetings/{id}";

export default (data) => {
  const record = () => ({
    meetingId: data.meeting.id,
    minutes: null,
    attendees: [],
    weightDecimals: 0,
    weightUnit: null,
    votes: [],
    addenda: [],
  });
  const changed = (state) => {
    Object.assign(data.meeting, { state, version: data.meeting.version + 1 });
    Object.assign(data.floor, { state, version: data.meeting.version });
  };
  const step = (kind, state, answer) => (asked) => {
    const by = signedIn(asked).id;
    const text = asked.body?.text ?? null;
    data.meeting.steps.push({ kind, at: data.at(0), by, subjectId: null, officers: null, ...(text && { text }) });
    changed(state);
    return answer();
  };
  return {
    [`GET ${MEETING}/floor/minutes`]: (asked) =>
      signedIn(asked) && {
        record: record(),
        space: { id: data.meeting.spaceId, name: "Harbour Collective", timeZone: null },
        firstMeetingAt: null,
        letterCodes: { members: 0, reprints: 0, used: 0 },
        trustees: {},
        names: data.people.map(({ id, displayName }) => ({ id, name: displayName })),
      },
    [`GET ${MEETING}/floor/journal`]: (asked) => signedIn(asked) && { lines: [] },
    [`POST ${MEETING}/floor/end`]: step("ENDED", "ENDED", () => data.floor),
    [`DELETE ${MEETING}/floor/end`]: step("RESUMED", "NOTICED", () => data.floor),
    [`POST ${MEETING}/floor/finish`]: step("FINISHED", "FINISHED", record),
    [`POST ${MEETING}/floor/addenda`]: step("ADDENDUM", "FINISHED", record),
    // Only the notes on the whole meeting are stored.
    [`PATCH ${MEETING}/notes`]: (asked) => {
      const { notes = data.meeting.notes, replaces } = signedIn(asked) && asked.body;
      if ((replaces?.notes ?? data.meeting.notes) !== data.meeting.notes) {
        throw new ApiError(409, "text-changed");
      }
      data.meeting.notes = notes;
      changed(data.meeting.state);
      return data.meeting;
    },
  };
};
