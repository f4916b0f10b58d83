import { useState } from "preact/hooks";
import { useList } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Button } from "../../../components/form/button";
import { PagedList } from "../../../components/list/paged-list";
import { Section } from "../../../components/page/page";
import { Badge } from "../../../components/text/badge";
import { choiceName } from "../../../i18n/choice-name";
import { formatTime } from "../../../i18n/dates";
import { messages } from "../../../i18n/messages";
import type { WeightScale } from "../../../i18n/weights";
import type { LoadedList } from "../../../loaded";
import { votingSentences } from "../../../rules/voting-sentences";
import { describeAction } from "../actions/action-text";
import { LoadingPlaceholder } from "../loading-placeholder";
import { TextDiff } from "./text-diff";

const text = messages<typeof import("../../../i18n/versions.en.json")>("versions");
const rules = messages<typeof import("../../../i18n/rules.en.json")>("rules");

type Version = Schemas["ProposalVersion"];
type Zone = string | null | undefined;

interface Props {
  proposal: Schemas["Proposal"];
  zone: Zone;
}

/**
 * The version history of a proposal, which only its author sees. Every save of a draft is a version, so the section
 * appears only if the title or the text has changed.
 */
export default function VersionHistory({ proposal, zone }: Props) {
  const [isOpen, setOpen] = useState(false);
  const versions = useList("/api/v1/proposals/{id}/versions", { path: { id: proposal.id } });
  const texts = new Set(versions.data?.map(({ content }) => `${content.title}\n${content.body}`)).size;
  if (texts < 2 && !versions.hasMore) {
    return (versions.data ?? versions.problem) === null ? <LoadingPlaceholder /> : null;
  }
  return (
    <Section title={text("title")}>
      <p class="quiet version-lead">{text("lead")}</p>
      {isOpen ? (
        <AllVersions versions={versions} zone={zone} scale={proposal} />
      ) : (
        <p class="more">
          <Button label={text("open")} onClick={() => setOpen(true)} />
        </p>
      )}
    </Section>
  );
}

interface FormatProps {
  zone: Zone;
  scale: WeightScale;
}

function AllVersions({ versions, ...format }: FormatProps & { versions: LoadedList<Version> }) {
  const all = versions.data ?? [];
  return (
    <PagedList of={versions} keyOf={({ revision }) => String(revision)} empty={null}>
      {(version) => (
        <div class="card stack">
          <h3 class="version-head">
            {formatTime(new Date(version.editedAt), format.zone ?? undefined)}
            {version.published && <Badge tone="good">{text("published")}</Badge>}
          </h3>
          <VersionDiff to={version} from={all.find(({ revision }) => revision === version.revision - 1)} {...format} />
        </div>
      )}
    </PagedList>
  );
}

function VersionDiff({ from, to, zone, scale }: FormatProps & { from: Version | undefined; to: Version }) {
  if (to.revision === 1) {
    return <p class="quiet">{text("first")}</p>;
  }
  if (from === undefined) {
    return <p class="quiet">{text("further")}</p>;
  }
  const [before, after] = [fieldsAsText(from.content, zone, scale), fieldsAsText(to.content, zone, scale)];
  const changed = after.filter(([, value], i) => value !== before[i]?.[1]);
  return changed.length === 0 ? (
    <p class="quiet">{text("nothing")}</p>
  ) : (
    <dl class="version">
      {changed.map(([name, value]) => (
        <div key={name}>
          <dt>{text(`part.${name}`)}</dt>
          <dd>
            <TextDiff before={before.find(([other]) => other === name)?.[1] ?? ""} after={value} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** Each field of a version as text, for the diff. */
function fieldsAsText(content: Schemas["ProposalWording"], zone: Zone, scale: WeightScale) {
  const time = (at: string | null) => (at === null ? text("at-once") : formatTime(new Date(at), zone ?? undefined));
  return [
    ["title", content.title],
    ["body", content.body],
    ["system", rules.find(`system.${content.system}`) ?? content.system],
    ["choices", content.choices.map(choiceName).join("\n")],
    ["labels", content.labels.join(", ")],
    ["starts", time(content.startsAt)],
    ["ends", time(content.endsAt)],
    ["rules", votingSentences(content.rules ?? {}, content.system, scale).join("\n")],
    ["actions", (content.actions ?? []).map((action) => describeAction(action, scale)).join("\n")],
  ] as const;
}
