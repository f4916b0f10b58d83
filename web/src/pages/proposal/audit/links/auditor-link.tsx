import { useRecentSpaceOverview } from "../../../../api/space-overview";
import type { Schemas } from "../../../../api/types";
import { Section } from "../../../../components/page/page";
import { messages } from "../../../../i18n/messages";
import { canManage } from "../../../../rules/roles";
import { AuditorLinks } from "./auditor-links";

const text = messages<typeof import("../../../../i18n/auditor.en.json")>("auditor");

/** Lets an admin create and revoke an auditor's link to a vote or a meeting. Others see nothing. */
export default function AuditorLink({ spaceId, scope }: { spaceId: string; scope: Schemas["AuditScope"] }) {
  const overview = useRecentSpaceOverview(spaceId).data;
  if (!overview || !canManage(overview.membership?.role)) {
    return null;
  }
  return (
    <Section title={text("link")}>
      <div class="stack">
        <AuditorLinks spaceId={spaceId} zone={overview.settings.settings.voting?.timeZone} scope={scope} />
        <p>
          <a href={`/s/${overview.space.slug}/settings/auditors`}>{text("link.all")}</a>
        </p>
      </div>
    </Section>
  );
}
