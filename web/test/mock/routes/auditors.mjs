// Mock routes for auditors' links. A meeting has an archive once a journey puts one into `data.meetingArchive`.
import { managedSpaceOf } from "../community.mjs";
import { idOf } from "../data.mjs";
import { ApiError, Download } from "../server.mjs";

const LINKS = "/api/v1/spaces/{spaceId}/auditor-links";
const AUDIT = "/api/v1/auditor-link";
const UNDECIDED = ["DRAFT", "SIGNING", "PENDING", "ACTIVE", "TALLYING"];

export default (data) => {
  const expiresAt = data.at(90 * 24);
  const lastYear = { from: data.at(-365 * 24), until: data.at(0) };
  const scopeOf = (space, { voteId, meetingId, from, until }) => ({
    id: voteId ?? meetingId ?? idOf(`period ${from} ${until}`),
    kind: voteId ? "VOTE" : meetingId ? "MEETING" : "PERIOD",
    period: from ? { from, until } : null,
    space,
  });
  const harbour = data.spaces.find(({ slug }) => slug === "harbour");
  data.auditorLinks = [{ ...scopeOf(harbour, lastYear), secret: "the-example-link" }];

  const contentsOf = ({ id, kind, period, space }) => {
    const isWithin = (at) =>
      period && Date.parse(period.from) <= Date.parse(at) && Date.parse(at) < Date.parse(period.until);
    const { details, state } = data.meeting;
    const hasMeeting = state === "FINISHED" && (id === data.meeting.id || kind === "PERIOD");
    return {
      ...{ kind, expiresAt, showsNames: true, period: period ?? lastYear, complete: true },
      space: { id: space.id, name: space.name, timeZone: data.settings.get(space.id).at(-1).voting?.timeZone ?? null },
      meetings: hasMeeting
        ? [{ id: data.meeting.id, title: details.title, startsAt: details.startsAt, voteIds: [] }]
        : [],
      votes: data.proposals
        .filter((one) => one.spaceId === space.id && !UNDECIDED.includes(one.state))
        .filter((one) => one.id === id || isWithin(one.endsAt))
        .map(({ id, title, endsAt, state }) => ({ id, title, endsAt, canceled: state === "CANCELED" })),
    };
  };
  const forAuditors = (answer) => (asked) => {
    const link = data.auditorLinks.find(({ secret }) => secret === asked.request.headers["auditor-link"]);
    if (!link) {
      throw new ApiError(404, "not-found");
    }
    return answer({ ...asked, link, asMember: (address) => asked.get(`/api/v1/${address}`) });
  };
  const names = () => data.people.map(({ id, displayName }) => ({ id, name: displayName }));
  const end = (id) => {
    data.auditorLinks = data.auditorLinks.filter((link) => link.id !== id);
  };
  return {
    [`GET ${LINKS}`]: (asked) => {
      const space = managedSpaceOf(data, asked);
      const titleOf = (id) =>
        (id === data.meeting.id ? data.meeting.details : data.proposals.find((one) => one.id === id))?.title;
      const own = data.auditorLinks.filter((link) => link.space.id === space.id);
      return {
        items: own.map(({ id, kind, period }) => ({ id, kind, period, expiresAt, title: titleOf(id) ?? null })),
      };
    },
    [`POST ${LINKS}/preview`]: (asked) => contentsOf(scopeOf(managedSpaceOf(data, asked), asked.body)),
    [`POST ${LINKS}`]: (asked) => {
      const link = { ...scopeOf(managedSpaceOf(data, asked), asked.body), secret: crypto.randomUUID() };
      end(link.id);
      data.auditorLinks.unshift(link);
      const subject = { VOTE: `/p/${link.id}`, MEETING: `/m/${link.id}`, PERIOD: "" }[link.kind];
      return { expiresAt, path: `${subject}/auditor#${link.secret}` };
    },
    [`DELETE ${LINKS}/{linkId}`]: (asked) => managedSpaceOf(data, asked) && end(asked.params.linkId),
    [`GET ${AUDIT}`]: forAuditors(({ link }) => contentsOf(link)),
    [`GET ${AUDIT}/votes/{id}/names`]: forAuditors(() => ({ items: names(), nextCursor: null })),
    [`GET ${AUDIT}/votes/{id}/minutes`]: forAuditors(async ({ params, asMember }) => ({
      proposal: await asMember(`proposals/${params.id}`),
      result: await asMember(`proposals/${params.id}/result`),
      ...{ block: null, trustees: [], names: [] },
    })),
    [`GET ${AUDIT}/weight-changes`]: forAuditors(() => ({
      items: [
        {
          ...{ id: idOf("change-0"), changedAt: data.at(-2), userId: idOf("ada"), name: "Ada Okafor" },
          ...{ byVote: false, byName: "Mei", before: "1250", after: "5", weightDecimals: 0, weightUnit: null },
        },
      ],
      nextCursor: null,
    })),
    [`GET ${AUDIT}/meetings/{id}/minutes`]: forAuditors(() => ({
      meeting: data.meeting,
      record: {
        meetingId: data.meeting.id,
        minutes: null,
        attendees: [],
        weightDecimals: 0,
        weightUnit: null,
        votes: [],
        addenda: [],
      },
      firstMeetingAt: null,
      letterCodes: { members: 0, reprints: 0, used: 0 },
      names: names(),
    })),
    [`GET ${AUDIT}/meetings/{id}/notice-delivery`]: forAuditors(() => ({
      ...{ complete: true, recipients: 5, sent: 4, waiting: 0, lastSentAt: data.at(-1), unreached: [] },
    })),
    [`GET ${AUDIT}/meetings/{id}/archive`]: forAuditors(() => new Download("archive.zip", data.meetingArchive ?? "")),
  };
};
