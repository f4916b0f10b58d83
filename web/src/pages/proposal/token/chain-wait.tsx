import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { usePolling } from "../../../components/loading/use-polling";
import { Notice } from "../../../components/page/notice";
import { useNow } from "../../../components/text/time";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/token-vote.en.json")>("token-vote");

type Electorate = Schemas["Electorate"];

/** Loads the electorate of a vote until it is frozen. A null id sends no request. */
export function useElectorate(id: string | null) {
  const loaded = useGet(id === null ? null : "/api/v1/proposals/{id}/electorate", { path: { id: id ?? "" } });
  usePolling(loaded.reload, id !== null && (loaded.data?.state ?? "WAITING") === "WAITING");
  return loaded;
}

export function WaitNotice({ electorate }: { electorate: Electorate | null }) {
  return (
    <Notice icon="clock">
      <p role="status">
        {text(electorate?.state === "CANCELED" ? "canceled" : `waiting.${electorate?.waitingFor ?? "HOLDERS"}`)}
      </p>
    </Notice>
  );
}

/** Explains why a token vote has not opened although its start time has passed. */
export default function ChainWaitNotice({ proposal: { id, startsAt, endsAt } }: { proposal: Schemas["Proposal"] }) {
  const start = startsAt ?? endsAt;
  const isDue = useNow(start) >= new Date(start);
  const { data } = useElectorate(isDue ? id : null);
  return isDue ? <WaitNotice electorate={data} /> : null;
}
