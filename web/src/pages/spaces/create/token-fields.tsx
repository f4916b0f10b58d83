import { useCallback, useEffect, useState } from "preact/hooks";
import { api } from "../../../api/client";
import { Problem } from "../../../api/problem";
import { useGet } from "../../../api/queries";
import type { Schemas } from "../../../api/types";
import { Field, Select } from "../../../components/form/field";
import type { FormValues } from "../../../components/form/form";
import { Await } from "../../../components/loading/await";
import { ErrorNotice } from "../../../components/loading/error-notice";
import { Skeleton } from "../../../components/loading/skeleton";
import TokenCard, { TokenNotice } from "../../../connected/token-card";
import { messages } from "../../../i18n/messages";
import { isAddress } from "../../../i18n/names";

const text = messages<typeof import("../../../i18n/token-space.en.json")>("token-space");

/** The fields for the token of a new space. A complete address is looked up at once. */
export default function TokenFields({ draft }: { draft: FormValues }) {
  const chains = useGet("/api/v1/chains");
  const [chosen, setChosen] = useState(draft["token.chainId"]);
  const [typed, setTyped] = useState(draft["token.contract"] ?? "");
  const contract = typed.trim();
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
              <Field
                name="token.contract"
                label={text("contract")}
                hint={text("contract.hint", { chain: chain.name })}
                value={typed}
                pattern="\s*0x[0-9a-fA-F]{40}\s*"
                title={text("contract.form")}
                dir="ltr"
                autocapitalize="none"
                autocomplete="off"
                spellcheck={false}
                required
                onInput={(event) => setTyped(event.currentTarget.value)}
              />
              {/* Shown while typing: on leaving the field, it would move the button under the finger. */}
              {contract !== "" && !isAddress(contract) && <p role="status">{text("contract.form")}</p>}
              {isAddress(contract) && <Lookup key={chain.id + contract} chainId={chain.id} contract={contract} />}
            </>
          )
        );
      }}
    </Await>
  );
}

function Lookup({ chainId, contract }: Schemas["SpaceToken"]) {
  const [result, setResult] = useState<"found" | Error | null>(null);
  const lookUp = useCallback(() => {
    setResult(null);
    api
      .put("/api/v1/chains/{chainId}/tokens/{contract}", { path: { chainId, contract } })
      .then(() => setResult("found"), setResult);
  }, [chainId, contract]);
  useEffect(lookUp, [lookUp]);
  if (result === null) {
    return <p role="status">{text("looking")}</p>;
  }
  if (result === "found") {
    return <TokenCard chainId={chainId} contract={contract} />;
  }
  const code = result instanceof Problem && (result.extensions["reason"] ?? result.fields[0]?.rule);
  return typeof code === "string" ? (
    <>
      <TokenNotice code={code} detail={result.message} />
      <p>
        <button type="button" class="button small" onClick={lookUp}>
          {text("again")}
        </button>
      </p>
    </>
  ) : (
    <ErrorNotice problem={result} reload={lookUp} />
  );
}
