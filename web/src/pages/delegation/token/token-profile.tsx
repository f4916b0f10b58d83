import { useEffect } from "preact/hooks";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { CopyButton } from "../../../components/text/copy-button";
import type { DisplayError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { canAddressVote, type Token } from "../../../wallet/token-calls";
import { VotingRecord } from "../profile/voting-record";
import { MyDelegation } from "./my-delegation";
import { useTokenDelegation } from "./use-delegation";

const text = messages<typeof import("../../../i18n/token-delegates.en.json")>("token-delegates");

interface Props {
  space: Schemas["Space"];
  token: Token;
  address: string;
  /** Called with the id of the wallet address's account, or with null until that has loaded. */
  onFound(userId: string | null): void;
}

/** The profile of an address in a token space, with the button that delegates to it. It needs no account. */
export default function TokenProfile({ space, token, address: typed, onFound }: Props) {
  const holder = useGet("/api/v1/spaces/{idOrSlug}/holders/{address}", {
    path: { idOrSlug: space.id, address: typed },
  });
  // Always delegate to the wallet address in the URL, never to one from the server's response.
  const address = typed.toLowerCase();
  const id = holder.data?.userId ?? null;
  useEffect(() => onFound(id), [id, onFound]);
  const delegation = useTokenDelegation(token, space.id);
  const canDelegate = token.delegation === "TOKEN" && canAddressVote(token, address);
  const code = (holder.problem as DisplayError | null)?.code;
  if (code === "malformed-request" || code === "state-conflict") {
    return <p>{text(code === "state-conflict" ? "scanning" : "address.typo")}</p>;
  }
  return (
    <Await of={holder} fallback={<Skeleton />}>
      {({ userId }) => (
        <>
          <VotingRecord space={space} userId={userId}>
            <p class="row">
              <code dir="ltr">{address}</code>
              <CopyButton value={address} />
            </p>
            {canDelegate && address !== delegation.currentDelegate && (
              <p class="row">
                <ActionButton kind="primary" onPress={() => delegation.delegate(address)}>
                  {text("delegate")}
                </ActionButton>
              </p>
            )}
          </VotingRecord>
          {canDelegate && <MyDelegation space={space} token={token} delegation={delegation} />}
        </>
      )}
    </Await>
  );
}
