// The first step of a new proposal, which creates the draft; or the rule of the space that forbids proposing.
import { useState } from "preact/hooks";
import { api } from "../../api/client";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { useIdempotencyKey } from "../../api/use-idempotency-key";
import { useDraft } from "../../components/form/drafts";
import { Form } from "../../components/form/form";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { Page } from "../../components/page/page";
import { SpaceFilesProvider } from "../../files/space-files-provider";
import { messages } from "../../i18n/messages";
import { navigate } from "../../shell/router";
import { DraftList } from "./draft/draft-list";
import { startDraftSession } from "./draft/draft-session";
import { publishBlocker } from "./review/publish-blockers";
import { StepList } from "./step-list";
import { EMPTY_TEXT, parseLabels, TextFields, validateText } from "./text/text-fields";
import { defaultDuration, endAfter, saveDuration } from "./time/duration";
import { toInstant } from "./time/time-zone";
import { rethrowTranslated, throwIfInvalid } from "./validation";

const text = messages<typeof import("../../i18n/write.en.json")>("write");

interface Props {
  member: Schemas["OwnSpace"];
  /** Whether there are other spaces to write in. */
  canChange: boolean;
}

export function NewProposal({ member, canChange }: Props) {
  const { space } = member;
  const settings = useGet("/api/v1/spaces/{idOrSlug}/settings", { path: { idOrSlug: space.id } });
  const proposing = settings.data?.settings.proposing;
  const hasCap = proposing?.openPerAuthor != null || proposing?.perAuthorPerDay != null;
  // Needed only if the space limits proposals per author.
  const mine = useGet(hasCap ? "/api/v1/proposals" : null, {
    query: { authorId: "me", spaceId: space.id, limit: 100 },
  });
  const above = (
    <>
      <span dir="auto">{space.name}</span> {canChange && <a href="/write">{text("elsewhere")}</a>}
    </>
  );
  return (
    <Page title={text("step.text.title")} above={above} narrow>
      <Await of={settings} fallback={<Skeleton rows={2} lines={3} />}>
        {({ settings: rules }) => {
          if (hasCap && mine.data === null && mine.problem === null) {
            return <Skeleton rows={2} lines={3} />;
          }
          const reason = publishBlocker(member, rules, mine.data?.items ?? []);
          return reason ? (
            <BlockedNotice reason={reason} slug={space.slug} />
          ) : (
            <FirstStepForm space={space} settings={rules} />
          );
        }}
      </Await>
      <DraftList />
    </Page>
  );
}

function BlockedNotice({ reason, slug }: { reason: string; slug: string }) {
  return (
    <Notice>
      <p>
        <strong>{text("not")}</strong>
      </p>
      <p>{reason}</p>
      <p>
        <a href={`/s/${slug}`}>{text("not.space")}</a>
      </p>
    </Notice>
  );
}

function FirstStepForm({ space, settings }: { space: Schemas["Space"]; settings: Schemas["SpaceSettings"] }) {
  const [value, change, sent] = useDraft(`write/new/${space.id}`, EMPTY_TEXT);
  const idempotencyKey = useIdempotencyKey();
  const [template, setTemplate] = useState("");
  const startBoard = () => {
    setTemplate("&board");
    change({ ...value, title: text("board.title", { space: space.name }), body: text("board.body") });
  };
  const send = async () => {
    throwIfInvalid(validateText(value));
    const { title, body, labels } = value;
    const endsAt = toInstant(endAfter(defaultDuration(settings), new Date()));
    const draft = { spaceId: space.id, title, body, labels: parseLabels(labels), system: "basic" as const, endsAt };
    const created = await api
      .post("/api/v1/proposals", { body: draft, key: idempotencyKey(draft) })
      .catch(rethrowTranslated);
    startDraftSession(created);
    saveDuration(created.data.id, defaultDuration(settings), endsAt);
    sent();
    // Going back leads to the draft, not to an empty form.
    history.replaceState({ scroll: 0 }, "", `/write/${created.data.id}`);
    await navigate(`/write/${created.data.id}?step=vote${template}`);
  };
  return (
    <SpaceFilesProvider space={space}>
      <StepList id={null} current="text" />
      {value.title === "" && value.body === "" && (
        <p class="row">
          <span>{text("template")}</span>
          <button type="button" class="button small" onClick={startBoard}>
            {text("board")}
          </button>
        </p>
      )}
      <Form
        key={template}
        action={text("step.text.next")}
        onSubmit={send}
        secondaryAction={<span class="quiet small">{text("kept")}</span>}
      >
        <TextFields value={value} onChange={change} />
      </Form>
    </SpaceFilesProvider>
  );
}
