import { useEffect } from "preact/hooks";
import { useGet } from "../../../api/queries";
import { usePolling } from "../../../components/loading/use-polling";
import { messages } from "../../../i18n/messages";

const text = messages<typeof import("../../../i18n/manage-webhooks.en.json")>("manage-webhooks");

interface Props {
  path: { spaceId: string; webhookId: string };
  onFailed(): void;
}

/** Shows and polls the delivery of the test message that is sent when a chat webhook is saved. */
export function TestResult({ path, onFailed }: Props) {
  const { data, reload } = useGet("/api/v1/spaces/{spaceId}/webhooks/{webhookId}/deliveries", { path });
  const test = data?.items.find(({ event }) => event === "webhook.test.v1");
  const state = test?.state ?? "WAITING";
  const detail = state !== "DONE" && test?.attempts[test.attempts.length - 1]?.detail;
  usePolling(reload, state === "WAITING");
  // biome-ignore lint/correctness/useExhaustiveDependencies: once for each failure
  useEffect(() => void (state === "FAILED" && onFailed()), [state]);
  return (
    <p role="status">
      {text(`test.${state}`)} {detail && <code dir="auto">{detail}</code>}
    </p>
  );
}
