import { useGet } from "../../api/queries";
import type { Schemas } from "../../api/types";
import { Await } from "../../components/loading/await";
import { Skeleton } from "../../components/loading/skeleton";
import { Badge } from "../../components/text/badge";
import { RelativeTime } from "../../components/text/time";
import { messages } from "../../i18n/messages";
import { formatNumber } from "../../i18n/numbers";
import { OperatorLayout } from "./layout";

const text = messages<typeof import("../../i18n/operator.en.json")>("operator");

const TOTALS = [
  ["activeAccounts", "accounts", "/operator/accounts"],
  ["suspendedAccounts", "accounts.suspended", "/operator/accounts?status=SUSPENDED"],
  ["spaces", "spaces", "/operator/spaces"],
  ["publicSpaces", "spaces.public", "/spaces"],
] as const;

/** The operators' first page: totals, the mail queue and the chains. */
export default function OverviewPage() {
  return <OperatorLayout part="overview">{() => <Overview />}</OperatorLayout>;
}

function Overview() {
  const overview = useGet("/api/v1/operator/overview");
  const mail = useGet("/api/v1/operator/mail");
  return (
    <Await of={overview} fallback={<Skeleton rows={4} />}>
      {(found) => (
        <>
          <ul class="platform-totals">
            {TOTALS.map(([field, label, href]) => (
              <li key={field} class="card">
                <h3>
                  <a href={href}>{text(label)}</a>
                </h3>
                <strong>{formatNumber(found[field])}</strong>
              </li>
            ))}
          </ul>
          <Await of={mail} fallback={<Skeleton rows={1} />}>
            {(queue) => <MailQueueCard {...queue} />}
          </Await>
          {found.chains.map((chain) => (
            <ChainCard key={chain.id} {...chain} />
          ))}
          {found.chains.length === 0 && <p class="card quiet">{text("chain.none")}</p>}
          <p>
            <a href="/status">{text("services")}</a>
          </p>
        </>
      )}
    </Await>
  );
}

function MailQueueCard({ waiting, oldestAt, paused }: Schemas["MailQueue"]) {
  return (
    <div class="card">
      <div class="with-badge">
        <h3>{text("mail")}</h3>
        {paused && <Badge tone="danger">{text("failing")}</Badge>}
      </div>
      <p class="facts">
        <span>
          {oldestAt
            ? text.with("mail.waiting", { number: formatNumber(waiting), when: <RelativeTime at={oldestAt} /> })
            : text("mail.none")}
        </span>
        {paused && <span>{text("mail.paused")}</span>}
      </p>
    </div>
  );
}

function ChainCard({ name, latestBlockAt }: Schemas["ChainState"]) {
  return (
    <div class="card">
      <div class="with-badge">
        <h3>{name}</h3>
        {!latestBlockAt && <Badge tone="danger">{text("failing")}</Badge>}
      </div>
      <p class="facts">
        <span>
          {latestBlockAt ? text.with("chain.block", { when: <RelativeTime at={latestBlockAt} /> }) : text("chain.down")}
        </span>
      </p>
    </div>
  );
}
