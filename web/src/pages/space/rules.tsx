import { usePerson } from "../../api/lookups";
import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { ButtonLink } from "../../components/form/button";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { formatDate } from "../../i18n/dates";
import { messages } from "../../i18n/messages";
import { SpaceRules } from "../../rules/space-rules";
import type { PageProps } from "../../shell/router";
import { SpaceLayout } from "./layout";
import type { SpaceContext } from "./space-context";

const text = messages<typeof import("../../i18n/space-rules.en.json")>("space-rules");

/** The page that shows a space's rules in plain sentences. `?version=2` shows an earlier version. */
export default function SpaceRulesPage({ params: { slug = "" }, query }: PageProps) {
  const version = query.get("version");
  return (
    <SpaceLayout slug={slug} tab="rules">
      {(context) =>
        version ? (
          <EarlierVersion context={context} version={Number(version)} />
        ) : (
          <RulesVersion context={context} of={context.settings} />
        )
      }
    </SpaceLayout>
  );
}

function EarlierVersion({ context, version }: { context: SpaceContext; version: number }) {
  const path = { idOrSlug: context.space.slug };
  const settings = useGet("/api/v1/spaces/{idOrSlug}/settings", { path, query: { version } });
  return (
    <>
      <Notice
        icon="clock"
        remedy={<ButtonLink kind="small" label={text("current")} href={`/s/${context.space.slug}/rules`} />}
      >
        {text("old")}
      </Notice>
      <Await of={settings} fallback={<Skeleton rows={5} lines={3} />}>
        {(found) => <RulesVersion context={context} of={found} />}
      </Await>
    </>
  );
}

function RulesVersion({ context: { space }, of }: { context: SpaceContext; of: SpaceContext["settings"] }) {
  return (
    <>
      <SpaceRules space={space} settings={of.settings} />
      <VersionOrigin of={of} slug={space.slug} />
    </>
  );
}

/** Who set this version and when, with a link to the one before. */
function VersionOrigin({ of, slug }: { of: Schemas["SpaceSettingsVersion"]; slug: string }) {
  const { version, setAt, setBy, proposalId } = of;
  if (setAt === null) {
    return <p class="quiet">{text("from-start")}</p>;
  }
  const date = formatDate(new Date(setAt));
  return (
    <p class="quiet">
      {proposalId ? (
        <>
          {text("set-by-vote", { date })} <a href={`/p/${proposalId}`}>{text("to-vote")}</a>
        </>
      ) : setBy ? (
        <SetBy id={setBy} date={date} />
      ) : (
        text("set", { date })
      )}{" "}
      {version > 0 && <a href={`/s/${slug}/rules?version=${version - 1}`}>{text("before")}</a>}
    </p>
  );
}

function SetBy({ id, date }: { id: string; date: string }) {
  const person = usePerson(id);
  return <>{person ? text("set-by", { date, name: person.displayName }) : text("set", { date })}</>;
}
