import { useEffect, useRef } from "preact/hooks";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { formatTime } from "../../../i18n/dates";
import { formatDuration } from "../../../i18n/durations";
import { messages } from "../../../i18n/messages";
import { shortAddress } from "../../../i18n/names";
import type { Token } from "../../../wallet/token-calls";
import { connect } from "../../../wallet/wallet";
import type { TokenDelegation } from "./use-delegation";

const text = messages<typeof import("../../../i18n/token-delegates.en.json")>("token-delegates");

interface Props {
  space: Schemas["Space"];
  token: Token;
  delegation: TokenDelegation;
}

/** Shows the connected wallet's delegate and when a change takes effect, with a button to revoke. */
export function MyDelegation({ space, token, delegation }: Props) {
  const { walletAddress, currentDelegate: to, snapshotAt, unchangedCount, sent, refresh, delegate } = delegation;
  const status = useRef<HTMLDivElement>(null);
  // Move the focus to the status, because the pressed button may be far below it.
  useEffect(() => void ((sent?.hash || unchangedCount) && status.current?.focus()), [sent?.hash, unchangedCount]);
  return (
    <div class="card stack">
      {!walletAddress && <p>{text("intro")}</p>}
      <div ref={status} role="status" tabIndex={-1}>
        {sent && sent.state !== "done" ? (
          <p class={sent.state === "failed" ? "error" : undefined}>
            <strong>{text(sent.state)}</strong>
          </p>
        ) : (
          to && (
            <p>
              <strong>
                {to === walletAddress
                  ? text("own")
                  : text.with("given", {
                      name: (
                        <a href={`/s/${space.slug}/delegates/${to}`} dir="ltr">
                          {shortAddress(to)}
                        </a>
                      ),
                    })}
              </strong>{" "}
              {snapshotAt && text("as-of", { time: formatTime(new Date(snapshotAt)) })}
            </p>
          )
        )}
        {unchangedCount > 0 && <p>{text("unchanged")}</p>}
        <p>{text("effect", { lead: formatDuration(token.leadSeconds) })}</p>
      </div>
      <p class="quiet">{text("terms")}</p>
      <p class="quiet small">
        {text.with("contract", {
          chain: `${token.chainId}`,
          contract: (
            <code class="hash" dir="ltr">
              {token.contract}
            </code>
          ),
        })}
      </p>
      {!walletAddress && (
        <p class="row">
          <ActionButton kind="small" onPress={connect}>
            {text("connect")}
          </ActionButton>
        </p>
      )}
      {walletAddress && (to !== walletAddress || snapshotAt) && (
        <p class="row">
          {to && to !== walletAddress && (
            <ActionButton kind="small" onPress={() => delegate()}>
              {text("take-back")}
            </ActionButton>
          )}
          {(!to || snapshotAt) && (
            <ActionButton kind="small" onPress={refresh}>
              {text("refresh")}
            </ActionButton>
          )}
        </p>
      )}
    </div>
  );
}
