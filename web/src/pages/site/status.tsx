// The status page: shows which services work, named by what they do for members.
import { useEffect, useState } from "preact/hooks";
import { type Health, type HealthStatus, readHealth } from "../../api/health";
import { Skeleton } from "../../components/loading/skeleton";
import { Notice } from "../../components/page/notice";
import { Page } from "../../components/page/page";
import { Badge } from "../../components/text/badge";
import { formatClock } from "../../i18n/dates";
import { messages } from "../../i18n/messages";

const text = messages<typeof import("../../i18n/status.en.json")>("status");

/** Ordered by their importance to members. */
const SERVICES = ["voting", "proposal", "user", "notification", "media"] as const;
const TONES = { UP: "good", DEGRADED: "info", DOWN: "danger" } as const;
const POLL_INTERVAL_MS = 15_000;

export default function StatusPage() {
  const check = useHealth();
  const status = check?.health?.status;
  return (
    <Page title={text("title")} narrow>
      {check === null ? (
        <Skeleton rows={6} lines={1} />
      ) : (
        <div class="stack">
          <div role="status">
            <Notice icon={status === "UP" ? "check" : "alert"} tone={TONES[status ?? "DOWN"]}>
              {text(`all.${status ?? "UNREACHABLE"}`)}
            </Notice>
          </div>
          {check.health && (
            <ul class="cards">
              {SERVICES.map((service) => (
                <Service key={service} name={service} status={check.health?.services[`${service}-service`]?.status} />
              ))}
            </ul>
          )}
          <p class="quiet small">{text("checked", { time: formatClock(check.at) })}</p>
        </div>
      )}
    </Page>
  );
}

function Service({ name, status = "DOWN" }: { name: (typeof SERVICES)[number]; status: HealthStatus | undefined }) {
  // Show "waiting" instead of "down", because queued mail is sent when the service is back.
  const isWaiting = status === "DOWN" && name === "notification";
  return (
    <li class="card stack">
      <div class="with-badge">
        <strong>{text(name)}</strong>
        <Badge tone={isWaiting ? "info" : TONES[status]}>{text(isWaiting ? "WAITING" : status)}</Badge>
      </div>
      {status === "DOWN" && <p class="quiet">{text(`${name}.down`)}</p>}
    </li>
  );
}

function useHealth() {
  const [check, setCheck] = useState<{ health: Health | null; at: Date } | null>(null);
  useEffect(() => {
    const read = () => void readHealth().then((health) => setCheck({ health, at: new Date() }));
    read();
    const timer = setInterval(() => document.hidden || read(), POLL_INTERVAL_MS);
    return () => clearInterval(timer);
  }, []);
  return check;
}
