import { useCallback, useEffect, useState } from "preact/hooks";
import { api } from "../../../api/client";
import { Problem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Button } from "../../../components/form/button";
import { Select, VerbatimField } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { WeightField } from "../../../components/form/weight-field";
import { Await } from "../../../components/loading/await";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { Skeleton } from "../../../components/loading/skeleton";
import { Notice } from "../../../components/page/notice";
import TokenCard, { TokenNotice } from "../../../connected/token-card";
import { withoutChainPrefix } from "../../../i18n/chain-prefix";
import { messages } from "../../../i18n/messages";
import { isAddress } from "../../../i18n/names";

const text = messages<typeof import("../../../i18n/token-space.en.json")>("token-space");

/** The fields for a new space's ERC-20 token. The contract is looked up as soon as its address is complete. */
export default function TokenFields({ draft }: { draft: FormValues }) {
  const chains = useGet("/api/v1/chains");
  const [chosen, setChosen] = useState(draft["token.chainId"]);
  const [typed, setTyped] = useState(draft["token.contract"] ?? "");
  const contract = typed.trim();
  const isComplete = isAddress(withoutChainPrefix(contract));
  return (
    <Await of={chains} fallback={<Skeleton rows={1} />}>
      {({ items }) => {
        const chain = items.find(({ id }) => `${id}` === chosen) ?? items[0];
        return (
          chain && (
            <>
              <div hidden={items.length === 1}>
                <Select
                  name="token.chainId"
                  label={text("chain")}
                  value={chain.id}
                  onInput={(event) => setChosen(event.currentTarget.value)}
                >
                  {items.map(({ id, name }) => (
                    <option key={id} value={id}>
                      {name}
                    </option>
                  ))}
                </Select>
              </div>
              <VerbatimField
                name="token.contract"
                label={text("contract")}
                hint={text("contract.hint", { chain: chain.name })}
                value={typed}
                pattern="\s*([\w\-]+:)?0x[0-9a-fA-F]{40}\s*"
                title={text("contract.form")}
                onInput={(event) => setTyped(event.currentTarget.value)}
              />
              {/* Shown while typing: on leaving the field, it would move the button under the finger. */}
              {contract !== "" && !isComplete && <p role="status">{text("contract.form")}</p>}
              {isComplete && <TokenLookup key={chain.id + contract} chainId={chain.id} contract={contract} />}
            </>
          )
        );
      }}
    </Await>
  );
}

function FoundToken({ chainId, contract, totalSupply, decimals, weightDecimals, symbol }: Schemas["Token"]) {
  const spaces = useGet("/api/v1/spaces", { query: { token: contract } }).data?.items ?? [];
  const links = spaces
    .filter(({ token }) => token?.chainId === chainId)
    .slice(0, 3)
    .map(({ slug }) => (
      <a key={slug} class="button small" href={`/s/${slug}`} dir="ltr">
        /s/{slug}
      </a>
    ));
  const thousandthOfSupply = String(BigInt(totalSupply) / 10n ** BigInt(decimals - weightDecimals + 3) || 1n);
  return (
    <>
      <TokenCard chainId={chainId} contract={contract} />
      {links.length > 0 && (
        <div role="status">
          <Notice icon="people" remedy={links}>
            {text("taken")}
          </Notice>
        </div>
      )}
      <input type="hidden" name="token.weightDecimals" value={weightDecimals} />
      <WeightField
        name="token.proposalThreshold"
        label={text("threshold")}
        weight={thousandthOfSupply.slice(0, 1).padEnd(thousandthOfSupply.length, "0")}
        scale={{ weightDecimals, weightUnit: symbol }}
      />
    </>
  );
}

function TokenLookup({ chainId, contract }: Schemas["SpaceToken"]) {
  const [result, setResult] = useState<Schemas["Token"] | Error | null>(null);
  const lookUp = useCallback(() => {
    setResult(null);
    api
      .put("/api/v1/chains/{chainId}/tokens/{contract}", { path: { chainId, contract } })
      .then(({ data }) => setResult(data), setResult);
  }, [chainId, contract]);
  useEffect(lookUp, [lookUp]);
  if (result === null) {
    return <p role="status">{text("looking")}</p>;
  }
  if ("contract" in result) {
    return <FoundToken {...result} />;
  }
  const code = result instanceof Problem && (result.extensions["reason"] ?? result.fields[0]?.rule);
  return typeof code === "string" ? (
    <>
      <TokenNotice code={code} detail={result.message} />
      <p>
        <Button kind="small" label={text("again")} onClick={lookUp} />
      </p>
    </>
  ) : (
    <ErrorNotice problem={result} reload={lookUp} />
  );
}
