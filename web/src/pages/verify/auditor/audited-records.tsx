import { lazy } from "../../../components/loading/lazy";
import { Skeleton } from "../../../components/loading/skeleton";
import { Disclosure } from "../../../components/page/disclosure";
import { Section } from "../../../components/page/page";
import { messages } from "../../../i18n/messages";
import type { Audit, AuditSubject } from "./audit-api";
import { WeightChanges } from "./weight-changes";

const text = messages<typeof import("../../../i18n/auditor.en.json")>("auditor");

const AuditedMinutes = lazy(
  () => import("./audited-minutes"),
  ["meeting-minutes", "minutes", "proposal", "result", "rules", "verdict"],
  <Skeleton />,
  "at-once",
);

/** The minutes of a vote or a meeting, and the changes of weights. */
export default function AuditedRecords(props: { audit: Audit; subject: AuditSubject; archive: File }) {
  return (
    <>
      <Section title={text("minutes")}>
        {props.audit.showsNames ? (
          <Disclosure title={text("minutes.read")}>{() => <AuditedMinutes {...props} />}</Disclosure>
        ) : (
          <p>{text("old-link")}</p>
        )}
      </Section>
      {props.audit.showsNames && <WeightChanges audit={props.audit} />}
    </>
  );
}
