import { api } from "../../../api/client";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { ActionButton } from "../../../components/form/action-button";
import { Field } from "../../../components/form/field";
import { Form, type FormValues } from "../../../components/form/form";
import { EmptyState } from "../../../components/list/empty-state";
import { PeopleTable, PersonRow } from "../../../components/list/people-table";
import { Await } from "../../../components/loading/await";
import { Skeleton } from "../../../components/loading/skeleton";
import { Section } from "../../../components/page/page";
import { PersonById } from "../../../connected/person";
import { withoutChainPrefix } from "../../../i18n/chain-prefix";
import type { DisplayError } from "../../../i18n/errors";
import { messages } from "../../../i18n/messages";
import { isAddress, shortAddress } from "../../../i18n/names";
import { formatNumber } from "../../../i18n/numbers";
import { formatWeight } from "../../../i18n/weights";
import { canAddressVote, type Token } from "../../../wallet/token-calls";
import { MyDelegation } from "./my-delegation";
import { useTokenDelegation } from "./use-delegation";

const text = messages<typeof import("../../../i18n/token-delegates.en.json")>("token-delegates");

interface Props {
  space: Schemas["Space"];
  token: Token;
}

/** Lists an ERC-20 token's delegates. Token holders can delegate to any wallet address, without signing in. */
export default function TokenDelegates({ space, token }: Props) {
  const ranking = useGet("/api/v1/spaces/{idOrSlug}/delegates", { path: { idOrSlug: space.id } });
  const delegation = useTokenDelegation(token, space.id);
  if (token.delegation !== "TOKEN") {
    return <EmptyState icon="people" title={text("off")} />;
  }
  const delegateToEntered = async ({ address = "" }: FormValues) =>
    delegation.delegate(await validateAddress(address.trim(), { space, token }));
  return (
    <div class="stack">
      <MyDelegation space={space} token={token} delegation={delegation} />
      <div class="columns">
        <div>
          <Section title={text("title")} more={<span class="quiet">{text("daily")}</span>}>
            <Await of={ranking} fallback={<Skeleton />}>
              {({ items }) =>
                items.length === 0 ? (
                  <p class="quiet">{text("none")}</p>
                ) : (
                  <PeopleTable columns={[text("holders"), text("weight"), ""]}>
                    {[...items]
                      .sort((a, b) => Number(b.weight) - Number(a.weight))
                      .map(
                        ({ userId, address, delegators, received, weight }) =>
                          address && (
                            <PersonRow
                              key={userId}
                              person={
                                <a class="profile-link" href={`/s/${space.slug}/delegates/${address}`}>
                                  <PersonById id={userId} address={address} />
                                </a>
                              }
                              cells={[
                                formatNumber(delegators),
                                formatWeight(weight ?? received, { ...space, short: true }),
                              ]}
                              actions={
                                address !== delegation.currentDelegate &&
                                canAddressVote(token, address) && (
                                  <ActionButton
                                    kind="small"
                                    ariaLabel={text("delegate.to", { name: shortAddress(address) })}
                                    onPress={() => delegation.delegate(address)}
                                  >
                                    {text("delegate")}
                                  </ActionButton>
                                )
                              }
                            />
                          ),
                      )}
                  </PeopleTable>
                )
              }
            </Await>
          </Section>
        </div>
        <div>
          <Section title={text("other")}>
            <Form action={text("delegate")} onSubmit={delegateToEntered}>
              <Field name="address" label={text("address")} dir="ltr" autoComplete="off" spellcheck={false} required />
            </Form>
          </Section>
        </div>
      </div>
    </div>
  );
}

/** Validates a wallet address before a mistake costs a fee. Returns it in lower case, or throws a field error. */
async function validateAddress(address: string, { space, token }: Props): Promise<string> {
  const addressError = (rule: "address.form" | "address.typo" | "address.no-vote") =>
    Object.assign(new Error(rule), { fields: [{ field: "address", rule, message: text(rule) }] });
  const lower = withoutChainPrefix(address).toLowerCase();
  if (!isAddress(lower)) {
    throw addressError("address.form");
  }
  if (!canAddressVote(token, lower)) {
    throw addressError("address.no-vote");
  }
  // The server checks the prefix, and the checksum in the capital letters (EIP-55).
  if (address !== lower) {
    await api
      .get("/api/v1/spaces/{idOrSlug}/holders/{address}", { path: { idOrSlug: space.id, address } })
      .catch((problem: DisplayError) => {
        // A conflict means that the address is valid, but the scan for token holders has not finished.
        if (problem.code !== "state-conflict") {
          const isTypo = problem.code === "malformed-request" && problem.fields?.[0]?.rule !== "address-chain";
          throw isTypo ? addressError("address.typo") : problem;
        }
      });
  }
  return lower;
}
