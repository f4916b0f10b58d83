import { useState } from "preact/hooks";
import { useGet, useList } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ActionButton } from "../../components/form/action-button";
import { Field } from "../../components/form/field";
import { FoldedFields } from "../../components/form/folded-fields";
import { EmptyState } from "../../components/list/empty-state";
import { PagedList } from "../../components/list/paged-list";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Page } from "../../components/page/page";
import { Icon } from "../../components/picture/icon";
import { stateName } from "../../components/text/badge";
import { formatDate } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import type { PageProps } from "../../shell/router";

const text = messages<typeof import("../../i18n/minutes.en.json")>("minutes");

const FIELDS = [
  ["place", "place"],
  ["chair", "sign.chair"],
  ["secretary", "sign.secretary"],
] as const;
const MAX_VOTES = 50;
const UNDECIDED: readonly Schemas["ProposalState"][] = ["SIGNING", "PENDING", "ACTIVE", "TALLYING", "CANCELED"];

/** The page that exports the minutes of selected decided votes as one file. */
export default function MinutesPage({ params: { slug = "" } }: PageProps) {
  const space = useGet("/api/v1/spaces/{idOrSlug}", { path: { idOrSlug: slug } });
  const back = (
    <a href={`/s/${slug}`} dir="auto">
      {space.data?.name ?? "…"}
    </a>
  );
  return (
    <Page title={text("title")} above={back} narrow>
      <Await of={space} fallback={<Skeleton />}>
        {({ id }) => <VoteChoice spaceId={id} />}
      </Await>
    </Page>
  );
}

function VoteChoice({ spaceId }: { spaceId: string }) {
  const found = useList("/api/v1/proposals", { query: { spaceId, sort: "-endsAt", limit: 100 } });
  const decided = found.data?.filter(({ state }) => !UNDECIDED.includes(state)) ?? null;
  const [chosen, choose] = useState<readonly string[]>([]);
  const [details, setDetails] = useState({ place: "", chair: "", secretary: "", withNames: true });
  const toggle = (id: string) => choose(chosen.includes(id) ? chosen.filter((one) => one !== id) : [...chosen, id]);
  const saveButtonProps = (format: Schemas["DocumentFormat"]) => ({
    onPress: async () => (await import("./save-minutes")).saveMinutes(spaceId, chosen, details, format),
    errorText: ({ code }: { code?: string | undefined }) => (code === "payload-too-large" ? text("too-long") : null),
  });
  return (
    <div class="stack">
      {Boolean(decided?.length) && (
        <>
          <FoldedFields title={text("details")}>
            {FIELDS.map(([name, label]) => (
              <Field
                key={name}
                name={name}
                label={text(label)}
                maxLength={200}
                value={details[name]}
                onInput={({ currentTarget }) => setDetails({ ...details, [name]: currentTarget.value })}
              />
            ))}
            <label class="choice">
              <input
                type="checkbox"
                checked={details.withNames}
                onChange={() => setDetails({ ...details, withNames: !details.withNames })}
              />
              <span>{text("with-names")}</span>
            </label>
          </FoldedFields>
          <p>{text("lead")}</p>
        </>
      )}
      <PagedList
        of={{ ...found, data: decided?.length === 0 && found.hasMore ? found.data : decided }}
        empty={<EmptyState icon="vote" title={text("none")} />}
      >
        {({ id, number, title, state, system, endsAt }) => (
          <label class="choice">
            <input
              type="checkbox"
              checked={chosen.includes(id)}
              disabled={UNDECIDED.includes(state) || (chosen.length === MAX_VOTES && !chosen.includes(id))}
              onChange={() => toggle(id)}
            />
            <span>
              <span>{text("question", { number, title })}</span>
              <span class="hint">
                {stateName(state, system)} · {formatDate(new Date(endsAt))}
              </span>
            </span>
          </label>
        )}
      </PagedList>
      {chosen.length > 0 && (
        <div class="row minutes-bar">
          <ActionButton kind="primary" {...saveButtonProps("PDF")}>
            <Icon name="download" />
            {text("save", { number: chosen.length })}
          </ActionButton>
          <ActionButton {...saveButtonProps("DOCX")}>{text("save.docx")}</ActionButton>
          {chosen.length === MAX_VOTES && <span role="status">{text("most", { number: MAX_VOTES })}</span>}
        </div>
      )}
    </div>
  );
}
