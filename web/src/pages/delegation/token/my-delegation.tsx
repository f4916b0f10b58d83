import { useEffect, useRef } from "preact/hooks";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { formatTime } from "../../../i18n/dates";
import { formatDuration } from "../../../i18n/durations";
import { messages } from "../../../i18n/messages";
import { shortAddress } from "../../../i18n/names";
import type { Token } from "../../../wallet/token-calls";
import { connect } from "../../../wallet/wallet";
import type { Delegation } from "./use-delegation";

const text = messages<typeof import("../../../i18n/token-delegates.en.json")>("token-delegates");

interface Props {
  space: Schemas["Space"];
  token: Token;
  delegation: Delegation;
}

/** Shows the connected wallet's delegate and when a change takes effect, with a button to revoke. */
export function MyDelegation({ space, token, delegation }: Props) {
  const { holder, current: to, readAt, skipped, sent, refresh, delegate } = delegation;
  const status = useRef<HTMLDivElement>(null);
  // Move the focus to the status, because the pressed button may be far below it.
  useEffect(() => void ((sent?.hash || skipped) && status.current?.focus()), [sent?.hash, skipped]);
  return (
    <div class="card stack">
      {!holder && <p>{text("intro")}</p>}
      <div ref={status} role="status" tabIndex={-1}>
        {sent && sent.state !== "done" ? (
          <p class={sent.state === "failed" ? "error" : undefined}>
            <strong>{text(sent.state)}</strong>
          </p>
        ) : (
          to && (
            <p>
              <strong>
                {to === holder
                  ? text("own")
                  : text.with("given", {
                      name: (
                        <a href={`/s/${space.slug}/delegates/${to}`} dir="ltr">
                          {shortAddress(to)}
                        </a>
                      ),
                    })}
              </strong>{" "}
              {readAt && text("as-of", { time: formatTime(new Date(readAt)) })}
            </p>
          )
        )}
        {skipped > 0 && <p>{text("unchanged")}</p>}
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
      {!holder && (
        <p class="row">
          <ActionButton kind="small" onPress={connect}>
            {text("connect")}
          </ActionButton>
        </p>
      )}
      {holder && (to !== holder || readAt) && (
        <p class="row">
          {to && to !== holder && (
            <ActionButton kind="small" onPress={() => delegate()}>
              {text("take-back")}
            </ActionButton>
          )}
          {(!to || readAt) && (
            <ActionButton kind="small" onPress={refresh}>
              {text("refresh")}
            </ActionButton>
          )}
        </p>
      )}
    </div>
  );
}
